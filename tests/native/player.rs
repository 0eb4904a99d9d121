//! Tests for the player: seeking, branching, undoing and sharing must all reproduce the same worlds.

use netsplit_catalogue::link::{decode, encode};
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{labs, resolve};
use netsplit_engine::player::{ActOutcome, Player, Setup, SpeedMode, StepSize, queries};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::payload::LinkError;
use netsplit_sim::*;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);

fn setup(seed: u64) -> Setup {
    Setup::new(labs::all()[0], vec![("rate".into(), 1_000)], seed)
}

fn player(seed: u64) -> Player {
    Player::new(setup(seed)).expect("valid settings")
}

fn play(player: &mut Player, ms: u64) {
    let goal = player.current_instant().at + ms * MS;
    player.pace.set_mode(SpeedMode::Fixed(0.0));
    player.pace.set_playing(true);
    while player.current_instant().at < goal {
        player.advance_by_real_seconds(0.016);
    }
    player.pace.set_playing(false);
}

fn cut() -> Input {
    let side = |nodes: &[u16]| nodes.iter().copied().map(NodeId).collect::<NodeSet>();
    Input::Cut { sides: vec![side(&[0, 1]), side(&[2, 3, 4])], one_way: false }
}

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

#[test]
fn a_violation_pauses_the_run_where_it_happens() {
    let route = route::parse("#/raft?scenario=figure-8-bug").expect("a scene");
    let Route::Lab(scenario) = route else { panic!("not a lab") };
    let (mut player, _) = resolve::player(&scenario).expect("a scene");
    player.pace.set_mode(SpeedMode::Fixed(0.0));
    player.pace.set_playing(true);
    for _ in 0..1_000 {
        player.advance_by_real_seconds(0.016);
    }
    assert!(!player.pace.is_playing());
    assert_eq!(player.current_branch().violations[0], player.current_instant());
    assert_eq!(player.world().violation_count(), 1);
    player.pace.set_playing(true);
    for _ in 0..1_000 {
        player.advance_by_real_seconds(0.016);
    }
    assert_eq!(player.world().violation_count(), 2, "it can be played on");
}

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

fn set(key: &str, value: i64) -> Input {
    Input::Set { key: key.to_owned(), value }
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
        settings: vec![("nodes".to_owned(), 10_000)],
        inputs: (0..netsplit_engine::scenario::INPUTS_MAX as u64).map(input).collect(),
        ..Scenario::default()
    };
    assert!(resolve::check(&scenario).is_ok());
}

#[test]
fn follow_mode_slows_down_for_notable_messages_and_speeds_through_the_rest() {
    let mut player = Player::new(Setup { settings: Vec::new(), ..setup(42) }).expect("valid settings");
    player.pace.set_playing(true);
    let mut seconds = 0.0;
    while !player
        .trace()
        .story
        .iter()
        .any(|line| line.line.milestone.is_some() && line.when <= player.current_instant())
    {
        player.advance_by_real_seconds(1.0 / 60.0);
        seconds += 1.0 / 60.0;
        let now = player.current_instant().at;
        let notable = player
            .timeline
            .messages_in_flight(0)
            .iter()
            .any(|(_, m)| !m.style.routine && (m.sent + 300..m.ends).contains(&now));
        assert!(
            !notable || player.pace.speed() < 0.02,
            "{} at {}",
            player.pace.speed(),
            player.current_instant()
        );
    }
    assert!((3.0..9.0).contains(&seconds), "the first election took {seconds} s");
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

/// Published links must stay readable. Add to this list, but never change an existing link.
#[test]
fn old_links_stay_readable() {
    for (line, link) in include_str!("../golden/links.txt").lines().enumerate() {
        let (payload, expected) = link.split_once(' ').expect("payload and digest");
        let scenario = decode(payload).unwrap_or_else(|why| panic!("line {}: {why}", line + 1));
        assert_eq!(encode(&scenario), payload, "line {}: is written otherwise now", line + 1);
        let (player, _) = resolve::player(&scenario).unwrap_or_else(|why| panic!("line {}: {why}", line + 1));
        let digest = format!("{:016x}", player.world().digest());
        assert_eq!(digest, expected, "line {}: plays otherwise: raise the behaviour version", line + 1);
    }
}

/// A hand-crafted link can ask for a time that lies beyond the event limit.
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_link_to_a_very_late_time_stops_at_the_event_limit() {
    let shown = When::after_all_events_at(u64::MAX / 2);
    let scenario = Scenario { lab: "raft".to_owned(), seed: 1, shown, ..Scenario::default() };
    let (player, _) = resolve::player(&scenario).expect("it fits its lab");
    assert_eq!(player.current_instant().events, netsplit_engine::scenario::EVENTS_MAX);
}

/// The trace's indexed traffic totals match a message-by-message count, even after the user rewinds and acts
/// at an earlier instant.
#[test]
fn traffic_totals_match_a_message_by_message_count() {
    let lossy = vec![("rate".into(), 1_000), ("loss".into(), 1_000), ("duplicate".into(), 1_000)];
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

fn swarm(nodes: i64) -> Player {
    let lab = labs::find("gossip").expect("the lab is in the catalogue");
    let settings = vec![("nodes".to_owned(), nodes), ("mode".to_owned(), 2)];
    let mut player = Player::new(Setup::new(lab, settings, 1)).expect("valid settings");
    player.seek_time(150 * MS);
    player
}

/// After a slow tick, later ticks simulate less time, but the run itself is unchanged.
#[test]
fn a_slow_machine_shows_the_same_run_more_slowly() {
    let mut slow = swarm(2_000);
    let mut quick = swarm(2_000);
    slow.pace.set_mode(SpeedMode::Fixed(0.0));
    slow.pace.set_playing(true);
    let mut capped = 0;
    for _ in 0..200 {
        slow.pace.adapt_event_budget(60.0, 0.016);
        slow.advance_by_real_seconds(0.016);
        capped += u64::from(slow.pace.is_throttled());
        assert!(slow.pace.speed() <= 1.0);
    }
    let when = slow.current_instant();
    let passed = when.at - 150 * MS;
    let wanted = 200 * 16 * MS;
    assert!(capped > 60 && passed > 0 && passed * 10 < wanted * 7, "{capped} ticks, {passed} µs");
    quick.seek(when);
    assert_eq!(slow.world().digest(), quick.world().digest());
    for _ in 0..100 {
        slow.pace.adapt_event_budget(1.0, 0.016);
        slow.advance_by_real_seconds(0.016);
    }
    assert!(!slow.pace.is_throttled() && (slow.pace.speed() - 1.0).abs() < 1e-9, "{}", slow.pace.speed());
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
