//! The failures that are worth trying on a cluster.

use crate::Cluster;
use crate::subsets::Subsets;
use netsplit_sim::{Input, NodeId, NodeSet, names_in_words};
use netsplit_text::t;

/// The most failures in a group. That covers every crash and split of seven servers.
const FAILURES_MAX: usize = 36;
const LARGE_CLUSTER_FAILURES_MAX: usize = 12;
/// Each split between sites has a row of its own. This many cover five sites.
const SITE_SPLITS_MAX: usize = 10;
/// A single point of failure must not be missed, so only a swarm's single crashes are sampled.
const SINGLE_CRASHES_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Some servers crash at the same time.
    Crash,
    /// A node that stands for a replicated service crashes, as if all its replicas had.
    ServiceLoss,
    /// All servers of one site crash.
    SiteLoss,
    /// The network splits between sites. A client stays with its site.
    SiteSplit,
    /// The network splits between servers, wherever they are.
    Split,
    /// Two servers can't reach each other, but both reach all other nodes.
    Link,
}

impl Kind {
    /// The kind's name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            Kind::Crash => "crash",
            Kind::ServiceLoss => "service-loss",
            Kind::SiteLoss => "site-loss",
            Kind::SiteSplit => "site-split",
            Kind::Split => "split",
            Kind::Link => "link",
        }
    }

    /// Whether clients end up on one side or the other.
    pub fn is_split(self) -> bool {
        matches!(self, Kind::SiteSplit | Kind::Split)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub kind: Kind,
    /// The nodes that crash, or those on each side of a cut. Clients aren't among them.
    pub sides: Vec<NodeSet>,
    /// What a sentence calls each of the `sides`, such as `n1 and n2` or `Dublin`.
    pub labels: Vec<String>,
    /// The failure as lines of a script, such as `kill Dublin`. They don't say where the clients are.
    pub actions: Vec<String>,
    /// The replicated services on the second side, if they are all that makes it larger than the first.
    pub tiebreaker: Option<String>,
}

impl Failure {
    fn of_servers(kind: Kind, sides: Vec<NodeSet>, cluster: &Cluster) -> Self {
        let names: Vec<_> = sides.iter().map(|side| cluster.names(side)).collect();
        let actions = match &names[..] {
            [one, other] => vec![format!("cut {} | {}", one.join(" "), other.join(" "))],
            _ => names.concat().iter().map(|name| format!("kill {name}")).collect(),
        };
        let labels = sides.iter().map(|side| names_in_words(&cluster.titles(side))).collect();
        Failure { kind, sides, labels, actions, tiebreaker: None }
    }

    /// Returns the crash of no server, which shows what happens without any failure.
    pub(crate) fn none(cluster: &Cluster) -> Self {
        Failure::of_servers(Kind::Crash, vec![NodeSet::default()], cluster)
    }

    /// Returns the one server that crashes or is cut off, or the two ends of a link. Larger failures have none.
    pub(crate) fn single_nodes(&self) -> impl Iterator<Item = NodeId> {
        let sides = match self.kind {
            Kind::Crash | Kind::Split => &self.sides[..1],
            Kind::Link => &self.sides[..],
            Kind::ServiceLoss | Kind::SiteLoss | Kind::SiteSplit => &[],
        };
        sides.iter().filter(|side| side.len() == 1).flat_map(NodeSet::iter)
    }

    /// Whether this failure hits all the servers that `other` does.
    pub(crate) fn includes(&self, other: &Failure) -> bool {
        other.sides[0].iter().all(|server| self.sides[0].contains(server))
    }

    /// Whether the failure ends all messages from one server to another that is still running.
    pub(crate) fn separates(&self, from: NodeId, to: NodeId) -> bool {
        let side_of = |node| self.sides.iter().position(|side| side.contains(node));
        match (side_of(from), side_of(to)) {
            (Some(one), Some(other)) => one != other,
            (Some(_), None) => self.sides.len() == 1,
            (None, _) => false,
        }
    }

    /// Returns the ways to place the clients in one trial, so that each client can visit each side. In each way,
    /// there is a set of clients for each side. `turn` decides which side gets the first client.
    pub(crate) fn placements(&self, cluster: &Cluster, turn: usize) -> Vec<Vec<NodeSet>> {
        let mut settled = vec![NodeSet::default(); self.sides.len()];
        if self.kind == Kind::SiteLoss {
            let site = self.sides[0].iter().find_map(|host| cluster.site_of(host));
            return vec![vec![site.map_or_default(|site| cluster.clients_lost_with(site))]];
        }
        if !self.kind.is_split() {
            return vec![settled];
        }
        let mut roaming = Vec::new();
        for client in cluster.clients.iter().copied() {
            match self.home_of(client, cluster) {
                Some(side) => settled[side].insert(client),
                None => roaming.push(client),
            }
        }
        let ways = if roaming.is_empty() { 1 } else { self.sides.len() };
        let place = |turn: usize| {
            let mut sides = settled.clone();
            for (nth, client) in roaming.iter().enumerate() {
                sides[(nth + turn) % self.sides.len()].insert(*client);
            }
            sides
        };
        (turn..turn + ways).map(place).collect()
    }

