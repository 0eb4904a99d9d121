//! Tests of the attributes with which an author turns a lab into a figure.

use crate::stage::{draw, request, texts};
use netsplit_catalogue::resolve;
use netsplit_catalogue::route::{self, Route};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_engine::controls::{Msg, Playback, Tool};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Side};
use netsplit_lessons::embed_command::parse_embed_command;
use netsplit_lessons::figure::{Figure, InlineExample, part_names};
use netsplit_sim::{Input, MS, NodeId, Part};

fn try_to_open(address: &str, attributes: &str) -> Result<(Figure, Playback), String> {
    let mut route = route::parse(address).expect("the address is valid");
    let figure = Figure::read(attributes, &mut route)?;
    let Route::Lab(run) = route else { panic!("{address} is a lab's") };
    let mut playback = resolve::playback(&run).expect("the run is valid");
    figure.apply_to(&mut playback);
    Ok((figure, playback))
}

fn open(address: &str, attributes: &str) -> (Figure, Playback) {
    try_to_open(address, attributes).unwrap_or_else(|why| panic!("{attributes}: {why}"))
}

fn error(address: &str, attributes: &str) -> String {
    try_to_open(address, attributes).err().unwrap_or_else(|| panic!("{attributes} is accepted"))
}

fn words_on_stage(player: &Player, is_outline: bool) -> Vec<String> {
    let light = Highlights { is_outline, is_figure: true, ..Highlights::default() };
    let layout = request(player, (718.0, 310.0), &light).arrange();
    texts(&draw(player, &layout, &light)).into_iter().map(|(text, _)| text).collect()
}

/// Returns the address of the run that an example without captions stands for.
fn run_of(text: &str, address: &str) -> Result<String, String> {
    let example = InlineExample::read(text, address)?;
    assert_eq!(example.lesson_address(), None);
    Ok(example.advance(&mut example.playthrough("")?)?.expect("there are no time slices"))
}

pub fn every_attribute_of_a_figure_works(lab: &'static Lab) {
    let address = format!("#/{}", lab.about.id);
    let (_, plain) = open(&address, "");
    let parts = part_names(&plain.player().current_branch().setup);
    let first = plain.player().node_names()[0].clone();
    let why = error(&address, "hide=nonsense");
    assert!(parts.iter().chain([&first]).all(|name| why.contains(name)) && why.contains("status"), "{why}");

    let attributes =
        format!("detail=outline\nnames=Oslo\nspeed=0.05\nallow=kill\nhide=timer {}", parts.join(" "));
    let (_, figure) = open(&address, &attributes);
    let start = figure.playhead_time_us();
    figure.player_mut().advance_by_real_seconds(0.1);
    if figure.is_playing() {
        assert!((figure.playhead_time_us() - start - 5_000.0).abs() < 2.0, "the speed is exact");
    }
    for playback in [&plain, &figure] {
        playback.player_mut().seek_time(start as u64 + 100 * MS);
    }
    let player = figure.player();
    assert_eq!(player.timeline.playhead.digest(), plain.player().timeline.playhead.digest());
    assert_eq!(player.node_titles()[0], "Oslo");
    assert_eq!(parse_embed_command("kill Oslo", &player).ok(), Some(Msg::Act(Input::Crash(NodeId(0)))));
    assert_eq!(open(&address, &format!("hide={first}")).0.hidden_nodes, [NodeId(0)]);
    if !player.frame().is_swarm() {
        assert!(staged(&player.moment()).cards.iter().all(|card| card.timeout.is_none()));
        for is_outline in [false, true] {
            assert!(!words_on_stage(&player, is_outline).is_empty());
        }
    }
}

#[test]
fn an_outline_shows_long_names_whole_and_a_role_only_once() {
    let words = |lab: &str| words_on_stage(&open(&format!("#/{lab}"), "").1.player(), true);
    for (lab, word) in [("generals", "Commander"), ("generals", "Lieutenant 1"), ("streams", "operator")] {
        assert!(words(lab).iter().any(|text| text == word), "{word}: {:?}", words(lab));
    }
    let roles = words("multi-paxos");
    assert!(!roles.windows(2).any(|pair| pair == ["acceptor"; 2]), "{roles:?}");
}

