//! Tests what is on the screen from second to second: the sentence, and the pace after the reader's actions.

use netsplit_engine::controls::Playback;
use netsplit_engine::player::{Player, SpeedMode, queries};
use netsplit_engine::scenario::preset;
use netsplit_kit::script::cut;
use netsplit_sim::{Input, MS, NodeId, ServiceState};
use netsplit_test_support::runs::lab;

const FRAME: f64 = 1.0 / 30.0;

fn opened(id: &str) -> Playback {
    let opening = preset::from_opening(lab(id)).expect("the lab has its opening scene");
    Playback::open(lab(id), &opening).expect("the opening is valid")
}

/// Plays for up to `seconds`, and returns whether `is_done` ended that early.
fn watch(player: &mut Player, seconds: f64, mut is_done: impl FnMut(&Player) -> bool) -> bool {
    (0..(seconds / FRAME) as u32).any(|_| {
        player.pace.set_playing(true);
        player.advance_by_real_seconds(FRAME);
        is_done(player)
    })
}

fn says(player: &Player, id: &str) -> bool {
    player.sentence().is_some_and(|told| told.line.has_id_or_milestone(id))
}

fn with_role(player: &Player, role: &str) -> Vec<NodeId> {
    player.frame().nodes.iter().filter(|node| node.glyph.role.id() == role).map(|node| node.id).collect()
}

fn assert_consequence(player: &mut Player, action: &Input, milestones: &[&str]) {
    let context = format!("{:?}: {action:?} at {}", player.lab(), player.current_instant());
    player.act(action).expect("the action is possible");
    assert!(player.sentence().is_some_and(|told| told.event.is_none()), "{context} isn't told");
    let is_shown = |player: &Player| milestones.iter().any(|id| says(player, id));
    assert!(watch(player, 5.0, is_shown), "{context} has no consequence in time");
    assert!(!watch(player, 1.5, |player| !is_shown(player)), "{context}: its consequence can't be read");
}

#[test]
fn a_process_is_said_to_enter_the_critical_section_only_while_it_is_inside() {
    let playback = opened("mutual-exclusion");
    let mut frames = 0;
    watch(&mut playback.player_mut(), 30.0, |player| {
        if says(player, "entered") {
            assert_eq!(player.nodes_in_sentence(), with_role(player, "printing"));
            frames += 1;
        }
        false
    });
    assert!(f64::from(frames) * FRAME > 2.0);
}

#[test]
fn the_nodes_in_a_sentence_still_look_as_they_did_when_it_happened() {
    for id in ["raft", "paxos", "pbft", "mutual-exclusion", "two-phase-commit"] {
        let playback = opened(id);
        let past = opened(id);
        let mut frames = 0;
        watch(&mut playback.player_mut(), 20.0, |player| {
            let Some(told) = player.sentence().filter(|told| told.event.is_some()) else { return false };
            past.player_mut().seek(told.when);
            for node in told.line.named_nodes() {
                assert_eq!(player.world().glyph(node), past.player().world().glyph(node), "{}", told.line.id);
            }
            frames += 1;
            false
        });
        assert!(f64::from(frames) * FRAME > 8.0, "{id} is mostly silent");
    }
}

#[test]
fn a_fixed_speed_neither_holds_the_picture_nor_lets_the_sentence_lag() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.pace.set_mode(SpeedMode::Fixed(-1.0));
    player.act(&Input::Crash(NodeId(0))).expect("the node exists");
    let mut expected = player.timeline.playhead.time_us();
    watch(&mut player, 10.0, |player| {
        expected += FRAME * 1e5;
        assert!((player.timeline.playhead.time_us() - expected).abs() < 1.0);
        let latest = queries::latest_story_line(&player.timeline).expect("the crash has a line");
        assert!(player.sentence().is_none_or(|told| told.when == latest.when));
        false
    });
}

