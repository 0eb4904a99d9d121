//! A scenario: everything that makes a run what it is, and the instant to show.

use super::dry_run::DryRun;
use super::goal::{CAPTION_MAX, Goal, PAR_MAX};
use crate::labs::{self, Lab, Settings};
use netsplit_sim::{Input, InputError, RunOutcome, SettingError, Sim, TimedInput, Trace, When};
use netsplit_text::{t, tn};

/// Inputs that a scenario may have: beyond this nobody made it by hand, and opening it could hang a page.
pub const INPUTS_MAX: usize = 20_000;
/// Events up to which a scenario may reach when it is opened: the page runs through them before it shows anything, and a
/// million take it about a second. They are an hour and a half of an idle five-node cluster.
pub const EVENTS_MAX: u64 = 1_000_000;

/// A run and an instant of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scenario {
    /// The lab's id.
    pub lab: String,
    /// Settings that differ from the lab's own, as stored values.
    pub settings: Settings,
    /// The seed.
    pub seed: u64,
    /// The scene it began as.
    pub scene: Option<String>,
    /// What was, and is still to be, done. One that was not reached yet is stamped [`When::after_all_events_at`] its time.
    pub inputs: Vec<TimedInput>,
    /// The instant to show.
    pub shown: When,
    /// The low half of the digest at that instant, to know whether this program plays it as it was recorded.
    pub digest: Option<u32>,
    /// Words to show beside it, plain text; at most [`CAPTION_MAX`] characters.
    pub caption: String,
    /// What is to be brought about.
    pub goal: Option<Goal>,
    /// Whether its scene is only how the lab opens, so that the run doesn't pause at its end. Links and files omit this.
    pub is_opening: bool,
}

/// Why a scenario cannot be played.
#[derive(Debug, PartialEq, thiserror::Error)]
pub enum ScenarioError {
    /// No such lab.
    #[error("{}", t!("there is no lab called `{id}`. Available labs: {known}", id = .0, known = .1))]
    NoLab(String, String),
    /// A setting that can't be.
    #[error("{}", t!("a setting is wrong: {why}", why = .0))]
    Setting(#[from] SettingError),
    /// An input that can't be.
    #[error("{}", t!("action {number} of this run can't be carried out: {why}", number = .0, why = .1))]
    Input(usize, InputError),
    /// So many inputs, too many to open.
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
    /// So many events, too many to open.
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
    /// Too many words.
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
    /// A property to violate that there is not, and those there are.
    #[error(
        "{}",
        t!(
            "this lab has no property `{name}`. Choose one of these to violate: {known}",
            name = .0,
            known = .1
        )
    )]
    Property(String, String),
    /// A milestone to reach that there is not, and those there are.
    #[error(
        "{}",
        t!(
            "this lab has no milestone `{name}`. Choose one of these to reach: {known}",
            name = .0,
            known = .1
        )
    )]
    Milestone(String, String),
    /// A par that can't be.
    #[error("{}", t!("the par is {par}, but it must be from 1 to {most} actions", par = .0, most = PAR_MAX))]
    Par(u16),
    /// More given than there is.
    #[error(
        "{}",
        t!("`given` is {given}, but it must not exceed the number of actions ({count})", given = .0, count = .1)
    )]
    Given(u32, usize),
}

impl Scenario {
    /// The settings in force at an instant: those of the start, with what was set by then.
    pub fn settings_at(&self, when: When) -> Settings {
        let mut settings = self.settings.clone();
        for stamped in self.inputs.iter().take_while(|stamped| stamped.when <= when) {
            if let Input::Set { key, value } = &stamped.input {
                super::route::set(&mut settings, key, *value);
            }
        }
        settings
    }

    /// Plays a run that was checked up to the instant shown, in a world that stands at its start. Returns how many inputs
    /// there were until then.
    pub fn play(&self, world: &mut dyn Sim, mut trace: Option<&mut Trace>) -> usize {
        let mut seen = 0;
        for TimedInput { when, input } in &self.inputs {
            let until = self.shown.min(*when);
            let until = When { events: until.events.min(self.shown.events), ..until };
            while world.run(until, trace.as_deref_mut()) == RunOutcome::Violated {}
            if !has_reached(world, *when) {
                break;
            }
            let _ = world.apply_input(input, trace.as_deref_mut());
            seen += 1;
        }
        while world.run(self.shown, trace.as_deref_mut()) == RunOutcome::Violated {}
        seen
    }

    /// The same run in another lab, which is usually an edit of this one's code. Actions and the moment shown keep their
    /// times, because the count of events might differ there. Settings and actions that no longer fit are left out.
    #[must_use]
    pub fn replayed_in(&self, lab: &'static Lab) -> Scenario {
        let fits = |(key, value): &&(String, i64)| {
            lab.param(key).is_ok_and(|param| param.check_range(*value).is_ok())
        };
        let settings: Settings = self.settings.iter().filter(fits).cloned().collect();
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

    /// Whether the moment shown comes after more events than can be opened. One that says a time alone may not.
    pub fn is_too_long(&self) -> bool {
        self.shown.events > EVENTS_MAX && self.shown.events != u64::MAX
    }

    /// The lab, after checking that everything in the scenario fits it.
    ///
    /// # Errors
    /// When something does not.
    pub fn check(&self) -> Result<&'static Lab, ScenarioError> {
        let lab = find_lab(&self.lab)?;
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
        Ok(lab)
    }
}

/// Whether a world that has been run towards an instant is there: all that is due by its time may be fewer events than it
/// says, and what is done at a time is done after everything that is due then.
pub fn has_reached(world: &mut dyn Sim, when: When) -> bool {
    let here = world.when();
    here.at >= when.at
        && (here.events >= when.events || world.next_event_time().is_none_or(|due| due > when.at))
}

/// The lab of this id.
///
/// # Errors
/// When there is none; the error lists those there are.
pub fn find_lab(id: &str) -> Result<&'static Lab, ScenarioError> {
    labs::find(id).ok_or_else(|| {
        let known = labs::cards().map(|card| card.id).collect::<Vec<_>>().join(", ");
        ScenarioError::NoLab(id.chars().take(40).collect(), known)
    })
}
