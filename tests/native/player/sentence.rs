//! Tests that the narrator's sentence is true of the picture, and stays long enough to be read.

use super::{FRAME, opened, says, watch, with_role};
use netsplit_catalogue::{link, resolve};
use netsplit_engine::player::{Player, SpeedMode, queries};
use netsplit_sim::{Input, MS, NodeId};

#[test]
fn a_process_is_said_to_enter_the_critical_section_only_while_it_is_inside() {
    let playback = opened("mutual-exclusion");
    let mut frames = 0;
    watch(&mut playback.player_mut(), 30.0, |player| {
        if says(player, "entered") {
            let named: Vec<NodeId> =
                player.sentence().iter().flat_map(|told| told.line.named_nodes()).collect();
            assert_eq!(named, with_role(player, "printing"));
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

/// Four processes restart at 1.78 s. All follow P5 at 1808.7 ms, and then a late announcement from P3 arrives.
#[test]
fn agreement_is_not_told_once_any_node_has_moved_on() {
    let payload = "AQllbGVjdGlvbnMAAQEMbmV4dC1pbi1saW5lD9APBgAEuBcBCAIHc3VzcGVjdADHkyYcCAAFZWxlY3QA-5MBBQADvZ\
                   0REAgABWVsZWN0AL3NAQUAAJoxAgABrfQxCQEA2ygCAQGoDQIBA6EFAgEEgJ4TKwQCAwIDBAIAAQCnwhIMCAIFZWxl\
                   Y3QAwyoFBufwFhkEAgQAAQIEAQMA0fe2AZ4BAbCguaIJAPOO";
    let scenario = link::decode(payload).expect("the link is valid");
    let (mut player, _) = resolve::player(&scenario).expect("the link is valid");
    player.seek_time(1_800 * MS);
    assert!(watch(&mut player, 120.0, |player| {
        let now = player.current_instant().at;
        assert!(!(says(player, "all agree") && (1_810 * MS..1_900 * MS).contains(&now)), "at {now}");
        now > 1_900 * MS
    }));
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
fn a_new_sentence_redraws_the_page_even_if_no_event_has_happened() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    let shown = |player: &Player| player.sentence().map(|told| (told.when, told.line.id));
    let mut before = (shown(&player), player.change_counter());
    let mut changes = 0;
    watch(&mut player, 20.0, |player| {
        let now = (shown(player), player.change_counter());
        if now.0.is_some() && now.0 != before.0 {
            assert!(now.1 > before.1, "at {}", player.current_instant());
            changes += 1;
        }
        before = now;
        false
    });
    assert!(changes > 3, "{changes}");
}