#[test]
fn a_new_leader_is_shown_within_five_seconds_of_a_crash_or_a_partition() {
    for at in (1_000..1_400).step_by(37) {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.seek_time(at * MS);
        let leader = with_role(&player, "leader")[0];
        assert_consequence(&mut player, &Input::Crash(leader), &["leader elected"]);
        player.undo();
        let minority = [leader, with_role(&player, "follower")[0], NodeId(5)];
        let others: Vec<NodeId> = (0..7).map(NodeId).filter(|node| !minority.contains(node)).collect();
        assert_consequence(&mut player, &cut(&[&minority, &others]), &["two leaders at once"]);
    }
}

#[test]
fn a_view_change_is_shown_within_five_seconds() {
    let playback = opened("pbft");
    let mut player = playback.player_mut();
    player.seek_time(1_500 * MS);
    assert_consequence(&mut player, &Input::Crash(NodeId(0)), &["view changed"]);
}

#[test]
fn a_blocked_bank_is_shown_within_five_seconds() {
    let playback = opened("two-phase-commit");
    let mut player = playback.player_mut();
    // The banks were blocked in the opening scene too, which doesn't make that routine.
    player.seek_time(4_200 * MS);
    let has_voted = |player: &Player| {
        queries::latest_story_line(&player.timeline).is_some_and(|told| told.line.id == "commit.votes-yes")
    };
    assert!(watch(&mut player, 30.0, has_voted));
    assert_consequence(&mut player, &Input::Crash(NodeId(0)), &["blocked"]);
}

/// Returns how much further Raft gets than at the plain automatic speed, some time after `crashes` crashes.
fn speedup_after(crashes: usize) -> f64 {
    let [following, plain] = [true, false].map(|follows_reader| {
        let playback = opened("raft");
        let mut player = playback.player_mut();
        player.pace.set_follows_reader(follows_reader);
        player.seek_time(1_000 * MS);
        for node in
            [with_role(&player, "leader"), with_role(&player, "follower")].concat().into_iter().take(crashes)
        {
            player.act(&Input::Crash(node)).expect("the node exists");
        }
        assert!(watch(&mut player, 200.0, |player| player.current_instant().at > 2_000 * MS));
        let mut seconds = 0.0;
        assert!(watch(&mut player, 200.0, |player| {
            seconds += FRAME;
            player.current_instant().at > 3_000 * MS
        }));
        seconds
    });
    plain / following
}

#[test]
fn routine_milestones_are_not_held_again() {
    assert!((speedup_after(0) - 1.0).abs() < 0.03);
}

#[test]
fn elections_that_cannot_succeed_pass_quickly() {
    assert!(speedup_after(3) > 2.0);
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
    assert!(watch(&mut player, 15.0, is_served));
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
        assert!(watch(&mut player, 9.0, is_served), "crash at {at} ms");
    }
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
fn a_decision_is_not_told_once_a_bank_has_voted_on_the_next_transfer() {
    let playback = opened("two-phase-commit");
    let mut player = playback.player_mut();
    for _ in 0..2 {
        let work = player.world().work().expect("the coordinator is running");
        player.act(&work.input).expect("the lab has offered it");
    }
    let mut was_told = false;
    watch(&mut player, 30.0, |player| {
        if let Some(told) = player.sentence().filter(|told| told.line.id == "commit.decides-commit") {
            was_told = true;
            let mut story = player.trace().story_lines(0..player.timeline.story_line_count_at_playhead());
            assert!(!story.any(|(_, it)| it.when > told.when && it.line.id == "commit.votes-yes"));
        }
        false
    });
    assert!(was_told);
}

#[test]
fn there_is_time_to_read_that_a_request_is_queued() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(1_000 * MS);
    let work = player.world().work().expect("a client is running");
    for _ in 0..2 {
        player.act(&work.input).expect("the lab has offered it");
    }
    assert!(!watch(&mut player, 2.0, |player| !says(player, "client.queues")));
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
