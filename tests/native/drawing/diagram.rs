//! Tests the message diagram against known runs. `tests/labs/diagram.rs` checks what holds in every lab.

use netsplit_catalogue::labs;
use netsplit_draw::diagram::causal::{Emphasis, Focus, Highlighter};
use netsplit_draw::diagram::rows::{End, Row};
use netsplit_draw::diagram::{Diagram, figure, mermaid};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::preset;
use netsplit_sim::{Causality, Input, MS, NodeId, Settings, SortedSet, When};
use netsplit_test_support::runs::{lab, player_of};
use std::rc::Rc;

/// Returns a two-second run in which the first node is killed after one second.
fn run() -> Player {
    let setup = Setup::new(labs::all()[0], Settings::new(), 42);
    let mut player = Player::new(setup).expect("a lab's own settings can be");
    player.seek_time(1_000_000);
    player.act(&Input::Crash(NodeId(0))).expect("a node can be killed");
    player.seek_time(2_000_000);
    player
}

fn scene(id: &str, scene: &str, ms: u64) -> Player {
    let mut scenario = preset::from_scene(lab(id), scene).unwrap();
    scenario.shown = When::after_all_events_at(ms * MS);
    player_of(&scenario)
}

fn story(player: &Player, light: &Highlights) -> Diagram {
    figure::story(player, light, None, 12)
}

fn words(diagram: &Diagram) -> Vec<String> {
    diagram.rows.iter().map(|row| row.words(&diagram.lanes).replace('\u{a0}', " ")).collect()
}

#[test]
fn two_phase_commit_has_the_textbooks_messages_in_level_rows() {
    let diagram = story(&scene("two-phase-commit", "transfer", 135), &Highlights::default());
    let arrows =
        diagram.rows.iter().filter_map(|row| if let Row::Arrows(it) = row { Some(it) } else { None });
    let rows: Vec<_> = arrows.map(|it| (it[0].label.as_str(), it.len(), it[0].is_reply)).take(3).collect();
    assert_eq!(rows, [("VOTE-REQ T1", 2, false), ("YES T1", 2, true), ("COMMIT T1", 2, false)]);
    assert!(!diagram.rows.iter().any(|row| matches!(row, Row::Arrivals(_))));
}

#[test]
fn a_message_that_was_held_up_slants_past_those_that_overtook_it() {
    let all = words(&story(&scene("caches", "stale-set-bug", 150), &Highlights::default()));
    let row = |part: &str| all.iter().position(|it| it.contains(part)).unwrap_or_else(|| panic!("{all:#?}"));
    assert!(row("sends set €10") < row("sends delete price"), "{all:#?}");
    assert!(row("sends delete price") < row("set €10 from W1 reaches Cache"), "{all:#?}");
}

#[test]
fn time_runs_down_even_in_a_race() {
    let diagram = story(&scene("paxos", "duel", 400), &Highlights::default());
    let sends = diagram.rows.iter().filter(|row| matches!(row, Row::Arrows(_)));
    let times: Vec<_> = sends.filter_map(Row::instants).map(|(first, _)| first.at).collect();
    assert!(times.len() > 20 && times.is_sorted(), "{times:?}");
}

#[test]
fn a_message_that_is_still_held_up_reaches_below_what_its_receiver_has_done_since() {
    let all = words(&story(&scene("quorum", "partial-write", 940), &Highlights::default()));
    let row = |part: &str| all.iter().position(|it| it.contains(part)).unwrap_or_else(|| panic!("{all:#?}"));
    assert!(row("Read: x = 1") < row("x = 2 from Server 1 still hasn't reached Server 2"), "{all:#?}");
}

#[test]
fn a_crash_is_noted_and_heartbeats_are_folded() {
    let diagram = story(&run(), &Highlights::default());
    let all = words(&diagram);
    assert!(all.contains(&"1000 ms: n1: crashes".to_owned()), "{all:#?}");
    assert!(
        all.iter().any(|it| it.contains("routine messages (AppendEntries)")) && all.len() < 80,
        "{all:#?}"
    );
}