    /// Returns the side on which a client stays: the one with its whole site, or else the one with the gateway.
    fn home_of(&self, client: NodeId, cluster: &Cluster) -> Option<usize> {
        let side_with =
            |nodes: NodeSet| self.sides.iter().position(|side| nodes.iter().all(|node| side.contains(node)));
        let with_site = cluster.site_of(client).and_then(|site| side_with(cluster.hosts_in(site)));
        with_site.or_else(|| side_with(vec![cluster.gateway?].into()))
    }

    /// Returns the inputs that cause the failure, with these `clients` on each side, or in the site that is lost.
    pub(crate) fn inputs(&self, clients: &[NodeSet]) -> Vec<Input> {
        if let [victims] = &self.sides[..] {
            return victims.iter().chain(clients[0].iter()).map(Input::Crash).collect();
        }
        let sides =
            self.sides.iter().zip(clients).map(|(servers, clients)| servers.iter().chain(clients.iter()));
        vec![Input::Cut { sides: sides.map(Iterator::collect).collect(), one_way: false }]
    }

    /// Returns the inputs that end the failure.
    pub(crate) fn repair(&self) -> Vec<Input> {
        match &self.sides[..] {
            [victims] => victims.iter().map(Input::Restart).collect(),
            _ => vec![Input::HealAll],
        }
    }

    /// Names the failure below its section's heading.
    pub(crate) fn label(&self) -> String {
        match self.kind {
            Kind::Crash | Kind::ServiceLoss | Kind::SiteLoss | Kind::Split => self.labels[0].clone(),
            Kind::SiteSplit => self.labels.join(" | "),
            Kind::Link => t!("{one} and {other}", one = &self.labels[0], other = &self.labels[1]),
        }
    }
}

/// Failures of one kind and one size, such as the crashes of two servers.
#[derive(Clone, Debug)]
pub struct Group {
    pub kind: Kind,
    /// How many servers or sites crash, or are on the smaller side.
    pub size: usize,
    pub failures: Vec<Failure>,
    /// Whether the group has further failures, which are too many to try.
    pub is_sample: bool,
    /// Whether some failures are left out, because a part of each is already known to stop the service.
    pub is_pruned: bool,
}

impl Group {
    /// Returns the groups in the order of the table.
    pub(crate) fn all(cluster: &Cluster) -> Vec<Group> {
        let count = cluster.servers.len();
        let most = if cluster.is_large() { LARGE_CLUSTER_FAILURES_MAX } else { FAILURES_MAX };
        let servers = |subset: &[usize]| subset.iter().map(|nth| cluster.servers[*nth]).collect::<NodeSet>();
        let mut groups = Vec::new();
        // That nothing works without any server is only worth a row if there is just one.
        let most_crashes = if count > 1 { count - 1 } else { count };
        for size in sizes(cluster, most_crashes) {
            let subsets = Subsets::of_size(size, count, if size == 1 { SINGLE_CRASHES_MAX } else { most });
            groups.push(Group::of(Kind::Crash, size, &subsets, |victims| {
                Failure::of_servers(Kind::Crash, vec![servers(victims)], cluster)
            }));
        }
        let services = Subsets::of_size(1, cluster.services.len(), FAILURES_MAX);
        groups.push(Group::of(Kind::ServiceLoss, 1, &services, |lost| {
            Failure::of_servers(Kind::ServiceLoss, vec![vec![cluster.services[lost[0]]].into()], cluster)
        }));
        groups.extend(Group::of_sites(cluster));
        for size in sizes(cluster, count / 2) {
            // The services stay with the others, so it matters which of two equal halves is cut off.
            let subsets = if cluster.services.is_empty() {
                Subsets::smaller_sides(size, count, most)
            } else {
                Subsets::of_size(size, count, most)
            };
            groups.push(Group::of(Kind::Split, size, &subsets, |side| {
                let side = servers(side);
                let others = cluster.hosts().iter().filter(|host| !side.contains(*host)).collect();
                let services = names_in_words(&cluster.titles(&cluster.services.clone().into()));
                let tiebreaker = (2 * size == count && !services.is_empty()).then_some(services);
                Failure { tiebreaker, ..Failure::of_servers(Kind::Split, vec![side, others], cluster) }
            }));
        }
        let hosts: Vec<NodeId> = cluster.hosts().iter().collect();
        groups.push(Group::of(Kind::Link, 1, &Subsets::of_size(2, hosts.len(), most), |ends| {
            let sides = ends.iter().map(|end| vec![hosts[*end]].into()).collect();
            Failure::of_servers(Kind::Link, sides, cluster)
        }));
        groups.retain(|group| !group.failures.is_empty());
        groups
    }

