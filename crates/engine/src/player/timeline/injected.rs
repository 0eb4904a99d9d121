//! Distinguishes network faults injected by a search from settings chosen by the reader. Both are inputs to
//! the run, but only the reader's settings carry over to the next run or search.

use super::Player;
use crate::scenario::Scenario;
use netsplit_sim::{Config, Input, Micros, NetworkConfig, TimedInput};

/// The maximum number of injected faults to remember. Every input is compared with each of them, and a link
/// can contain thousands.
const FAULTS_MAX: usize = 100;

fn changed_setting(timed: &TimedInput) -> Option<&str> {
    if let Input::Set { key, .. } = &timed.input { Some(key) } else { None }
}

impl Player {
    /// Marks any slow links and changes to network settings in `inputs` as injected rather than chosen by the reader.
    pub(crate) fn mark_as_injected(&mut self, inputs: &[TimedInput]) {
        for timed in inputs {
            let place = self.inputs_from_search.partition_point(|other| other.when.at <= timed.when.at);
            self.inputs_from_search.insert(place, timed.clone());
        }
        let faults = inputs.iter().filter(|timed| {
            matches!(timed.input, Input::Rule(_))
                || changed_setting(timed).is_some_and(NetworkConfig::has_setting)
        });
        self.injected_faults.extend(faults.cloned());
        self.injected_faults.drain(..self.injected_faults.len().saturating_sub(FAULTS_MAX));
    }

    /// A test can have thousands of inputs, so they are kept in order of time.
    pub(super) fn search_inputs_at(&self, at: Micros) -> impl Iterator<Item = &TimedInput> {
        let first = self.inputs_from_search.partition_point(|timed| timed.when.at < at);
        self.inputs_from_search[first..].iter().take_while(move |timed| timed.when.at == at)
    }

    /// Whether an input was injected. Compares times but not event counts, which change when the code is
    /// edited.
    fn is_injected(&self, timed: &TimedInput) -> bool {
        self.injected_faults.iter().any(|fault| fault.when.at == timed.when.at && fault.input == timed.input)
    }

    /// Returns the inputs needed at the playhead to heal every partition and revert every injected network
    /// fault.
    pub fn inputs_that_heal(&self) -> Vec<Input> {
        let mut inputs = if self.frame().cuts.is_empty() { Vec::new() } else { vec![Input::HealAll] };
        if self.injected_faults.is_empty() {
            return inputs;
        }
        let past =
            self.current_branch().inputs.iter().rev().filter(|timed| timed.when <= self.current_instant());
        let mut in_force = past.take_while(|timed| timed.input != Input::ClearRules);
        if in_force.any(|timed| matches!(timed.input, Input::Rule(_)) && self.is_injected(timed)) {
            inputs.push(Input::ClearRules);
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

    /// Returns the current run without injected network faults. A new run or search takes its settings from
    /// this scenario.
    pub fn scenario_without_injected_faults(&self) -> Scenario {
        let mut scenario = Scenario { shown: self.destination(), ..self.current_branch().scenario() };
        // The minimum and maximum delays must stay consistent, so keep both if the reader has set either.
        let is_delay = |timed: &TimedInput| matches!(changed_setting(timed), Some("delay_min" | "delay_max"));
        let keeps_delays = scenario.inputs.iter().any(|timed| is_delay(timed) && !self.is_injected(timed));
        scenario.inputs.retain(|timed| !self.is_injected(timed) || keeps_delays && is_delay(timed));
        scenario
    }
}
