//! Scenarios: everything needed to reproduce a run, plus the instant to show.

use super::goal::{CAPTION_MAX, Goal, PAR_MAX};
use super::text::TextError;
use crate::extras::LeftOut;
use crate::lab::{Lab, RejectedInput, Settings};
use crate::scenario::{DryRun, RunCheck};
use netsplit_sim::{Input, Micros, RunOutcome, SettingError, Sim, TimedInput, Trace, When};
use netsplit_text::{t, tn};

/// The maximum number of inputs in a scenario. A longer scenario can't have been made by hand, and opening it
/// could hang the page.
pub const INPUTS_MAX: usize = 20_000;
/// The maximum number of events before the instant that a scenario shows. The page replays them all before
/// drawing anything, which takes about a second per million events. An idle five-node cluster reaches this
/// limit after an hour and a half.
pub const EVENTS_MAX: u64 = 1_000_000;

/// A reproducible run and the instant to show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scenario {
    pub lab: String,
    /// The settings that differ from the lab's defaults, and the nodes' starting state.
    pub settings: Settings,
    pub seed: u64,
    /// The id of the scene or challenge that the run started from.
    pub scene: Option<String>,
    /// All inputs, past and future. An input that hasn't been reached yet is stamped with
    /// [`When::after_all_events_at`].
    pub inputs: Vec<TimedInput>,
    pub shown: When,
    /// Only the recording of a moment has a check. Such a scenario opens paused.
    pub run_check: Option<RunCheck>,
    /// A plain-text caption to show beside the run, at most [`CAPTION_MAX`] characters long.
    pub caption: String,
    /// The goal, if the scenario is a challenge.
    pub goal: Option<Goal>,
    /// Whether the scene is only the lab's default opening, in which case the run doesn't pause when the
    /// scene ends. Not stored in links or files.
    pub is_opening: bool,
}

#[derive(Debug, PartialEq, thiserror::Error)]
pub enum ScenarioError {
    #[error("{}", t!("there is no lab called `{id}`. Available labs: {known}", id = .0, known = .1))]
    NoLab(String, String),
    #[error(transparent)]
    LeftOut(#[from] LeftOut),
    #[error("{}", t!("this lab has no scenario `{id}`. Available scenarios: {known}", id = .0, known = .1))]
    Scene(String, String),
    /// The lab has no such challenge.
    #[error(
        "{}",
        t!("this lab has no challenge `{id}`. Available challenges: {known}", id = .0, known = .1)
    )]
    Challenge(String, String),
    #[error("{}", t!("a setting is wrong: {why}", why = .0))]
    Setting(#[from] SettingError),
    /// An action in one of the lab's own scripts can't be read.
    #[error("`{0}`: {1}")]
    Script(&'static str, Box<TextError>),
    /// New settings have taken away a node that this action needs.
    #[error("{}", t!("with these settings, a node is missing for the action `{action}`. Choose others", action = .0))]
    MissingNode(String),
    /// The input with this one-based number is invalid.
    #[error("{}", t!("action {number} of this run can't be carried out: {why}", number = .0, why = .1))]
    Input(usize, RejectedInput),
    /// The scenario has too many inputs to open.
    #[error(
        "{}",
        tn!(
            *.0 as u64,
            "this run has {found} action; the limit is {most}. Choose a shorter one",
            "this run has {found} actions; the limit is {most}. Choose a shorter one",
            found = .0,
            most = INPUTS_MAX
        )
    )]
    Inputs(usize),
    /// The scenario can't be opened, because too many events precede the instant shown.
    #[error(
        "{}",
        tn!(
            *.0,
            "this moment comes after {found} event; the limit is {most}. Choose an earlier one",
            "this moment comes after {found} events; the limit is {most}. Choose an earlier one",
            found = .0,
            most = EVENTS_MAX
        )
    )]
    Events(u64),
    /// The caption is too long.
    #[error(
        "{}",
        tn!(
            *.0 as u64,
            "the caption has {count} character; the limit is {most}. Shorten it",
            "the caption has {count} characters; the limit is {most}. Shorten it",
            count = .0,
            most = CAPTION_MAX
        )
    )]
    Caption(usize),
    /// The goal names an unknown property. The second field lists the valid names.
    #[error(
        "{}",
        t!(
            "this lab has no property `{name}`. Choose one of these to violate: {known}",
            name = .0,
            known = .1
        )
    )]
    Property(String, String),
    /// The goal names an unknown milestone. The second field lists the valid names.
    #[error(
        "{}",
        t!(
            "this lab has no milestone `{name}`. Choose one of these to reach: {known}",
            name = .0,
            known = .1
        )
    )]
    Milestone(String, String),
    #[error("{}", t!("the par is {par}, but it must be from 1 to {most} actions", par = .0, most = PAR_MAX))]
    Par(u16),
    /// The goal's `given` count exceeds the number of inputs.
    #[error(
        "{}",
        t!("`given` is {given}, but it must not exceed the number of actions ({count})", given = .0, count = .1)
    )]
    Given(u32, usize),
}

