//! Replays the runs that students give as answers. Their links come from outside, so nothing in them is
//! believed, and the amount of work is limited.

use netsplit_catalogue::{link, resolve};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::payload::LinkError;
use netsplit_engine::scenario::{Limits, Scenario, ScenarioError};
use netsplit_kit::lab::{Aim, Challenge, GOAL_TIMEOUT};
use netsplit_sim::{Input, MS, Micros, Sim, TimedInput, Trace, When};
use netsplit_text::{t, thousands};

/// The maximum number of events in one replay.
pub const EVENTS_MAX: u64 = 30_000;
/// The maximum simulated time to replay.
const TIME_MAX: Micros = 3_600_000 * MS;

/// The reason why a run doesn't solve its task.
#[derive(Debug, PartialEq, thiserror::Error)]
pub enum RunError {
    /// The answer contains no usable link. Holds the message.
    #[error("{0}")]
    NoRun(&'static str),
    /// The link can't be decoded.
    #[error("{}", t!("The run can't be read: {why}.", why = .0))]
    Link(#[from] LinkError),
    /// An action is invalid.
    #[error("{}", t!("The run can't be read: {why}.", why = .0))]
    Scenario(#[from] ScenarioError),
    /// The run has another lab, other settings, another seed or other opening moves.
    #[error("{}", t!("This run doesn't start from the task's own lab, settings and seed. Start again from the task."))]
    OtherStart,
    /// The run breaks one of the challenge's limits. Holds the sentence that says which.
    #[error("{0}")]
    Limit(String),
    /// The replay was stopped.
    #[error("{}", t!("This run doesn't reach the goal within {most} events. Build a shorter run.", most = thousands(EVENTS_MAX)))]
    TooLong,
    /// The run is valid, but the goal isn't reached.
    #[error("{}", t!("This run doesn't reach the goal."))]
    Missed,
}

/// Plays a validated run until `moment`, but for at most [`EVENTS_MAX`] events. Every run that a student gives
/// as an answer is played here, so that no link can cause unlimited work.
///
/// # Errors
/// Fails if the run's settings are invalid.
pub fn play_bounded(
    lab: &Lab,
    run: &Scenario,
    moment: When,
    trace: Option<&mut Trace>,
) -> Result<Box<dyn Sim>, ScenarioError> {
    let mut world = lab.build(&run.settings, run.seed)?;
    let shown = When { at: moment.at.min(TIME_MAX), events: moment.events.min(EVENTS_MAX) };
    Scenario { shown, ..run.clone() }.play(&mut *world, trace);
    Ok(world)
}

/// Replays the actions in a link's `payload` after the inputs of `start`, and returns the number of actions
/// that it takes to solve `challenge`.
///
/// # Errors
/// Fails if the run doesn't continue `start`, breaks a limit on its way, or doesn't achieve the aim.
pub fn replay(start: &Scenario, challenge: &Challenge, payload: &str) -> Result<usize, RunError> {
    let lab = resolve::check(start)?;
    let submitted = link::decode(payload)?;
    let actions = actions_after(lab, start, &submitted).ok_or(RunError::OtherStart)?;
    let run = Scenario { inputs: [&start.inputs, actions].concat(), ..start.clone() };
    resolve::check(&run)?;

    if actions.iter().any(|action| matches!(action.input, Input::Reseed(_))) {
        return Err(RunError::OtherStart);
    }

    // A link can show a moment before the goal is reached or long after it, so the shorter replay comes first.
    let deadline = run.inputs.last().map_or(0, |last| last.when.at).saturating_add(GOAL_TIMEOUT);
    let outcome = match play(lab, &run, start.inputs.len(), &challenge.aim, deadline) {
        Err(RunError::Missed) if submitted.shown.at > deadline => {
            play(lab, &run, start.inputs.len(), &challenge.aim, submitted.shown.at)
        }
        outcome => outcome,
    };

    // As on the page, what the student did after reaching the goal doesn't matter.
    let judged = actions.iter().take(outcome.as_ref().map_or(usize::MAX, |reached| reached.judged));
    let world = lab.build(&start.settings, start.seed).map_err(ScenarioError::from)?;
    let limits = Limits::of_challenge(challenge, &*world).expect("a test reads every challenge's limits");
    match limits.first_broken(lab, world.node_names().len(), judged.map(|action| &action.input)) {
        Some(limit) => Err(RunError::Limit(limit.describe(&world.node_titles()))),
        None => outcome.map(|reached| reached.actions),
    }
}

/// Returns the inputs that `run` adds to `start`, or `None` if it starts in any other way.
fn actions_after<'a>(lab: &Lab, start: &Scenario, run: &'a Scenario) -> Option<&'a [TimedInput]> {
    let values = |scenario: &Scenario| -> Vec<i64> {
        lab.params().map(|param| lab.value_of(param, &scenario.settings)).collect()
    };
    let (opening, actions) = run.inputs.split_at_checked(start.inputs.len())?;
    // The player adds an event count to each input that it passes, so only the times can be compared.
    let is_same = |(a, b): (&TimedInput, &TimedInput)| a.input == b.input && a.when.at == b.when.at;
    let is_same_state = run.settings.given().eq(start.settings.given());
    let is_same_world =
        run.lab == start.lab && run.seed == start.seed && values(run) == values(start) && is_same_state;
    (is_same_world && opening.iter().zip(&start.inputs).all(is_same)).then_some(actions)
}

/// How many of the student's actions came before the goal.
struct Reached {
    actions: usize,
    /// This also counts a fault that violates a property by itself, and so has the very instant of the violation.
    judged: usize,
}

/// Plays a validated run until the time `end`. The first `given` inputs aren't the student's.
fn play(lab: &Lab, run: &Scenario, given: usize, aim: &Aim<&str>, end: Micros) -> Result<Reached, RunError> {
    let mut trace = Trace::default();
    let story = matches!(aim, Aim::Reach(_)).then_some(&mut trace);
    let world = play_bounded(lab, run, When::after_all_events_at(end), story)?;

    let inputs = match aim {
        Aim::Violate(property) => {
            let verdict =
                world.verdicts().into_iter().find(|verdict| verdict.property.label.id() == *property);
            let violation = verdict.and_then(|verdict| verdict.violation);
            violation.map(|violation| {
                let before = run.inputs.iter().take_while(|it| it.when < violation.when).count();
                (before, run.inputs.iter().take_while(|it| it.when.at <= violation.when.at).count())
            })
        }
        Aim::Reach(milestone) => {
            let begins = run.inputs[..given].last().map_or(When::after_all_events_at(0), |last| last.when);
            let mut lines = trace.story_lines(trace.story_index_after(begins)..usize::MAX);
            let line = lines.find(|(_, it)| it.line.has_id_or_milestone(milestone));
            line.map(|(_, it)| (it.inputs as usize, it.inputs as usize))
        }
    };
    let failure = if world.when().events >= EVENTS_MAX { RunError::TooLong } else { RunError::Missed };
    let (actions, judged) = inputs.ok_or(failure)?;
    Ok(Reached { actions: actions.saturating_sub(given), judged: judged.saturating_sub(given) })
}
