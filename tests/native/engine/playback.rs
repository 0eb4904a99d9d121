//! Tests playback, the logic behind the controls.

use netsplit_catalogue::{labs, resolve};
use netsplit_engine::controls::{
    AdvanceOutcome, Dialog, Msg, Notice, Playback, Question, Selection, Tab, host_events,
};
use netsplit_engine::player::{Player, Setup, Side, StepSize, StopReason, queries};
use netsplit_engine::scenario::preset;
use netsplit_engine::why::explain;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, NodeId, Settings};
use netsplit_test_support::runs::player_of;

/// A frozen clock, so that no work appears to take any time.
fn still() -> f64 {
    0.0
}

fn player() -> Player {
    Player::new(Setup::new(labs::all()[0], Settings::new(), 42)).expect("the lab as it is")
}

fn challenge() -> Playback {
    let scenario = preset::from_challenge(labs::all()[0], "same-term").expect("the challenge exists");
    Playback::from_player(player_of(&scenario))
}

/// Advances frame by frame until something happens other than the passing of time.
fn watch(playback: &mut Playback) -> AdvanceOutcome {
    loop {
        match playback.advance_by_real_seconds(0.02, still) {
            AdvanceOutcome::TimePassed | AdvanceOutcome::PanelsDue => {}
            other => return other,
        }
    }
}

#[test]
fn panels_and_the_url_are_refreshed_periodically_while_playing() {
    let mut playback = Playback::from_player(player());
    assert_eq!(playback.advance_by_real_seconds(1.0, still), AdvanceOutcome::Unchanged);
    playback.handle_msg(Side::Left, Msg::SetRunning(true));
    playback.refresh_after_change();
    assert!(playback.take_url_update_due() && !playback.take_url_update_due());
    let came: Vec<AdvanceOutcome> = (0..6).map(|_| playback.advance_by_real_seconds(0.021, still)).collect();
    assert_eq!(came.iter().position(|passed| *passed == AdvanceOutcome::PanelsDue), Some(4));
    assert_eq!(
        playback.player_at_last_panel_refresh(Side::Left).revision(),
        playback.current_player(Side::Left).revision()
    );
    assert!((0..93).all(|_| playback.advance_by_real_seconds(0.02, still) != AdvanceOutcome::Unchanged
        && !playback.take_url_update_due()));
    playback.advance_by_real_seconds(0.02, still);
    assert!(playback.take_url_update_due(), "two seconds have passed");
}

#[test]
fn acting_in_the_past_shows_a_branch_notice_and_can_be_undone() {
    let mut playback = Playback::from_player(player());
    playback.handle_msg(Side::Left, Msg::SeekTime(900 * MS));
    playback.handle_msg(Side::Left, Msg::SeekTime(400 * MS));
    playback.handle_msg(Side::Left, Msg::Act(Input::Crash(NodeId(0))));
    assert_eq!(playback.notice, Some(Notice::Branched { original: 0 }));
    playback.handle_msg(Side::Left, Msg::Undo);
    assert_eq!((playback.notice.as_ref(), playback.player().timeline.branches.current_index()), (None, 0));
    playback.handle_msg(Side::Left, Msg::Act(Input::Crash(NodeId(99))));
    assert!(playback.notice.as_ref().is_some_and(Notice::is_error));
}

#[test]
fn messages_unrelated_to_the_run_are_returned_to_the_caller() {
    let mut playback = Playback::from_player(player());
    for msg in [Msg::Tab(Tab::Algorithm), Msg::Dialog(Some(Dialog::Share)), Msg::Scene("nowhere")] {
        assert_eq!(playback.handle_msg(Side::Left, msg.clone()), Some(msg));
    }
    let seed = || playback.player().current_branch().setup.seed;
    let before = seed();
    playback.handle_msg(Side::Left, Msg::NewRun);
    assert_eq!((playback.player().current_branch().setup.seed, playback.is_playing()), (before + 1, true));
}