impl Scenario {
    /// Returns the settings in effect at `when`: the initial settings plus any changes made by then.
    pub fn settings_at(&self, when: When) -> Settings {
        let mut settings = self.settings.clone();
        for stamped in self.inputs.iter().take_while(|stamped| stamped.when <= when) {
            if let Input::Set { key, value } = &stamped.input {
                settings.set(key, *value);
            }
        }
        settings
    }

    /// Returns the time of the first crash or partition, in µs.
    pub fn first_fault_at(&self) -> Option<Micros> {
        let fault = self.inputs.iter().find(|it| matches!(it.input, Input::Crash(_) | Input::Cut { .. }));
        fault.map(|it| it.when.at)
    }

    /// Plays a validated scenario up to the instant shown, starting from a fresh `world`. Returns the number
    /// of inputs applied.
    pub fn play(&self, world: &mut dyn Sim, mut trace: Option<&mut Trace>) -> usize {
        let mut seen = 0;
        for TimedInput { when, input } in &self.inputs {
            let until = self.shown.min(*when);
            let until = When { events: until.events.min(self.shown.events), ..until };
            while world.run(until, trace.as_deref_mut()) == RunOutcome::Violated {}
            let mut when = *when;
            if until.at == when.at && is_stale(world.when(), when) {
                when = When::after_all_events_at(when.at);
                let until = When { events: self.shown.events, ..when };
                while world.run(until, trace.as_deref_mut()) == RunOutcome::Violated {}
            }
            if !has_reached(world, when) || is_next_step_by_hand(world, input, self.shown) {
                break;
            }
            let _ = world.apply_input(input, trace.as_deref_mut());
            seen += 1;
        }
        while world.run(self.shown, trace.as_deref_mut()) == RunOutcome::Violated {}
        seen
    }

    /// Returns the same run in another lab, usually an edited version of the same program. Inputs and the
    /// instant shown are matched by time alone, because event counts might differ. Settings and inputs that
    /// no longer apply are dropped.
    #[must_use]
    pub fn replayed_in(&self, lab: &'static Lab) -> Scenario {
        let mut settings = self.settings.clone();
        settings.retain_values(|(key, value)| {
            lab.param(key).is_ok_and(|param| param.check_range(*value).is_ok())
        });
        lab.drop_unfit_given_lines(&mut settings);
        let by_time = |when: When| When::after_all_events_at(when.at);
        let mut inputs = Vec::new();
        if let Ok(mut run) = DryRun::new(lab, &settings, self.seed) {
            let possible = self.inputs.iter().filter(|timed| run.input(&timed.input).is_ok());
            inputs.extend(
                possible.map(|timed| TimedInput { when: by_time(timed.when), input: timed.input.clone() }),
            );
        }
        let shown = if self.shown == When::default() { self.shown } else { by_time(self.shown) };
        let caption = self.caption.clone();
        Scenario {
            lab: lab.about.id.to_owned(),
            settings,
            seed: self.seed,
            inputs,
            shown,
            caption,
            ..Scenario::default()
        }
    }

    /// Returns whether the scenario can't be opened because too many events precede the instant shown. If
    /// that instant is given by time alone, the scenario never counts as too long.
    pub fn is_too_long(&self) -> bool {
        self.shown.events > EVENTS_MAX && self.shown.events != u64::MAX
    }

    /// Checks that the scenario can be played in `lab`.
    ///
    /// # Errors
    /// Fails if a limit is exceeded, or a setting, an input or the goal is invalid.
    pub fn check(&self, lab: &'static Lab) -> Result<(), ScenarioError> {
        if self.inputs.len() > INPUTS_MAX {
            return Err(ScenarioError::Inputs(self.inputs.len()));
        }
        if self.is_too_long() {
            return Err(ScenarioError::Events(self.shown.events));
        }
        let mut run = DryRun::new(lab, &self.settings, self.seed)?;
        self.check_goal(lab, run.world())?;
        for (number, stamped) in self.inputs.iter().enumerate() {
            run.input(&stamped.input).map_err(|why| ScenarioError::Input(number + 1, why))?;
        }
        Ok(())
    }
}

/// Whether `input` would carry a world that has reached `shown` on to another event. By hand, a command has the same
/// stamp as the event before it, and that event could never be shown if the command always came with it.
pub fn is_next_step_by_hand(world: &dyn Sim, input: &Input, shown: When) -> bool {
    let is_candidate = world.when() == shown
        && world.holds_messages()
        && world.steps_taken().is_none()
        && matches!(input, Input::Command { .. } | Input::Restart(_) | Input::Timeout(_));
    is_candidate && {
        let mut copy = world.fork();
        copy.apply_input(input, None).is_ok() && copy.when() != shown
    }
}

/// Whether a world that was run towards `when` has used up its events before that time, and stopped `here`. The instant
/// was then recorded with an older version of the protocol, and only its time still means anything.
pub fn is_stale(here: When, when: When) -> bool {
    here.at < when.at && here.events >= when.events
}

/// Returns whether `world` has reached `when`. The event count may fall short of `when.events` as long as no
/// more events are due by that time, because an input scheduled by time comes after all such events.
pub fn has_reached(world: &mut dyn Sim, when: When) -> bool {
    let here = world.when();
    here.at >= when.at
        && (here.events >= when.events || world.next_event_time().is_none_or(|due| due > when.at))
}
