//! What Multi-Paxos adds to the status of a replicated log: phase 1, gaps and duelling proposers.

use super::picture::server;
use crate::log_service::{LogService, leader, newest_leader, servers};
use crate::log_status::{LogStatus, electable};
use crate::multi_paxos::server::Role;
use crate::multi_paxos::{Client, Command, Config, Disk, Leader, MultiPaxos, Server};
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::can_talk;
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{Description, LiveContext, Micros, NodeId, Observation};
use netsplit_text::t;

type World<'a> = LiveContext<'a, MultiPaxos>;

fn proposer(node: &MultiPaxos) -> Option<&Leader> {
    match node {
        MultiPaxos::Server(Server { role: Role::Leader(leader), .. }) => Some(leader),
        _ => None,
    }
}

/// Whether a server misses the heartbeats, although its own prepare requests get through.
fn is_rival(world: &World, rival: NodeId, electable: Tally) -> bool {
    let others = || electable.without(rival).iter();
    let is_unheard = |other| world.network.blocks(other, rival);
    let proposes = |other| world.node(other).state.and_then(proposer).is_some();
    world.is_up(rival)
        && others().any(|other| !world.network.blocks(rival, other))
        && (others().all(is_unheard) || others().any(|other| is_unheard(other) && proposes(other)))
}

fn gap(world: &World) -> Option<Description> {
    let leader = leader(world).filter(|_| world.config.in_order)?;
    let disk = world.node(leader).disk;
    let (later, _) = disk.beyond.iter().next()?;
    let slot = disk.first_unknown_slot();
    let reason = t!("Slot {later} is chosen, but waits for slot {slot}.", later, slot);
    Some(Description::new(t!("The log has a gap."), reason))
}

/// Names a server whose log shows a gap that the leader can fill.
fn straggler(world: &World) -> Option<Description> {
    let leader = leader(world)?;
    let known = world.node(leader).disk.first_unknown_slot();
    let behind = MultiPaxos::members(world).iter().find(|server| {
        let disk = world.node(*server).disk;
        disk.beyond.iter().next().is_some()
            && disk.first_unknown_slot() < known
            && can_talk(world, *server, leader)
    })?;
    let reason = t!("{server} is behind, and will catch up with the leader.", server = world.title(behind));
    Some(Description::new("", reason))
}

/// Reports a change of members that has been proposed, but hasn't taken effect.
fn reconfiguration(world: &World) -> Option<Description> {
    let leader = server(world, leader(world)?)?;
    let mut accepted = world.node(leader.me).disk.accepted.iter();
    let slot = leader.members.newest_from_slot();
    let reason = if accepted.any(|(_, entry)| matches!(entry.command, Command::Members(_))) {
        t!("The new membership has to be chosen for a slot, like any other command.").to_owned()
    } else if slot > leader.executed + 1 {
        t!("The new membership is chosen, and takes effect in slot {slot}.", slot)
    } else {
        return None;
    };
    Some(Description::new(t!("Reconfiguring."), reason))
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

    fn describe_failover(world: &World) -> Description {
        let majority = electable(world);
        if newest_leader(world, majority.iter()).is_some() {
            let reason = t!("A higher proposal number forces a new phase 1.");
            return Description::new(t!("The leader is being challenged."), reason);
        }
        let preparing = majority
            .iter()
            .filter(|node| world.node(*node).state.and_then(proposer).is_some_and(|it| !it.leads));
        let reason = match preparing.max_by_key(|node| world.node(*node).disk.promised) {
            Some(server) => {
                t!("{server} is running phase 1 for all open slots.", server = world.title(server))
            }
            None => t!("The first server to time out will run phase 1.").to_owned(),
        };
        Description::new(t!("No leader."), reason)
    }

    fn describe_own_case(world: &World, observation: &Observation) -> Option<Description> {
        match observation.state {
            Partial if observation.unmet.is_empty() && Self::has_duel(world) => Some(Description::new(
                t!("Duelling proposers."),
                t!("A server that can't hear the leader keeps restarting phase 1, which delays writes."),
            )),
            Recovering => gap(world).or_else(|| reconfiguration(world)),
            // A gap that a lost or overtaken message has left is gone too quickly to read about it.
            Working if world.network.config.loss > 0 || world.last_change_at.is_none() => {
                reconfiguration(world)
            }
            Working => reconfiguration(world).or_else(|| straggler(world)),
            _ => None,
        }
    }

    /// After a reconfiguration, the servers can disagree about who the members are.
    fn can_any_majority_elect(world: &World) -> bool {
        world.config.spares == 0 && replicas(world).all(|server| server.members.newest_from_slot() <= 1)
    }

    fn has_duel(world: &World) -> bool {
        let electable = electable(world);
        Self::members(world).iter().any(|member| is_rival(world, member, electable))
    }
}
