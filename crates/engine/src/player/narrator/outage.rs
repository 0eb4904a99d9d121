//! What the latest faults cost, once they have been repaired.

use super::Player;
use super::status_log::is_disturbance;
use crate::status::sentences;
use netsplit_sim::{Input, MS, Micros, Outcome, ServiceState};
use netsplit_text::{shown, t, tn};

/// The cost is no longer news once the run has played for this many seconds since the repair.
const SHOWN_SECONDS: f64 = 20.0;

/// Formats a duration roughly, as in `40 ms` or `1.3 s`.
pub fn rough_duration(time: Micros) -> String {
    if time < 100 * MS {
        format!("{} ms", time.div_ceil(MS))
    } else {
        format!("{} s", shown(time as f64 / 1e6, 1))
    }
}

pub(super) fn is_repair(input: &Input) -> bool {
    matches!(
        input,
        Input::Restart(_) | Input::Resume(_) | Input::Unstall(_) | Input::Heal(_) | Input::HealAll
    )
}

fn is_healthy(state: ServiceState) -> bool {
    matches!(state, ServiceState::Working | ServiceState::Finished)
}

impl Player {
    /// If the reader has just repaired an outage of their own making, says how long it lasted.
    pub fn outage_cost(&self) -> Option<String> {
        let report = self.status_report().filter(|_| self.seconds_since_change() < SHOWN_SECONDS)?;
        if !is_healthy(report.service.state) || !report.service.unserved.is_empty() {
            return None;
        }
        let (from, until) = self.repaired_outage()?;
        let time = rough_duration(until - from).replace(' ', "\u{a0}");
        let failures = self.failures_between(from, until).unwrap_or_default();
        Some(sentences([&t!("The disruption lasted {time}.", time), &failures]))
    }

    /// Returns the start and end of the latest outage, if it began with a fault by the reader and went on without
    /// a break until their latest action repaired it.
    fn repaired_outage(&self) -> Option<(Micros, Micros)> {
        let inputs = self.current_branch().inputs[..self.inputs_at_playhead].iter().rev();
        let mut changes = inputs.filter(|timed| is_disturbance(&timed.input));
        let repaired_at = changes.next().filter(|it| is_repair(&it.input) && self.is_by_reader(it))?.when.at;
        let mut stretches = self.stretches();
        stretches.retain(|stretch| stretch.from <= self.current_instant().at);
        let mut periods = stretches.chunk_by(|one, next| is_healthy(one.state) == is_healthy(next.state));
        let outage = periods.nth_back(1)?;
        let from = outage.first()?.from;
        let until = outage.last()?.until;
        let has = |state| outage.iter().any(|stretch| stretch.state == state);
        let is_certain = (has(ServiceState::Blocked) || has(ServiceState::Partial))
            && !has(ServiceState::Unknown)
            && (from + 1..=until).contains(&repaired_at)
            && changes
                .any(|it| it.when.at.abs_diff(from) <= MS && !is_repair(&it.input) && self.is_by_reader(it));
        is_certain.then_some((from, until))
    }

    fn failures_between(&self, from: Micros, until: Micros) -> Option<String> {
        let history = Some(self.world().client_operations()).filter(|all| all.first_kept_index() == 0)?;
        // A request from the outage can time out after it.
        let ends = history
            .iter()
            .filter(|operation| operation.invoked < until)
            .filter_map(|operation| operation.ended.as_ref());
        let failures = ends.filter(|(at, outcome)| *at >= from && !matches!(outcome, Outcome::Ok(_)));
        let count = failures.count() as u64;
        (count > 0).then(|| {
            tn!(
                count,
                "At least {n} request failed or timed out.",
                "At least {n} requests failed or timed out."
            )
        })
    }
}
