//! Tests runs that are played by hand: their diagram and timeline, rounds, and chosen timeouts.

use netsplit_catalogue::{labs, link, resolve};
use netsplit_draw::diagram::causal::Highlighter;
use netsplit_draw::diagram::figure;
use netsplit_draw::diagram::layout::Layout;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::requests::{command_input, fresh_arguments};
use netsplit_engine::controls::rounds::Round;
use netsplit_engine::controls::{Msg, Playback, next_by_hand, primary_protocol_command};
use netsplit_engine::player::queries::{self, TimeAxis};
use netsplit_engine::player::{Player, Setup, Side, StepSize};
use netsplit_kit::script::run_command;
use netsplit_sim::{EventKind, Input, MS, NodeId, NodeSet, Settings, When};
use netsplit_test_support::runs::lab;

/// Each link, with the number of its events that came before the first step by hand.
const LINKS: [(&str, u64); 2] = [
    (include_str!("../../cases/paxos-four-rounds-by-hand.link"), 9),
    (include_str!("../../cases/raft-three-logs-by-hand.link"), 9),
];

fn open_link(text: &str) -> Player {
    resolve::player(&link::decode(text.trim().trim_start_matches("#/m/")).unwrap()).unwrap().0
}

fn by_hand(id: &str, settings: &[(&str, i64)]) -> Playback {
    let settings = settings.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
    let mut playback = Playback::from_player(Player::new(Setup::new(lab(id), settings, 1)).unwrap());
    playback.handle_msg(Side::Left, Msg::ByHand(true));
    playback
}

/// Returns the text of the notice that the action leaves.
fn act(playback: &mut Playback, input: Input) -> String {
    playback.handle_msg(Side::Left, Msg::Act(input));
    playback.notice.as_ref().map_or("", |notice| notice.text()).to_owned()
}

#[test]
fn each_step_has_its_own_place_in_the_diagram() {
    for (text, before) in LINKS {
        let player = open_link(text);
        let diagram = figure::story(&player, &Highlights::default(), None, 12);
        let layout = Layout::new(&diagram, (960.0, 0.0), player.trace(), &Highlighter::Off);
        let steps = layout.events.iter().filter(|(n, _)| *n > before);
        let places: Vec<_> = steps.map(|(_, at)| (at.x.to_bits(), at.y.to_bits())).collect();
        assert!(places.len() > 15, "{}", places.len());
        assert_eq!(places.iter().collect::<std::collections::BTreeSet<_>>().len(), places.len());
    }
}

#[test]
fn scrubbing_and_stepping_reach_each_step() {
    for (text, before) in LINKS {
        let mut player = open_link(text);
        let axis = TimeAxis::of(&player.timeline);
        let end = player.current_instant();
        for events in (before + 1..end.events).rev() {
            let step = When { events, ..end };
            player.step_back(StepSize::Event);
            assert_eq!(player.current_instant(), step);
            assert_eq!(axis.instant_at(axis.instant(step)), step);
            let shared = queries::to_scenario(&player.timeline);
            let mut world = player.lab().build(&shared.settings, shared.seed).unwrap();
            shared.play(&mut *world, None);
            assert!(
                resolve::player(&shared).unwrap().1 && world.digest() == player.world().digest(),
                "{step}"
            );
        }
        for events in before + 2..=end.events {
            player.step_forward(StepSize::Event);
            assert_eq!(player.current_instant().events, events);
        }
    }
}

#[test]
fn time_is_drawn_to_scale_before_and_after_the_steps() {
    let mut player = open_link(LINKS[1].0);
    player.act(&Input::Hold(false)).unwrap();
    player.seek_time(900 * MS);
    let axis = TimeAxis::of(&player.timeline);
    assert_eq!(axis.time(100 * MS), 100 * MS);
    assert_eq!(axis.time(800 * MS), 800 * MS + axis.columns() * axis.column);
    assert_eq!(axis.instant_at(axis.time(800 * MS)), When::after_all_events_at(800 * MS));
}

#[test]
fn two_actions_carry_a_proposal_through_the_chosen_acceptors() {
    let mut playback = by_hand("paxos", &[("acceptors", 5)]);
    let node =
        |name: &str| NodeId::from(playback.player().node_names().iter().position(|it| it == name).unwrap());
    let left_out: NodeSet = ["a1", "a4"].map(node).into_iter().collect();
    let propose = run_command(node("p1"), "propose", &[("value", "A")]);
    act(&mut playback, propose);
    let mut instants = Vec::new();
    for kind in ["Prepare", "Accept"] {
        let player = playback.player();
        instants.push(player.current_instant());
        let round = Round::around(&player, next_by_hand(&player, None).unwrap().0).unwrap();
        assert_eq!((&round.kinds[..], round.nodes().len()), (&[kind][..], 5));
        let inputs = round.inputs_with_replies(player.world(), &left_out);
        drop(player);
        playback.handle_msg(Side::Left, Msg::ActAll(inputs));
    }
    let player = playback.player();
    assert!(player.world().held_messages().is_empty());
    assert!(player.trace().story.iter().any(|told| told.line.id.contains("chosen")));
    assert!(resolve::player(&queries::to_scenario(&player.timeline)).unwrap().1);
    drop(player);
    playback.handle_msg(Side::Left, Msg::Undo);
    assert_eq!(playback.player().current_instant(), instants[1]);
}

#[test]
fn any_timer_can_fire_early_and_every_violation_still_has_a_cause() {
    for lab in labs::all() {
        let mut world = lab.build(&Settings::new(), 1).unwrap();
        let count = world.node_names().len();
        for turn in 0..12 {
            let now = When::after_all_events_at(turn as u64 * 7 * MS);
            world.run(now, None);
            let node = NodeId::from(turn % count);
            let events = world.when().events + u64::from(world.next_timer_name(node).is_some());
            world.apply_input(&Input::Timeout(node), None).unwrap();
            assert_eq!(world.when().events, events, "{}", lab.about.id);
        }
        let verdicts = world.verdicts();
        assert!(
            verdicts.iter().all(|it| it.violation.is_none() || !it.causes.is_empty()),
            "{}",
            lab.about.id
        );
    }
}

#[test]
fn a_write_finds_an_idle_client_and_a_futile_action_is_explained() {
    let mut playback = by_hand("raft", &[("clients", 2)]);
    assert_eq!(act(&mut playback, Input::Timeout(NodeId(2))), "");
    let latest =
        playback.player().trace().event(playback.player().current_instant().events).cloned().unwrap();
    assert!(matches!(latest.kind, EventKind::Timer(_)) && (latest.at, latest.node) == (0, NodeId(2)));
    let [first, second, third] = [(); 3].map(|()| {
        let player = playback.player();
        let write = primary_protocol_command(player.world()).unwrap();
        let target = Some(NodeId(0));
        let input = command_input(&player, write, target, &fresh_arguments(&player, write, target)).unwrap();
        drop(player);
        let (client, call) = input.command().unwrap();
        (client, call.arg("value").unwrap().to_owned(), act(&mut playback, input.clone()))
    });
    assert!(first.0 != second.0 && first.1 != second.1 && second.2.is_empty());
    assert!(third.2.contains("still waiting for a reply"), "{third:?}");
    act(&mut playback, Input::Crash(NodeId(1)));
    assert!(act(&mut playback, Input::Timeout(NodeId(1))).contains("is down"));
}