#[test]
fn an_outline_lists_a_groups_shards_and_gives_the_controller_none() {
    let (_, playback) = open("#/shards", "detail=outline");
    let words = words_on_stage(&playback.player(), true);
    for shards in ["A–E…", "P–T, U–Z"] {
        assert!(words.iter().any(|text| text == shards), "{words:?}");
    }
    assert!(words.iter().all(|text| text != "U–Z"), "{words:?}");
}

#[test]
fn an_outline_names_a_role_that_has_a_badge() {
    for attributes in ["detail=outline", "detail=outline\nhide=term"] {
        let (_, playback) = open("#/raft?servers=3&clients=0&seed=2", attributes);
        for (ms, role) in [(215, "candidate"), (300, "leader")] {
            playback.player_mut().seek_time(ms * MS);
            let words = words_on_stage(&playback.player(), true);
            assert_eq!(words.iter().filter(|text| *text == role).count(), 1, "{role}: {words:?}");
        }
    }
}

#[test]
fn a_hidden_part_is_gone_from_cards_and_messages() {
    let (_, playback) = open("#/raft?servers=3&clients=1", "hide=term");
    let (_, bare) = open("#/raft?servers=3&clients=1", "show=timer");
    for ms in (150..400).step_by(5) {
        playback.player_mut().seek_time(ms * MS);
        let words = words_on_stage(&playback.player(), false);
        assert!(!words.iter().any(|text| text.contains("T1") || text.contains("term")), "{words:?}");
        bare.player_mut().seek_time(ms * MS);
        assert!(
            staged(&bare.player().moment()).cards.iter().flat_map(|card| &card.parts).all(Part::is_blank)
        );
    }
}

#[test]
fn show_hides_only_the_others_of_the_kinds_that_it_mentions() {
    let (figure, playback) = open("#/raft?servers=3", "names=New York, Rome\nshow=status, New York, clients");
    assert!(!figure.hides("status") && figure.hides("timeline") && !playback.shows_vector_clocks);
    assert_eq!(figure.hidden_nodes, [NodeId(1), NodeId(2)]);
    let (figure, playback) = open("#/raft", "show=clocks");
    assert!(!figure.hides("status") && playback.shows_vector_clocks);
}

#[test]
fn a_figure_without_a_status_searches_for_no_remedy() {
    let status = |attributes: &str| {
        let (_, mut playback) = open("#/raft?servers=3", attributes);
        playback.handle_msg(Side::Left, Msg::ActAll(vec![Input::Crash(NodeId(0)), Input::Crash(NodeId(1))]));
        playback.player().status()
    };
    let [shown, hidden] = ["", "hide=status"].map(status);
    assert!(!shown.remedy.is_empty() && hidden.remedy.is_empty());
    assert_eq!(shown.state, hidden.state);
}

#[test]
fn allow_covers_tools_and_every_input_of_an_action() {
    let allows = |list: &str, msg: &Msg| open("#/raft", &format!("allow={list}")).0.permissions.allows(msg);
    let remedy = Msg::ActAll(vec![Input::HealAll, Input::Restart(NodeId(0))]);
    assert!(allows("kill split", &remedy) && !allows("kill", &remedy));
    assert!(allows("split", &Msg::Tool(Tool::Cut)) && !allows("work", &Msg::Tool(Tool::Kill)));
    assert!(!allows("kill split work", &Msg::Act(Input::Pause(NodeId(0)))));
    assert!(allows("nothing", &Msg::TogglePlay) && allows("nothing", &Msg::StartOver));
}

