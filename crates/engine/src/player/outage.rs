//! What the latest faults cost, once they have been repaired.

use super::status_log::is_disturbance;
use super::{Player, Stretch};
use crate::status::sentences;
use netsplit_sim::{Input, MS, Micros, Outcome, ServiceState, TimedInput};
use netsplit_text::{shown, t, tn};

/// Formats a duration roughly, as in `40 ms` or `1.3 s`.
pub fn rough_duration(time: Micros) -> String {
    if time < 100 * MS {
        format!("{} ms", time.div_ceil(MS))
    } else {
        format!("{} s", shown(time as f64 / 1e6, 1))
    }
}

fn is_repair(timed: &TimedInput) -> bool {
    matches!(
        timed.input,
        Input::Restart(_) | Input::Resume(_) | Input::Unstall(_) | Input::Heal(_) | Input::HealAll
    )
}

fn is_healthy(state: ServiceState) -> bool {
    matches!(state, ServiceState::Working | ServiceState::Finished)
}

impl Player {
    /// If the latest action was a repair and the system works again, says how long it didn't.
    pub fn outage_cost(&self) -> Option<String> {
        self.status_report().filter(|report| is_healthy(report.service.state))?;
        let outage = self.repaired_outage()?;
        let disrupted = outage.iter().filter(|stretch| !is_healthy(stretch.state));
        let time: Micros = disrupted.map(|stretch| stretch.until - stretch.from).sum();
        let time = (time > 0).then(|| {
            t!("The disruption lasted {time}.", time = rough_duration(time).replace(' ', "\u{a0}"))
        })?;
        let failures = self.failures_between(outage.first()?.from, outage.last()?.until);
        Some(sentences([&time, &failures.unwrap_or_default()]))
    }

    /// Returns the stretches from the latest faults until the system worked again, if all of them are known.
    fn repaired_outage(&self) -> Option<Vec<Stretch>> {
        let inputs = self.current_branch().inputs[..self.inputs_at_playhead].iter().rev();
        let mut changes = inputs.filter(|timed| is_disturbance(&timed.input));
        let repaired_at = changes.next().filter(|timed| is_repair(timed))?.when.at;
        let struck_at = changes.find(|timed| !is_repair(timed))?.when.at;
        let mut stretches = self.stretches();
        stretches.retain(|stretch| stretch.from <= self.current_instant().at);
        stretches.pop().filter(|last| is_healthy(last.state) && last.until >= repaired_at)?;
        // The outage might have begun with an earlier fault.
        let healthy =
            stretches.iter().rposition(|stretch| is_healthy(stretch.state) && stretch.from <= struck_at)?;
        let outage = stretches.split_off(healthy + 1);
        let is_known = outage.iter().all(|stretch| stretch.state != ServiceState::Unknown);
        (is_known && outage.last()?.until > struck_at).then_some(outage)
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
