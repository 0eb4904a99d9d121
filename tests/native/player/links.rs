//! Tests that a link reproduces its run, and that a broken one is refused.

use super::{N1, cut, opened, play, player, setup};
use netsplit_catalogue::link::{decode, encode};
use netsplit_catalogue::{labs, resolve, route};
use netsplit_engine::controls::Playback;
use netsplit_engine::player::{Player, queries, restore_branches, save_branches};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::payload::LinkError;
use netsplit_sim::*;
use netsplit_test_support::runs::{lab, player_of, set};

#[test]
fn a_link_opens_to_the_same_world() {
    let mut player = player(8);
    play(&mut player, 500);
    player.act(&Input::Crash(N1)).expect("n1 is there");
    play(&mut player, 333);
    player.act(&cut()).expect("a cut");
    let write = CommandCall::new("write", &[("to", "n3"), ("key", "x"), ("value", "5")]);
    player.act(&Input::Command { node: NodeId(5), command: write }).expect("c1 can write");
    play(&mut player, 777);
    let payload = encode(&queries::to_scenario(&player.timeline));
    let scenario = decode(&payload).expect("our own link");
    let (opened, faithful) = resolve::player(&scenario).expect("our own link");
    assert!(faithful);
    assert_eq!(
        (opened.current_instant(), opened.world().digest()),
        (player.current_instant(), player.world().digest())
    );
    assert_eq!(encode(&queries::to_scenario(&opened.timeline)), payload);
    assert!(payload.len() < 160, "{} characters", payload.len());
}

/// The minimum delay can be set to 50 ms only after the maximum has been raised.
#[test]
fn settings_changed_one_after_the_other_can_be_shared() {
    let mut player = player(8);
    play(&mut player, 300);
    player.act(&set("delay_max", 100_000)).expect("the longest delay can be 100 ms");
    player.act(&set("delay_min", 50_000)).expect("then the shortest can be 50 ms");
    play(&mut player, 300);
    let scenario = queries::to_scenario(&player.timeline);
    let digest = player.timeline.playhead.digest();
    let (opened, faithful) = resolve::player(&scenario).expect("what was played can be opened");
    assert!(faithful && opened.timeline.playhead.digest() == digest);

    let turned = Scenario { inputs: scenario.inputs.iter().rev().cloned().collect(), ..scenario };
    let why = resolve::check(&turned)
        .map(|lab| lab.about.id)
        .expect_err("the shortest delay would be above the longest");
    let why = why.to_string();
    assert!(why.contains("action 1 ") && why.contains("the minimum delay"), "{why}");
}

/// A scene's scripted inputs are dropped if they conflict with settings that the user has changed. Otherwise
/// the run couldn't be shared.
#[test]
fn a_scripted_input_that_conflicts_with_a_changed_setting_is_dropped() {
    let later = TimedInput { when: When::after_all_events_at(900 * MS), input: set("timeout_max", 400_000) };
    let mut player =
        Player::from_recording(setup(3), vec![later], When::after_all_events_at(0)).expect("valid settings");
    player.act(&set("timeout_max", 600_000)).expect("it can be longer");
    player.act(&set("timeout_min", 500_000)).expect("and so can the shortest");
    play(&mut player, 1_000);
    assert_eq!(player.world().setting("timeout_max"), Some(600_000));
    assert_eq!(player.current_branch().inputs.len(), 2);
    assert!(resolve::check(&queries::to_scenario(&player.timeline)).is_ok());
    assert!(player.undo() && player.current_branch().inputs.len() == 2, "it can be done again");
}

/// Validating a link takes time proportional to its length, regardless of the number of nodes. Otherwise this
/// test would take minutes.
#[test]
fn a_scenario_with_10000_nodes_and_the_maximum_number_of_inputs_is_valid() {
    let input = |n: u64| TimedInput { when: When::after_all_events_at(n), input: Input::Crash(N1) };
    let scenario = Scenario {
        lab: "gossip".to_owned(),
        settings: Settings::from([("nodes", 10_000)]),
        inputs: (0..netsplit_engine::scenario::INPUTS_MAX as u64).map(input).collect(),
        ..Scenario::default()
    };
    assert!(resolve::check(&scenario).is_ok());
}

