//! Tells the network faults that a search has injected from the settings that the reader has chosen. Both are inputs of
//! the run, but only the reader's belong in the next run or search.

use super::Player;
use crate::scenario::Scenario;
use netsplit_sim::{Config, Input, NetworkConfig, TimedInput};

/// Only the latest are kept, because every input is compared with each of them, and a link can have thousands.
const FAULTS_MAX: usize = 100;

fn changed_setting(timed: &TimedInput) -> Option<&str> {
    if let Input::Set { key, .. } = &timed.input { Some(key) } else { None }
}

impl Player {
    /// Records that the reader didn't choose the changes to the network among these inputs.
    pub(crate) fn mark_as_injected(&mut self, inputs: &[TimedInput]) {
        let faults =
            inputs.iter().filter(|timed| changed_setting(timed).is_some_and(NetworkConfig::has_setting));
        self.injected_faults.extend(faults.cloned());
        self.injected_faults.drain(..self.injected_faults.len().saturating_sub(FAULTS_MAX));
    }

    /// An edit changes the number of events before an input, so only times are compared.
    fn is_injected(&self, timed: &TimedInput) -> bool {
        self.injected_faults.iter().any(|fault| fault.when.at == timed.when.at && fault.input == timed.input)
    }

    /// The inputs that end every partition and every injected network fault at the instant shown.
    pub fn inputs_that_heal(&self) -> Vec<Input> {
        let mut inputs = if self.frame().cuts.is_empty() { Vec::new() } else { vec![Input::HealAll] };
        if self.injected_faults.is_empty() {
            return inputs;
        }
        let chosen = self.scenario_without_injected_faults().settings_at(self.current_instant());
        for param in NetworkConfig::params() {
            let value =
                chosen.iter().find(|(key, _)| key == param.key).map_or(param.default, |(_, value)| *value);
            let was_injected =
                self.injected_faults.iter().any(|fault| changed_setting(fault) == Some(param.key));
            if was_injected && self.world().setting(param.key) != Some(value) {
                inputs.push(Input::Set { key: param.key.to_owned(), value });
            }
        }
        inputs
    }

    /// The run on the screen without injected network faults. A new run or search takes its settings from this.
    pub fn scenario_without_injected_faults(&self) -> Scenario {
        let mut scenario = Scenario { shown: self.destination(), ..self.current_branch().scenario() };
        // The minimum and the maximum delay must fit each other, so both stay if the reader has set either.
        let is_delay = |timed: &TimedInput| matches!(changed_setting(timed), Some("delay_min" | "delay_max"));
        let keeps_delays = scenario.inputs.iter().any(|timed| is_delay(timed) && !self.is_injected(timed));
        scenario.inputs.retain(|timed| !self.is_injected(timed) || keeps_delays && is_delay(timed));
        scenario
    }
}
