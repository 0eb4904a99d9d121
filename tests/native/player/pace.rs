//! Tests the pace: where playback pauses, how fast it goes, and how soon it shows what an action has caused.

use super::{FRAME, opened, player, says, setup, swarm, watch, with_role};
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::controls::Msg;
use netsplit_engine::player::{Player, Setup, Side, SpeedMode, WaitCondition, queries};
use netsplit_engine::scenario::preset;
use netsplit_kit::lab::Aim;
use netsplit_kit::script::cut;
use netsplit_sim::{Input, MS, NodeId, ServiceState, Settings, When};
use netsplit_survival::Survey;
use netsplit_test_support::runs::player_of;
use std::collections::BTreeSet;

#[test]
fn a_violation_pauses_the_run_where_it_happens() {
    let route = route::parse("#/raft?scenario=figure-8-bug").expect("a scene");
    let Route::Lab(scenario) = route else { panic!("not a lab") };
    let mut player = player_of(&scenario);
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
fn follow_mode_slows_down_for_notable_messages_and_speeds_through_the_rest() {
    let mut player = Player::new(Setup { settings: Settings::new(), ..setup(42) }).expect("valid settings");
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
fn heartbeats_can_be_watched_between_two_requests() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(1_000 * MS);
    let shows_only_heartbeats = |player: &Player| {
        let flying = player.timeline.messages_in_flight(0);
        let seconds = |micros: u64| micros as f64 / 1e6 / player.pace.speed();
        !flying.is_empty() && flying.iter().all(|(_, it)| it.style.routine && seconds(it.due - it.sent) > 0.4)
    };
    let mut seconds = 0.0;
    assert!(watch(&mut player, 30.0, |player| {
        seconds = if shows_only_heartbeats(player) { seconds + FRAME } else { 0.0 };
        seconds > 0.7
    }));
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

/// Plays until `is_done`. Returns the seconds without a sentence, and the kinds of sentence on the way.
fn follow(player: &mut Player, is_done: impl Fn(&Player) -> bool) -> (f64, BTreeSet<&'static str>) {
    let mut silence = 0.0;
    let mut kinds = BTreeSet::new();
    let is_reached = watch(player, 30.0, |player| {
        match player.sentence().filter(|_| !is_done(player)) {
            Some(told) => kinds.extend([told.line.id]),
            None => silence += FRAME,
        }
        is_done(player)
    });
    assert!(is_reached, "it got to {}, and told {kinds:?}", player.current_instant());
    (silence, kinds)
}

fn assert_consequence(player: &mut Player, action: &Input, milestones: &[&str]) {
    let context = format!("{:?}: {action:?} at {}", player.lab(), player.current_instant());
    player.act(action).expect("the action is possible");
    assert!(player.sentence().is_some_and(|told| told.event.is_none()), "{context} isn't told");
    let is_shown = |player: &Player| milestones.iter().any(|id| says(player, id));
    let (silence, kinds) = follow(player, is_shown);
    // The fault and its first signs come before it.
    assert!(silence < 3.0 && kinds.len() <= 4, "{context}: {silence:.1} s of silence, and {kinds:?}");
    assert!(!watch(player, 1.5, |player| !is_shown(player)), "{context}: its consequence can't be read");
}

#[test]
fn a_crash_or_a_partition_leads_straight_to_the_new_leader() {
    for at in (1_000..1_400).step_by(37) {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.seek_time(at * MS);
        let leader = with_role(&player, "leader")[0];
        assert_consequence(&mut player, &Input::Crash(leader), &["leader elected"]);
        player.undo();
        let minority = [leader, with_role(&player, "follower")[0], NodeId(5)];
        let others: Vec<NodeId> = (0..7).map(NodeId).filter(|node| !minority.contains(node)).collect();
        assert_consequence(&mut player, &cut(&[&minority, &others]), &["leader elected"]);
        assert!(watch(&mut player, 4.0, |player| says(player, "two leaders at once")));
    }
}

#[test]
fn playback_says_that_it_hurries_through_a_timeout_but_not_through_a_flight() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    let is_hurrying = |player: &Player| player.pace.is_hurrying(&player.timeline);
    assert!(watch(&mut player, 10.0, |player| says(player, "raft.stores")));
    assert!(!watch(&mut player, 1.0, is_hurrying));
    let leader = with_role(&player, "leader")[0];
    player.act(&Input::Crash(leader)).expect("the node exists");
    assert!(watch(&mut player, 1.5, is_hurrying));
}

#[test]
fn a_crash_leads_straight_to_the_view_change() {
    let playback = opened("pbft");
    let mut player = playback.player_mut();
    player.seek_time(1_500 * MS);
    assert_consequence(&mut player, &Input::Crash(NodeId(0)), &["view changed"]);
}

#[test]
fn a_takeover_is_shown_although_the_recovery_ends_later() {
    for at in (100..400).step_by(23) {
        let playback = opened("zab");
        let mut player = playback.player_mut();
        let opening = player.current_instant().at;
        player.seek_time(opening + at * MS);
        let leader = with_role(&player, "leader")[0];
        assert_consequence(&mut player, &Input::Crash(leader), &["leader elected"]);
    }
}

#[test]
fn a_crash_leads_straight_to_the_blocked_bank() {
    let playback = opened("two-phase-commit");
    let mut player = playback.player_mut();
    player.seek_time(4_200 * MS);
    let has_voted = |player: &Player| {
        queries::latest_story_line(&player.timeline).is_some_and(|told| told.line.id == "commit.votes-yes")
    };
    assert!(watch(&mut player, 30.0, has_voted));
    assert_consequence(&mut player, &Input::Crash(NodeId(0)), &["blocked"]);
}

#[test]
fn lines_that_are_no_news_make_a_run_at_most_a_quarter_longer() {
    let [following, plain] = [true, false].map(|follows_reader| {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.pace.set_follows_reader(follows_reader);
        assert!(watch(&mut player, 200.0, |player| player.current_instant().at > 1_000 * MS));
        let mut seconds = 0.0;
        assert!(watch(&mut player, 200.0, |player| {
            seconds += FRAME;
            player.current_instant().at > 3_000 * MS
        }));
        seconds
    });
    assert!((1.0..1.25).contains(&(following / plain)), "{following} s instead of {plain} s");
}

#[test]
fn clients_do_not_wait_for_long_after_a_failover() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(1_000 * MS);
    let leader = with_role(&player, "leader")[0];
    assert_consequence(&mut player, &Input::Crash(leader), &["leader elected"]);
    let is_served = |player: &Player| {
        (5..7).all(|client| queries::waiting_since(&player.timeline, NodeId(client)).is_none())
    };
    let (silence, _) = follow(&mut player, is_served);
    assert!(silence < 4.0, "{silence}");
}

