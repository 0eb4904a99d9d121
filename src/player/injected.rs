//! Tells the network faults that a search has injected from the settings that the reader has chosen. Both are inputs of
//! the run, but only the reader's belong in the next run or search.

use super::Player;
use crate::scenario::Scenario;
use crate::sim::{Input, NetworkConfig, TimedInput};

/// An edit changes the number of events before an input, so only times are compared.
fn contains(inputs: &[TimedInput], wanted: &TimedInput) -> bool {
    inputs.iter().any(|timed| timed.when.at == wanted.when.at && timed.input == wanted.input)
}

impl Player {
    /// Records that the reader didn't choose this branch's changes to the network, apart from those in `chosen`.
    pub fn mark_network_faults_as_injected(&mut self, chosen: &[TimedInput]) {
        for timed in &self.branches[self.active].inputs {
            let is_fault = matches!(&timed.input, Input::Set { key, .. } if NetworkConfig::has_setting(key));
            if is_fault && !contains(chosen, timed) {
                self.injected_faults.push(timed.clone());
            }
        }
    }

    /// The run on the screen without injected network faults. A new run or search takes its settings from this.
    pub fn scenario_without_injected_faults(&self) -> Scenario {
        let mut scenario = Scenario { shown: self.destination(), ..self.current_branch().scenario() };
        scenario.inputs.retain(|timed| !contains(&self.injected_faults, timed));
        scenario
    }
}
