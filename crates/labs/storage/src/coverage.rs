//! The status of a service that can fail in parts, such as keys or shards, and differently for each client.

use netsplit_kit::status_words::{outages, partition};
use netsplit_sim::{
    Description, LiveContext, Need, NodeId, NodeSet, Observation, ProtocolView, SideNote, sentences,
};

/// Lets every client ask for every part.
pub fn needs_of(clients: impl Iterator<Item = NodeId>, parts: &[u32]) -> Vec<Need> {
    clients.flat_map(|user| parts.iter().map(move |part| Need { user, part: *part })).collect()
}

/// Returns the parts that a client has among `needs`.
pub fn parts_of(needs: &[Need], client: NodeId) -> Vec<u32> {
    needs.iter().filter(|need| need.user == client).map(|need| need.part).collect()
}

/// Names the outages and the partition. The text is empty if there are none.
pub fn faults<P: ProtocolView>(world: &LiveContext<P>) -> String {
    sentences(&[&outages(world, world.ids()), &partition(world)])
}

/// Names the faults, and then `why`. Without that, the general sentence takes over.
pub fn because<P: ProtocolView>(world: &LiveContext<P>, headline: &str, why: &str) -> Description {
    let reason = if why.is_empty() { String::new() } else { sentences(&[&faults(world), why]) };
    Description::new(headline, reason)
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