#[test]
fn a_wrong_value_gets_an_error_that_says_what_is_right() {
    for (attributes, remedy) in [
        ("allow=crash", "kill, split, work, nothing"),
        ("detail=low", "outline, full"),
        ("speed=0", "0.0001 to 1000"),
        ("names=A B C", "n1, n2"),
        ("names=A A", "already called A"),
        ("names=Llanfairpwllgwyngyll", "16 characters"),
    ] {
        let why = error("#/raft?servers=2&clients=0", attributes);
        assert!(why.contains(remedy), "{attributes}: {why}");
    }
}

#[test]
fn an_example_without_captions_is_a_run_that_can_start_over() {
    let lab = "#/raft?servers=2&clients=0";
    let address = run_of("given n1 role=leader term=1\nwait 100 ms\ndo kill n1", lab).expect("it is valid");
    let (figure, mut playback) = open(&address, "");
    for _ in 0..2 {
        assert!(playback.is_playing() && playback.player().current_instant().at == 0);
        assert_eq!(playback.player().current_branch().inputs[0].input, Input::Crash(NodeId(0)));
        figure.start_over(&mut playback);
    }
    assert!(run_of("wait 1 ms\nwobble", lab).is_err_and(|why| why.starts_with("line 2 ")));
    let captioned = InlineExample::read("Look.\n\n```netsplit\nwait 1 ms\n```", lab).expect("it is valid");
    assert!(captioned.lesson_address().is_some());
}

#[test]
fn a_figures_nodes_keep_their_order_at_any_height() {
    let (_, playback) = open("#/raft?clients=0", "");
    let light = Highlights { is_outline: true, is_figure: true, ..Highlights::default() };
    for width in [356.0, 718.0] {
        let orders = [260.0, 400.0, 700.0].map(|height| {
            let spots = request(&playback.player(), (width, height), &light).arrange().spots;
            let ways = spots.windows(2).map(|pair| pair[1].middle() - pair[0].middle());
            ways.map(|way| (way.x > 1.0, way.y > 1.0)).collect::<Vec<_>>()
        });
        assert!(orders.iter().all(|order| *order == orders[0]), "{orders:?}");
    }
}

#[test]
fn an_embedded_figure_7_shows_every_log_from_its_start() {
    let (_, playback) = open("#/raft?scenario=figure-7", "");
    let player = playback.player();
    let light = Highlights::default();
    let cards = draw(&player, &request(&player, (798.0, 480.0), &light).arrange(), &light).0.cards;
    let firsts: Vec<u64> = cards.iter().flatten().filter_map(|card| Some(card.log?.first)).collect();
    assert_eq!(firsts, [1; 7]);
}

#[test]
fn sites_take_the_servers_in_order_and_a_server_can_move() {
    let (figure, mut playback) = open("#/raft?seed=1", "sites=Frankfurt:3 Dublin:2 Paris:0\nsurvival=on");
    let sizes = |playback: &Playback| -> Vec<usize> {
        playback.player().world().sites().iter().map(|site| site.nodes.len()).collect()
    };
    assert_eq!(sizes(&playback), [3, 2]);
    assert!(figure.allows_moving && figure.sites == ["Frankfurt", "Dublin", "Paris"]);
    let msg = parse_embed_command("move n3 Paris", &playback.player()).expect("it is valid");
    playback.handle_msg(Side::Left, msg);
    assert_eq!(sizes(&playback), [2, 1, 2]);
    let msg = parse_embed_command("kill Dublin", &playback.player()).expect("it is valid");
    assert_eq!(msg, Msg::ActAll(vec![Input::Crash(NodeId(3)), Input::Crash(NodeId(4))]));

    for (attributes, remedy) in [
        ("sites=Frankfurt", "such as `Frankfurt:3 Dublin:2`"),
        ("sites=Frankfurt:4 Dublin:2", "Lower the numbers"),
        ("sites=n1:2", "another name"),
        ("allow=move", "`survival`"),
    ] {
        let why = error("#/raft?seed=1", attributes);
        assert!(why.contains(remedy), "{attributes}: {why}");
    }
}
