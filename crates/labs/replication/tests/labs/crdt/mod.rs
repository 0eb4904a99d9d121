//! Tests for replicated data types: the scenes, and merging replicas in any order.

mod example;
mod judge;
mod status;
mod text;

use netsplit_kit::script::run_command;
use netsplit_replication::crdt::lab::{CODE, FACTORY};
use netsplit_replication::crdt::{Config, Note, Replica};
use netsplit_sim::{CommandCall, Input, MS, NetworkConfig, NodeId, Trace, When, World};
use netsplit_test_kit::replay::replay;
use netsplit_test_kit::runs::{Played, played, run, world};
use netsplit_test_kit::{LazyLab, read_lab, standard_tests};
use proptest::prelude::*;

static LAB: LazyLab = LazyLab::new(|| read_lab("crdt", &CODE, &FACTORY));

standard_tests!(LAB, judge::JUDGE, status::TRIAL);

fn scene(id: &str) -> Played {
    played(&LAB, id)
}

/// Returns each device's text at the end of a scene.
fn texts(id: &str) -> Vec<String> {
    let frame = scene(id).world.frame();
    let text = |node: &netsplit_sim::NodeFrame| {
        let field = node.view.fields.iter().find(|field| field.name == "text").expect("each has a text");
        field.value.display_text(&[])
    };
    frame.nodes.iter().map(text).collect()
}

#[test]
fn scenes_end_with_the_expected_text_on_every_replica() {
    for (scene, text) in [
        ("same-place", "red big cake"),
        ("no-connection", "big cake, tea"),
        ("moved-twice", "eggs\neggs\nmilk\n"),
        ("lines-mixed", "forks\neggs\ncups\nmilk\n"),
        ("left-over", "rcake"),
        ("own-undo", "cheese"),
        ("reply-first", "cake?"),
    ] {
        assert_eq!(texts(scene), [text; 3], "{scene}");
    }
    assert_eq!(texts("red-or-big-bug"), ["red big cake", "big red cake", "red big cake"]);
    assert_eq!(texts("lost-place-bug"), ["cake, tea!", "cake!, tea", "cake, tea!"]);
}

#[test]
fn concurrent_writes_of_the_same_title_are_not_reported_as_a_conflict() {
    let world = &mut *world(&LAB, &[("rate", 0)], 1);
    let mut trace = Trace::default();
    run(world, 10 * MS, &mut trace);
    for device in [NodeId(0), NodeId(1)] {
        let input = run_command(device, "title", &[("title", "Party")]);
        world.apply_input(&input, Some(&mut trace)).expect("a valid command");
    }
    run(world, 100 * MS, &mut trace);
    let count = |id| trace.story.iter().filter(|told| told.line.id == id).count();
    assert_eq!((count("crdt.receives"), count("crdt.two-titles")), (4, 0));
}

/// Applies `commands` as concurrent edits to a shared initial text, and returns the three replicas.
fn copies(commands: &[(u16, CommandCall)]) -> Vec<(Note, netsplit_kit::dotted_versions::VersionSet)> {
    let config = Config { rate: 0, ..Config::default() };
    let mut world: World<Replica> = World::new(config, NetworkConfig::default(), 1);
    world.run(When::after_all_events_at(0), None);
    let tell = |world: &mut World<Replica>, device: u16, command: &CommandCall| {
        let input = Input::Command { node: NodeId(device), command: command.clone() };
        world.apply_input(&input, None).expect("a command");
    };
    tell(&mut world, 0, &CommandCall::new("insert", &[("text", "abcdef")]));
    world.run(When::after_all_events_at(100 * MS), None);
    for (device, command) in commands {
        tell(&mut world, *device, command);
    }
    world.nodes().iter().map(|slot| (slot.disk.note.clone(), slot.disk.known.clone())).collect()
}

fn merged(copies: &[&(Note, netsplit_kit::dotted_versions::VersionSet)]) -> String {
    let (mut note, mut known) = copies[0].clone();
    for (theirs, their_known) in &copies[1..] {
        note.merge(&known, theirs, their_known, &Config::default());
        known.join(their_known);
    }
    let list = note.list.elements().collect::<Vec<_>>().join(" ");
    format!("{} {} {:?} {list}", note.text.read(), note.guests.value(), note.title.value())
}

proptest! {
    /// Shapiro et al. 2011, §2.3: the states form a semilattice.
    #[test]
    fn merging_is_commutative_and_idempotent(actions in prop::collection::vec((0_u16..3, 0_usize..6, 0_u32..7), 0..12)) {
        let command = |(device, what, at): &(u16, usize, u32)| {
            let thing = ["tea", "cups"][*at as usize % 2];
            let at = at.to_string();
            let (name, args) = [
                ("insert", [("at", &*at), ("text", thing)]),
                ("delete", [("at", &*at), ("letters", "2")]),
                ("guests", [("guests", "1"), ("", "")]),
                ("title", [("title", thing), ("", "")]),
                ("add", [("thing", thing), ("", "")]),
                ("remove", [("thing", thing), ("", "")]),
            ][*what];
            (*device, CommandCall::new(name, &args))
        };
        let copies = copies(&actions.iter().map(command).collect::<Vec<_>>());
        let [a, b, c] = &copies[..] else { panic!("three devices") };
        let whole = merged(&[a, b, c]);
        for order in [[a, c, b], [b, a, c], [b, c, a], [c, a, b], [c, b, a]] {
            prop_assert_eq!(merged(&order), whole.clone());
        }
        prop_assert_eq!(merged(&[a, b, a, c, c, b]), whole);
    }
}

#[test]
fn a_wiped_device_becomes_a_new_replica() {
    let inputs = "100 laptop insert text=a; 100 laptop guests guests=2; 500 wipe laptop; 510 restart laptop; \
        511 laptop insert text=b; 511 laptop guests guests=1";
    for settings in ["rate=0", "rate=0 sends=the-whole-copy"] {
        let played = replay(&LAB, settings, inputs, 6_000);
        for device in 0..3 {
            assert_eq!([played.field(device, "text"), played.field(device, "guests")], ["ba", "3"]);
        }
        played.assert_nothing_violated();
    }
}

#[test]
fn across_a_one_way_partition_the_cards_show_which_edits_cross() {
    let cards = |inputs: &[(u64, &str)]| -> Vec<String> {
        let played = netsplit_test_kit::replay::scripted(&LAB, "devices=2 rate=0", 1, inputs, 1_000);
        played.picture().cards.into_iter().map(|card| card.status).collect()
    };
    let split = (10, "cut-one-way phone | laptop");
    let crosses = (20, "laptop insert at=0 text=cake");
    let stays = (100, "phone insert at=0 text=tea");
    assert_eq!(cards(&[split, crosses]), ["converged for now"; 2]);
    assert_eq!(cards(&[split, crosses, stays]), ["1 edit to merge", "has all edits"]);
    assert_eq!(cards(&[split, crosses, stays, (200, "heal")]), ["converged"; 2]);
}
