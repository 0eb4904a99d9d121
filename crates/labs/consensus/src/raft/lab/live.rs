//! The writes that keep Raft busy, and the changes that are worth trying on it.

use crate::log_service::{
    LogService, clients, could_lead, leader, live, newest_leader, ongoing_work, servers,
};
use crate::raft::configuration::Configuration;
use crate::raft::server::Role;
use crate::raft::{NodeKind, Raft};
use netsplit_kit::client::Client;
use netsplit_kit::quorum::Tally;
use netsplit_kit::script::run_command;
use netsplit_sim::{Live, LiveContext, NodeId, Resizing, Split};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Raft>;

pub const LIVE: Live<Raft> = Live {
    ongoing_work: |world| ongoing_work(world, leader(world)),
    splits,
    resizing: |world| Some(resizing(world)),
    ..live()
};

impl LogService for Raft {
    fn as_client(&self) -> Option<&Client<Self>> {
        if let Raft::Client(client) = self { Some(client) } else { None }
    }

    fn leads(&self) -> bool {
        matches!(self, Raft::Server(server) if matches!(server.role, Role::Leader(_)))
    }

    fn promised(disk: &Self::Disk) -> u64 {
        disk.current_term
    }

    fn members(world: &World) -> Tally {
        configuration(world).all_members()
    }

    fn is_majority(world: &World, server: NodeId, group: Tally) -> bool {
        world.node(server).disk.configurations.latest().is_majority(group)
    }
}

/// Returns the leader's configuration, or else the newest one that could win an election.
pub fn configuration(world: &World) -> Configuration {
    let history = |server: NodeId| &world.node(server).disk.configurations;
    let claim = |server: &NodeId| (could_lead(world, *server), history(*server).latest_log_index());
    let leader = newest_leader(world, servers(world).iter().filter(|server| could_lead(world, *server)));
    // A spare has no configuration until it's added.
    let informed = servers(world).iter().filter(|server| history(*server).latest().all_members().count() > 0);
    let authority = leader.or_else(|| informed.max_by_key(claim));
    authority.map_or_default(|server| history(server).latest())
}

fn splits(world: &World) -> Vec<Split> {
    let members: Vec<NodeId> = Raft::members(world).iter().collect();
    // A suggestion replaces the present partition, so a leader that is cut off still counts.
    let leader = leader(world).or_else(|| newest_leader(world, members.iter().copied()));
    if members.len() < 3 {
        return Vec::new();
    }
    // Each minority stays within one column of the picture, so that few cards have to move.
    let (left, right) = members.split_at(members.len() / 2);
    let is_on_the_left = leader.is_none_or(|leader| left.contains(&leader));
    let (near, far) = if is_on_the_left { (left, right) } else { (right, left) };
    let size = (members.len() - 1) / 2;
    let minority = near.windows(size).rfind(|nodes| leader.is_none_or(|leader| nodes.contains(&leader)));
    let client = clients(world).nth(usize::from(is_on_the_left));
    let with_client = minority.into_iter().flatten().copied().chain(leader).chain(client);
    let Some(leader) = leader else {
        return vec![Split::new(t!("Cut off a minority and a client"), with_client)];
    };
    vec![
        Split::new(t!("Leave the leader in the minority"), with_client),
        Split::new(t!("Isolate the leader"), [leader]),
        Split::new(t!("Cut off a minority of followers"), far[far.len() - size..].iter().copied()),
    ]
}

/// Only a spare can join a running cluster, because the number of nodes in a run is fixed.
fn resizing(world: &World) -> Resizing {
    let members = Raft::members(world);
    let leader = leader(world);
    let change = |command, server: Option<NodeId>| {
        Some(run_command(leader?, command, &[("server", world.name(server?))]))
    };
    let spare =
        world.ids().find(|node| world.node(*node).kind == NodeKind::Server && !members.contains(*node));
    let follower = members.iter().filter(|member| Some(*member) != leader).last();
    Resizing {
        setting: "servers",
        spares: Some("spares"),
        join: change("add-server", spare),
        leave: change("remove-server", follower),
    }
}
