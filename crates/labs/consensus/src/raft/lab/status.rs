//! Raft's status. The members and the network say who could be served, and a forecast says who will be.

use super::live::World;
use crate::absent_clients::mention_absent_clients;
use crate::log_service::{self, clients, newest_leader, write};
use crate::log_status::{
    TIMEOUTS_PER_FORECAST, crash_tolerance, describe_reach, too_few_servers, usual_wait,
};
use crate::raft::configuration::Configuration;
use crate::raft::{NodeKind, Raft};
use netsplit_kit::forecast::served_clients;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::find_remedy;
use netsplit_sim::{Margin, NodeId, NodeSet, ServiceState, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let cluster = Cluster::of(world);
    let served = served(world);
    let unserved: NodeSet = clients(world).filter(|client| !served.contains(*client)).collect();
    let is_blocked = served.is_empty() && (!unserved.is_empty() || !cluster.has_majority());
    let mut status = match cluster.leader {
        _ if is_blocked => cluster.blocked(world, &unserved),
        None => recovering(world),
        Some(leader) if unserved.is_empty() => cluster.available(world, leader),
        Some(leader) => partial(world, leader, &served, &unserved),
    };
    if matches!(status.state, ServiceState::Blocked | ServiceState::Partial) {
        let is_better = |after: &World| {
            if unserved.is_empty() {
                Cluster::of(after).has_majority()
            } else {
                self::served(after).len() > served.len()
            }
        };
        let remedy = find_remedy(world, cluster.members.all_members().iter(), &is_better);
        remedy.add_to(&mut status);
    }
    mention_absent_clients(&mut status, world, NodeKind::Client);
    let sides = world.sides().into_iter().map(|side| cluster.side_note(world, side)).collect();
    Status { evidence: cluster.evidence(world, &unserved), unserved, sides, ..status }
}

fn servers(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.config.total_servers() as usize).map(NodeId::from)
}

/// Returns the servers that `node` can exchange messages with, and that can write to their disks.
fn reached_by(world: &World, node: NodeId) -> Tally {
    log_service::reached_by(world, node, log_service::servers(world))
}

fn could_lead(world: &World, server: NodeId) -> bool {
    !world.is_disk_stalled(server)
        && world.node(server).disk.configurations.latest().is_majority(reached_by(world, server))
}

fn term(world: &World, server: NodeId) -> u64 {
    world.node(server).disk.current_term
}

fn served(world: &World) -> NodeSet {
    let hopeful = clients(world)
        .filter(|client| reached_by(world, *client).iter().any(|server| could_lead(world, server)));
    let requests: Vec<_> = hopeful.map(|client| write(world, client).input).collect();
    let timeout =
        world.config.client_timeout.max(world.config.timeout_max).max(world.network.config.delay_max);
    served_clients(&mut world.future(), &requests, TIMEOUTS_PER_FORECAST * timeout)
}

/// Whether a client's request is overdue, or is with a server that can't complete it.
fn is_held_up(world: &World, client: NodeId) -> bool {
    let Some(Raft::Client(state)) = world.node(client).state else { return false };
    let is_astray =
        state.asked.is_some_and(|server| !world.are_connected(client, server) || !could_lead(world, server));
    let usual = usual_wait(world.network);
    world
        .latest_operation(client)
        .is_some_and(|request| request.ended.is_none() && (is_astray || world.now > request.invoked + usual))
}

/// Explains why some of the clients that will be served have no reply yet.
fn delay(world: &World, served: impl Iterator<Item = NodeId>) -> Option<String> {
    let waiting: NodeSet = served.filter(|client| is_held_up(world, *client)).collect();
    let count = waiting.len() as u64;
    let clients = world.in_words(waiting.iter());
    (count > 0).then(|| {
        tn!(
            count,
            "{clients} retries until a reply arrives.",
            "{clients} retry until they get their replies.",
            clients
        )
    })
}

pub struct Cluster {
    pub members: Configuration,
    /// The leader, if it can reach a majority and isn't about to learn of a newer term.
    pub leader: Option<NodeId>,
    /// The members that the leader, or else the best-connected server, can reach.
    group: Tally,
}

impl Cluster {
    pub fn of(world: &World) -> Self {
        let is_current = |leader: &NodeId| {
            let peers = reached_by(world, *leader)
                .among(world.node(*leader).disk.configurations.latest().all_members());
            peers.iter().all(|peer| term(world, peer) <= term(world, *leader))
        };
        let leader = newest_leader(world, servers(world).filter(|server| could_lead(world, *server)))
            .filter(is_current);
        let history = |server: NodeId| &world.node(server).disk.configurations;
        let newest = || {
            servers(world)
                .max_by_key(|server| (could_lead(world, *server), history(*server).latest_log_index()))
        };
        let members = leader.or_else(newest).map(|server| history(server).latest()).unwrap_or_default();
        let group_of = |server| reached_by(world, server).among(members.all_members());
        let largest = || members.all_members().iter().map(group_of).max_by_key(|group| group.count());
        Cluster { members, leader, group: leader.map(group_of).or_else(largest).unwrap_or_default() }
    }

    fn has_majority(&self) -> bool {
        self.members.is_majority(self.group)
    }

    /// Returns the number of members, and the size of a majority.
    fn sizes(&self) -> (u64, u64) {
        let all = self.members.all_members().count();
        (all, majority(all))
    }

