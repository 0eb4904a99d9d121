//! Turns a part of an exercise into an example, which a teacher can change and present.
//!
//! No kind has code for this. The example follows from the runs that the exercise's verdicts link to.

use crate::{Answer, Exercise, ExerciseFigure, Form, Level, Part, Task};
use netsplit_catalogue::{examples, link, resolve};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::{Scenario, payload};
use netsplit_kit::script;
use netsplit_lessons::example::{self, Choice, Content, Ends, Example, Start, run_so_far};
use netsplit_sim::{Input, MessageId, Micros, NodeId, TimedInput, Value, When};
use netsplit_text::t;
use netsplit_time::clocks::{ShownClock, param};

/// How many other answers are tried, to find the instant from which the run depends on the answer.
const ALTERNATIVES: usize = 3;

/// Returns the address at which the part with this index can be edited. The task's labs and the
/// [code for examples](examples::load) must be loaded.
pub fn address(task: Task, index: usize) -> Option<String> {
    let exercise = task.exercise()?;
    let part = exercise.parts.get(index)?;
    let verdict = (part.judge)(part.model_answer());
    // A history has no run, and is edited on the board.
    let Some(run) = run_in(&verdict.link) else { return Some(verdict.link) };
    let (asked, answered) = instants(&exercise, part, &run)?;

    let mut example = Example::new(&Start::of(asked.lab(), &run_so_far(&asked)));
    example.set_title(&task.kind.name());
    let mut ends = Ends::default();
    // The stage can't show the events that have yet to happen.
    let is_complete = asked.current_instant() == answered.current_instant();
    let words = diagram(&exercise).filter(|_| !is_complete).map(|it| it.description().join(" "));
    let situation = exercise.setting.iter().cloned().chain(words);
    for content in situation.map(Content::caption).chain([question(part, task.level)]) {
        example.add_step(&ends, &asked, content);
        ends.push(&asked);
    }
    let answer = part.form.describe(part.model_answer());
    let solution = t!("Answer: {answer}. {reason}", answer, reason = verdict.explanation);
    example.add_step(&ends, &answered, Content::caption(solution));
    Some(format!("#/edit?text={}", example::link::encode(&example.text())))
}

fn run_in(address: &str) -> Option<Scenario> {
    let run = link::decode(address.strip_prefix(&payload::moment_address(""))?).ok()?;
    Some(Scenario { scene: None, run_check: None, ..run })
}

fn player(run: &Scenario) -> Option<Player> {
    resolve::player(run).ok().map(|(player, _)| player)
}

/// A lesson's question can only ask which choices are right. Any other question becomes a caption.
fn question(part: &Part, level: Level) -> Content {
    let options = part.form.options();
    let right: Vec<u32> = match (&part.form, &part.accepted[..]) {
        (Form::One(_) | Form::Run { .. }, all) => all.iter().map(|answer| answer[0]).collect(),
        (Form::Many(_), [only]) if level.allows_none() && !only.is_empty() => only.clone(),
        (Form::Many(_) | Form::Order(_), _) => {
            return Content::caption(format!("{} ({})", part.question, options.join("; ")));
        }
        _ => return Content::caption(&part.question),
    };
    let choice = |(index, text)| Choice { text, is_right: right.contains(&index), ..Choice::default() };
    Content { text: part.question.clone(), choices: (0..).zip(options).map(choice).collect() }
}

/// Returns `run` at the instant that a part asks about, and at the instant that shows the answer.
fn instants(exercise: &Exercise, part: &Part, run: &Scenario) -> Option<(Player, Player)> {
    let mut answered = player(run)?;
    // In a lesson, even a message without a delay arrives only during a wait.
    if answered.world().network_config().delay_max == 0 {
        answered.seek_time(run.shown.at + 1);
    }
    let until = |(at, count): (Micros, usize)| {
        let inputs = run.inputs[..count].to_vec();
        player(&Scenario { inputs, shown: When::after_all_events_at(at), ..run.clone() })
    };
    if matches!(part.form, Form::Run { .. }) {
        return Some((until((0, 0))?, answered));
    }

    let applied = answered.timeline.applied_inputs().len();
    let fork_of = |part: &Part, answer: &Answer| {
        let found = fork(run, &run_in(&(part.judge)(answer).link)?);
        found.filter(|(at, count)| *at <= run.shown.at && *count <= applied)
    };
    let by_answer = part.form.answers().take(ALTERNATIVES).filter_map(|answer| fork_of(part, &answer)).min();
    let by_part = exercise.parts.iter().filter_map(|other| fork_of(other, other.model_answer())).min();
    // A state doesn't say which events led to it.
    let first = by_answer.into_iter().chain(by_part).min().filter(|_| diagram(exercise).is_none());
    if let Some(given) = first.and_then(|first| from_given_state(&until(first)?, &answered)) {
        return Some(given);
    }
    // Parts whose runs differ from the very start have no situation in common.
    if let Some(first) = by_answer.into_iter().chain(by_part.filter(|(at, _)| *at > 0)).min() {
        return Some((until(first)?, answered));
    }
    if run.lab == "clocks" {
        return without_and_with_clocks(run);
    }
    let count = run.inputs.partition_point(|timed| timed.when.at < run.shown.at);
    let last_action = run.inputs[..count].last().map_or(0, |last| last.when.at);
    Some((until((last_action, count))?, answered))
}