#[test]
fn broken_links_are_refused_with_a_reason() {
    let good = encode(&queries::to_scenario(&player(1).timeline));
    for (link, why) in [
        (String::new(), LinkError::Empty),
        (good[..good.len() - 3].to_owned(), LinkError::Damaged),
        (good.replacen('A', "B", 1), LinkError::Damaged),
        ("AAAA".into(), LinkError::Damaged),
        ("<script>".into(), LinkError::Character('<', 1)),
        ("x".repeat(300_000), LinkError::TooLong(300_000)),
    ] {
        assert_eq!(decode(&link), Err(why));
    }
    for (hash, why) in [
        ("#/nosuchlab", "there is no lab called `nosuchlab`. Available labs: raft"),
        ("#/raft?servers=9000", "`servers` is 9000, but should be 1 to 31"),
        ("#/raft?servers=many", "`servers` is `many`, but should be 1 to 31"),
        ("#/raft?seed=-1", "`-1` isn't a valid seed. Use a whole number from 0 to 18446744073709551615"),
        ("#/raft?banana", "`banana` in the link. Expected: `name=value`"),
        ("#/raft?timeout_min=400", "a setting is wrong: the minimum timeout"),
        ("#/raft?scenario=nope", "no scenario `nope`"),
    ] {
        let said = route::parse(hash).expect_err(hash).to_string();
        assert!(said.contains(why), "{hash}: {said}");
    }
}

/// Before parsing an address, the page loads the labs that `route::lab_ids` returns for it. Labs in the same
/// family are loaded together.
#[test]
fn the_labs_to_load_are_derived_from_the_address() {
    let moment = encode(&Scenario { lab: "gossip".into(), ..Scenario::default() });
    for (hash, labs) in [
        ("#/raft?seed=7".to_owned(), vec!["raft"]),
        ("#/quorum/".to_owned(), vec!["quorum"]),
        (format!("#/m/{moment}"), vec!["gossip"]),
        (format!("#/compare/{moment}/{moment}"), vec!["gossip"; 2]),
        (
            "#/compare?left=two-phase-commit&right=three-phase-commit".to_owned(),
            vec!["two-phase-commit", "three-phase-commit"],
        ),
        ("#/m/damaged".to_owned(), vec![]),
    ] {
        assert_eq!(route::lab_ids(&hash), labs, "{hash}");
    }
    assert_eq!(route::lab_ids("#/bench").len(), labs::all().len(), "it measures all of them");
}

/// A hand-crafted link can ask for a time that lies beyond the event limit.
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_link_to_a_very_late_time_stops_at_the_event_limit() {
    let shown = When::after_all_events_at(u64::MAX / 2);
    let scenario = Scenario { lab: "raft".to_owned(), seed: 1, shown, ..Scenario::default() };
    let player = player_of(&scenario);
    assert_eq!(player.current_instant().events, netsplit_engine::scenario::EVENTS_MAX);
}

#[test]
fn a_rewound_link_keeps_its_later_work_when_it_is_opened_and_after_an_undo() {
    let original = opened("raft");
    original.player_mut().seek_time(3_000 * MS);
    original.player_mut().seek_time(1_050 * MS);
    let link = queries::to_scenario(&original.player().timeline);
    let playback = Playback::open(lab("raft"), &link).expect("the link is valid");
    let mut player = playback.player_mut();
    assert_eq!(queries::to_scenario(&player.timeline).inputs.len(), link.inputs.len());
    player.act(&Input::Crash(NodeId(0))).expect("the node exists");
    player.undo();
    assert_eq!(queries::to_scenario(&player.timeline).inputs.len(), link.inputs.len());
}

#[test]
fn saved_branches_come_back_around_the_run_of_a_link() {
    let mut left = super::player(42);
    left.seek_time(1_600 * MS);
    for (ms, node) in [(600, super::N2), (300, super::N1)] {
        left.seek_time(ms * MS);
        left.act(&Input::Crash(node)).unwrap();
        left.seek_time(1_200 * MS);
    }
    left.switch_branch(1);
    let (mut back, _) = Player::from_scenario(left.lab(), &queries::to_scenario(&left.timeline)).unwrap();
    assert_eq!(restore_branches(&mut back.timeline, "damaged"), None);
    restore_branches(&mut back.timeline, &save_branches(&left.timeline).unwrap()).unwrap();
    assert_eq!(back.timeline.branches.current_index(), 1);
    for index in [0, 2, 1] {
        let [left, back] = [&mut left, &mut back].map(|player| {
            player.switch_branch(index);
            let branch = player.current_branch();
            (branch.name.clone(), branch.parent, player.current_instant(), player.world().digest())
        });
        assert_eq!(back, left);
    }
}
