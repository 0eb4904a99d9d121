//! Lengthens a protocol's [timeouts](crate::Protocol::TIMEOUTS) when its sites are too far apart for them.

use super::Engine;
use super::runtime::ArmedTimer;
use crate::{DelayRule, Param, timeout_factor};
use std::rc::Rc;

/// A timeout is long enough if it allows for three round trips.
const DELAYS_PER_TIMEOUT: u64 = 6;

impl Engine {
    pub(super) fn add_distance(&mut self, rule: &DelayRule) {
        self.network.distances.insert(0, rule.clone());
        let delay = rule.longest_likely();
        let factor = timeout_factor(delay);
        let mut timeouts = self.protocol.timeouts().iter().filter_map(|times| self.param(times.last()?.key));
        let is_too_far = timeouts.any(|timeout| (timeout.default as u64) < DELAYS_PER_TIMEOUT * delay);
        if is_too_far && factor > self.timeout_factor {
            self.lengthen_timeouts(factor);
        }
    }

    pub(super) fn note_choice(&mut self, key: &str) {
        if !self.is_chosen(key) {
            Rc::make_mut(&mut self.chosen).push(key.to_owned());
        }
    }

    /// See [`Sim::longer_timeouts`](crate::Sim::longer_timeouts).
    pub(super) fn longer_timeouts(&self, wanted: &dyn Fn(&Param) -> i64) -> Vec<(String, i64)> {
        let mut changes = Vec::new();
        for times in self.protocol.timeouts() {
            // The value and the wanted value of the nearest later time that was set.
            let mut proportion = (1, 1);
            for param in times.iter().rev().filter_map(|time| self.param(time.key)) {
                let current = self.setting(param.key).unwrap_or(param.default);
                let wanted = wanted(param).clamp(1, param.max);
                let value = wanted * proportion.0 / proportion.1;
                if self.is_chosen(param.key) {
                    proportion = (current.min(value), wanted);
                } else if value > current {
                    changes.push((param.key.to_owned(), value));
                }
            }
        }
        changes
    }

    fn lengthen_timeouts(&mut self, factor: u64) {
        let mut changes = self.longer_timeouts(&|param| param.default * factor as i64);
        changes.retain(|(key, _)| self.now == 0 || self.param(key).is_some_and(|param| param.live));
        if changes.is_empty() {
            return;
        }
        for (key, value) in &changes {
            self.protocol.set_setting(key, *value);
        }
        // The status must not take the new values for the reader's changes.
        self.defaults = [&self.defaults[..], &changes].concat().into();
        self.lengthen_running_timers(factor);
        self.timeout_factor = factor;
    }

    /// Otherwise a node would time out once more with its old timeout, and depose a healthy leader.
    fn lengthen_running_timers(&mut self, factor: u64) {
        for node in self.node_ids() {
            for index in 0..self.nodes[node.index()].timers.len() {
                let Some(set) = self.nodes[node.index()].timers[index].set else { continue };
                let rest = set.due.saturating_sub(self.now);
                let gain = (rest.saturating_mul(factor) / self.timeout_factor).saturating_sub(rest);
                let due = set.due.saturating_add(gain);
                let whole = set.whole.saturating_add(gain);
                self.arm_timer(node, index as u16, ArmedTimer { due, whole, ..set });
            }
        }
    }

    fn is_chosen(&self, key: &str) -> bool {
        self.chosen.iter().any(|chosen| chosen == key)
    }

    pub(super) fn param(&self, key: &str) -> Option<&'static Param> {
        self.params().find(|param| param.key == key)
    }
}
