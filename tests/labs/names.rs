//! Checks that a node which an example has renamed answers to its new name, and is never called by its old name.

use crate::stage::{SIZES, draw, drawn_scenes, layout, misplaced_texts, texts};
use netsplit_catalogue::file;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::layout::Detail;
use netsplit_engine::controls::Msg;
use netsplit_engine::controls::requests::{command_input, natural_target};
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Setup, describe_input};
use netsplit_engine::scenario::given_names::parse_input;
use netsplit_engine::scenario::text::{InputFormat, NODE_ACTIONS};
use netsplit_engine::scenario::{preset, transcript};
use netsplit_lessons::embed_command::parse_embed_command;
use netsplit_lessons::example::{Start, run_of};
use netsplit_sim::{GivenLine, Input, NodeId, SortedMap, When};
use netsplit_test_kit::live::{a_while, wait};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::{lab, player_of};
use std::collections::BTreeSet;

/// With two more letters, it is as long as a name can be.
const STEM: &str = "Llanfairpwllgw";

/// These start with what looks like a node's name. They are roles, steps, headings, symbols or values.
const OTHER_MEANINGS: &[(&str, &[&str])] = &[
    // The heading above a list of real products.
    ("acid", &["Database"]),
    ("caches", &["Cache hits", "Cache Convergence", "Cache Stability"]),
    ("clocks", &["A crash", "A partition", "A stopped", "C"]),
    // The versions of a chunk, and the lines of the file.
    ("dfs", &["v1", "v2", "v3", "v4", "ann", "ben"]),
    ("generals", &["Commander is alone"]),
    ("mapreduce", &["Master has no"]),
    ("saga", &["Inventory", "Orders per", "Payment", "Shipping"]),
    // The page replaces the name of a curve.
    ("clock-sync", &["n1", "n2", "n3", "n4", "n5"]),
];

/// Other names in lower case, such as `master`, are also the ordinary word for the node's role.
const LOWER_CASE_NAMES: &[&str] =
    &["ann", "ben", "cleo", "ctl", "ctrl", "db", "desktop", "laptop", "phone", "tablet", "tm"];

fn new_name(node: usize) -> String {
    let letter = |nth: usize| char::from(b'a' + (nth % 26) as u8);
    format!("{STEM}{}{}", letter(node / 26), letter(node))
}

/// Returns the nodes' titles, short names and abbreviations such as `M2`.
fn old_names(player: &Player) -> Vec<String> {
    let abbreviated = |title: &String| {
        let (role, number) = title.split_once(' ').filter(|(_, number)| number.parse::<u16>().is_ok())?;
        Some(format!("{}{number}", &role[..1]))
    };
    let titles = player.node_titles();
    let all = titles.iter().chain(player.node_names()).cloned().chain(titles.iter().filter_map(abbreviated));
    let is_lower_case = |name: &str| name.bytes().all(|letter| letter.is_ascii_lowercase());
    all.filter(|name| !is_lower_case(name) || LOWER_CASE_NAMES.contains(&name.as_str())).collect()
}

fn mentions(text: &str, name: &str, other_meanings: &[&str]) -> bool {
    let means_other =
        |at: usize| other_meanings.iter().any(|it| it.starts_with(name) && text[at..].starts_with(it));
    text.match_indices(name).filter(|(at, _)| !means_other(*at)).any(|(at, _)| {
        let after = &text[at + name.len()..];
        // A dot and a number make it an id, such as the coin `m2.1`.
        let is_id = after.strip_prefix('.').is_some_and(|rest| rest.starts_with(char::is_numeric));
        !text[..at].ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric) && !is_id
    })
}

/// Returns everything that the page can say about the present instant.
fn said(player: &Player) -> Vec<String> {
    let world = player.world();
    let status = player.status();
    let mut all = vec![status.text(), status.evidence.clone()];
    all.extend(status.sides.iter().map(|side| side.text.clone()));
    all.extend(world.work().map(|work| work.label));
    let inputs = player.current_branch().inputs.iter();
    all.extend(inputs.map(|timed| describe_input(&timed.input, player.names())));
    all.extend(suggested_splits(player).into_iter().map(|(label, _)| label));
    let drawn = draw(player, &layout(player, SIZES[0]), &Highlights::default());
    all.extend(texts(&drawn).into_iter().map(|(text, _)| text));
    let moment = player.moment();
    let in_flight = moment.messages_in_flight(0).into_iter().map(|(_, message)| message.name);
    let fields: Vec<_> = in_flight.map(|message| world.message_fields(message)).collect();
    let views: Vec<_> = player.frame().nodes.iter().map(|node| node.view.clone()).collect();
    // These types have many kinds of text, and `Debug` puts each in quotes.
    let data = format!("{:?}", (world.picture(), world.panels(), views, fields)).replace("\\\"", "");
    all.extend(data.split('"').skip(1).step_by(2).map(|text| text.replace("\\u{a0}", " ")));
    all
}

