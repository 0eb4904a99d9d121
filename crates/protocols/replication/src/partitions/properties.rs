//! The properties: linearizability for the consistent strategies, and convergence for all five.

use super::{Config, Coordination, Level, Register, story};
use netsplit_kit::linearizability_monitor::LinearizabilityMonitor;
use netsplit_kit::model::Model;
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeState, Operation, Outcome, Properties, PropertyDescription,
    PropertyReport, SharedVec, StoryLine,
};

/// The specification that clients' histories are checked against.
pub const MODEL: Model = Model::KeyValue;

/// The deadline for the replicas to converge, in µs after the last fault.
const CONVERGES_WITHIN: Micros = 7_000_000;
/// How long the replicas are allowed to differ after a write, in µs.
const RECENT: Micros = 1_500_000;
/// The number of recent operations to search for a write that a read has missed.
const LOOK_BACK: usize = 100;

netsplit_sim::properties! {
    ATOMIC "Linearizability":
        "Every operation appears to take effect at a single instant between its request and its reply, as if \
         there were only one copy of the data. Local reads give up this guarantee, so they aren't checked.";
    CONVERGENCE "Convergence":
        "Once clients stop writing, all replicas eventually hold the same data.", eventually CONVERGES_WITHIN;
}

/// The state that the property checks keep between events.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    answers: LinearizabilityMonitor,
}

impl Properties for Register {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    /// Checks the replies to clients for stale reads and violations of linearizability.
    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        for read in
            seen.operations.ended.iter().filter_map(|number| seen.operations.operation_by_number(*number))
        {
            if let Some(line) = stale_read(read, seen.operations.history) {
                report.add_story_line(line);
            }
        }
        if !Self::is_property_enabled(ATOMIC, seen.config) {
            return;
        }
        let state = &seen.nodes[seen.node.index()].state;
        if state.is_none() {
            monitors.answers.give_up(seen.node, None);
        }
        if !seen.operations.is_empty() {
            monitors.answers.observe(MODEL, &seen.operations, ATOMIC, report);
            // Local reads aren't guaranteed to be linearizable, so the monitor drops each one as soon as it
            // begins.
            if let Some(Register::Client(client)) = state
                && let Some(request) = client.requests.outstanding()
                && request.what.with == Level::Local
            {
                monitors.answers.on_no_effect(&request.what.op.key, request.operation);
            }
        }
    }

    /// An available store can't be linearizable during a partition (Gilbert and Lynch 2002, theorem 1).
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != ATOMIC || matches!(config.coordination(), Coordination::Ask(_))
    }

    /// There is no bound on how long anti-entropy takes if messages can be lost.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        !config.repair || network.loss == 0
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let servers = &slots[..config.servers as usize];
        let is_idle = |slot: &NodeState<Self>| match &slot.state {
            Some(Register::Server(server)) => slot.disk.changed + RECENT < server.last_sync,
            _ => true,
        };
        let same = |pair: &[NodeState<Self>]| pair[0].disk.store == pair[1].disk.store;
        !servers.iter().all(is_idle) || servers.windows(2).all(same)
    }
}

/// Returns a story line if the value that `read` returned had definitely been overwritten before the read
/// began.
fn stale_read(read: &Operation, history: &SharedVec<Operation>) -> Option<StoryLine> {
    let (None, Some((_, Outcome::Ok(found)))) = (&read.value, &read.ended) else { return None };
    let writes =
        || history.iter().rev().take(LOOK_BACK).filter(|op| op.value.is_some() && op.key == read.key);
    let precedes = |first: &Operation, second: &Operation| {
        matches!(first.ended, Some((_, Outcome::Ok(_)))) && first.events.1 <= second.events.0
    };
    let missed = writes().find(|write| precedes(write, read))?;
    let mut sources = writes().filter(|write| write.value == *found).peekable();
    let is_stale =
        found.is_none() || (sources.peek().is_some() && sources.all(|write| precedes(write, missed)));
    let value = missed.value.as_deref().filter(|_| is_stale)?;
    let write = format!("{}←{value}", missed.key);
    Some(story::STALE.fill_placeholders([read.client.into(), missed.client.into(), write.into()]))
}
