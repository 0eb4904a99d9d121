use super::Config;
use super::ring::{BITS, Peer, between};
use netsplit_sim::NodeId;
use serde::Serialize;

/// How many other nodes a node remembers.
const MAX_KNOWN: usize = 32;

#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    pub me: Peer,
    /// The successor list, starting with the paper's `successor`. Empty until the node has joined.
    pub successors: Vec<Peer>,
    /// The finger table: entry `i` is the successor of this node's identifier plus 2^i.
    pub fingers: Vec<Peer>,
    /// Other nodes that this node has heard of, whether or not they are still alive.
    pub known_nodes: Vec<NodeId>,
    /// The number of the node's latest lookup. Persisted so that a reply from before a crash never matches a
    /// new lookup.
    pub lookups: u32,
    /// Whether a wipe has taken the node off the ring, so that it joins without being told to.
    #[serde(skip)]
    pub rejoins: bool,
    /// The numbers of the keys that an example asks this node to look up.
    #[serde(skip)]
    pub asked_keys: Vec<u32>,
}

impl Disk {
    /// Creates a node's initial disk. `members` must be sorted by position on the ring.
    pub fn of(me: Peer, members: &[Peer], count: usize) -> Self {
        let mut disk = Disk {
            me,
            successors: Vec::new(),
            fingers: Vec::new(),
            known_nodes: Vec::new(),
            lookups: 0,
            rejoins: false,
            asked_keys: Vec::new(),
        };
        if !members.contains(&me) {
            // A spare node starts with a single contact on the ring.
            disk.remember(members[0]);
            return disk;
        }

        let index_at = |offset: u32| members.partition_point(|peer| peer.id < me.id.wrapping_add(offset));
        // A node that is alone is its own successor.
        let count = count.min((members.len() - 1).max(1));
        disk.successors = members.iter().cycle().skip(index_at(1)).take(count).copied().collect();
        disk.fingers = (0..BITS).map(|i| members[index_at(1 << i) % members.len()]).collect();
        for peer in [&disk.successors[..], &disk.fingers].concat() {
            disk.remember(peer);
        }
        disk
    }

    pub fn is_member(&self) -> bool {
        !self.successors.is_empty()
    }

    pub fn successor(&self) -> Peer {
        self.successors.first().copied().unwrap_or(self.me)
    }

    pub fn remember(&mut self, peer: Peer) {
        if peer.node != self.me.node
            && !self.known_nodes.contains(&peer.node)
            && self.known_nodes.len() < MAX_KNOWN
        {
            self.known_nodes.push(peer.node);
        }
    }

    /// The paper's `closest_preceding_node`: returns the finger or successor that most closely precedes `id`,
    /// skipping `unresponsive` nodes.
    pub fn closest_preceding(&self, id: u32, unresponsive: &[NodeId], config: &Config) -> Option<Peer> {
        let shortcuts = if config.fingers_only { 1 } else { self.successors.len() };
        self.fingers
            .iter()
            .chain(self.successors.iter().take(shortcuts))
            .filter(|peer| between(peer.id, self.me.id, id) && !unresponsive.contains(&peer.node))
            .max_by_key(|peer| peer.id.wrapping_sub(self.me.id))
            .copied()
    }
}
