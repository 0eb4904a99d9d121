//! Scenario files: a JSON format that can be written by hand.
//!
//! ```json
//! { "version": 1, "lab": "raft", "config": { "servers": "5" }, "seed": 7,
//!   "inputs": [ { "at_ms": 1200, "do": "kill n1" }, { "at_ms": 1900.5, "after": 412, "do": "restart n1" } ],
//!   "show": { "at_ms": 3000 } }
//! ```
//! `after` is the number of events processed before the input. Without it, the input is applied after all
//! events due at its time. Values in `config` use the parameter's own unit, with or without quotation marks. The first inputs can be
//! `given` lines, such as `{ "at_ms": 0, "do": "given n1 term=3 log=1,1,2" }`. As in a lesson, clients then
//! make no requests by themselves unless `config` has a `rate`.
//!
//! An optional caption, such as `"caption": "Lose an acknowledged write."`, is shown beside the run. A goal
//! turns the scenario into a challenge: `"goal": {"violate": "Election Safety", "par": 2}` names a property
//! to violate, and `{"reach": "leader elected", "par": 1}` names a milestone to reach. By default, all inputs
//! are part of the challenge's setup. With `"given": 3`, only the first three are, and the rest count as the
//! user's actions.

mod config;
mod print;

use crate::lab::Lab;
use crate::scenario::given_names::parse_inputs;
use crate::scenario::text::{TextError, parse_setting};
use crate::scenario::{Goal, Scenario, ScenarioError, silence};
use netsplit_kit::lab::Aim;
use netsplit_sim::{GivenLine, Micros, SettingError, Settings, Sim, TimedInput, When};
use print::VERSION;
use serde::Deserialize;
use std::collections::BTreeMap;

pub use print::write;

