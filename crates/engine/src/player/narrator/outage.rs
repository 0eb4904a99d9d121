//! What the latest faults cost, once they have been repaired.

use super::own_action::has_crashed_since;
use crate::player::input_kinds::{is_disturbance, is_repair, is_work};
use crate::player::timeline::Timeline;
use netsplit_sim::{MS, Micros, Outcome, ServiceState, Sim, Status};
use netsplit_text::{shown, t, tn};

/// The cost is no longer news once the run has played for this many seconds since the repair.
pub const SHOWN_SECONDS: f64 = 20.0;

/// What an outage has cost, in sentences.
#[derive(Debug, Default, PartialEq)]
pub struct OutageCost {
    pub duration: String,
    /// Empty if no request is known to have failed.
    pub failures: String,
}

/// Formats a duration roughly, as in `40 ms` or `1.3 s`.
pub fn rough_duration(time: Micros) -> String {
    if time < 100 * MS {
        format!("{} ms", time.div_ceil(MS))
    } else {
        format!("{} s", shown(time as f64 / 1e6, 1))
    }
}

pub(super) fn is_healthy(state: ServiceState) -> bool {
    matches!(state, ServiceState::Working | ServiceState::Finished)
}

/// If the reader has repaired an outage of their own making, says how long it lasted. `service` is the status now.
pub fn cost(timeline: &Timeline, service: &Status) -> Option<OutageCost> {
    if !is_healthy(service.state) || !service.unserved.is_empty() || has_reader_moved_on(timeline) {
        return None;
    }
    let (from, until) = repaired_outage(timeline)?;
    if is_client_still_waiting(timeline, until) {
        return None;
    }
    let time = rough_duration(until - from).replace(' ', "\u{a0}");
    let failures = failures_between(timeline.world(), from, until).unwrap_or_default();
    Some(OutageCost { duration: t!("The system recovered {time} after the fault.", time), failures })
}

/// Whether a request from before the time `until` (µs) is still open, as one is that waits for a retry timer.
fn is_client_still_waiting(timeline: &Timeline, until: Micros) -> bool {
    let mut open = timeline.world().client_operations().iter().filter(|it| it.ended.is_none());
    open.any(|it| it.invoked < until && !has_crashed_since(timeline, it, u64::MAX))
}

/// Whether the reader has made a request since the latest fault or repair.
fn has_reader_moved_on(timeline: &Timeline) -> bool {
    let mut since = timeline.applied_inputs().iter().rev().take_while(|it| !is_disturbance(&it.input));
    since.any(|it| !is_work(it) && it.input.command().is_some() && timeline.is_by_reader(it))
}

/// Returns the start and end of the latest outage, if it began with a fault by the reader and went on without
/// a break until their latest action repaired it.
fn repaired_outage(timeline: &Timeline) -> Option<(Micros, Micros)> {
    let mut changes = timeline.applied_inputs().iter().rev().filter(|timed| is_disturbance(&timed.input));
    let repaired_at = changes.next().filter(|it| is_repair(&it.input) && timeline.is_by_reader(it))?.when.at;
    let mut stretches = timeline.current_branch().status_log.stretches();
    stretches.retain(|stretch| stretch.from <= timeline.current_instant().at);
    let mut periods = stretches.chunk_by(|one, next| is_healthy(one.state) == is_healthy(next.state));
    let outage = periods.nth_back(1)?;
    let from = outage.first()?.from;
    let until = outage.last()?.until;
    let has = |state| outage.iter().any(|stretch| stretch.state == state);
    let is_certain = (has(ServiceState::Blocked) || has(ServiceState::Partial))
        && !has(ServiceState::Unknown)
        && (from + 1..=until).contains(&repaired_at)
        && changes
            .any(|it| it.when.at.abs_diff(from) <= MS && !is_repair(&it.input) && timeline.is_by_reader(it));
    is_certain.then_some((from, until))
}

fn failures_between(world: &dyn Sim, from: Micros, until: Micros) -> Option<String> {
    let history = Some(world.client_operations()).filter(|all| all.first_kept_index() == 0)?;
    // A request from the outage can time out after it.
    let ends = history
        .iter()
        .filter(|operation| operation.invoked < until)
        .filter_map(|operation| operation.ended.as_ref());
    let failures = ends.filter(|(at, outcome)| *at >= from && !matches!(outcome, Outcome::Ok(_)));
    let count = failures.count() as u64;
    (count > 0).then(|| {
        tn!(count, "At least {n} request failed or timed out.", "At least {n} requests failed or timed out.")
    })
}
