//! What is checked while a cluster runs.

use super::{Node, budget};
use netsplit_sim::{MonitorContext, NodeState, Properties, PropertyDescription, PropertyReport, story};

story! {
    FAILED "program.failed" "{0} can't go on. {1}";
}

impl Properties for Node {
    type Monitors = ();

    /// A workload is judged by its whole history, after the run.
    const PROPERTIES: &'static [PropertyDescription] = &[];

    fn steps_taken((): &(), nodes: &[NodeState<Self>]) -> Option<u64> {
        Some(budget::memo_bytes(nodes))
    }

    fn check_after_event((): &mut (), seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        budget::check(seen, report);
        if let Some(Node::Server(server)) = &seen.nodes[seen.node.index()].state
            && let Some(error) = &server.error
        {
            report.halt(FAILED.fill_placeholders([seen.node.into(), error.message.as_str().into()]));
        }
    }
}
