//! What Multi-Paxos adds to the status of a replicated log: phase 1, gaps and duelling proposers.

use super::picture::server;
use crate::log_service::{LogService, clients, servers, waiting_time};
use crate::log_status::{Cluster, LogStatus};
use crate::multi_paxos::server::Role;
use crate::multi_paxos::{Client, Command, Config, Disk, Leader, MultiPaxos, Server};
use netsplit_kit::quorum::Tally;
use netsplit_kit::remedy::find_remedy;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{LiveContext, Micros, NodeId, ServiceState, Status};
use netsplit_text::t;

type World<'a> = LiveContext<'a, MultiPaxos>;

pub fn status(world: &World) -> Status {
    let cluster = Cluster::of(world);
    let usual = cluster.status();
    let is_serving = usual.state != Blocked && usual.unserved.is_empty();
    let special = duel(world, &cluster)
        .or_else(|| gap(world, cluster.leader?))
        .or_else(|| reconfiguration(world, &cluster, usual.state));
    match special.filter(|_| is_serving) {
        Some(special) => Status { sides: usual.sides, ..special },
        None => usual,
    }
}

fn proposer(node: &MultiPaxos) -> Option<&Leader> {
    match node {
        MultiPaxos::Server(Server { role: Role::Leader(leader), .. }) => Some(leader),
        _ => None,
    }
}

/// Reports a server that misses the heartbeats, but whose own prepare requests get through.
fn duel(world: &World, cluster: &Cluster<MultiPaxos>) -> Option<Status> {
    let is_rival = |rival: NodeId| {
        let others = || cluster.electable.without(rival).iter();
        let is_unheard = |other| world.network.blocks(other, rival);
        let proposes = |other| world.node(other).state.and_then(proposer).is_some();
        world.is_up(rival)
            && others().any(|other| !world.network.blocks(rival, other))
            && (others().all(is_unheard) || others().any(|other| is_unheard(other) && proposes(other)))
    };
    cluster.members.iter().any(is_rival).then(|| {
        let detail = t!("A server that can't hear the leader keeps restarting phase 1, which delays writes.");
        let mut status = Status::new(Partial, t!("Duelling proposers."), detail);
        find_remedy(world, [], &|after| after.network.cuts.is_empty()).add_to(&mut status);
        status
    })
}

/// Reports a gap in the leader's log, unless ordinary reordering or steady loss explains it.
fn gap(world: &World, leader: NodeId) -> Option<Status> {
    let disk = world.node(leader).disk;
    let network = &world.network.config;
    let slot = disk.first_unknown_slot();
    let (later, _) = disk.beyond.iter().next()?;
    let is_late = clients(world).any(|client| waiting_time(world, client) > Some(3 * network.delay_max));
    (is_late && network.loss == 0 && world.config.in_order).then(|| {
        let detail = t!(
            "Slot {later} is chosen, but can't be executed until {leader} gets a command chosen for slot {slot}.",
            later,
            leader = world.title(leader),
            slot
        );
        Status::new(Recovering, t!("The log has a gap."), detail)
    })
}

/// Reports a change of members that has been proposed, but hasn't taken effect.
fn reconfiguration(world: &World, cluster: &Cluster<MultiPaxos>, state: ServiceState) -> Option<Status> {
    let leader = server(world, cluster.leader?)?;
    let mut accepted = world.node(leader.me).disk.accepted.iter();
    let slot = leader.members.newest_from_slot();
    let detail = if accepted.any(|(_, entry)| matches!(entry.command, Command::Members(_))) {
        t!("The new membership has to be chosen for a slot, like any other command.").to_owned()
    } else if slot > leader.executed + 1 {
        t!("The new membership is chosen, and takes effect in slot {slot}.", slot)
    } else {
        return None;
    };
    Some(Status::new(state, t!("Reconfiguring."), detail))
}

/// Returns the servers that haven't crashed.
fn replicas<'a>(world: &'a World) -> impl Iterator<Item = &'a Server> {
    servers(world).iter().filter_map(|node| server(world, node))
}

impl LogService for MultiPaxos {
    fn as_client(&self) -> Option<&Client> {
        if let MultiPaxos::Client(client) = self { Some(client) } else { None }
    }

    fn leads(&self) -> bool {
        proposer(self).is_some_and(|leader| leader.leads)
    }

    fn promised(disk: &Disk) -> u64 {
        disk.promised
    }

    fn members(world: &World) -> Tally {
        let best_informed = replicas(world).max_by_key(|server| server.executed);
        best_informed
            .map_or(Tally::first(world.config.servers), |server| server.members.at(server.executed + 1))
    }
}

impl LogStatus for MultiPaxos {
    fn election_timeout(config: &Config) -> Micros {
        config.timeout_max
    }

    /// After a reconfiguration, the servers can disagree about who the members are.
    fn needs_forecast(world: &World) -> bool {
        world.config.spares > 0 || replicas(world).any(|server| server.members.newest_from_slot() > 1)
    }

    fn describe_leader(world: &World, leader: NodeId, count: u64, all: u64) -> String {
        t!(
            "{leader} leads and can reach {count} of {all} acceptors.",
            leader = world.title(leader),
            count,
            all
        )
    }

    fn failover(world: &World, majority: Tally) -> Status {
        let preparing = majority
            .iter()
            .filter(|node| world.node(*node).state.and_then(proposer).is_some_and(|it| !it.leads));
        let count = majority.count();
        let all = Self::members(world).count();
        let detail = match preparing.max_by_key(|node| world.node(*node).disk.promised) {
            Some(server) => t!(
                "{server} is running phase 1 for all open slots. It needs promises from a majority.",
                server = world.title(server)
            ),
            None => t!(
                "{count} of {all} servers can reach a majority. The first to time out will run phase 1.",
                count,
                all
            ),
        };
        Status::new(Recovering, t!("Waiting for a new leader."), detail)
    }
}
