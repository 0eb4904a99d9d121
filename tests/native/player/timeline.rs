//! Tests the timeline: seeking, branching and undoing must all reproduce the same worlds.

use super::{N1, N2, cut, play, player, swarm};
use netsplit_catalogue::labs;
use netsplit_engine::player::{
    ActOutcome, Player, Setup, StepSize, in_slices, queries, start_slice, stop_slicing,
};
use netsplit_engine::scenario::Scenario;
use netsplit_sim::*;
use netsplit_test_support::runs::hasty;

#[test]
fn seeking_to_an_earlier_instant_restores_its_exact_state() {
    let mut player = player(4);
    let mut seen = Vec::new();
    for round in 0..30 {
        play(&mut player, 130);
        if round == 5 {
            player.act(&Input::Crash(N1)).expect("n1 is there");
        }
        if round == 12 {
            player.act(&cut()).expect("a cut");
        }
        if round == 20 {
            player.act(&Input::HealAll).expect("a cut to heal");
        }
        seen.push((
            player.current_instant(),
            player.world().digest(),
            player.trace().story_index_after(player.current_instant()),
        ));
    }
    let edge = player.timeline.recording_end();
    for step in 0..30 {
        let (when, digest, story) = seen[step * 17 % 30];
        player.seek(when);
        assert_eq!((player.current_instant(), player.world().digest()), (when, digest));
        assert_eq!(player.trace().story_index_after(when), story);
        assert_eq!(player.timeline.recording_end(), edge);
    }
}

#[test]
fn one_long_seek_arrives_at_the_same_world_as_many_short_ones() {
    let [mut far, mut near] = [4, 4].map(player);
    for player in [&mut far, &mut near] {
        player.timeline.start_work();
    }
    far.seek_time(3_000 * MS);
    for time in (10..=3_000).step_by(10) {
        near.seek_time(time * MS);
    }
    assert!(far.current_instant().events > 300, "the seek is too short to skip the replay");
    assert_eq!(far.current_instant(), near.current_instant());
    assert_eq!(far.world().digest(), near.world().digest());
    assert_eq!(far.timeline.applied_inputs(), near.timeline.applied_inputs());
    assert_eq!(far.frame().when.events, near.frame().when.events);
}

#[test]
fn acting_in_the_past_creates_a_branch_and_keeps_the_original() {
    let mut player = player(5);
    play(&mut player, 900);
    player.act(&Input::Crash(N1)).expect("n1 is there");
    play(&mut player, 900);
    let first_end = player.current_instant();
    let first_digest = player.world().digest();
    player.seek_time(400 * MS);
    assert!(player.timeline.is_rewound());
    assert_eq!(player.act(&Input::Crash(N2)), Ok(ActOutcome::Branched));
    assert!(!player.timeline.is_rewound());
    assert_eq!((player.timeline.branches.all().len(), player.timeline.branches.current_index()), (2, 1));
    assert_eq!(player.current_branch().name, "n2 killed at 0.4 s");
    play(&mut player, 1_000);
    assert_eq!(player.frame().nodes[0].health, Health::Up, "n1 was killed in the other future");
    player.switch_branch(0);
    player.seek_to_end();
    assert_eq!((player.current_instant(), player.world().digest()), (first_end, first_digest));
    player.switch_branch(1);
    player.undo();
    assert_eq!((player.timeline.branches.all().len(), player.current_instant().at), (1, 400 * MS));
    assert_eq!(player.timeline.recording_end(), first_end);
}

#[test]
fn undo_restores_the_time_and_state_from_before_the_action() {
    let mut player = player(6);
    play(&mut player, 700);
    let when = player.current_instant();
    let digest = player.world().digest();
    player.act(&Input::Crash(N1)).expect("n1 is there");
    assert_ne!(player.world().digest(), digest);
    play(&mut player, 700);
    assert!(player.undo());
    assert_eq!((player.current_instant(), player.world().digest()), (when, digest));
    assert!(player.trace().inputs.is_empty() && player.current_branch().inputs.is_empty());
    play(&mut player, 700);
    let mut other = self::player(6);
    other.seek(player.current_instant());
    assert_eq!(other.world().digest(), player.world().digest(), "as if it had never been done");
    assert!(!player.undo());
}

#[test]
fn an_invalid_input_changes_nothing() {
    let mut player = player(6);
    play(&mut player, 300);
    let digest = player.world().digest();
    assert!(player.act(&Input::Crash(NodeId(77))).is_err());
    assert_eq!(player.world().digest(), digest);
    assert!(player.timeline.history.last_action().is_none() && player.current_branch().inputs.is_empty());
}

