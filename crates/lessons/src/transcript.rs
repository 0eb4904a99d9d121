//! Produces a lesson's transcript by playing through it as if the reader only pressed the main button.

use super::guide::{Guide, State};
use super::said::{Said, plain, section_text};
use super::task::TaskProgress;
use super::vocabulary::{self, StageTexts};
use netsplit_engine::player::{Player, Wording, queries};
use netsplit_engine::scenario::text::InputFormat;
use netsplit_lesson_format::{Answers, Lesson};
use netsplit_sim::{Micros, format_decimal};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::rc::Rc;

/// Plays a lesson and returns its text and inputs, timestamped in ms, followed by the digest of the final
/// world.
pub fn print(lesson: Lesson, mut player: Player) -> String {
    player.narrator.use_short_names();
    let mut guide = Guide::begin(Rc::new(lesson), &mut player);
    let mut out = format!("{}\n", guide.lesson().title);
    let mut step = usize::MAX;
    let mut printed = 0;
    let mut answered = false;
    loop {
        if guide.step() != step {
            step = guide.step();
            printed = 0;
            answered = false;
            // Writing to a string cannot fail.
            let _ = writeln!(out, "\n{}. {}", step + 1, guide.heading().unwrap_or_default());
        }
        if !answered && let Some((_, words)) = guide.feedback(&player) {
            if !words.is_empty() || !guide.lesson().is_example() {
                let _ = writeln!(out, "{:>11}  → {}", clock(&player), plain(&words).replace('\n', " "));
            }
            answered = true;
        }
        for words in &guide.said()[printed..] {
            let _ = writeln!(out, "{:>11}  {}", clock(&player), words.lines().join(" "));
        }
        printed = guide.said().len();
        match guide.state().clone() {
            State::Asking => question(&guide, &player, &mut out),
            State::Stuck(why) => {
                let _ = writeln!(out, "{:>11}  STUCK: {}", clock(&player), plain(&why));
                break;
            }
            State::Over => break,
            State::Tasked if guide.task_progress() == Some(TaskProgress::Waiting) => {
                solution(&mut guide, &mut player, &mut out);
                continue;
            }
            State::Moving(_) | State::Tasked | State::Resting => {}
        }
        guide.press(&mut player);
    }
    summary(guide.lesson(), &mut out);
    actions(&player, &mut out);
    let _ = writeln!(
        out,
        "\ndigest {:016x} after event {}",
        player.timeline.playhead.digest(),
        player.current_instant().events
    );
    out
}

/// Plays a lesson as one of our own. Wherever it waits for the reader, prints the status, the text on the stage,
/// and what is left out for want of a term.
pub fn print_wording(lesson: Lesson, mut player: Player, stage: StageTexts) -> String {
    let vocabularies = vocabulary::by_step(&lesson, player.lab());
    let mut guide = Guide::begin(Rc::new(lesson), &mut player);
    let mut out = String::new();
    let mut before = String::new();
    while let Some(vocabulary) = vocabularies.get(guide.step()) {
        if !matches!(guide.state(), State::Moving(_)) {
            let mut stop = format!("{}. {}\n", guide.step() + 1, guide.heading().unwrap_or_default());
            if !guide.hides_status(&player)
                && let Some(report) = player.status_report()
            {
                let own = report.status.text();
                let shown = vocabulary.status(report).status.text();
                let _ = writeln!(stop, "  status: {shown}");
                if shown != own {
                    let _ =
                        writeln!(stop, "  instead of: {own} [{}]", vocabulary.untaught_in(&own).join(", "));
                }
            }
            let shown = BTreeSet::from_iter(vocabulary.on_stage(stage, &guide, &mut player));
            let all = BTreeSet::from_iter(stage(&player.moment(), guide.hidden(), guide.is_outline()));
            for (name, texts) in [("left out", &all - &shown), ("stage", shown)] {
                if !texts.is_empty() {
                    let _ = writeln!(stop, "  {name}: {}", Vec::from_iter(texts).join("; "));
                }
            }
            if stop != before {
                out += &stop;
                before = stop;
            }
        }
        if matches!(guide.state(), State::Over | State::Stuck(_)) {
            break;
        }
        guide.press(&mut player);
    }
    out
}

fn clock(player: &Player) -> String {
    ms(player.current_instant().at)
}

fn ms(at: Micros) -> String {
    format_decimal((at / 100) as i64, 1)
}

fn question(guide: &Guide, player: &Player, out: &mut String) {
    let Some(question) = guide.question() else { return };
    let _ = writeln!(out, "{:>11}  ? {}", clock(player), plain(&guide.line(&question.text, player)));
    // An example needs no feedback, so the choices might be all that gives its answer.
    if let Answers::Choose(choices) = &question.answers
        && guide.lesson().is_example()
    {
        for choice in choices {
            let mark = if choice.right { 'x' } else { ' ' };
            let _ = writeln!(out, "{:>11}    [{mark}] {}", "", plain(&guide.line(&choice.text, player)));
        }
    }
}

/// Presses *Show me*, and appends the inputs of the solution. They aren't on the lesson's own branch.
fn solution(guide: &mut Guide, player: &mut Player, out: &mut String) {
    let before = queries::actions_so_far(&player.timeline).count();
    guide.press(player);
    let names = InputFormat { lab: player.lab(), nodes: player.node_names() };
    for timed in queries::actions_so_far(&player.timeline).skip(before) {
        let _ = writeln!(out, "{:>11}  ! {}", ms(timed.when.at), names.print(&timed.input));
    }
}

fn summary(lesson: &Lesson, out: &mut String) {
    for section in lesson.summary.iter().flatten() {
        let _ = writeln!(out, "\n{}", section.heading);
        for line in section_text(section).iter().flat_map(Said::lines) {
            let _ = writeln!(out, "  {line}");
        }
    }
}

/// Appends the inputs that the lesson applied.
fn actions(player: &Player, out: &mut String) {
    let names = InputFormat { lab: player.lab(), nodes: player.node_names() };
    out.push('\n');
    for stamped in &player.current_branch().inputs {
        let _ = writeln!(out, "{:>11}  {}", ms(stamped.when.at), names.print(&stamped.input));
    }
}