#[test]
fn a_new_run_keeps_the_settings_and_starting_over_does_not() {
    let mut playback = Playback::from_player(player());
    let rule = |playback: &Playback| playback.player().world().setting("vote_once");
    let ask = |playback: &mut Playback, msg: Msg| assert_eq!(playback.handle_msg(Side::Left, msg), None);
    ask(&mut playback, Msg::SeekTime(400 * MS));
    ask(&mut playback, Msg::Act(Input::Set { key: "vote_once".to_owned(), value: 0 }));
    for msg in [Msg::NewRun, Msg::RestartWithSeed(7), Msg::RestartWithSetting("servers", 7)] {
        ask(&mut playback, msg.clone());
        assert_eq!(rule(&playback), Some(0), "{msg:?}");
        ask(&mut playback, Msg::Undo);
    }
    ask(&mut playback, Msg::StartOver);
    assert_eq!(rule(&playback), Some(1));
}

#[test]
fn the_goal_reached_notice_is_cleared_by_rewinding() {
    let mut playback = challenge();
    playback.handle_msg(Side::Left, Msg::SeekTime(500 * MS));
    let inputs = [1, 3].map(|server| run_command(NodeId(server), "timeout-now", &[]));
    playback.handle_msg(Side::Left, Msg::ActAll(inputs.to_vec()));
    assert!(!playback.refresh_after_change());
    playback.handle_msg(Side::Left, Msg::SetRunning(true));
    assert!(matches!(watch(&mut playback), AdvanceOutcome::Stopped(_)));
    assert!(playback.refresh_after_change() && !playback.is_playing());
    assert!(matches!(&playback.notice, Some(Notice::GoalReached { text, .. }) if text.contains("in 2")));
    assert!(playback.screen_reader_text().starts_with("Goal reached."));
    playback.handle_msg(Side::Left, Msg::SeekTime(100 * MS));
    assert!(!playback.refresh_after_change());
    assert_eq!(playback.notice, None);
}

#[test]
fn the_goal_missed_notice_is_cleared_by_the_next_action() {
    let mut playback = challenge();
    playback.handle_msg(Side::Left, Msg::SeekTime(500 * MS));
    playback.handle_msg(Side::Left, Msg::Act(Input::Crash(NodeId(0))));
    playback.refresh_after_change();
    playback.handle_msg(Side::Left, Msg::SetRunning(true));
    assert_eq!(watch(&mut playback), AdvanceOutcome::Jumped);
    assert!(!playback.refresh_after_change() && playback.is_playing());
    let Some(Notice::GoalMissed(text)) = &playback.notice else { panic!("{:?}", playback.notice) };
    assert!(text.starts_with("The property “Election Safety” still holds"), "{text}");
    assert_eq!(playback.screen_reader_text(), *text);
    assert!(playback.player().current_instant().at >= 2_500 * MS);
    playback.handle_msg(Side::Left, Msg::Act(Input::Restart(NodeId(0))));
    playback.refresh_after_change();
    assert_eq!(playback.notice, None);
}

#[test]
fn causes_are_shown_one_by_one() {
    let mut playback = Playback::from_player(player());
    playback.handle_msg(Side::Left, Msg::Forward(StepSize::Milestone));
    let event = playback.player().current_instant().events;
    playback.handle_msg(Side::Left, Msg::ReplayCauses(event));
    let steps = explain(&playback.player(), Question::Event(event)).unwrap().steps;
    playback
        .handle_msg(Side::Left, Msg::ShowSteps(steps.iter().map(|step| (step.when, step.event)).collect()));
    let mut shown = Vec::new();
    for _ in 0..2_000 {
        if playback.advance_by_real_seconds(0.02, still) == AdvanceOutcome::Jumped {
            shown.push(playback.selection);
        }
    }
    assert_eq!(shown.last(), Some(&Some(Selection::Event(event))));
    assert_eq!(shown.len(), playback.highlighted_events().iter().count());
    assert!(shown.len() > 1);
}

#[test]
fn a_question_pauses_the_run_until_the_reader_moves_on() {
    let mut playback = Playback::from_player(player());
    playback.set_playing(true);
    for msg in [Msg::Select(None), Msg::Act(Input::Crash(NodeId(0))), Msg::TogglePlay] {
        playback.handle_msg(Side::Left, Msg::Why(Question::Status));
        assert!(!playback.is_playing() && playback.open_question().is_some());
        playback.handle_msg(Side::Left, msg);
        playback.advance_by_real_seconds(0.02, still);
        assert!(playback.is_playing() && playback.open_question().is_none());
    }
}