#[test]
fn a_write_succeeds_soon_after_the_election() {
    for at in (1_000..1_400).step_by(37) {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.seek_time(at * MS);
        let leader = with_role(&player, "leader")[0];
        assert_consequence(&mut player, &Input::Crash(leader), &["leader elected"]);
        let elected = player.current_instant().at;
        let is_served = |player: &Player| {
            let mut ends = player.world().client_operations().iter().filter_map(|it| it.ended.as_ref());
            ends.any(|(at, _)| *at > elected)
        };
        assert!(watch(&mut player, 13.0, is_served), "crash at {at} ms");
    }
}

#[test]
fn the_first_step_of_a_recovery_is_shown() {
    let playback = opened("clock-sync");
    let mut player = playback.player_mut();
    let server = NodeId::from(player.node_names().iter().position(|it| it == "time").expect("it exists"));
    player.seek_time(7_000 * MS);
    player.act(&Input::Crash(server)).expect("the node exists");
    player.seek_time(17_000 * MS);
    assert_consequence(&mut player, &Input::Restart(server), &["clock set", "runs slower"]);
    assert_eq!(player.status().state, ServiceState::Recovering);
}

#[test]
fn playing_and_skipping_end_a_wait_at_the_same_event() {
    let aim = Some(Aim::Reach("leader elected".to_owned()));
    let wait = WaitCondition { aim, since: 0, until: 2_000 * MS };
    let mut played = player(7);
    let mut skipped = player(7);
    for player in [&mut played, &mut skipped] {
        player.pace.set_pause_condition(Some(wait.clone()));
        assert!(!wait.is_met(&player.timeline));
    }
    assert!(watch(&mut played, 30.0, |player| !player.pace.is_playing()));
    assert!(skipped.skip_to_wait_end(false));
    assert_eq!(played.current_instant(), skipped.current_instant());
    assert!(wait.is_met(&skipped.timeline));
    assert_eq!(with_role(&skipped, "leader").len(), 1);
}

#[test]
fn a_row_of_the_table_reaches_its_failover_within_seconds_despite_real_timeouts() {
    let mut playback = opened("replica-sets");
    let lab = playback.player().lab();
    let mut survey = Survey::new(lab, &preset::fresh(lab)).expect("the defaults are valid");
    let run = survey.advance().expect("the primary's crash comes first").outcome.scenario.clone();
    let crash = run.first_fault_at().expect("the run has a crash");
    let from = When::after_all_events_at(crash.saturating_sub(20 * MS));
    playback.handle_msg(Side::Left, Msg::Watch { run: Box::new(run), name: "row".to_owned(), from });
    let mut player = playback.player_mut();
    let has_failed_over = |player: &Player| with_role(player, "primary").iter().any(|node| node.0 > 0);
    let (silence, kinds) = follow(&mut player, has_failed_over);
    assert!(silence < 4.0, "{silence} s of silence, and {kinds:?}");
    assert!(player.current_instant().at > crash + 7_000 * MS);
}

#[test]
fn a_seek_ends_the_hurry_towards_a_consequence() {
    let [hurried, sought] = [false, true].map(|seeks| {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.seek_time(1_000 * MS);
        let leader = with_role(&player, "leader")[0];
        player.act(&Input::Crash(leader)).expect("the node exists");
        if seeks {
            player.seek_to_end();
        }
        watch(&mut player, 5.0, |player| player.narrator.tells_consequence(&player.timeline))
    });
    assert!(hurried && !sought);
}
