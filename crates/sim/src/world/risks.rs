//! Keeps track of what has put a run's guarantees at risk: broken assumptions, rules that are off, and settings.
//!
//! Risks are worked out on demand, so they cost nothing per event.

use super::Engine;
use crate::assumptions::{Assumptions, Risk};
use crate::cause::Cause;
use crate::display::story::StoryLine;

impl Engine {
    /// Saves the current risks before a change to a setting or a clock removes the evidence.
    pub(super) fn remember_risks(&mut self) {
        // No event has seen the state between two changes that are made at the same instant.
        if self.risks_saved_at.replace(self.when()) == Some(self.when()) {
            return;
        }
        self.earlier_risks = self.risks();
        self.earlier_risks.retain(|risk| risk.is_lasting);
    }

    /// Returns everything in the run so far that can explain a violation of `property`.
    pub(super) fn causes_for(&self, property: usize) -> Vec<Cause> {
        let mut causes =
            self.distinct_causes(&|risk| risk.properties.is_none_or(|affected| affected.contains(&property)));
        if causes.is_empty() {
            causes.extend(self.given_state_as_cause());
            causes.extend(self.early_timeout_as_cause());
        }
        causes
    }

    pub(super) fn broken_assumptions(&self) -> Vec<StoryLine> {
        let is_checked = |property: &usize| self.protocol.is_property_enabled(*property);
        let causes = self
            .distinct_causes(&|risk| risk.properties.is_none_or(|affected| affected.iter().any(is_checked)));
        let line = |cause| if let Cause::BrokenAssumption(line) = cause { Some(line) } else { None };
        causes.into_iter().filter_map(line).collect()
    }

    fn distinct_causes(&self, is_wanted: &dyn Fn(&Risk) -> bool) -> Vec<Cause> {
        let mut ids = Vec::new();
        let mut causes = Vec::new();
        for risk in self.risks() {
            if is_wanted(&risk) && !ids.contains(&risk.id) {
                ids.push(risk.id);
                causes.push(risk.cause);
            }
        }
        causes
    }

    fn risks(&self) -> Vec<Risk> {
        let mut risks = self.current_risks();
        for earlier in &self.earlier_risks {
            if !risks.iter().any(|risk| (risk.id, risk.properties) == (earlier.id, earlier.properties)) {
                risks.push(earlier.clone());
            }
        }
        risks
    }

    pub(super) fn current_risks(&self) -> Vec<Risk> {
        let ages_in_flight = self.flights.iter().flatten().map(|flight| self.now - flight.sent_at);
        let mut run = Assumptions {
            faults: &self.faults,
            network: &self.network.config,
            longest_delay: ages_in_flight.fold(self.longest_delay, u64::max),
            now: self.now,
            runtimes: &self.nodes,
            infos: &self.infos,
            setting: &|key| self.params().find(|param| param.key == key).zip(self.setting(key)),
            properties: None,
            risks: Vec::new(),
            ignored_rules: Vec::new(),
        };
        self.protocol.check_assumptions(&mut run);
        for rule in self.params().filter(|param| param.rule && self.setting(param.key) == Some(0)) {
            if !run.ignored_rules.contains(&rule.key) {
                run.add(rule.key, Cause::RuleOff(rule), true);
            }
        }
        run.risks
    }
}