    fn of_sites(cluster: &Cluster) -> Vec<Group> {
        let places = Place::all(cluster);
        let count = places.len();
        let losses = Subsets::of_size(1, cluster.sites.len(), FAILURES_MAX);
        let mut groups = vec![Group::of(Kind::SiteLoss, 1, &losses, |lost| {
            let Place { servers, label, in_action } = places[lost[0]].clone();
            let actions = vec![format!("kill {in_action}")];
            Failure {
                kind: Kind::SiteLoss,
                sides: vec![servers],
                labels: vec![label],
                actions,
                tiebreaker: None,
            }
        })];
        for size in 1..=count / 2 {
            let subsets = Subsets::smaller_sides(size, count, SITE_SPLITS_MAX);
            groups.push(Group::of(Kind::SiteSplit, size, &subsets, |side| {
                let [mut one, mut other] =
                    [side, &complement(side, count)].map(|side| Place::union(side, &places));
                // The second side never has fewer places, so only a tie between them needs a look at their servers.
                let is_first_larger = 2 * size == count && one.servers.len() > other.servers.len();
                let larger = if is_first_larger { &mut one } else { &mut other };
                larger.add_services_without_site(cluster);
                Failure {
                    kind: Kind::SiteSplit,
                    actions: vec![format!("cut {} | {}", one.in_action, other.in_action)],
                    sides: vec![one.servers, other.servers],
                    labels: vec![one.label, other.label],
                    tiebreaker: None,
                }
            }));
        }
        groups
    }

    fn of(kind: Kind, size: usize, subsets: &Subsets, failure: impl Fn(&[usize]) -> Failure) -> Self {
        let failures = subsets.chosen.iter().map(|subset| failure(subset)).collect();
        Group { kind, size, failures, is_sample: subsets.is_sample, is_pruned: false }
    }
}

/// The servers of one or more sites, or those that are in no site.
#[derive(Clone)]
struct Place {
    servers: NodeSet,
    label: String,
    in_action: String,
}

impl Place {
    /// Returns the sites, and then one place for all other servers if there are any.
    fn all(cluster: &Cluster) -> Vec<Place> {
        let mut places = Vec::new();
        for site in &cluster.sites {
            places.push(Place {
                servers: cluster.hosts_in(site),
                label: site.title.clone(),
                in_action: site.name.clone(),
            });
        }
        let servers: NodeSet =
            cluster.servers.iter().copied().filter(|it| cluster.site_of(*it).is_none()).collect();
        if !servers.is_empty() {
            let label = names_in_words(&cluster.titles(&servers));
            places.push(Place { label, in_action: cluster.names(&servers).join(" "), servers });
        }
        places
    }

    /// A replicated service is spread over the sites, so the larger side is likely to have its majority.
    fn add_services_without_site(&mut self, cluster: &Cluster) {
        let services: NodeSet =
            cluster.services.iter().copied().filter(|it| cluster.site_of(*it).is_none()).collect();
        self.servers = self.servers.iter().chain(services.iter()).collect();
        for name in cluster.names(&services) {
            self.in_action += &format!(" {name}");
        }
    }

    fn union(members: &[usize], places: &[Place]) -> Place {
        let members = || members.iter().map(|nth| &places[*nth]);
        Place {
            servers: members().flat_map(|place| place.servers.iter()).collect(),
            label: names_in_words(&members().map(|place| place.label.clone()).collect::<Vec<_>>()),
            in_action: members().map(|place| place.in_action.as_str()).collect::<Vec<_>>().join(" "),
        }
    }
}

fn complement(subset: &[usize], count: usize) -> Vec<usize> {
    (0..count).filter(|member| subset.binary_search(member).is_err()).collect()
}

/// Returns the numbers of servers to try, up to `largest`. A large cluster gets the first few, and those around a
/// third and a half, where most protocols reach their limit.
fn sizes(cluster: &Cluster, largest: usize) -> impl Iterator<Item = usize> {
    let tolerated = [3, 2].map(|share| cluster.servers.len().saturating_sub(1) / share);
    (1..=largest).filter(move |size| {
        let is_at_limit = tolerated.contains(size) || tolerated.contains(&(size - 1));
        !cluster.is_large() || *size <= 3 || *size == largest || is_at_limit
    })
}
