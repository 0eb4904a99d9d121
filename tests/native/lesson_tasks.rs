//! Tests the tasks in which a lesson hands over the controls.

use netsplit_draw::stage::static_figure;
use netsplit_engine::player::{Player, queries};
use netsplit_lessons::{Answer, Guide, State, TaskProgress, check, line};
use std::rc::Rc;

const LESSON: &str = "---\nlab: raft\ntopic: T\nabout: A.\nsettings: servers=3\n---\n# T\n\
    ```netsplit\nwait for leader elected within 3 s\nwait 100 ms\nask How many?\n- [ ] One | No.\n- [x] Two | Yes.\n\
    task Stop it.\ngoal status blocked within 300 ms\nsolution kill {follower}\nsolution kill {follower}\n```\n\
    Stopped.\n\n---\n{leader} leads.\n";

/// Returns the lesson at its open task, after a wrong prediction.
fn at_task() -> (Guide, Player) {
    at_task_of(LESSON)
}

fn at_task_of(text: &str) -> (Guide, Player) {
    let lesson = netsplit_lesson_format::read(text).0;
    let mut player = netsplit_lessons::player(&lesson).expect("the lab exists");
    let mut guide = Guide::begin(Rc::new(lesson), &mut player);
    while *guide.state() != State::Asking {
        guide.press(&mut player);
    }
    guide.reply(Answer::Choice(0), &mut player);
    assert_eq!((guide.state(), player.pace.is_playing()), (&State::Tasked, false));
    (guide, player)
}

/// Acts, and plays until the lesson has a verdict or twenty seconds have passed.
fn attempt(action: &str, guide: &mut Guide, player: &mut Player) -> Option<TaskProgress> {
    player.act(&line::read(action, player).expect("it is an action")[0]).expect("the action is valid");
    for _ in 0..200 {
        guide.follow(player);
        if guide.task_progress() != Some(TaskProgress::Trying) {
            break;
        }
        player.advance_by_real_seconds(0.1);
    }
    guide.task_progress()
}

#[test]
fn another_way_to_the_goal_counts_and_only_then_is_the_prediction_judged() {
    let (mut guide, mut player) = at_task();
    assert!(guide.feedback(&player).is_none() && !guide.hides_status(&player));
    assert_eq!(attempt("cut n1 | n2 | n3", &mut guide, &mut player), Some(TaskProgress::Solved));
    assert_eq!(guide.feedback(&player).map(|(is_right, _)| is_right), Some(false));
}

#[test]
fn after_a_miss_the_reader_can_carry_on_or_start_again() {
    let (mut guide, mut player) = at_task();
    let start = player.timeline.playhead.digest();
    assert_eq!(attempt("kill {follower}", &mut guide, &mut player), Some(TaskProgress::Missed));
    guide.restart_task(&mut player);
    assert_eq!(
        (guide.task_progress(), player.timeline.playhead.digest()),
        (Some(TaskProgress::Waiting), start)
    );
    assert_eq!(attempt("kill {follower}", &mut guide, &mut player), Some(TaskProgress::Missed));
    assert_eq!(attempt("kill {leader}", &mut guide, &mut player), Some(TaskProgress::Solved));
}

#[test]
fn the_solution_and_the_next_step_start_from_the_lessons_own_run() {
    let (mut guide, mut player) = at_task();
    let start = player.timeline.playhead.digest();
    attempt("kill {follower}", &mut guide, &mut player);
    guide.press(&mut player);
    assert_eq!(
        (guide.task_progress(), queries::actions_so_far(&player.timeline).count()),
        (Some(TaskProgress::Shown), 2)
    );
    guide.press(&mut player);
    assert_eq!((guide.state(), player.timeline.playhead.digest()), (&State::Over, start));
}

#[test]
fn a_task_can_be_tried_any_number_of_times() {
    let (mut guide, mut player) = at_task();
    let start = player.timeline.playhead.digest();
    for _ in 0..100 {
        player.act(&line::read("kill n1", &player).expect("n1 exists")[0]).expect("n1 is up");
        guide.restart_task(&mut player);
    }
    assert_eq!(player.timeline.playhead.digest(), start);
}

