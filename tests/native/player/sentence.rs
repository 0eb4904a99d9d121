//! Tests the narrator's beats in particular runs. `tests/labs/watching.rs` tests them in every lab.

use super::{FRAME, opened, says, watch, with_role};
use netsplit_catalogue::{link, resolve};
use netsplit_engine::player::{Player, PlayerPair, Side, SpeedMode, StepSize, WORDS_PER_SECOND};
use netsplit_engine::scenario::preset;
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_support::runs::lab;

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
fn a_fixed_speed_neither_holds_the_picture_nor_lets_a_sentence_outlast_its_flight() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.pace.set_mode(SpeedMode::Fixed(-2.0));
    let mut frames = 0;
    let mut expected = player.timeline.playhead.time_us();
    watch(&mut player, 10.0, |player| {
        expected += FRAME * 1e4;
        assert!((player.timeline.playhead.time_us() - expected).abs() < 1.0);
        if let Some(event) = player.sentence().and_then(|told| told.event) {
            let mut sent = player.trace().messages_sent_by(event).filter(|(_, it)| !it.style.routine);
            assert!(sent.all(|(_, it)| it.ends > player.current_instant().at));
            frames += 1;
        }
        false
    });
    assert!(f64::from(frames) * FRAME > 3.0);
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

#[test]
fn simultaneous_faults_are_told_in_turn_while_the_picture_rests() {
    let playback = opened("raft");
    let mut player = playback.player_mut();
    player.seek_time(1_000 * MS);
    let nodes = [NodeId(1), NodeId(2)];
    for node in nodes {
        player.act(&Input::Crash(node)).expect("the node exists");
    }
    let is_about = |player: &Player, node| player.subject().is_some_and(|it| it.node == Some(node));
    assert!(!watch(&mut player, 1.6, |player| !is_about(player, nodes[0])));
    assert_eq!(player.current_instant().at, 1_000 * MS);
    assert!(watch(&mut player, 0.5, |player| is_about(player, nodes[1])));
    assert!(!watch(&mut player, 1.6, |player| !is_about(player, nodes[1])));
}

#[test]
fn a_still_picture_has_its_sentence_until_the_first_message_arrives() {
    let playback = opened("dns");
    let mut player = playback.player_mut();
    assert!(player.step_forward(StepSize::Story));
    let id = player.sentence().expect("a step goes to a line").line.id;
    let event = player.current_instant().events;
    let arrival = player.trace().messages_sent_by(event).next().expect("the resolver asks a server").1.ends;
    player.seek_time(arrival - 1);
    assert!(says(&player, id));
    player.seek_time(arrival);
    assert!(!says(&player, id));
}

#[test]
fn a_comparison_holds_both_sides_until_either_has_been_read() {
    let labs = ["two-phase-commit", "three-phase-commit"].map(lab);
    let runs = labs.map(|lab| preset::from_opening(lab).expect("the lab has its opening scene"));
    let (pair, _) = PlayerPair::from_scenarios(labs, &runs).expect("the openings are valid");
    pair.for_both(|player| {
        player.pace.set_follows_reader(true);
        player.pace.set_playing(true);
        player.narrator.begin_in_silence(&player.timeline);
    });
    let mut shown = [(String::new(), 0.0), (String::new(), 0.0)];
    let mut count = 0;
    for _ in 0..1_200 {
        pair.tick(FRAME);
        assert_eq!(
            pair.player(Side::Left).current_instant().at,
            pair.player(Side::Right).current_instant().at
        );
        for (side, (text, seconds)) in Side::BOTH.into_iter().zip(&mut shown) {
            let player = pair.player(side);
            let now = player.sentence().map_or_default(|told| told.line.plain_text(player.node_titles()));
            if now != *text {
                assert!(*seconds >= text.split_whitespace().count() as f64 / WORDS_PER_SECOND, "{text}");
                count += usize::from(!text.is_empty());
                *text = now;
                *seconds = 0.0;
            }
            *seconds += FRAME;
        }
    }
    assert!(count >= 5, "{count}");
}