fn diagram(exercise: &Exercise) -> Option<&ExerciseFigure> {
    exercise.figures.iter().find(|figure| matches!(figure, ExerciseFigure::SpaceTime(_)))
}

/// A question about a space-time diagram needs all its events, so the answer is shown by switching the clocks on.
fn without_and_with_clocks(run: &Scenario) -> Option<(Player, Player)> {
    let mut run = Scenario { shown: When::after_all_events_at(run.inputs.last()?.when.at), ..run.clone() };
    run.settings.set(param::shown.key, param::shown.is(ShownClock::None).value);
    let asked = player(&run)?;
    run.inputs.push(TimedInput { when: run.shown, input: script::set(param::shown.is(ShownClock::Both)) });
    Some((asked, player(&run)?))
}

/// If two runs start in the same way and then differ, returns the time at which they do, and how many inputs they share.
fn fork(one: &Scenario, other: &Scenario) -> Option<(Micros, usize)> {
    let is_same = |(a, b): &(&TimedInput, &TimedInput)| a.when.at == b.when.at && a.input == b.input;
    let shared = one.inputs.iter().zip(&other.inputs).take_while(is_same).count();
    let at = [one, other].into_iter().filter_map(|run| Some(run.inputs.get(shared)?.when.at)).min()?;
    (one.lab == other.lab && one.settings == other.settings && one.seed == other.seed).then_some((at, shared))
}

/// Returns both instants in a run that is given the state at the first, so that its numbers can be changed. Returns
/// `None` unless that run looks the same, tells the same story and ends in the same state.
fn from_given_state(asked: &Player, answered: &Player) -> Option<(Player, Player)> {
    let since = asked.current_instant().at;
    let mut start = Start::from_screen(asked).scenario();
    start.inputs = Start::partitions_on_screen(asked);
    start
        .inputs
        .extend(asked.frame().held.then_some(TimedInput { when: start.shown, input: Input::Hold(true) }));

    let renumbered = |id: &MessageId| {
        let sent = asked.trace().messages.iter().map(|message| message.name);
        let earlier = sent.filter(|it| (it.from, it.to, it.copy) == (id.from, id.to, 0)).count();
        MessageId { nth: id.nth.saturating_sub(earlier as u64), ..*id }
    };
    let mut rest = start.clone();
    rest.shown = When::after_all_events_at(answered.current_instant().at - since);
    for timed in &answered.timeline.applied_inputs()[asked.timeline.applied_inputs().len()..] {
        let input = match &timed.input {
            Input::Deliver(id) => Input::Deliver(renumbered(id)),
            Input::Drop(id) => Input::Drop(renumbered(id)),
            other => other.clone(),
        };
        rest.inputs.push(TimedInput { when: When::after_all_events_at(timed.when.at - since), input });
    }

    let given = player(&rest)?;
    let has_same_story =
        is_subsequence(story(answered).get(story(asked).len()..).unwrap_or_default(), &story(&given));
    let ending = state(&given);
    let has_same_ending = state(answered).iter().all(|field| ending.contains(field));
    let start = player(&start)?;
    let figures = |it: &Player| it.world().picture().map(|picture| picture.figures);
    let has_same_start = !state(asked).is_empty() && figures(&start) == figures(asked);
    (has_same_start && has_same_story && has_same_ending).then_some((start, given))
}

fn is_subsequence<T: PartialEq>(part: &[T], whole: &[T]) -> bool {
    let mut rest = whole.iter();
    part.iter().all(|item| rest.any(|other| other == item))
}

/// Returns the fields that have a value.
fn state(player: &Player) -> Vec<(NodeId, &'static str, Value)> {
    let fields = |node| {
        let all = (examples::of(player.lab()).state)(player.world(), node).into_iter();
        all.filter(|(_, value)| *value != Value::None).map(move |(key, value)| (node, key, value))
    };
    player.frame().nodes.iter().flat_map(|node| fields(node.id)).collect()
}

/// Returns the story so far, as each line's node, id and values. Times are left out, because a given state starts at 0.
fn story(player: &Player) -> Vec<(Option<NodeId>, &'static str, Vec<&Value>)> {
    let mut lines = Vec::new();
    for record in player.trace().story.iter().take(player.timeline.story_line_count_at_playhead()) {
        let values = record.line.args.iter().filter(|value| !matches!(value, Value::Time(_)));
        lines.push((record.node, record.line.id, values.collect()));
    }
    lines
}