#[test]
fn a_partition_tears_the_lanes_and_loses_messages() {
    let diagram = story(&scene("primary-backup", "lost-bug", 265), &Highlights::default());
    let tears =
        diagram.rows.iter().find_map(|row| if let Row::Band(it) = row { it.tears.clone() } else { None });
    assert_eq!(tears, Some(vec![1]), "{:#?}", words(&diagram));
    let is_lost =
        |row: &Row| matches!(row, Row::Arrows(it) if it.iter().all(|it| matches!(it.end, End::Lost(_))));
    assert!(diagram.rows.iter().any(is_lost));
}

#[test]
fn a_violation_has_a_row_of_its_own() {
    let all = words(&story(&scene("crdt", "one-number-bug", 200), &Highlights::default()));
    assert_eq!(all.iter().filter(|it| it.contains("Every Guest Once")).count(), 1, "{all:#?}");
}

#[test]
fn a_hidden_node_has_no_lane_and_no_mention() {
    let light = Highlights { hidden: vec![NodeId(2)], ..Highlights::default() };
    let text = mermaid::write(&scene("two-phase-commit", "transfer", 135), &light, None);
    assert!(text.contains("as Bank A") && !text.contains("Bank B"), "{text}");
}

#[test]
fn a_rewound_run_shows_nothing_of_its_future() {
    let mut player = run();
    player.seek_time(700 * MS);
    let mut fresh = Player::new(Setup::new(labs::all()[0], Settings::new(), 42)).unwrap();
    fresh.seek_time(700 * MS);
    assert_eq!(story(&player, &Highlights::default()), story(&fresh, &Highlights::default()));
}

#[test]
fn causal_highlighting_agrees_with_the_vector_clocks() {
    let player = run();
    let trace = player.trace();
    let n = player.timeline.recording_end().events / 2;
    let clock = &trace.event(n).expect("a half of all").clock;
    let highlighter = Highlighter::new(&Focus::Event(n), trace, player.timeline.recording_end().events);
    for m in 1..=player.timeline.recording_end().events {
        let event = trace.event(m).expect("up to the edge");
        let wanted = match event.clock.compare(clock) {
            Causality::Same => Emphasis::Here,
            Causality::Before => Emphasis::Past,
            Causality::After => Emphasis::Future,
            Causality::Concurrent => Emphasis::Dim,
        };
        assert_eq!(highlighter.event(m, event), wanted, "event {m}");
    }
    let those = Rc::new(SortedSet::from_iter([3, n]));
    let highlighter = Highlighter::new(&Focus::These(those), trace, n);
    let lit = (1..=n).filter(|m| highlighter.event(*m, trace.event(*m).unwrap()) == Emphasis::Past);
    assert_eq!(lit.collect::<Vec<_>>(), [3, n]);
}

#[test]
fn a_search_wraps_around_in_both_directions() {
    let player = run();
    let trace = player.trace();
    let names = player.node_names();
    let edge = player.timeline.recording_end().events;
    let of_first = |n: &u64| trace.event(*n).unwrap().node == NodeId(0);
    let query = names[0].as_str();
    let find =
        |from, forward| netsplit_draw::diagram::find::next(trace, names, query, from, edge, forward).unwrap();
    let fits = |n: &u64| netsplit_draw::diagram::find::matches(trace, trace.event(*n).unwrap(), names, query);
    let first = (1..=edge).find(fits).unwrap();
    let last = (1..=edge).rfind(fits).unwrap();
    assert!((1..=edge).any(|n| of_first(&n)) && first < last);
    assert_eq!((find(0, true), find(last, true)), (first, first));
    assert_eq!((find(edge + 1, false), find(first, false)), (last, last));
    assert_eq!(netsplit_draw::diagram::find::next(trace, names, "no such thing", 1, edge, true), None);
}
