//! What Cassandra adds to Dynamo: replicas that are placed by site, consistency levels, and hints that stay with the
//! coordinator. `product.md` has its default settings.
//!
//! Source: Apache Cassandra 5.0's documentation, *Architecture: Dynamo* and *Operating: Hints*.

use super::coordinator::{ActiveRequest, RequestKind};
use super::hinted_handoff::keep_hint;
use super::parameters::Product;
use super::partitioning::Range;
use super::replication::{replica_set, ring_from};
use super::{Config, Context};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_sim::{NodeId, Site};

netsplit_sim::choices! {
    pub enum Placement {
        /// Ignores the sites, like Dynamo's ring and Cassandra's `SimpleStrategy`.
        Ring "ring" => "next on the ring",
        /// `NetworkTopologyStrategy`, where each site is a data centre.
        PerSite "per-site" => "N per site",
        /// `NetworkTopologyStrategy`, where each site is a rack of one data centre.
        Spread "spread" => "spread across sites",
    }
}

netsplit_sim::choices! {
    pub enum ConsistencyLevel {
        /// As many replicas as R or W says.
        Count "count" => "set by R or W",
        One "one" => "ONE",
        Quorum "quorum" => "QUORUM",
        LocalQuorum "local-quorum" => "LOCAL_QUORUM",
        All "all" => "ALL",
    }
}

impl ConsistencyLevel {
    /// Returns the level's name or, if it leaves the quorum to R or W, that `count`.
    pub fn text_or(self, count: u64) -> String {
        if self == ConsistencyLevel::Count { count.to_string() } else { self.label().text().to_owned() }
    }
}

/// Whether a request is a read or a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpKind {
    Read,
    Write,
}

/// The replies that a coordinator waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The nodes whose replies count.
    pub voters: Tally,
    pub size: u64,
}

impl Requirement {
    pub fn is_met_by(self, nodes: Tally) -> bool {
        nodes.among(self.voters).count() >= self.size
    }
}

/// The nodes in each site. Every message needs its key's replicas, so the sites are kept in a form that is quick to ask.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sites(Vec<Tally>);

impl From<&[Site]> for Sites {
    fn from(sites: &[Site]) -> Self {
        Sites(sites.iter().map(|site| site.nodes.iter().fold(Tally::default(), Tally::with)).collect())
    }
}

impl Sites {
    fn of(&self, node: NodeId) -> Option<Tally> {
        self.0.iter().copied().find(|site| site.contains(node))
    }
}

impl Config {
    /// Returns the ring's nodes that are in the same site as `node`. Those without a site form one more.
    fn site_of(&self, node: NodeId) -> Tally {
        let ring = Tally::first(self.nodes);
        match self.sites.of(node) {
            Some(site) => site.among(ring),
            None => self.sites.0.iter().copied().fold(ring, Tally::except),
        }
    }

    /// Returns the nodes that share a data centre with `node`.
    fn data_centre_of(&self, node: NodeId) -> Tally {
        if self.placement == Placement::PerSite { self.site_of(node) } else { Tally::first(self.nodes) }
    }

    /// Returns the nodes that `client` sends requests to. Cassandra's drivers stay in their own data centre. A client
    /// outside the data centres stands for an application that can run in any of them.
    pub fn coordinators_of(&self, client: NodeId) -> Tally {
        let has_centre = self.like == Product::Cassandra && self.sites.of(client).is_some();
        let local = has_centre.then(|| self.data_centre_of(client)).filter(|nodes| !nodes.is_empty());
        local.unwrap_or(Tally::first(self.nodes))
    }

    /// Returns the number of replicas that `region` is meant to have. Consistency levels are based on this number
    /// even if a data centre has too few nodes for it.
    pub fn replication_factor(&self, region: Tally) -> u64 {
        let is_first_of_its_centre = |node: &NodeId| self.data_centre_of(*node).iter().next() == Some(*node);
        self.n * region.iter().filter(is_first_of_its_centre).count() as u64
    }

    /// Returns what `coordinator` waits for, for a key in `range`.
    pub fn requirement(&self, kind: OpKind, range: Range, coordinator: NodeId) -> Requirement {
        let (level, count) = match kind {
            OpKind::Read => (self.read_level, self.r),
            OpKind::Write => (self.write_level, self.w),
        };
        let is_local = level == ConsistencyLevel::LocalQuorum;
        let region = if is_local { self.data_centre_of(coordinator) } else { Tally::first(self.nodes) };
        let replicas = replica_set(range, self).among(region);
        let size = match level {
            ConsistencyLevel::Count => count,
            ConsistencyLevel::One => 1,
            ConsistencyLevel::Quorum | ConsistencyLevel::LocalQuorum => {
                majority(self.replication_factor(region))
            }
            ConsistencyLevel::All => self.replication_factor(region),
        };
        Requirement { voters: if self.sloppy { region } else { replicas }, size }
    }

    /// Returns the number of replicas of each key.
    pub fn replica_count(&self) -> u64 {
        replica_set(Range::at(NodeId(0)), self).count()
    }

    /// Returns the size of the smallest quorum that any coordinator waits for. It is the same for every key.
    pub fn smallest_quorum(&self, kind: OpKind) -> u64 {
        let sizes =
            ring_from(NodeId(0), self).map(|it| self.requirement(kind, Range::at(NodeId(0)), it).size);
        sizes.min().unwrap_or(1)
    }

    /// Whether it depends on the coordinator which replicas count towards a quorum.
    pub fn has_local_quorums(&self) -> bool {
        [self.read_level, self.write_level].contains(&ConsistencyLevel::LocalQuorum)
            && self.data_centre_of(NodeId(0)).count() < self.nodes
    }

    /// Returns whether R + W > N, so that every strict read quorum overlaps every strict write quorum.
    pub fn do_quorums_overlap(&self) -> bool {
        self.smallest_quorum(OpKind::Read) + self.smallest_quorum(OpKind::Write) > self.replica_count()
    }

    /// Whether a write is meant to replace an earlier one even if its client hasn't read that one.
    pub(super) fn are_writes_blind(&self) -> bool {
        self.like == Product::Cassandra
    }
}

/// Walks the ring from `range`, and takes the first N nodes of each site.
pub(super) fn replicas_per_site(range: Range, config: &Config) -> Tally {
    range.successors(config).fold(Tally::default(), |replicas, node| {
        if replicas.among(config.site_of(node)).count() < config.n { replicas.with(node) } else { replicas }
    })
}

/// Walks the ring from `range` and takes N nodes, each from one of the sites that have the fewest replicas so far.
pub(super) fn replicas_across_sites(range: Range, config: &Config) -> Tally {
    let mut replicas = Tally::default();
    for _ in 0..config.n {
        let free = range.successors(config).filter(|node| !replicas.contains(*node));
        let best = free.min_by_key(|node| replicas.among(config.site_of(*node)).count());
        replicas = best.map_or(replicas, |node| replicas.with(node));
    }
    replicas
}

impl ActiveRequest {
    /// Keeps a hint for each replica that hasn't acknowledged a write in time. Returns `false` if the coordinator
    /// should look for stand-ins instead, as in Dynamo.
    pub(super) fn keep_hints_here(&self, cx: &mut Context) -> bool {
        let applies = cx.config.like == Product::Cassandra && !cx.config.sloppy;
        if applies
            && cx.config.handoff
            && !self.again
            && let RequestKind::Write(version) = &self.work
        {
            for target in self.missing(cx.config) {
                keep_hint(target, &self.key, &Siblings::one(version.clone()), cx);
            }
        }
        applies
    }
}