#[test]
fn steps_go_from_event_to_event_and_back() {
    let mut player = player(7);
    for n in 1..=50 {
        assert!(player.step_forward(StepSize::Event));
        assert_eq!(player.current_instant().events, 7 + n, "seven nodes start at time 0");
    }
    for n in (1..50).rev() {
        player.step_back(StepSize::Event);
        assert_eq!(player.current_instant().events, 7 + n);
    }
    player.seek_time(0);
    assert!(player.step_forward(StepSize::Milestone));
    let milestone = player.current_instant();
    assert!(player.trace().story.iter().any(|line| line.when == milestone && line.line.milestone.is_some()));
    player.step_forward(StepSize::Story);
    player.step_back(StepSize::Milestone);
    assert_eq!(player.current_instant(), milestone);
    player.step_back(StepSize::Milestone);
    assert_eq!(player.current_instant().at, 0);
}

/// The trace's indexed traffic totals match a message-by-message count, even after the user rewinds and acts
/// at an earlier instant.
#[test]
fn traffic_totals_match_a_message_by_message_count() {
    let lossy = Settings::from([("rate", 1_000), ("loss", 1_000), ("duplicate", 1_000)]);
    let setup = Setup::new(labs::all()[0], lossy, 3);
    let mut player = Player::new(setup).expect("valid settings");
    let check = |player: &Player| {
        let at = player.current_instant().at;
        let sent = player.world().message_count();
        let counted = player.trace().traffic_totals_at(sent, at);
        let messages = || player.trace().messages.iter().take(sent as usize);
        let lost =
            |message: &&MessageRecord| message.ends <= at && matches!(message.fate, DeliveryStatus::Lost(_));
        let bytes = messages().map(|message| u64::from(message.bytes)).sum();
        let wanted = Traffic { messages: sent, bytes, lost: messages().filter(lost).count() as u64 };
        assert_eq!(counted, wanted);
        assert!(messages().all(|message| message.bytes > 0));
        counted
    };
    play(&mut player, 1_500);
    player.act(&cut()).expect("a cut");
    play(&mut player, 1_500);
    let end = check(&player);
    assert!(end.messages > 200 && end.lost > 20, "{end:?}");
    for ms in [0, 100, 1_499, 1_501, 2_345] {
        player.seek(When::after_all_events_at(ms * MS));
        check(&player);
    }
    player.act(&Input::Crash(N2)).expect("n2 is there");
    let branched = check(&player);
    assert!(branched.messages < end.messages);
    play(&mut player, 700);
    check(&player);
}

/// A swarm takes snapshots only rarely, but the player can still seek back to any instant.
#[test]
fn a_run_with_2000_nodes_can_be_rewound_and_partitioned() {
    let mut player = swarm(2_000);
    let mut seen = Vec::new();
    for at in [200, 400, 600, 900] {
        player.seek_time(at * MS);
        seen.push((player.current_instant(), player.world().digest()));
    }
    for (when, digest) in seen.iter().rev() {
        player.seek(*when);
        assert_eq!(player.world().digest(), *digest);
    }
    let half = |nodes: std::ops::Range<u16>| nodes.map(NodeId).collect::<NodeSet>();
    player.seek_to_end();
    player.act(&Input::Cut { sides: vec![half(0..900), half(900..2_000)], one_way: false }).expect("it fits");
    assert_eq!(player.timeline.history.last_action(), Some("split 900 nodes | 1100 nodes"));
}

#[test]
fn a_replay_that_stops_at_a_command_does_not_delay_the_next_input() {
    let mut player = player(4);
    player.seek_time(500 * MS);
    let events = player.current_instant().events;
    for value in ["5", "6"] {
        let command = CommandCall::new("write", &[("to", "n3"), ("key", "x"), ("value", value)]);
        player.act(&Input::Command { node: NodeId(5), command }).expect("c1 can write");
    }
    player.act(&Input::Crash(N1)).expect("n1 is there");
    player.act(&Input::Restart(N1)).expect("n1 is there");
    player.seek_time(510 * MS);
    let end = player.current_instant();
    let digest = player.timeline.playhead.digest();
    // Seeking to the head would only copy it.
    player.seek_time(520 * MS);
    for when in [When::default(), When { events, ..end }, end] {
        player.seek(when);
    }
    assert_eq!(player.timeline.playhead.digest(), digest);
}

#[test]
fn a_new_seek_cancels_what_was_to_follow_an_unfinished_one() {
    let mut player = player(3);
    let shown = When::after_all_events_at(8_000 * MS);
    let run = Scenario { shown, run_check: None, ..queries::to_scenario(&player.timeline) };
    let earliest = When::after_all_events_at(0);
    start_slice(hasty);
    in_slices(|| player.play_scenario_as_new_branch(player.lab(), &run, String::new(), earliest))
        .expect("valid");
    assert_eq!(player.timeline.destination(), earliest, "it is going to rewind to the lead-in");
    in_slices(|| player.seek_time(12_000 * MS));
    assert!(player.timeline.is_catching_up());
    while player.catch_up().is_none() {}
    stop_slicing();
    assert_eq!(player.current_instant().at, 12_000 * MS);
}