/// Returns the story, the messages' labels and the verdicts. Headings are inputs, which keep the short names.
fn told(player: &Player) -> Vec<String> {
    let transcript = transcript::print(player.lab(), player.trace(), player.world());
    let lines: Vec<&str> = transcript.lines().collect();
    lines.windows(2).filter(|pair| pair[1] != "----").map(|pair| pair[0].to_owned()).collect()
}

/// Returns the labels and explanations of the settings and the commands.
fn form_texts(player: &Player) -> Vec<&'static str> {
    let settings = player.lab().params().flat_map(|param| [param.label, param.about]);
    let commands = player.world().commands().into_iter().flat_map(|spec| [spec.label, spec.about]);
    settings.chain(commands).collect()
}

fn card_texts(player: &Player, size: (f64, f64)) -> Vec<Vec<String>> {
    let (drawing, _) = draw(player, &layout(player, size), &Highlights::default());
    let cards = drawing.cards.iter();
    cards
        .map(|card| card.iter().flat_map(|it| it.contents.texts()).map(|it| it.text.clone()).collect())
        .collect()
}

/// Describes each name that is wider than its card, runs into other text, or is shortened to look like another.
fn overflows(player: &Player, size: (f64, f64)) -> Vec<String> {
    let layout = layout(player, size);
    let mut wrong = misplaced_texts(player, &layout, &Highlights::default());
    for card in draw(player, &layout, &Highlights::default()).0.cards.iter().flatten() {
        let texts = card.contents.texts();
        let too_wide = texts.iter().filter(|text| !card.is_person && text.bounds().width > card.body.width);
        wrong.extend(too_wide.map(|text| format!("`{}` is wider than its card", text.text)));
    }
    wrong.retain(|why| why.contains(&STEM[..2]));
    let mut names = BTreeSet::new();
    for card in card_texts(player, size).iter().take(player.node_names().len()) {
        if let Some(name) = card.first().filter(|text| text.starts_with(&STEM[..1]))
            && !names.insert(name.clone())
        {
            wrong.push(format!("two cards are called `{name}`"));
        }
    }
    wrong
}

