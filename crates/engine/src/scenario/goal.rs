//! Goals, which define what the user has to achieve in a run and in how many actions.

use crate::lab::Lab;
use crate::scenario::{Scenario, ScenarioError};
use netsplit_kit::lab::Aim;
use netsplit_sim::{Sim, When};
use serde::{Deserialize, Serialize};

/// The maximum length of a caption in characters, enough for a few lines above the stage.
pub const CAPTION_MAX: usize = 280;
pub const PAR_MAX: u16 = 999;

/// The objective of a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal {
    /// The property to violate or the milestone to reach.
    pub aim: Aim<String>,
    /// The number of actions in the shortest known solution.
    pub par: u16,
    /// The number of leading inputs that belong to the setup. The remaining inputs count as the user's
    /// actions.
    pub given: u32,
}

impl Scenario {
    /// Validates the caption and the goal.
    pub(super) fn check_goal(&self, lab: &Lab, world: &dyn Sim) -> Result<(), ScenarioError> {
        let length = self.caption.chars().count();
        if length > CAPTION_MAX {
            return Err(ScenarioError::Caption(length));
        }
        let Some(goal) = &self.goal else { return Ok(()) };
        if !(1..=PAR_MAX).contains(&goal.par) {
            return Err(ScenarioError::Par(goal.par));
        }
        if goal.given as usize > self.inputs.len() {
            return Err(ScenarioError::Given(goal.given, self.inputs.len()));
        }
        let refuse = |error: fn(String, String) -> ScenarioError, known: Vec<&'static str>| {
            let name: String = goal.aim.name().chars().take(40).collect();
            if known.contains(&name.as_str()) { Ok(()) } else { Err(error(name, known.join(", "))) }
        };
        match &goal.aim {
            Aim::Violate(_) => {
                let verdicts = world.verdicts();
                let known = verdicts.iter().map(|verdict| verdict.property.label.id()).collect();
                refuse(ScenarioError::Property, known)
            }
            Aim::Reach(_) => refuse(ScenarioError::Milestone, lab.milestones()),
        }
    }
}

impl Goal {
    /// Returns the instant at which the challenge starts, which is when the last setup input is applied.
    pub fn begins(&self, inputs: &[netsplit_sim::TimedInput]) -> When {
        let last = (self.given as usize).checked_sub(1).and_then(|last| inputs.get(last));
        last.map_or(When::after_all_events_at(0), |last| last.when)
    }
}