    fn available(&self, world: &World, leader: NodeId) -> Status {
        let (all, needed) = self.sizes();
        let count = self.group.count();
        let lead = t!(
            "{leader} leads and can reach {count} of {all} servers.",
            leader = world.title(leader),
            count,
            all
        );
        // With message loss, some request is late every few moments, and the status would flicker.
        if world.network.config.loss > 0 {
            let delay = t!("Lost messages delay some writes.");
            return Status::new(ServiceState::Working, t!("Available."), format!("{lead} {delay}"));
        }
        if let Some(delay) = delay(world, clients(world)) {
            return Status::new(
                ServiceState::Recovering,
                t!("Writes are resuming."),
                format!("{lead} {delay}"),
            );
        }
        // With a partial partition, it matters which server crashes.
        let is_even = |node| reached_by(world, node).among(self.members.all_members()) == self.group;
        let is_clear = self.members.next.is_none()
            && self.group.iter().chain(clients(world)).all(is_even)
            && world.network.cuts.iter().all(|cut| !cut.one_way);
        let margin = is_clear.then(|| Margin { crashes: count - needed, among: self.group.iter().collect() });
        let detail = match margin.as_ref().map(|margin| margin.crashes) {
            None => lead,
            Some(crashes) => format!("{lead} {}", crash_tolerance(crashes)),
        };
        Status { margin, ..Status::new(ServiceState::Working, t!("Available."), detail) }
    }

    fn blocked(&self, world: &World, waiting: &NodeSet) -> Status {
        let (all, needed) = self.sizes();
        let count = self.group.count();
        let is_cut_off = |client| match self.leader {
            Some(leader) => !world.are_connected(client, leader),
            None => reached_by(world, client).among(self.group).count() == 0,
        };
        let detail = if self.has_majority() && waiting.iter().all(is_cut_off) {
            t!("A majority of servers is connected, but no client can reach the leader.").to_owned()
        } else if self.has_majority() {
            t!("A majority of servers is up, but no leader manages to commit anything.").to_owned()
        } else if self.members.next.is_some() {
            t!("During joint consensus, a write needs a majority of both the old membership and the new \
             one.")
            .to_owned()
        } else if count == 0 {
            t!("No server is working.").to_owned()
        } else if world.network.cuts.is_empty() {
            too_few_servers(count, all)
        } else {
            t!("No side of the partition has the {needed} working servers a majority needs.", needed)
        };
        Status::new(ServiceState::Blocked, t!("Unavailable."), detail)
    }

    fn side_note(&self, world: &World, nodes: NodeSet) -> SideNote {
        let is_member =
            |node: &NodeId| u64::from(node.0) < world.config.total_servers() && self.members.contains(*node);
        let working = nodes.iter().filter(is_member).filter(|node| is_responsive(world, *node));
        let working = working.fold(Tally::default(), Tally::with);
        let reach = working.iter().map(|node| reached_by(world, node).among(self.members.all_members()));
        let group = reach.max_by_key(|group| group.count()).unwrap_or_default();
        let count = group.count();
        let all = self.sizes().0;
        let is_working = self.members.is_majority(group);
        let text = match count {
            0 => t!("no working server").to_owned(),
            _ if is_working => t!("{count} of {all}: a majority, can commit", count, all),
            _ => t!("{count} of {all}: can't commit", count, all),
        };
        SideNote { nodes, text, is_working, has_count: count > 0 }
    }

    fn evidence(&self, world: &World, unserved: &NodeSet) -> String {
        let node = unserved.iter().next().or(self.leader).filter(|_| self.members.next.is_none());
        node.map_or_else(String::new, |node| {
            let count = reached_by(world, node).among(self.members.members).count();
            describe_reach(&world.title(node), count, self.sizes().0)
        })
    }
}

fn recovering(world: &World) -> Status {
    let (headline, detail) = match newest_leader(world, servers(world)) {
        Some(old) if could_lead(world, old) => (
            t!("Changing leader."),
            t!(
                "Another server has a higher term than {leader}, which forces an election. After that, \
                 writes will resume.",
                leader = world.title(old)
            ),
        ),
        Some(old) => (
            t!("Changing leader."),
            t!(
                "{leader} can no longer commit. A majority of servers is connected and will elect a new \
                 leader.",
                leader = world.title(old)
            ),
        ),
        None => (
            t!("No leader."),
            t!("Writes are on hold. A majority is connected and will elect a leader.").to_owned(),
        ),
    };
    Status::new(ServiceState::Recovering, headline, detail)
}

fn partial(world: &World, leader: NodeId, served: &NodeSet, unserved: &NodeSet) -> Status {
    let near =
        servers(world).filter(|server| unserved.iter().all(|client| world.are_connected(client, *server)));
    let stale = newest_leader(world, near).filter(|other| !could_lead(world, *other));
    let is_cut_off = unserved.iter().all(|client| !world.are_connected(client, leader));
    let served = delay(world, served.iter())
        .unwrap_or_else(|| t!("{served} can write.", served = world.in_words(served.iter())));
    let unserved = world.in_words(unserved.iter());
    let obstacle = match stale {
        Some(stale) => t!(
            "{unserved} can't write: {stale} is a stale leader with no majority.",
            unserved,
            stale = world.title(stale)
        ),
        None if is_cut_off => {
            t!("{unserved} can't reach the leader, {leader}.", unserved, leader = world.title(leader))
        }
        None => t!("Requests from {unserved} keep timing out.", unserved),
    };
    Status::new(ServiceState::Partial, t!("Partly available."), format!("{served} {obstacle}"))
}
