//! The nodes of a run, sorted by what can happen to them.

use netsplit_sim::{GlyphShape, Health, NodeId, NodeSet, Sim, Site, System};

const SMALL_CLUSTER_MAX: usize = 9;

/// The nodes that are running when the failures begin. A spare that has never started is left out.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The single machines. Only these count when nodes crash or are cut off.
    pub servers: Vec<NodeId>,
    /// The nodes that each stand for a replicated service, such as Kafka's controller.
    pub services: Vec<NodeId>,
    pub clients: Vec<NodeId>,
    /// See [`netsplit_sim::Service::gateway`].
    pub gateway: Option<NodeId>,
    /// The sites that have a server or a service.
    pub sites: Vec<Site>,
    /// The kind of each node, such as `producer`, indexed by id.
    kinds: Vec<&'static str>,
    /// The names in actions, indexed by id.
    names: Vec<String>,
    /// The names in sentences, indexed by id.
    titles: Vec<String>,
}

impl Cluster {
    pub(crate) fn of(world: &dyn Sim) -> Self {
        let frame = world.frame();
        let running = frame.nodes.iter().filter(|node| node.health != Health::Crashed).map(|node| node.id);
        let (clients, hosts): (Vec<_>, Vec<_>) =
            running.partition(|node| frame.nodes[node.index()].is_client());
        let is_in_use = |site: &&Site| hosts.iter().any(|host| site.nodes.contains(*host));
        let system = world.service();
        let (services, servers) =
            hosts.iter().partition(|host| system.is_some_and(|it| it.is_replicated(**host)));
        Cluster {
            sites: world.sites().iter().filter(is_in_use).cloned().collect(),
            servers,
            services,
            clients,
            gateway: system.and_then(System::gateway),
            kinds: frame.nodes.iter().map(|node| node.kind).collect(),
            names: world.node_names().to_vec(),
            titles: world.node_titles(),
        }
    }

    /// Whether the runs are so slow, and the failures so many, that fewer of them are tried.
    pub(crate) fn is_large(&self) -> bool {
        self.servers.len() > SMALL_CLUSTER_MAX
    }

    /// Returns the server that leads, if exactly one does.
    pub(crate) fn leader_in(&self, world: &dyn Sim) -> Option<NodeId> {
        let mut crowned = self.servers.iter().filter(|it| world.glyph(**it).shape == GlyphShape::Crown);
        crowned.next().copied().filter(|_| crowned.next().is_none())
    }

    /// Returns the servers and the services.
    pub(crate) fn hosts(&self) -> NodeSet {
        self.servers.iter().chain(&self.services).copied().collect()
    }

    pub(crate) fn hosts_in(&self, site: &Site) -> NodeSet {
        self.hosts().iter().filter(|host| site.nodes.contains(*host)).collect()
    }

    /// Returns the clients that are lost with a site that somebody has put them in. They are spared if no other
    /// client of their kind would be left to show what the cluster can still do.
    pub(crate) fn clients_lost_with(&self, site: &Site) -> NodeSet {
        let (inside, outside): (Vec<NodeId>, Vec<NodeId>) =
            self.clients.iter().partition(|client| !site.is_built_in && site.nodes.contains(**client));
        let left: Vec<&str> = outside.iter().map(|client| self.kinds[client.index()]).collect();
        inside.into_iter().filter(|client| left.contains(&self.kinds[client.index()])).collect()
    }

    pub(crate) fn site_of(&self, node: NodeId) -> Option<&Site> {
        self.sites.iter().find(|site| site.nodes.contains(node))
    }

    /// Returns the nodes' short names, such as `n1`.
    pub fn names(&self, nodes: &NodeSet) -> Vec<String> {
        nodes.iter().map(|node| self.names[node.index()].clone()).collect()
    }

    pub(crate) fn titles(&self, nodes: &NodeSet) -> Vec<String> {
        nodes.iter().map(|node| self.titles[node.index()].clone()).collect()
    }
}
