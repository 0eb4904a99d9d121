//! Which servers a client can reach for a key, and which of them it chooses as its coordinator.

use super::live::World;
use crate::observed::is_in_reach;
use crate::quorum::cassandra::OpKind;
use crate::quorum::partitioning::range_of;
use crate::quorum::replication::preference_list;
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::is_responsive;
use netsplit_sim::{Micros, NodeId};

/// The random draws that give a message a very short and a very long delay.
const LUCKY: u64 = 0;
const UNLUCKY: u64 = u64::MAX / 100 * 99;

/// What a client can reach through its best coordinator.
pub struct Access {
    pub client: NodeId,
    pub coordinator: NodeId,
    /// How many of the servers that can count towards a quorum the client can reach through that coordinator.
    pub reached: u64,
    pub read: Votes,
    pub write: Votes,
    /// Whether enough of them for both R and W can be reached without a slow link.
    pub has_fast_quorum: bool,
}

/// How close a coordinator can get to one of its quorums.
#[derive(Clone, Copy, PartialEq)]
pub struct Votes {
    pub reached: u64,
    pub needed: u64,
}

impl Votes {
    pub fn are_enough(self) -> bool {
        self.reached >= self.needed
    }
}

pub struct Reach<'a> {
    pub world: &'a World<'a>,
    pub key: &'a str,
}

impl Reach<'_> {
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        preference_list(range_of(self.key, self.world.config), self.world.config)
    }

    /// Returns the servers whose replies count towards a quorum.
    pub fn voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        let config = self.world.config;
        self.servers().take(if config.sloppy { config.nodes } else { config.replica_count() } as usize)
    }

    pub fn answers(&self, asker: NodeId, server: NodeId) -> bool {
        is_in_reach(self.world, asker, server)
    }

    /// Returns how long a write can take from one replica to another that it can reach, in µs.
    pub fn replication_lag(&self) -> Micros {
        let links = self.voters().flat_map(|from| self.voters().map(move |to| (from, to)));
        let open = links.filter(|(from, to)| from != to && self.answers(*from, *to));
        open.map(|(from, to)| self.world.network.sample_delay(from, to, "Write", UNLUCKY)).max().unwrap_or(0)
    }

    pub fn access(&self, client: NodeId) -> Access {
        // Clients prefer opposite ends of the replica list, as in the scenes, so that their quorums differ.
        let config = self.world.config;
        let mut servers = self.servers().collect::<Vec<_>>();
        if (u64::from(client.0) - config.nodes) % 2 == 1 {
            servers[..config.replica_count() as usize].reverse();
        }
        let coordinators = config.coordinators_of(client);
        servers.retain(|server| coordinators.contains(*server));
        let voters = self.voters().filter(|voter| is_responsive(self.world, *voter));
        let voters = voters.fold(Tally::default(), Tally::with);
        let rank = |it: &Access| {
            let quorums = (it.write.are_enough(), it.read.are_enough());
            (it.has_fast_quorum, quorums, it.reached, self.answers(client, it.coordinator))
        };
        let unbeatable = (true, (true, true), voters.count(), true);
        let mut options = servers.into_iter().map(|server| self.access_through(client, server, voters));
        let mut best = options.next().expect("there is at least one server");
        while rank(&best) < unbeatable
            && let Some(option) = options.next()
        {
            if rank(&option) > rank(&best) {
                best = option;
            }
        }
        best
    }

    fn access_through(&self, client: NodeId, coordinator: NodeId, voters: Tally) -> Access {
        let config = self.world.config;
        let asked = if self.answers(client, coordinator) { voters } else { Tally::default() };
        let reached = asked.iter().filter(|voter| self.answers(coordinator, *voter));
        let reached = reached.fold(Tally::default(), Tally::with);
        let fast = reached.iter().filter(|voter| self.is_fast(coordinator, *voter));
        let fast = fast.fold(Tally::default(), Tally::with);
        let range = range_of(self.key, config);
        let quorums = [OpKind::Read, OpKind::Write].map(|kind| config.requirement(kind, range, coordinator));
        let has_fast_quorum =
            self.is_fast(client, coordinator) && quorums.iter().all(|it| it.is_met_by(fast));
        let [read, write] =
            quorums.map(|it| Votes { reached: reached.among(it.voters).count(), needed: it.size });
        Access { client, coordinator, reached: reached.count(), read, write, has_fast_quorum }
    }

    /// Whether a write and its acknowledgement can travel between two nodes with the usual delays.
    fn is_fast(&self, from: NodeId, to: NodeId) -> bool {
        let network = self.world.network;
        let is_usual =
            |from, to, kind| network.sample_delay(from, to, kind, LUCKY) <= network.config.delay_max;
        from == to || is_usual(from, to, "Write") && is_usual(to, from, "Ack")
    }
}
