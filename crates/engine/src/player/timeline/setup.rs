//! The initial conditions of a run, and the instant at which it opens.

use crate::lab::{Lab, Settings};
use crate::scenario::{Goal, Scenario};
use netsplit_kit::lab::Challenge;
use netsplit_sim::{Input, MS, Micros, TimedInput, When};

/// How much simulated time, in µs, is shown before a fault that precedes the scene's `opens` time.
const CALM: Micros = 5 * MS;

/// The initial conditions of a run.
#[derive(Clone)]
pub struct Setup {
    pub lab: &'static Lab,
    /// The settings that differ from the lab's defaults.
    pub settings: Settings,
    pub seed: u64,
    /// The scene or challenge that the run started from, if any.
    pub scene: Option<&'static str>,
    /// The text shown beside the run.
    pub caption: String,
    pub goal: Option<Goal>,
    /// See [`Scenario::is_opening`].
    pub is_opening: bool,
}

impl Setup {
    /// A plain run, with no scene or goal.
    pub fn new(lab: &'static Lab, settings: Settings, seed: u64) -> Self {
        Setup { lab, settings, seed, scene: None, caption: String::new(), goal: None, is_opening: false }
    }

    pub fn from_scenario(lab: &'static Lab, scenario: &Scenario) -> Self {
        Setup {
            lab,
            settings: scenario.settings.clone(),
            seed: scenario.seed,
            scene: scenario.scene.as_deref().and_then(|id| lab.titled(id)).map(|(id, _)| id),
            caption: scenario.caption.clone(),
            goal: scenario.goal.clone(),
            is_opening: scenario.is_opening,
        }
    }

    /// Returns the challenge that the run started from, provided that the run still has a goal.
    pub fn challenge(&self) -> Option<&'static Challenge> {
        self.goal.as_ref()?;
        self.lab.challenge(self.scene?)
    }

    /// Returns the instant at which to open a run with these inputs. This is when the run's challenge begins
    /// or, if the run has no goal, when its scene opens.
    pub fn initial_playhead_position(&self, inputs: &[TimedInput]) -> When {
        let scene = || self.scene.and_then(|id| self.lab.scene(id));
        let opens = || When::after_all_events_at(scene().map_or(0, |scene| scene.opens));
        self.goal.as_ref().map_or_else(opens, |goal| goal.begins(inputs))
    }

    /// Returns the instant at which to open a run for a reader. A scene opens before its first fault.
    pub fn opening_for_reader(&self, inputs: &[TimedInput]) -> When {
        let opens = self.initial_playhead_position(inputs);
        let fault = first_fault(inputs).filter(|fault| self.goal.is_none() && *fault <= opens.at);
        fault.map_or(opens, |fault| When::after_all_events_at(fault.saturating_sub(CALM)))
    }
}

/// Returns the time of the first crash, pause, disk fault or cut. Inputs at time 0 count as setup and are ignored.
pub fn first_fault(inputs: &[TimedInput]) -> Option<Micros> {
    let is_fault = |input: &Input| {
        matches!(
            input,
            Input::Crash(_) | Input::Pause(_) | Input::Wipe(_) | Input::Stall(_) | Input::Cut { .. }
        )
    };
    inputs.iter().find(|done| done.when.at > 0 && is_fault(&done.input)).map(|done| done.when.at)
}
