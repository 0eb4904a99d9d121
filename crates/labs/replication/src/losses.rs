//! Reports the loss of data that is replicated asynchronously. A copy might still be in flight, where no monitor
//! can see it, so the sentence speaks only of the servers.

use netsplit_sim::{NodeId, PropertyReport, Value};
use netsplit_text::msg;

netsplit_sim::story! {
    ON_NO_SERVER "replication.on-no-server" "{0} was told that {1} is stored, but no server has it.";
}

/// The description of durability in a store that resolves conflicts.
pub const ABOUT: &str = msg!(
    "An acknowledged write is never lost. At least one server has it until another write replaces it or wins a \
     conflict with it. Copies in flight don't count."
);

pub fn report_loss(client: NodeId, what: impl Into<Value>, property: usize, report: &mut PropertyReport) {
    report.add_violation(property, &[client], ON_NO_SERVER.fill_placeholders([client.into(), what.into()]));
}

/// Runs a check of the shared durability monitor, and reports its finding in this module's words.
pub fn reworded(property: usize, report: &mut PropertyReport, check: impl FnOnce(&mut PropertyReport)) {
    let mut found = PropertyReport::default();
    check(&mut found);
    for line in found.violation_lines() {
        if let [Value::Node(client), what] = &line.args[..] {
            report_loss(*client, what.clone(), property, report);
        }
    }
}
