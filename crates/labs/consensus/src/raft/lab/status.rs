//! What Raft adds to the status of a replicated log: elections, joint consensus and servers that disrupt or fall behind.

use super::live::{World, configuration};
use crate::log_service::{LogService, could_lead, newest_leader, reached_by, servers};
use crate::log_status::{LogStatus, electable};
use crate::raft::election::is_leader_stickiness_on;
use crate::raft::server::{Role, Server};
use crate::raft::{Config, Raft, param};
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::delivers;
use netsplit_kit::script::set;
use netsplit_sim::{Description, Micros, NodeId, Observation, Repair, ServiceState};
use netsplit_text::{t, tn};

/// Returns a server that gets no heartbeats whoever leads, although its vote requests arrive and raise the term.
fn disrupter(world: &World) -> Option<NodeId> {
    if world.config.prevote || is_leader_stickiness_on(world.config) {
        return None;
    }
    let members = Raft::members(world);
    if world.network.cuts.is_empty() && members == servers(world) {
        return None;
    }
    let majority = electable(world);
    servers(world).except(majority).iter().find(|server| {
        let node = world.node(*server);
        let campaigns =
            node.disk.configurations.latest().contains(*server) && !node.state.is_some_and(Raft::leads);
        let is_deaf = majority.iter().all(|other| world.network.blocks(other, *server));
        campaigns
            && (is_deaf || !members.contains(*server))
            && majority.iter().any(|other| delivers(world, *server, other))
    })
}

fn disruption(world: &World, disrupter: NodeId) -> Description {
    let server = world.title(disrupter);
    let reason = if Raft::members(world).contains(disrupter) {
        t!("{server} gets no heartbeats, so it keeps starting elections.", server)
    } else {
        t!("{server} doesn't know that it was removed, and keeps starting elections.", server)
    };
    Description::new(t!("The leader keeps changing."), reason)
}

impl LogStatus for Raft {
    fn election_timeout(config: &Config) -> Micros {
        config.timeout_max
    }

    fn cluster(world: &World) -> String {
        let members = world.config.servers + world.config.learners;
        match world.config.learners {
            0 => tn!(members, "This etcd cluster has {n} member.", "This etcd cluster has {n} members."),
            learners => tn!(
                learners,
                "This etcd cluster has {members} members, including the learner {names}, which doesn't vote.",
                "This etcd cluster has {members} members, including the learners {names}, which don't vote.",
                members,
                names =
                    world.in_words(world.ids().take(members as usize).skip(world.config.servers as usize))
            ),
        }
    }

    fn describe_failover(world: &World) -> Description {
        let Some(old) = newest_leader(world, servers(world).iter()) else {
            return Description::new(t!("No leader."), t!("Writes wait until the majority has elected one."));
        };
        let leader = world.title(old);
        let reason = if could_lead(world, old) {
            t!("Another server's term is higher than {leader}'s, which forces an election.", leader)
        } else {
            t!("{leader} can't commit, so the majority will replace it.", leader)
        };
        Description::new(t!("Changing leader."), reason)
    }

    fn describe_own_case(world: &World, observation: &Observation) -> Option<Description> {
        if observation.state == ServiceState::Partial && observation.unmet.is_empty() {
            return Some(disruption(world, disrupter(world)?));
        }
        let lacks_joint_majority = observation.state == ServiceState::Blocked
            && configuration(world).next.is_some()
            && electable(world).count() == 0;
        lacks_joint_majority.then(|| {
            Description::new("", t!("Joint consensus needs a majority of both the old and the new members."))
        })
    }

    fn needs_simple_majority(world: &World) -> bool {
        configuration(world).next.is_none()
    }

    fn has_duel(world: &World) -> bool {
        let state = disrupter(world).and_then(|server| world.node(server).state);
        matches!(state, Some(Raft::Server(Server { leader_id: None, .. })))
    }

    /// A leader never resends what a follower has acknowledged, even if the follower has lost it since.
    fn stuck_followers(world: &World, leader: NodeId) -> Tally {
        let Some(Raft::Server(Server { role: Role::Leader(state), .. })) = world.node(leader).state else {
            return Tally::default();
        };
        let has_forgotten = |follower: &NodeId| {
            world.node(*follower).disk.log.last_index() < state.peers[follower.index()].match_index
        };
        let reached = reached_by(world, leader, Self::members(world));
        let stuck = reached.without(leader).iter().filter(has_forgotten).fold(Tally::default(), Tally::with);
        let gets_snapshot =
            world.config.snapshot_after > 0 && Self::is_majority(world, leader, reached.except(stuck));
        if gets_snapshot || !world.config.append_check { Tally::default() } else { stuck }
    }

    fn repairs(world: &World) -> Vec<Repair> {
        if disrupter(world).is_none() {
            return Vec::new();
        }
        let text = t!("Turn on “Ignore candidates while hearing from a leader”.").to_owned();
        vec![Repair { text, inputs: vec![set(param::heed_leader.on())] }]
    }
}
