//! The status of a service that can fail in parts, such as keys or shards, and differently for each client.

use netsplit_kit::reach::is_responsive;
use netsplit_sim::{Fault, LiveContext, Need, NodeId, NodeSet, Observation, ProtocolView, SideNote};
use netsplit_text::t;

/// Lets every client ask for every part.
pub fn needs_of(clients: impl Iterator<Item = NodeId>, parts: &[u32]) -> Vec<Need> {
    clients.flat_map(|user| parts.iter().map(move |part| Need { user, part: *part })).collect()
}

/// Returns the parts that a client has among `needs`.
pub fn parts_of(needs: &[Need], client: NodeId) -> Vec<u32> {
    needs.iter().filter(|need| need.user == client).map(|need| need.part).collect()
}

/// Whether a node is down, paused or stalled, or the network is partitioned.
pub fn has_faults<P: ProtocolView>(world: &LiveContext<P>) -> bool {
    !world.network.cuts.is_empty() || world.ids().any(|node| !is_responsive(world, node))
}

/// Returns the reason for a headline that names nodes, and so leaves no room for the names of a partition's sides.
pub fn brief_cause(observation: &Observation) -> &'static str {
    if observation.culprits == [Fault::Partition] { t!("The network is partitioned.") } else { "" }
}

/// How many parts of the service each client can use.
pub struct Coverage {
    pub all: usize,
    clients: Vec<(NodeId, usize)>,
}

impl Coverage {
    /// `size` says for how many of `all` parts a need stands.
    pub fn new(observation: &Observation, all: usize, size: &dyn Fn(u32) -> usize) -> Self {
        let clients: NodeSet =
            observation.met.iter().chain(&observation.unmet).map(|need| need.user).collect();
        let usable =
            |client| (client, parts_of(&observation.met, client).into_iter().map(size).sum::<usize>());
        Coverage { all, clients: clients.iter().map(usable).collect() }
    }

    /// Returns the clients that can use exactly `count` parts.
    pub fn clients_with(&self, count: usize) -> NodeSet {
        self.clients.iter().filter(|(_, usable)| *usable == count).map(|(client, _)| *client).collect()
    }

    /// Returns the client that can use the fewest parts, unless every client can use them all.
    pub fn worst(&self) -> Option<(NodeId, usize)> {
        self.clients.iter().copied().filter(|(_, count)| *count < self.all).min_by_key(|(_, count)| *count)
    }

    /// Captions each side with what its worst-served client can use. A side without a client gets `unused`.
    pub fn side_notes(
        &self,
        sides: Vec<NodeSet>,
        describe: &dyn Fn(NodeId, usize) -> String,
        unused: fn(&NodeSet) -> &'static str,
    ) -> Vec<SideNote> {
        let note = |side: NodeSet| {
            let clients = self.clients.iter().copied().filter(|(client, _)| side.contains(*client));
            if let Some((client, count)) = clients.min_by_key(|(_, count)| *count) {
                SideNote::new(side, 2 * count >= self.all, describe(client, count))
            } else {
                let text = unused(&side);
                SideNote::new(side, false, text)
            }
        };
        sides.into_iter().map(note).collect()
    }
}
