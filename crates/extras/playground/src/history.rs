//! Checks linearizability within a step budget. The cost of the check is exponential in the number of open
//! operations, and a program can open as many as it likes.

use netsplit_kit::client;
use netsplit_kit::linearizability_monitor::{LinearizabilityMonitor, call_of};
use netsplit_kit::model::Model;
use netsplit_sim::{Bubble, Operation, OperationUpdates, PropertyReport};
use netsplit_text::t;

/// The maximum number of open operations per key; `OPEN_MAX` limits the total. Once either limit is exceeded,
/// the verdict stays unknown.
const OPEN_PER_KEY_MAX: usize = 8;
const OPEN_MAX: usize = 64;
/// The steps charged to the run's budget per operation: a fixed part, and a part that quadruples with each
/// open operation on the busiest key.
const FIXED_STEPS: u64 = 20_000;
const SEARCH_STEPS: u64 = 40;

#[derive(Clone, Default)]
pub struct HistoryMonitor {
    monitor: LinearizabilityMonitor,
    /// The key of each open operation.
    open: Vec<String>,
    has_given_up: bool,
}

impl HistoryMonitor {
    /// Checks the operations of one event, unless that would cost more than `steps_left`. Returns the cost in
    /// steps.
    pub fn observe(
        &mut self,
        updates: &OperationUpdates,
        steps_left: u64,
        property: usize,
        report: &mut PropertyReport,
    ) -> u64 {
        if self.has_given_up || updates.is_empty() {
            return 0;
        }
        let begun = updates.history.iter_from(updates.first_new_operation as usize);
        self.open.extend(begun.map(|operation| operation.key.clone()));
        let open_on = |key: &String| self.open.iter().filter(|open| *open == key).count();
        let busiest = self.open.iter().take(OPEN_MAX).map(open_on).max().unwrap_or(0);
        if busiest > OPEN_PER_KEY_MAX || self.open.len() > OPEN_MAX {
            self.has_given_up = true;
            report.mark_undecided(property);
            return 0;
        }
        for ended in updates.ended.iter().filter_map(|number| updates.operation_by_number(*number)) {
            if let Some(index) = self.open.iter().position(|key| *key == ended.key) {
                self.open.swap_remove(index);
            }
        }
        let steps = updates.ended.len() as u64 * (FIXED_STEPS + (SEARCH_STEPS << (2 * busiest)));
        if steps <= steps_left {
            self.monitor.observe(Model::KeyValue, updates, property, report);
        }
        steps
    }
}

/// Formats a compare-and-set for the picture, such as `x 1→2`.
pub fn describe_compare_and_set(operation: &Operation) -> String {
    call_of(Model::KeyValue, operation).map_or_default(|call| call.text(&operation.key))
}

/// Returns what a client says about its latest operation.
pub fn bubble(operation: &Operation) -> Bubble {
    let what = describe_compare_and_set(operation);
    match (operation.f, &operation.ended) {
        (Operation::CAS, None) => Bubble::new(t!("Trying {what}…", what)),
        _ if operation.is_refused() => Bubble::new(t!("Refused: {what}", what)),
        (Operation::CAS, _) => Bubble::new(t!("Saved: {what}", what)),
        _ => client::bubble(operation),
    }
}
