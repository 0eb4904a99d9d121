//! Tests that computing a program's run in time slices gives the same result as computing it in one go.

use super::edits::{COUNTER, paused_run};
use super::{lab, scenario};
use netsplit_catalogue::resolve;
use netsplit_engine::controls::{Msg, Notice, Playback};
use netsplit_engine::player::{EditReplayer, Side, SpeedMode, StepSize, queries, start_slice, stop_slicing};
use netsplit_engine::scenario::{RunCheck, Scenario};
use netsplit_playground::steps_so_far;
use netsplit_sim::{CommandCall, Input, MS, NodeId, Settings, When};
use netsplit_test_support::runs::player_of;

/// A program in which every event takes about a million interpreter steps.
const SLOW: &str = "const work = (node) => { for (let i = 0; i < 1e5; i++); node.count += 1; };
export const nodes = 1, start = (node) => { node.count = 0; node.timer('tick', 1); };
export const on = { tick(node) { work(node); node.timer('tick', 1); } }, commands = { work };
export const properties = { Small: (all) => all[0].count < 25 };";
/// The maximum number of steps in one slice. A slice can overrun by a few events, and a seek replays further
/// events from a snapshot.
const STEPS_AT_A_TIME_MAX: u64 = 6_000_000;

/// A fake clock on which a slice lasts 40,000 steps, or a few ordinary events.
fn clock() -> f64 {
    steps_so_far() as f64 / 1_000.0
}

fn in_a_slice<T>(work: impl FnOnce() -> T) -> T {
    let before = steps_so_far();
    start_slice(clock);
    let result = work();
    stop_slicing();
    assert!(steps_so_far() - before < STEPS_AT_A_TIME_MAX, "{} steps", steps_so_far() - before);
    result
}

fn catch_up(playback: &mut Playback) {
    assert!(playback.is_catching_up());
    while playback.is_catching_up() {
        in_a_slice(|| playback.advance_by_real_seconds(0.02, clock));
    }
}

/// Returns a run of twenty ticks, with twenty commands at a single instant halfway through.
fn slow_link() -> Scenario {
    let mut player = player_of(&scenario(lab(SLOW)));
    player.seek_time(10 * MS);
    for _ in 0..20 {
        let command = CommandCall::new("work", &[]);
        player.act(&Input::Command { node: NodeId(0), command }).expect("it has this command");
    }
    player.seek_time(20 * MS);
    queries::to_scenario(&player.timeline)
}

#[test]
fn a_slow_link_opens_in_slices_and_keeps_its_address() {
    let link = slow_link();
    for (run_check, notice) in [(link.run_check, None), (Some(RunCheck::Hash(1)), Some(Notice::OtherVersion))]
    {
        let mut playback =
            in_a_slice(|| resolve::playback(&Scenario { run_check, ..link.clone() })).expect("it fits");
        let meanwhile = queries::to_scenario(&playback.player().timeline);
        assert_eq!((meanwhile.shown, meanwhile.run_check, &playback.notice), (link.shown, run_check, &None));
        catch_up(&mut playback);
        assert_eq!(
            (queries::to_scenario(&playback.player().timeline), &playback.notice),
            (link.clone(), &notice)
        );
        in_a_slice(|| playback.handle_msg(Side::Left, Msg::SeekTime(19 * MS)));
        in_a_slice(|| queries::world_after_event(&playback.player().timeline, link.shown.events));
    }
}

#[test]
fn a_comparison_opens_in_slices() {
    let link = slow_link();
    let (pair, _) = in_a_slice(|| resolve::pair(&[link.clone(), link.clone()])).expect("it fits");
    let mut playback = Playback::new(Box::new(pair));
    catch_up(&mut playback);
    assert_eq!(queries::to_scenario(&playback.current_player(Side::Right).get().timeline), link);
}

#[test]
fn playback_stays_within_its_time_slices_and_still_pauses_at_a_violation() {
    let mut playback = resolve::playback(&scenario(lab(SLOW))).expect("it's a fresh run");
    in_a_slice(|| playback.handle_msg(Side::Left, Msg::Forward(StepSize::Milestone)));
    assert!(playback.notice.is_none() && playback.player().current_instant().events > 1);
    playback.handle_msg(Side::Left, Msg::Pace(SpeedMode::Fixed(2.0)));
    playback.set_playing(true);
    while playback.is_playing() {
        in_a_slice(|| playback.advance_by_real_seconds(0.1, || 0.0));
    }
    assert!(
        matches!(playback.notice, Some(Notice::Violation { event: Some(26), .. })),
        "{:?}",
        playback.notice
    );
    assert_eq!(playback.player().current_instant(), When { at: 25 * MS, events: 26 });
}

#[test]
fn an_action_cancels_an_unfinished_seek() {
    let mut playback = resolve::playback(&scenario(lab(SLOW))).expect("it's a fresh run");
    in_a_slice(|| playback.handle_msg(Side::Left, Msg::SeekTime(500 * MS)));
    assert!(playback.is_catching_up() && playback.notice.is_none());
    in_a_slice(|| playback.handle_msg(Side::Left, Msg::Act(Input::Pause(NodeId(0)))));
    assert!(!playback.is_catching_up() && playback.player().current_branch().inputs.len() == 1);
}

#[test]
fn edits_in_slices_keep_the_moment_even_if_one_interrupts_another() {
    let mut playback = Playback::from_player(paused_run());
    let mut replayer = EditReplayer::default();
    playback.handle_msg(Side::Left, Msg::SeekTime(45 * MS));
    let digest = playback.player().timeline.playhead.digest();
    let fails_late = COUNTER.replace("+= 1", "+= node.count < 3 ? 1 : missing");
    let checked = format!("{COUNTER} export const properties = {{ Small: (all) => all[0].count < 4 }};");
    for (source, waits) in [(&*fails_late, true), (COUNTER, false), (&checked, true)] {
        let lab = lab(source);
        in_a_slice(|| replayer.replay(&mut playback.player_mut(), lab)).expect("it fits");
        playback.handle_msg(Side::Left, Msg::CodeChanged);
        assert_eq!(replayer.outcome(), None);
        if waits {
            catch_up(&mut playback);
        }
    }
    let outcome = replayer.outcome().expect("it has caught up");
    assert_eq!(
        (outcome.until, outcome.violated, playback.player().timeline.playhead.digest()),
        (55 * MS, Some("Small"), digest)
    );
    assert!(matches!(playback.notice, Some(Notice::Violation { .. })));
}

#[test]
fn a_seek_to_just_before_many_commands_does_not_run_them_again() {
    let link = slow_link();
    let mut player = player_of(&link);
    in_a_slice(|| player.seek(link.inputs[0].when));
    let mut expected = lab(SLOW).build(&Settings::new(), 1).expect("the default settings are valid");
    Scenario { shown: When::after_all_events_at(10 * MS), ..link }.play(&mut *expected, None);
    assert_eq!(player.timeline.playhead.digest(), expected.digest());
}
