//! Works out what a client can do with a key, from the faults, the delays and the timeouts.
//!
//! Clients don't retry, so a forecast would depend on the luck of one request, and the status would flicker.

use super::live::World;
use crate::quorum::Quorum;
use crate::quorum::partitioning::home;
use crate::quorum::replication::preference_list;
use crate::quorum::versioning::reconciled;
use netsplit_kit::reach::loses_everything;
use netsplit_sim::{Micros, NodeId};

/// The random draws that give a message a very short and a very long delay.
const LUCKY: u64 = 0;
const UNLUCKY: u64 = u64::MAX / 100 * 99;

/// How often a request succeeds, unless one of its messages is lost at random.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Success {
    Never,
    Sometimes,
    Always,
}

/// What a client gets from its best coordinator.
pub struct Access {
    pub client: NodeId,
    pub coordinator: NodeId,
    pub write: Success,
    pub read: Success,
    /// How many of the servers that count towards a quorum the client can reach through that coordinator.
    pub reached: u64,
}

impl Access {
    /// The success of the kind of request that fares worse.
    pub fn worst(&self) -> Success {
        self.read.min(self.write)
    }

    pub fn best(&self) -> Success {
        self.read.max(self.write)
    }
}

pub struct Reach<'a> {
    pub world: &'a World<'a>,
    pub key: &'a str,
}

impl Reach<'_> {
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        preference_list(home(self.key, self.world.config), self.world.config)
    }

    /// Returns the servers whose replies count towards a quorum.
    pub fn voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        let config = self.world.config;
        self.servers().take(if config.sloppy { config.nodes } else { config.n } as usize)
    }

    pub fn answers(&self, asker: NodeId, server: NodeId) -> bool {
        self.world.are_connected(asker, server)
            && !self.world.is_disk_stalled(server)
            && !loses_everything(self.world.network)
    }

    /// Returns how long a write can take from one replica to another that it can reach, in µs.
    pub fn replication_lag(&self) -> Micros {
        let delay = |(from, to)| self.world.network.sample_delay(from, to, "Write", UNLUCKY);
        self.open_links().map(delay).max().unwrap_or(0)
    }

    /// Returns a link between replicas on which every write takes longer than usual.
    pub fn slow_link(&self) -> Option<(NodeId, NodeId)> {
        let network = self.world.network;
        self.open_links()
            .find(|(from, to)| network.sample_delay(*from, *to, "Write", LUCKY) > network.config.delay_max)
    }

    fn open_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let links = self.voters().flat_map(|from| self.voters().map(move |to| (from, to)));
        links.filter(|(from, to)| from != to && self.answers(*from, *to))
    }

    pub fn access(&self, client: NodeId) -> Access {
        // Clients prefer opposite ends of the replica list, as in the scenes, so that their quorums differ.
        let config = self.world.config;
        let mut servers = self.servers().collect::<Vec<_>>();
        if (u64::from(client.0) - config.nodes) % 2 == 1 {
            servers[..config.n as usize].reverse();
        }
        let options = servers.into_iter().rev().map(|server| self.access_through(client, server));
        let best =
            options.max_by_key(|it| (it.write, it.read, it.reached, self.answers(client, it.coordinator)));
        best.expect("there is at least one server")
    }

    fn access_through(&self, client: NodeId, coordinator: NodeId) -> Access {
        let config = self.world.config;
        let ends = (client, coordinator);
        let get = |draw| {
            let wait = self.quorum_time(coordinator, config.r, ["Read", "Response"], draw)?;
            self.finds_own_writes(client, coordinator)
                .then_some(wait + self.round_trip(ends, ["Get", "Answer"], draw)?)
        };
        let put = |draw| {
            let first = if config.read_first { get(draw)? } else { 0 };
            let wait = self.quorum_time(coordinator, config.w, ["Write", "Ack"], draw)?;
            Some(first + wait + self.round_trip(ends, ["Put", "Answer"], draw)?)
        };
        let success = |time: &dyn Fn(u64) -> Option<Micros>| {
            let is_in_time = |draw| time(draw).is_some_and(|time| time < config.client_timeout);
            if is_in_time(UNLUCKY) {
                Success::Always
            } else if is_in_time(LUCKY) {
                Success::Sometimes
            } else {
                Success::Never
            }
        };
        let reached = self
            .voters()
            .filter(|voter| self.answers(client, coordinator) && self.answers(coordinator, *voter));
        Access {
            client,
            coordinator,
            write: success(&put),
            read: success(&get),
            reached: reached.count() as u64,
        }
    }

    fn round_trip(
        &self,
        (from, to): (NodeId, NodeId),
        [request, reply]: [&str; 2],
        draw: u64,
    ) -> Option<Micros> {
        let delay = |from, to, kind| {
            if from == to { 0 } else { self.world.network.sample_delay(from, to, kind, draw) }
        };
        self.answers(from, to).then(|| delay(from, to, request) + delay(to, from, reply))
    }

    /// Returns how long a coordinator waits for `needed` replies, or `None` if it gives up first.
    fn quorum_time(&self, coordinator: NodeId, needed: u64, kinds: [&str; 2], draw: u64) -> Option<Micros> {
        let config = self.world.config;
        let mut unasked = self.voters().peekable();
        let mut replies: Vec<Micros> = Vec::new();
        let mut now = 0;
        let count_by = |replies: &[Micros], time| replies.iter().filter(|at| **at <= time).count() as u64;
        while unasked.peek().is_some() && count_by(&replies, now) < needed {
            let asked = unasked.by_ref().take((config.n - count_by(&replies, now)) as usize);
            replies.extend(
                asked.filter_map(|server| Some(now + self.round_trip((coordinator, server), kinds, draw)?)),
            );
            now += config.patience;
        }
        let time = replies.iter().copied().filter(|at| count_by(&replies, *at) >= needed).min();
        time.filter(|time| *time <= now.max(2 * config.patience))
    }

    /// With read your writes, a read waits for a server that has the client's own writes.
    pub fn finds_own_writes(&self, client: NodeId, coordinator: NodeId) -> bool {
        let world = self.world;
        let config = self.world.config;
        let Some(Quorum::Client(state)) = world.node(client).state else { return true };
        let Some(own) = state.memory.own.get(self.key).filter(|_| config.session && config.own_writes) else {
            return true;
        };
        let answers = |voter: &NodeId| self.answers(coordinator, *voter);
        let found = reconciled(
            self.voters().filter(answers).flat_map(|voter| world.node(voter).disk.copies(self.key)),
            config,
        );
        found.history().covers(&own.versions)
            || own.last_write_has_won && own.winner(&found).is_some()
            || !config.keep_tombstones && self.voters().all(|voter| answers(&voter))
    }
}
