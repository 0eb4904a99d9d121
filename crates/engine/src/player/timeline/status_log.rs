//! The states that a branch has been through, which colour the timeline. The narrator supplies the samples.

use super::replay::Replay;
use netsplit_sim::{Micros, ServiceState};

/// Beyond this many changes, the oldest are forgotten.
const CHANGES_MAX: usize = 256;

/// A time during which the service stayed in one state. Violations are left out, because they never end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub state: ServiceState,
    pub from: Micros,
    pub until: Micros,
}

#[derive(Default)]
pub struct StatusLog {
    changes: Vec<(Micros, ServiceState)>,
    pub sampled_at: Option<Micros>,
    /// The end of the last stretch. During playback it runs ahead of the samples, as long as the status agrees.
    pub known_until: Micros,
    /// During a bisection, a time at which the state is known to be different.
    pub changed_by: Option<Micros>,
    /// The world that is on its way to the next sample.
    pub replay: Option<Replay>,
}

impl StatusLog {
    /// Returns the part of the log that lies before the time `at`.
    pub fn before(&self, at: Micros) -> Self {
        let changes: Vec<_> = self.changes.iter().copied().filter(|(from, _)| *from < at).collect();
        let sampled_at = self.sampled_at.min(at.checked_sub(1)).filter(|_| !changes.is_empty());
        let known_until = sampled_at.map_or(0, |_| self.known_until.min(at));
        StatusLog { changes, sampled_at, known_until, ..StatusLog::default() }
    }

    pub fn last_change(&self) -> Option<(Micros, ServiceState)> {
        self.changes.last().copied()
    }

    pub fn state(&self) -> Option<ServiceState> {
        self.last_change().map(|(_, state)| state)
    }

    pub fn stretches(&self) -> Vec<Stretch> {
        let ends = self.changes.iter().skip(1).map(|(at, _)| *at).chain([self.known_until]);
        self.changes.iter().zip(ends).map(|(&(from, state), until)| Stretch { state, from, until }).collect()
    }

    /// Adds a sample, unless it shows a change whose time isn't yet known to within `precision` µs.
    pub fn add(&mut self, at: Micros, state: ServiceState, precision: Micros) {
        if self.state() != Some(state) {
            if self.sampled_at.is_some_and(|last| at - last > precision) {
                self.changed_by = Some(at);
                return;
            }
            self.changes.drain(..(self.changes.len() + 1).saturating_sub(CHANGES_MAX));
            self.changes.push((at, state));
            self.changed_by = None;
        }
        self.changed_by.take_if(|by| *by <= at);
        self.sampled_at = Some(at);
        self.known_until = self.known_until.max(at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ServiceState::{Blocked, Working};

    #[test]
    fn a_change_is_logged_only_once_its_time_is_known_exactly_enough() {
        let mut log = StatusLog::default();
        log.add(0, Working, 10);
        log.add(100, Blocked, 10);
        assert_eq!(log.state(), Some(Working));
        assert_eq!(log.changed_by, Some(100));
        log.add(95, Working, 10);
        log.add(100, Blocked, 10);
        log.add(300, Blocked, 10);
        let working = Stretch { state: Working, from: 0, until: 100 };
        assert_eq!(log.stretches(), [working, Stretch { state: Blocked, from: 100, until: 300 }]);
        assert_eq!(log.before(100).stretches(), [working]);
    }
}
