//! Checks that some server still has each acknowledged write.

use super::{ChainReplication, Client, Member, master};
use netsplit_kit::durability::DurabilityMonitor;
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_sim::{MonitorContext, NodeId, Outcome, PropertyReport, SortedMap};
use std::fmt;

type Seen<'a> = MonitorContext<'a, ChainReplication>;

/// A write, and the event in which its client got the acknowledgement.
#[derive(Clone, Debug)]
struct Acknowledged(Update, u64);

impl fmt::Display for Acknowledged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct SeenServer {
    /// The length of the server's history.
    has: u64,
    /// The server's incarnation when its disk was last wiped, or 0.
    wiped_in: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Durability {
    writes: DurabilityMonitor<Acknowledged>,
    /// The serial number of each client's latest request.
    serials: SortedMap<NodeId, u32>,
    servers: Vec<SeenServer>,
    /// Whether, at some point, all of the chain's up-to-date members had lost their disks.
    pub has_lost_all_disks: bool,
}

impl Durability {
    pub fn observe(&mut self, seen: &Seen, property: usize, report: &mut PropertyReport) {
        let slot = &seen.nodes[seen.node.index()];
        let has_copy = |write: &Acknowledged| is_stored(write.0.origin, seen);
        if let Some(ChainReplication::Client(client)) = &slot.state {
            self.observe_client(client, seen);
            return self.writes.check_new(has_copy, property, report);
        }
        self.servers.resize(seen.config.servers as usize, SeenServer::default());
        if let Some(server) = self.servers.get_mut(seen.node.index()) {
            if seen.is_wipe {
                server.wiped_in = slot.disk.incarnation;
            }
            let had = std::mem::replace(&mut server.has, slot.disk.log.last_index());
            if server.has < had {
                self.writes.check_all(has_copy, property, report);
            }
        }
        let members = &seen.nodes[master(seen.config).index()].disk.chain.members;
        let is_intact = |member: &Member| {
            member.current && member.incarnation > self.servers[member.node.index()].wiped_in
        };
        self.has_lost_all_disks |= !members.iter().any(is_intact);
    }

    fn observe_client(&mut self, client: &Client, seen: &Seen) {
        let serial = self.serials.get_or_insert_default(seen.node);
        let origin = RequestId { client: seen.node, session: client.session, serial: *serial };
        *serial = client.requests.outstanding().map_or(0, |request| request.serial);
        let ended = seen.operations.ended.iter();
        for write in ended.filter_map(|number| seen.operations.operation_by_number(*number)) {
            let (Some(value), Some((_, Outcome::Ok(_)))) = (&write.value, &write.ended) else { continue };
            self.writes
                .release(|Acknowledged(old, event)| *old.op.key == write.key && *event <= write.events.0);
            let update = Update { origin, op: Op::write(&write.key, value) };
            self.writes.acknowledge(seen.node, Acknowledged(update, write.events.1));
        }
    }
}

/// Searches all histories backwards in step, so that a server that lags behind doesn't slow the search down.
fn is_stored(origin: RequestId, seen: &Seen) -> bool {
    let logs = || seen.nodes[..seen.config.servers as usize].iter().map(|server| &server.disk.log);
    let longest = logs().map(super::Log::last_index).max().unwrap_or(0);
    (0..longest).any(|depth| {
        let mut entries = logs().filter_map(|log| log.get(log.last_index().saturating_sub(depth)));
        entries.any(|entry| entry.command.origin == origin)
    })
}