#[derive(Debug, thiserror::Error)]
pub enum FileError {
    /// The file isn't valid JSON or doesn't match the schema.
    #[error("{0}")]
    Json(#[from] serde_json::Error),
    /// The file has an unsupported format version.
    #[error("it says version {0}; this program reads version {VERSION}")]
    Version(u32),
    #[error("in `config`: {0}")]
    Setting(#[from] SettingError),
    /// An input could not be parsed.
    #[error("input number {0}: {1}")]
    Input(usize, TextError),
    /// An input's time is out of range.
    #[error("input number {0}: `at_ms` is {1}, but should be a number of milliseconds from 0")]
    Time(usize, f64),
    /// The goal has both `violate` and `reach`, or neither.
    #[error("`goal` should have either `violate` with a property's name or `reach` with a milestone's")]
    Aim,
    /// The time in `show` is out of range.
    #[error("in `show`: `at_ms` is {0}, but should be a number of milliseconds from 0")]
    Show(f64),
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
}

/// A file's fields, as they were written.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    version: u32,
    pub lab: String,
    #[serde(default, deserialize_with = "config::read")]
    pub config: BTreeMap<String, String>,
    #[serde(default)]
    pub seed: u64,
    #[serde(default)]
    scene: Option<String>,
    #[serde(default)]
    pub inputs: Vec<FileInput>,
    #[serde(default)]
    pub show: Option<Instant>,
    #[serde(default)]
    caption: String,
    #[serde(default)]
    goal: Option<FileGoal>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FileGoal {
    #[serde(default)]
    violate: Option<String>,
    #[serde(default)]
    reach: Option<String>,
    par: u16,
    #[serde(default)]
    given: Option<u32>,
}

impl FileGoal {
    /// Converts to a `Goal`. If `given` is absent, it defaults to `inputs`, the number of inputs in the run.
    fn goal(self, inputs: usize) -> Result<Goal, FileError> {
        let aim = match (self.violate, self.reach) {
            (Some(name), None) => Aim::Violate(name),
            (None, Some(name)) => Aim::Reach(name),
            _ => return Err(FileError::Aim),
        };
        Ok(Goal { aim, par: self.par, given: self.given.unwrap_or(inputs as u32) })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileInput {
    at_ms: f64,
    #[serde(default)]
    after: Option<u64>,
    #[serde(rename = "do")]
    pub what: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Instant {
    at_ms: f64,
    #[serde(default)]
    after: Option<u64>,
}

/// Validates a [parsed](parse) file. `lab` is the lab that it names.
///
/// # Errors
/// Fails if the file is not valid for its lab. The error gives the location and suggests a fix.
pub fn read(lab: &'static Lab, file: File) -> Result<Scenario, FileError> {
    let parsed = file.config.iter().map(|(key, value)| parse_setting(lab, key, value));
    // Sorted again by the lab's own spelling, so that capitals in a key don't change the run's link.
    let values: BTreeMap<_, _> = parsed.collect::<Result<_, _>>()?;
    let mut settings = Settings::new();
    for (key, value) in values {
        settings.set(key, value);
    }
    settings.give(file.inputs.iter().map_while(FileInput::given_line));
    if file.scene.is_none() {
        silence::fill_in_rate(lab, &mut settings, |_| 0);
    }
    let world = lab.build(&settings, file.seed)?;
    let mut inputs = Vec::new();
    for (number, action) in (1..).zip(&file.inputs).skip(settings.given().count()) {
        inputs.extend(action.read(number, lab, &*world)?.into_iter().map(|timed| (timed, number)));
    }
    inputs.sort_by_key(|(stamped, _)| stamped.when.at);
    let (inputs, numbers): (Vec<_>, Vec<_>) = inputs.into_iter().unzip();
    let goal = file.goal.map(|wanted| wanted.goal(inputs.len())).transpose()?;
    let shown = file.show.as_ref().map(Instant::read).transpose()?;
    let scenario = Scenario {
        lab: file.lab,
        settings,
        seed: file.seed,
        scene: file.scene,
        inputs,
        shown: shown.unwrap_or_default(),
        run_check: None,
        caption: file.caption,
        goal,
        is_opening: false,
    };
    match scenario.check(lab) {
        Ok(()) => Ok(scenario),
        // Report the input's position in the file, not its position after sorting.
        Err(ScenarioError::Input(place, why)) => Err(ScenarioError::Input(numbers[place - 1], why).into()),
        Err(why) => Err(why.into()),
    }
}

/// Parses a file, checking only its structure and version.
///
/// # Errors
/// Fails if either is wrong.
pub fn parse(text: &str) -> Result<File, FileError> {
    let file: File = serde_json::from_str(text)?;
    if file.version == VERSION { Ok(file) } else { Err(FileError::Version(file.version)) }
}

impl FileInput {
    pub fn given_line(&self) -> Option<GivenLine> {
        GivenLine::parse(&self.what).filter(|_| self.at_ms == 0.0)
    }

    /// Parses the action, which is several inputs if it names a site. `number` is its position in the file, for error messages.
    ///
    /// # Errors
    /// Fails if the action or its time is invalid.
    pub fn read(&self, number: usize, lab: &Lab, world: &dyn Sim) -> Result<Vec<TimedInput>, FileError> {
        let inputs = parse_inputs(lab, world, &self.what).map_err(|why| FileError::Input(number, why))?;
        let when = instant(self.at_ms, self.after).ok_or(FileError::Time(number, self.at_ms))?;
        Ok(inputs.into_iter().map(|input| TimedInput { when, input }).collect())
    }
}

impl Instant {
    /// Converts to the instant that the scenario should show.
    ///
    /// # Errors
    /// Fails if the time is out of range.
    pub fn read(&self) -> Result<When, FileError> {
        instant(self.at_ms, self.after).ok_or(FileError::Show(self.at_ms))
    }
}

fn instant(at_ms: f64, after: Option<u64>) -> Option<When> {
    let at = libm::round(at_ms * 1_000.0);
    let fits = at.is_finite() && (0.0..1e15).contains(&at);
    fits.then(|| When { at: at as Micros, events: after.unwrap_or(u64::MAX) })
}
