//! The chain's guarantees, checked after every event.

use super::{ChainReplication, Server, story};
use netsplit_kit::linearizability_monitor::LinearizabilityMonitor;
use netsplit_kit::model::Model;
use netsplit_sim::{MonitorContext, NodeId, NodeState, Properties, PropertyDescription, PropertyReport};

/// The data model that clients see.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    PROPAGATION "Update Propagation":
        "Each server's history of updates is a prefix of its predecessor's. It has the same updates in the \
         same order, except that the latest ones might not have arrived yet.";
    CONSISTENCY "Strong Consistency":
        "Clients see a linearizable history: a read returns the latest value of its key that was \
         acknowledged, or returned by another read, before the read began, or else a newer one.";
}

/// The state of the property monitors.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Checks the replies to clients. A lagging server causes no violation until a read exposes it.
    answers: LinearizabilityMonitor,
}

impl Properties for ChainReplication {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        if seen.nodes[seen.node.index()].state.is_none() {
            monitors.answers.give_up(seen.node, None);
        }
        if !seen.operations.is_empty() {
            monitors.answers.observe(MODEL, &seen.operations, CONSISTENCY, report);
        }
        let servers = &seen.nodes[..seen.config.servers as usize];
        let Some(server) = servers.get(seen.node.index()).and_then(server) else { return };
        if let Some(before) = server.predecessor {
            propagation(servers, before, seen.node, report);
        }
        if let Some(after) = server.successor.node {
            propagation(servers, seen.node, after, report);
        }
    }
}

fn server(slot: &NodeState<ChainReplication>) -> Option<&Server> {
    match &slot.state {
        Some(ChainReplication::Server(server)) => Some(server),
        _ => None,
    }
}

/// Checks the update propagation invariant for two servers, provided that both agree that they are
/// neighbours.
fn propagation(
    servers: &[NodeState<ChainReplication>],
    before: NodeId,
    after: NodeId,
    report: &mut PropertyReport,
) {
    let (one, other) = (&servers[before.index()], &servers[after.index()]);
    let (Some(upper), Some(lower)) = (server(one), server(other)) else { return };
    if upper.successor.node != Some(after) || upper.successor.link != lower.link {
        return;
    }
    let (longer, log) = (&one.disk.log, &other.disk.log);
    let has = log.last_index();
    if longer.last_index() < has || longer.fingerprint(has) != log.fingerprint(has) {
        let first = longer.common_prefix(log) + 1;
        let what = log.get(first).map(|entry| entry.command.to_string()).unwrap_or_default();
        report.add_violation(
            PROPAGATION,
            &[after, before],
            story::OUT_OF_ORDER.fill_placeholders([after.into(), first.into(), what.into(), before.into()]),
        );
    }
}
