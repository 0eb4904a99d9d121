//! Brings a test's run to the stage.

use super::LabId;
use crate::{Options, Report};
use netsplit_engine::scenario::{INPUTS_MAX, RunCheck, Scenario};

impl LabId {
    /// Returns the scenario that repeats a test of this module, unless the run is too long for one. The scenario
    /// names another lab if the test had another cluster.
    pub fn scenario(&self, report: &Report) -> Option<Scenario> {
        let tested = report.plan.options.clone();
        // A run depends on neither of these.
        let nemeses = self.options.nemeses.clone();
        let targets = self.options.targets;
        let is_same = Options { nemeses, targets, ..tested.clone() } == self.options;
        let lab = if is_same { self.clone() } else { LabId::new(self.module, tested) };
        let scenario = Scenario {
            lab: lab.to_string(),
            seed: report.plan.seed,
            inputs: report.inputs.clone(),
            shown: report.end,
            run_check: Some(RunCheck::Hash(report.run_hash)),
            ..Scenario::default()
        };
        (scenario.inputs.len() <= INPUTS_MAX && !scenario.is_too_long()).then_some(scenario)
    }
}