#[test]
fn playback_loops_unless_the_user_has_acted() {
    let mut playback = Playback::from_player(player());
    playback.loop_after_us = Some(300 * MS);
    playback.handle_msg(Side::Left, Msg::SetRunning(true));
    assert_eq!(watch(&mut playback), AdvanceOutcome::Jumped);
    assert_eq!((playback.player().current_instant().at, playback.is_playing()), (0, true));
    playback.handle_msg(Side::Left, Msg::Act(Input::Crash(NodeId(0))));
    while playback.player().current_instant().at < 400 * MS {
        assert_ne!(playback.advance_by_real_seconds(0.02, still), AdvanceOutcome::Jumped);
    }
}

#[test]
fn a_loop_reports_a_violation_and_plays_on() {
    let scene = preset::from_scene(labs::all()[0], "figure-8-bug").expect("the scene exists");
    let mut playback = Playback::from_player(player_of(&scene));
    playback.loop_after_us = Some(60_000 * MS);
    playback.set_playing(true);
    assert_eq!(watch(&mut playback), AdvanceOutcome::Jumped);
    assert!(matches!(playback.notice, Some(Notice::Violation { .. })));
    assert!(playback.is_playing());
}

#[test]
fn announcements_in_a_comparison_name_the_left_and_right_runs() {
    let scenario = queries::to_scenario(&player().timeline);
    let (pair, _) = resolve::pair(&[scenario.clone(), scenario]).expect("they fit");
    let mut playback = Playback::new(Box::new(pair));
    assert!(playback.url_fragment().starts_with("#/compare"));
    playback.handle_msg(Side::Right, Msg::Forward(StepSize::Milestone));
    let at = playback.player().current_instant().at;
    assert!(at > 0 && playback.current_player(Side::Right).get().current_instant().at == at);
    let spoken = playback.screen_reader_text();
    assert!(spoken.starts_with("Left: ") && spoken.contains(" Right: "), "{spoken}");
    playback.handle_msg(Side::Right, Msg::Act(Input::Crash(NodeId(0))));
    assert_eq!(playback.notice, None, "it did the same on both");
    playback.handle_msg(Side::Left, Msg::Act(Input::Crash(NodeId(0))));
    let notice = Notice::ActionEffect("Left: this had no effect. Right: this had no effect.".to_owned());
    assert_eq!(playback.notice, Some(notice));
}

#[test]
fn the_host_page_gets_each_story_line_once_including_actions() {
    let mut player = player();
    let mut reported = host_events::EmbedHostReporter::from(&player);
    let mut heard = |player: &Player| {
        let lines = std::cell::Cell::new(0);
        reported.emit_new_events(player, None, &|told| {
            lines.set(lines.get() + u32::from(matches!(told, host_events::EmbedHostEvent::Story(..))));
        });
        lines.get()
    };
    player.seek_time(400 * MS);
    assert!(heard(&player) > 5);
    player.act(&Input::Crash(NodeId(0))).expect("it runs");
    assert_eq!((heard(&player), heard(&player)), (1, 0));
    player.seek_time(0);
    assert_eq!(heard(&player), 0);
}

#[test]
fn an_action_resumes_a_run_that_only_a_violation_has_paused() {
    for (meanwhile, resumes) in [
        (Msg::Why(Question::Status), true),
        (Msg::SetRunning(false), false),
        (Msg::Back(StepSize::Event), false),
    ] {
        let scene = preset::from_scene(labs::all()[0], "figure-8-bug").expect("the scene exists");
        let mut playback = Playback::from_player(player_of(&scene));
        playback.set_playing(true);
        assert_eq!(watch(&mut playback), AdvanceOutcome::Stopped(StopReason::Violation));
        playback.handle_msg(Side::Left, meanwhile);
        playback.handle_msg(Side::Left, Msg::Act(Input::Pause(NodeId(1))));
        assert_eq!(playback.is_playing(), resumes);
    }
}
