//! The chain's guarantees, checked after every event.

use super::durability::Durability;
use super::{ChainReplication, Config, Server, Successor, master, story};
use crate::leases::assume_steady_clocks;
use netsplit_kit::durability;
use netsplit_kit::linearizability_monitor::LinearizabilityMonitor;
use netsplit_kit::liveness::{self, LivenessMonitor};
use netsplit_kit::model::Model;
use netsplit_sim::prelude::*;

/// The data model that clients see.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    PROPAGATION "Update Propagation":
        "Whatever a server has, the servers before it have, too. Each server's history of updates is a prefix \
         of its predecessor's.";
    CONSISTENCY "Strong Consistency":
        "Reads never return stale data. Clients see a linearizable history: a read returns the latest value of \
         its key that was acknowledged, or returned by another read, before the read began, or else a newer \
         one.";
    LIVENESS "Liveness":
        "Once faults stop, every waiting client eventually gets a reply. Until then, one failed link between \
         two neighbours can block all writes.", eventually liveness::DEADLINE;
    DURABILITY "Durability": durability::ABOUT, durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Checks the replies to clients. A lagging server causes no violation until a read exposes it.
    pub(super) answers: LinearizabilityMonitor,
    waits: LivenessMonitor,
    durability: Durability,
    /// For each server, how far its successor has confirmed.
    links: Vec<LinkProgress>,
}

/// The latest progress on the link from a server to its successor.
#[derive(Clone, Copy, Debug, Default)]
struct LinkProgress {
    successor: Successor,
    since: Micros,
    is_narrated: bool,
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
        monitors.durability.observe(seen, DURABILITY, report);

        let servers = &seen.nodes[..seen.config.servers as usize];
        if seen.node.index() < servers.len() {
            // A chain has no elections, so only the clients' waits count.
            monitors.waits.observe_server(seen, true);
        } else {
            monitors.waits.observe_client(seen);
        }

        let Some(server) = servers.get(seen.node.index()).and_then(server) else { return };
        monitors.narrate_silent_link(server, seen, report);
        if let Some(before) = server.predecessor {
            propagation(servers, before, seen.node, report);
        }
        if let Some(after) = server.successor.node {
            propagation(servers, seen.node, after, report);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.durability.check(seen, DURABILITY, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LIVENESS
            || (config.master && liveness::fits_deadline(config.patience, config.client_timeout))
    }

    /// Requires servers that can't be overloaded, and a lossless network that renews leases in time.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        let work = config.query_time + config.update_time + config.apply_time;
        work == 0 && network.loss == 0 && config.heartbeat + 2 * network.delay_max < config.lease
    }

    fn waiting_since(_property: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.waits.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.waits.describe_wait().filter(|_| property == LIVENESS)
    }

    /// All servers but one can fail for good (§3). A server rejoins empty anyway, so it can also lose its disk.
    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["master"]);
        if monitors.durability.has_lost_all_disks {
            run.add_broken(sentence!(story::NO_INTACT_SERVER));
        }
        if config.leased && config.master {
            let nodes = master(config).index() + 1;
            let margin = config.patience - config.lease;
            run.only_for(&[CONSISTENCY, LIVENESS], |run| {
                assume_steady_clocks(run, nodes, &["server", "master"], margin, config.patience);
            });
        }
    }
}

impl Monitors {
    /// Explains why writes are stuck, once the master has had ample time to remove a successor that had crashed.
    fn narrate_silent_link(
        &mut self,
        me: &Server,
        seen: &MonitorContext<ChainReplication>,
        report: &mut PropertyReport,
    ) {
        self.links.resize(seen.config.servers as usize, LinkProgress::default());
        let link = &mut self.links[seen.node.index()];
        let now = seen.when.at;
        if me.repeats == 0 || link.successor != me.successor {
            *link = LinkProgress { successor: me.successor, since: now, is_narrated: false };
        }
        if link.is_narrated || now - link.since < 2 * seen.config.patience {
            return;
        }

        let master = &seen.nodes[master(seen.config).index()];
        let is_member = |node| master.disk.chain.members.iter().any(|member| member.node == node);
        if let Some(next) = me.successor.node
            && master.state.is_some()
            && is_member(seen.node)
            && is_member(next)
        {
            link.is_narrated = true;
            report.add_story_line(sentence!(
                story::LINK_IS_SILENT,
                seen.node,
                next,
                Value::Time(now - link.since)
            ));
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
    let sender = &servers[before.index()];
    let receiver = &servers[after.index()];
    let (Some(upper), Some(lower)) = (server(sender), server(receiver)) else { return };
    if upper.successor.node != Some(after) || upper.successor.link != lower.link {
        return;
    }

    let longer = &sender.disk.log;
    let log = &receiver.disk.log;
    let end = log.last_index();
    if longer.last_index() < end || longer.fingerprint(end) != log.fingerprint(end) {
        let first = longer.common_prefix(log) + 1;
        let update = log.get(first).map_or_default(|entry| entry.command.to_string());
        let line = sentence!(story::OUT_OF_ORDER, after, first, update, before);
        report.add_violation(PROPAGATION, &[after, before], line);
    }
}
