//! Tests the narrator's status: its cache and the colours of the timeline.

use netsplit_catalogue::{file, labs};
use netsplit_engine::controls::Playback;
use netsplit_engine::controls::host_events::{EmbedHostEvent, EmbedHostReporter};
use netsplit_engine::player::queries::{self, TimelineMark};
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::preset;
use netsplit_engine::status::status_of;
use netsplit_sim::ServiceState::{self, Blocked, Recovering, Working};
use netsplit_sim::{Input, MS, NodeId, Settings};
use std::cell::Cell;
use std::rc::Rc;

/// Returns a run of five servers, paused at 1 s.
fn player(lab: &str) -> Player {
    let setup = Setup::new(labs::find(lab).expect("the lab exists"), Settings::from([("servers", 5)]), 42);
    let mut player = Player::new(setup).expect("the settings are valid");
    player.seek_time(1_000 * MS);
    player
}

fn to_majority(player: &mut Player, action: fn(NodeId) -> Input) {
    for node in 0..3 {
        player.act(&action(NodeId(node))).expect("the node exists");
    }
}

/// Returns each state of the timeline, with the time at which it begins in ms.
fn timeline(player: &mut Player) -> Vec<(ServiceState, u64)> {
    while player.extend_status_log() {}
    player.stretches().iter().map(|stretch| (stretch.state, stretch.from / MS)).collect()
}

/// Returns a run that had no majority from 1 s to 2 s, paused at 4 s.
fn outage() -> Player {
    let mut player = player("raft");
    to_majority(&mut player, Input::Crash);
    player.seek_time(2_000 * MS);
    to_majority(&mut player, Input::Restart);
    player.seek_time(4_000 * MS);
    player
}

#[test]
fn the_status_is_cached_during_playback_and_exact_after_an_action() {
    let mut player = player("raft");
    let before = player.status();
    player.pace.set_playing(true);
    player.advance_by_real_seconds(0.01);
    assert!(Rc::ptr_eq(&before, &player.status()));
    to_majority(&mut player, Input::Crash);
    assert_eq!(*player.status(), status_of(player.world()));
    player.seek_time(900 * MS);
    assert_eq!(player.status().state, Working);
}

#[test]
fn the_timeline_of_a_link_shows_the_outage() {
    let mut played = outage();
    let (mut opened, _) =
        Player::from_scenario(played.lab(), &queries::to_scenario(&played.timeline)).expect("it is valid");
    let states = timeline(&mut opened);
    assert_eq!(states, timeline(&mut played));
    assert_eq!(
        (states[0], states[1].0, states[2], states[3].1),
        ((Recovering, 0), Working, (Blocked, 1_000), 2_000)
    );
    assert!(
        queries::timeline_marks(&played.timeline).iter().any(|(when, mark)| (when.at, mark)
            == (1_000 * MS, &TimelineMark::Action(Some("you killed".to_owned()))))
    );
}

#[test]
fn playback_colours_the_timeline_as_a_link_does() {
    let mut played = player("raft");
    for action in [Input::Crash, Input::Restart] {
        to_majority(&mut played, action);
        let end = played.current_instant().at + 1_000 * MS;
        while played.current_instant().at < end {
            played.pace.set_playing(true);
            played.advance_by_real_seconds(0.1);
            while played.extend_status_log() {}
        }
    }
    let (mut opened, _) =
        Player::from_scenario(played.lab(), &queries::to_scenario(&played.timeline)).expect("it is valid");
    let live = timeline(&mut played);
    let sampled = timeline(&mut opened);
    assert_eq!(live.len(), sampled.len(), "{live:?} {sampled:?}");
    // Bisection finds a change to within a millisecond.
    assert!(
        live.iter().zip(&sampled).all(|(a, b)| a.0 == b.0 && a.1.abs_diff(b.1) <= 1),
        "{live:?} {sampled:?}"
    );
}

#[test]
fn the_timeline_follows_branching_and_undo() {
    let mut player = outage();
    let whole = timeline(&mut player);
    player.seek_time(800 * MS);
    player.act(&Input::HealAll).expect("healing is always possible");
    player.seek_time(3_000 * MS);
    assert_eq!(timeline(&mut player), whole[..2]);
    player.undo();
    assert_eq!(timeline(&mut player), whole);
    (0..3).for_each(|_| assert!(player.undo()));
    player.seek_time(3_000 * MS);
    assert_eq!(timeline(&mut player), whole[..3]);
}

#[test]
fn a_hidden_status_gives_nothing_away() {
    let mut player = outage();
    timeline(&mut player);
    player.narrator.set_status_hidden(true);
    assert!(player.status().text().is_empty() && player.stretches().is_empty());
}

#[test]
fn the_host_page_gets_each_status_once() {
    let mut player = player("raft");
    let mut reporter = EmbedHostReporter::from(&player);
    let mut heard = |player: &Player| {
        let count = Cell::new(0);
        reporter.emit_new_events(player, None, &|event| {
            count.set(count.get() + u32::from(matches!(event, EmbedHostEvent::Status(_))));
        });
        count.get()
    };
    assert_eq!((heard(&player), heard(&player)), (1, 0));
    to_majority(&mut player, Input::Crash);
    assert_eq!((heard(&player), heard(&player)), (1, 0));
}

#[test]
fn a_violation_is_no_longer_news_after_an_action_at_the_same_instant() {
    let lab = labs::find("raft").expect("the lab exists");
    let scene = preset::from_scene(lab, "figure-8-bug").expect("the scene exists");
    let (mut player, _) = Player::from_scenario(lab, &scene).expect("it is valid");
    let is_news = |player: &Player| player.status_report().is_some_and(|it| it.is_violation_news);
    player.seek_time(5_000 * MS);
    player.seek(player.current_branch().violations[0]);
    assert!(is_news(&player));
    player.act(&Input::Pause(NodeId(1))).expect("the node exists");
    assert!(!is_news(&player));
}

#[test]
fn another_branch_has_its_own_status_at_the_very_same_instant() {
    let mut player = player("raft");
    for seed in [1, 2] {
        let setup = Setup::new(player.lab(), Settings::from([("servers", 5)]), seed);
        player.add_run(setup, Vec::new()).expect("the settings are valid");
    }
    let when = player.current_instant();
    let second = player.status();
    player.switch_branch(1);
    assert_eq!(player.current_instant(), when);
    assert!(!Rc::ptr_eq(&second, &player.status()));
}

#[test]
fn a_remedy_that_has_stopped_working_is_replaced_while_the_run_plays() {
    let text = r#"{"version": 1, "lab": "mutual-exclusion", "config": {"algorithm": "Lamport"}, "seed": 1,
        "inputs": [{"at_ms": 1000, "do": "kill P3"}], "show": {"at_ms": 1001}}"#;
    let lab = labs::find("mutual-exclusion").expect("the lab exists");
    let mut playback = Playback::open(lab, &file::read(text).expect("the file is valid")).expect("it opens");
    assert!(playback.player().status().instruction.ends_with("Restart P3."));
    playback.player_mut().pace.set_playing(true);
    let is_replaced = (0..300).any(|_| {
        playback.advance_by_real_seconds(0.1, || 0.0);
        playback.player().status().instruction.ends_with("every running process.")
    });
    assert!(is_replaced && playback.is_playing());
}