#[test]
fn the_checker_explains_what_is_wrong_with_a_task() {
    assert_eq!(check::findings(LESSON, static_figure::texts), []);
    let mistakes = [
        ("solution kill {follower}\n", "", "doesn't reach the goal"),
        ("status blocked", "status working", "does nothing"),
        ("status blocked", "status stuck", "use one of working"),
        (" within 300 ms", "", "goal status blocked within 1 s"),
        ("300 ms", "0 ms", "goal status blocked within 1 s"),
        ("300 ms", "99999999 s", "goal status blocked within 1 s"),
        ("300 ms", "86400 s", "at most 60 s"),
        ("task Stop it.\n", "", "task"),
    ];
    for (right, wrong, advice) in mistakes {
        let findings = check::findings(&LESSON.replacen(right, wrong, 1), static_figure::texts);
        assert!(findings.iter().any(|finding| finding.why.contains(advice)), "{advice}: {findings:?}");
    }
}

#[test]
fn an_action_before_the_start_of_the_task_counts() {
    let (mut guide, mut player) = at_task_of(&LESSON.replace("ask How", "do kill c1\nask How"));
    player.seek_time(player.current_instant().at - 50_000);
    guide.follow(&mut player);
    assert_eq!(attempt("cut n1 | n2 | n3", &mut guide, &mut player), Some(TaskProgress::Solved));
}

#[test]
fn undoing_the_only_action_reopens_the_task() {
    let (mut guide, mut player) = at_task();
    attempt("kill {follower}", &mut guide, &mut player);
    assert!(player.undo() && !player.undo());
    guide.follow(&mut player);
    assert_eq!(guide.task_progress(), Some(TaskProgress::Waiting));
}

#[test]
fn the_solution_never_lands_on_the_lessons_own_branch() {
    let (mut guide, mut player) = at_task();
    let start = player.current_instant();
    let digest = player.timeline.playhead.digest();
    player.switch_branch(0);
    player.seek(start);
    guide.press(&mut player);
    guide.press(&mut player);
    assert_eq!((guide.state(), player.timeline.playhead.digest()), (&State::Over, digest));
}

/// Returns what the task says after `actions`, if it has the line `limit`.
fn with_limit(limit: &str, actions: &[&str]) -> String {
    let (mut guide, mut player) = at_task_of(&LESSON.replacen("solution", &format!("{limit}\nsolution"), 1));
    let all: Vec<_> = actions.iter().map(|action| attempt(action, &mut guide, &mut player)).collect();
    match all.last() {
        Some(Some(TaskProgress::Forbidden(limit))) => limit.describe(player.node_titles()),
        Some(Some(TaskProgress::Solved)) => "solved".to_owned(),
        other => format!("{other:?}"),
    }
}

#[test]
fn a_goal_counts_only_within_the_limits_and_the_task_says_which_was_broken() {
    let two_crashes = ["kill {follower}", "kill {follower}"];
    assert_eq!(with_limit("allow kill", &two_crashes), "solved");
    assert!(with_limit("allow kill", &["cut n1 | n2 | n3"]).contains("splits the network"));
    assert!(with_limit("victims 1", &two_crashes).contains("more than 1 node,"));
    assert_eq!(with_limit("spare {leader}", &two_crashes), "solved");
    assert!(with_limit("spare {leader}", &["kill {follower}", "kill {leader}"]).contains("interferes with"));
    assert!(with_limit("spare {leader}", &["cut {leader} | {others}"]).contains("interferes with"));
    assert_eq!(with_limit("spare {leader}", &["cut {follower} | {others}", "kill {follower 2}"]), "solved");
}

#[test]
fn check_rejects_an_unknown_kind_of_action_and_a_solution_that_breaks_a_limit() {
    for (limit, complaint) in
        [("allow crash", "neither a kind of action"), ("allow split", "within the limits")]
    {
        let text = LESSON.replacen("solution", &format!("{limit}\nsolution"), 1);
        let found = check::findings(&text, static_figure::texts);
        assert!(found.iter().any(|finding| finding.why.contains(complaint)), "{limit}: {found:?}");
    }
}

#[test]
fn killing_the_clients_does_not_stop_the_cluster() {
    let (mut guide, mut player) = at_task_of(&LESSON.replace("servers=3", "servers=3 clients=1"));
    assert_eq!(attempt("kill {client}", &mut guide, &mut player), Some(TaskProgress::Missed));
}