pub fn a_renamed_node_has_that_one_name_everywhere(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    let others =
        OTHER_MEANINGS.iter().find(|(id, _)| *id == lab.about.id).map_or(&[][..], |(_, words)| words);
    for (nth, (scene, mut usual)) in drawn_scenes(lab).enumerate().take(effort(1, 99) as usize) {
        let old = old_names(&usual);
        let mut scenario = preset::from_scene(lab, scene.id).expect("it is the lab's");
        for (node, name) in usual.node_names().iter().enumerate() {
            scenario.settings.give([GivenLine::new(&format!("{name} name={}", new_name(node)))]);
        }
        let setup = Setup::from_scenario(lab, &scenario);
        let start = When::after_all_events_at(0);
        let mut renamed = Player::from_recording(setup, scenario.inputs, start).expect("the names are valid");
        let mut all = Vec::new();
        for step in 1..=4 {
            let inputs = match step {
                3 => vec![Input::Crash(NodeId::from(nth % usual.node_names().len()))],
                4 => suggested_splits(&usual).into_iter().next().unwrap_or_default().1,
                _ => Vec::new(),
            };
            let time = if step <= 2 { scene.until / 2 } else { a_while(&usual) / 2 };
            for player in [&mut usual, &mut renamed] {
                for input in &inputs {
                    player.act(input).expect("the fault is valid");
                }
                wait(player, time);
            }
            all.extend(said(&renamed));
            wrong.extend(overflows(&renamed, SIZES[(nth + step) % 3]));
        }
        assert_eq!(renamed.world().digest(), usual.world().digest(), "a name has changed {}", scene.id);
        all.extend(told(&renamed));
        // A block's text must stay as it was hashed.
        all.retain(|text| !text.starts_with("prev="));
        wrong.extend(all.into_iter().filter(|text| old.iter().any(|name| mentions(text, name, others))));
        // In an explanation, a single letter is an article or a symbol.
        let has_name = |text: &&str| old.iter().any(|name| name.len() > 1 && mentions(text, name, others));
        wrong.extend(form_texts(&renamed).into_iter().filter(has_name).map(str::to_owned));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns a lab's default run, in which each node has a name with a space. Each name starts with the first one.
fn with_spaced_names(lab: &'static Lab) -> Player {
    let mut run = preset::fresh(lab);
    let world = lab.build(&run.settings, run.seed).expect("the defaults are valid");
    for (node, short) in world.node_names().iter().enumerate().take(100) {
        let name = if node == 0 { "São Tomé".to_owned() } else { format!("São Tomé {node}") };
        run.settings.give([GivenLine::new(&format!("{short} name=\"{name}\""))]);
    }
    player_of(&run)
}

/// Returns every kind of line twice: with short names, and with given ones.
fn lines_in_both_spellings(player: &Player) -> Vec<[String; 2]> {
    let mut patterns: Vec<String> = [
        "cut @ | $",
        "cut-one-way $ | @",
        "skew @ offset=5",
        "delay @>$#1 1",
        "slow from=\"@,$\" min=1 max=2",
    ]
    .map(str::to_owned)
    .into();
    let plain =
        NODE_ACTIONS.iter().filter(|it| !it.starts_with("cut") && **it != "isolate" && **it != "byzantine");
    patterns.extend(plain.map(|action| format!("{action} $")));
    patterns.extend(player.lab().byzantine_faults().iter().map(|fault| format!("byzantine @ {}", fault.id)));
    let spellings = [player.node_names(), player.node_titles()];
    let spelt = |line: &String| spellings.map(|names| line.replace('@', &names[0]).replace('$', &names[1]));
    let mut lines: Vec<_> = patterns.iter().map(spelt).collect();

    for spec in player.world().commands() {
        let target = natural_target(&player.frame(), spec);
        let Ok(short) = command_input(player, spec, target, &SortedMap::default()) else { continue };
        let (node, call) = short.command().expect("it is a command");
        let mut call = call.clone();
        let mut typed = SortedMap::default();
        // This goes by the values, so that it finds an argument that isn't declared as naming nodes.
        for (key, value) in call.args.iter_mut().filter(|(key, _)| key != "value") {
            let title =
                |word: &str| Some(spellings[1][spellings[0].iter().position(|it| it == word)?].as_str());
            let Some(titles) = value.split(',').map(title).collect::<Option<Vec<_>>>() else { continue };
            *value = titles.join(",");
            if let Some(argument) = spec.arguments.iter().find(|it| it.name == *key) {
                typed.insert(argument.name, value.clone());
            }
        }
        assert_eq!(command_input(player, spec, target, &typed).as_ref(), Ok(&short), "in the form");
        let print = |nodes, input: &Input| InputFormat { lab: player.lab(), nodes }.print(input);
        lines.push([
            print(spellings[0], &short),
            print(spellings[1], &Input::Command { node, command: call }),
        ]);
    }
    lines
}

pub fn a_given_name_is_accepted_wherever_a_short_one_is(lab: &'static Lab) {
    let player = with_spaced_names(lab);
    let format = InputFormat { lab, nodes: player.node_names() };
    for [short, named] in lines_in_both_spellings(&player) {
        let input = format.parse(&short).expect("the line is valid");
        assert_eq!(parse_input(lab, player.world(), &named).as_ref(), Ok(&input), "{named}");
        assert_eq!(parse_embed_command(&named, &player).ok(), Some(Msg::Act(input)), "in an embed: {named}");
    }

    let id = lab.about.id;
    let naming = format!("given {} name=Oslo", player.node_names()[0]);
    let text = format!(
        "---\nlab: {id}\n---\n```netsplit\n{naming}\ngiven Oslo health=crashed\ndo restart Oslo\n```\n"
    );
    let inputs = [naming.as_str(), "given Oslo health=crashed", "restart Oslo"]
        .map(|line| serde_json::json!({"at_ms": 0, "do": line}));
    let json = serde_json::json!({"version": 1, "lab": id, "seed": 1, "inputs": inputs});
    for run in [run_of(&text).unwrap(), file::read(&json.to_string()).unwrap()] {
        assert_eq!(run.inputs[0].input, Input::Restart(NodeId(0)));
        assert_eq!(Start::of(lab, &run).given_lines(), [format!("{naming} health=crashed")]);
    }
}

fn named_start(id: &str, names: &[(&str, &str)]) -> Start {
    let mut start = Start::blank(lab(id));
    for (node, name) in names {
        start.set_field(node, "name", name).unwrap();
    }
    start
}

#[test]
fn a_field_takes_given_names_and_survives_another_renaming() {
    for (id, node, key, typed, other, stored) in [
        ("raft", "n1", "voted", "New York", "n2", "voted=n2"),
        ("snapshots", "b1", "sent", "New York:5", "b2", "sent=b2:5"),
    ] {
        let mut by_form = named_start(id, &[(other, "New York")]);
        let mut run = by_form.scenario();
        run.settings.give([GivenLine::new(&format!("{node} {key}=\"{typed}\""))]);
        by_form.set_field(node, key, typed).unwrap();
        for mut start in [by_form, Start::of(lab(id), &run)] {
            start.set_field(other, "name", "Rome").unwrap();
            assert!(start.given_lines()[0].contains(stored), "{:?}", start.given_lines());
        }
    }
}

#[test]
fn only_a_word_in_a_nodes_place_is_taken_for_a_given_name() {
    let player = player_of(&named_start("raft", &[("n1", "2"), ("n2", "n1"), ("n3", "kill")]).scenario());
    let format = InputFormat { lab: player.lab(), nodes: player.node_names() };
    let parse = |line| parse_input(player.lab(), player.world(), line);
    for (line, meant) in [
        ("n4 write to=2 key=kill value=2", "n4 write to=n1 key=kill value=2"),
        ("delay 2>kill#2 2", "delay n1>n3#2 2"),
        ("heal 2", "heal 2"),
        ("kill \"kill\"", "kill n3"),
        ("kill n1", "kill n1"),
    ] {
        assert_eq!(format.print(&parse(line).unwrap()), meant);
    }
    assert!(parse("kill Oslo").unwrap_err().to_string().contains("has 2, n2, kill, n4"));
}

#[test]
fn a_name_loses_its_direction_marks() {
    let mut start = named_start("raft", &[("n1", "\u{202e}Os\u{2067}lo\u{200f}")]);
    assert_eq!(start.nodes()[0].title, "Oslo");
    assert!(start.set_field("n2", "name", "Oslo\u{200e}").unwrap_err().contains("already called Oslo"));
}

#[test]
fn a_long_name_leaves_room_for_the_role_and_the_term() {
    let start = named_start("raft", &[("n1", "Frankfurt-Main-1"), ("n2", "Frankfurt-Main-2")]);
    for size in &SIZES[..2] {
        let cards = card_texts(&player_of(&start.scenario()), *size);
        assert!(cards[0][1].starts_with("follower · term"), "{cards:?}");
    }
}

#[test]
fn a_named_node_still_shows_its_number_on_the_ring() {
    for id in ["chord", "elections"] {
        let node = Start::blank(lab(id)).nodes().remove(0);
        let player = player_of(&named_start(id, &[(node.name.as_str(), "Oslo")]).scenario());
        let card = card_texts(&player, SIZES[0]).remove(0);
        assert!(card[0] == "Oslo" && card[1].ends_with(&node.title[1..]), "{id}: {card:?}");
    }
}

#[test]
fn a_trip_is_booked_without_banks_and_the_status_names_the_participant_that_refuses() {
    for id in ["two-phase-commit", "three-phase-commit"] {
        let mut start = named_start(id, &[("p1", "Flight"), ("p2", "Hotel")]);
        start.set_setting("participants", 3).unwrap();
        start.set_field("p3", "name", "Car").unwrap();
        let mut player = player_of(&start.scenario());
        let mut all = said(&player);
        for (line, status) in [
            ("Hotel vote-no", "Hotel will vote No"),
            ("heal", "New transactions can commit. T1 is aborted, because Hotel voted No."),
            ("kill Car", "New transactions abort. Car is down"),
        ] {
            let input = parse_input(player.lab(), player.world(), line).unwrap();
            player.act(&input).unwrap();
            let text = player.world().status().unwrap().text();
            assert!(text.contains(status), "{id}: {text}");
            let work = player.world().work().unwrap();
            player.act(&work.input).unwrap();
            for time in [25_000, 1_000_000] {
                wait(&mut player, time);
                all.extend(said(&player));
            }
        }
        let story = told(&player).join("\n");
        for sentence in
            ["asks Flight, Hotel and Car to vote on T1", "Hotel votes No on T1", "Flight commits T2"]
        {
            assert!(story.contains(sentence), "{sentence}: {story}");
        }
        all.extend(told(&player));
        let ours = ["bank", "€", "account", "money", "transfer", "balance"];
        all.retain(|text| ours.iter().any(|word| text.to_lowercase().contains(word)));
        assert!(all.is_empty(), "{id}: {all:#?}");
    }
}

#[test]
fn a_client_keeps_its_name_on_a_small_stage() {
    let player = player_of(&preset::fresh(lab("raft")));
    let mut sizes = (6..30).map(|step| (f64::from(step) * 15.0, f64::from(step) * 10.0));
    let size = sizes.find(|size| layout(&player, *size).detail == Detail::Dot).expect("one size has dots");
    assert_eq!(card_texts(&player, size)[5], ["Ann"]);
}

#[test]
fn a_disc_on_a_ring_has_room_for_a_host_name() {
    for id in ["chord", "placement"] {
        let node = Start::blank(lab(id)).nodes().into_iter().find(|node| node.name.starts_with(['n', 'N']));
        let start = named_start(id, &[(node.unwrap().name.as_str(), "cache-fra-2")]);
        let cards = card_texts(&player_of(&start.scenario()), SIZES[0]);
        assert!(cards.concat().contains(&"cache-fra-2".to_owned()), "{id}: {cards:?}");
    }
}
