//! Anti-entropy (§4.7): replicas compare Merkle trees of the key ranges that they share, and exchange the
//! entries that differ. The trees themselves are in [`netsplit_kit::merkle`].

use super::disk::Disk;
use super::message::{Entry, Message, TreeHash};
use super::partitioning::{Range, range_of};
use super::replica::Replica;
use super::replication::is_replica;
use super::story::{self, named};
use super::{Config, Context};
use netsplit_kit::merkle::{ROOT, Tree, TreeIndex, children, is_leaf, leaf};
use netsplit_sim::{NodeId, SortedMap, narrate, ran};

impl Disk {
    /// Returns the ranges around the ring, and those between virtual nodes for which this node has a key.
    fn ranges(&self, config: &Config) -> Vec<Range> {
        let mut ranges: Vec<Range> = Range::around_the_ring(config).collect();
        for (key, _) in &self.store {
            let range = range_of(key, config);
            if !ranges.contains(&range) {
                ranges.push(range);
            }
        }
        ranges
    }

    /// Builds the Merkle tree for a key range. A node has one tree for each range that it replicates.
    pub fn tree(&self, range: Range, config: &Config) -> Tree {
        let entries = self.store.iter().filter(|(key, _)| range_of(key, config) == range);
        Tree::of(entries.map(|(key, kept)| (&**key, kept.fingerprint())))
    }
}

impl Replica {
    /// Begins a comparison: sends the roots of the trees to the next node around the ring that replicates any of the
    /// same ranges.
    pub(super) fn send_roots(&mut self, cx: &mut Context) {
        if !cx.config.anti_entropy {
            return;
        }
        let nodes = cx.config.nodes as u16;
        for _ in 1..nodes {
            self.peer = (self.peer + 1) % nodes;
            let peer = NodeId(self.peer);
            let root = |range: Range| TreeHash {
                range,
                index: ROOT,
                hash: cx.disk.tree(range, cx.config).hash(ROOT),
            };
            let hashes: Vec<_> = in_common(peer, cx).map(root).collect();
            if peer != cx.me && !hashes.is_empty() {
                ran!(cx, "send-roots", peer);
                return cx.send(peer, Message::Hashes { hashes });
            }
        }
    }
}

/// Returns the key ranges that both this node and `peer` replicate.
fn in_common(peer: NodeId, cx: &Context) -> impl Iterator<Item = Range> + use<> {
    let mut ranges = cx.disk.ranges(cx.config);
    ranges.retain(|range| is_replica(cx.me, *range, cx.config) && is_replica(peer, *range, cx.config));
    ranges.into_iter()
}

/// Compares a peer's hashes with the local ones. Equal hashes mean equal data. For each hash that differs,
/// replies with the hashes of its children or, at a leaf, with the leaf's entries.
pub(super) fn on_hashes(from: NodeId, hashes: &[TreeHash], cx: &mut Context) {
    ran!(cx, "on-hashes");
    let mut trees: SortedMap<Range, Tree> = SortedMap::default();
    let mut below = Vec::new();
    let mut leaves = Vec::new();
    for TreeHash { range, index, hash: theirs } in hashes {
        if !trees.contains(range) {
            trees.insert(*range, cx.disk.tree(*range, cx.config));
        }
        let Some(tree) = trees.get(range) else { continue };
        if tree.hash(*index) == *theirs || !is_replica(cx.me, *range, cx.config) {
            continue;
        }
        if is_leaf(*index) {
            leaves.push((*range, *index));
        } else {
            let hash_at = |index| TreeHash { range: *range, index, hash: tree.hash(index) };
            below.extend(children(*index).map(hash_at));
        }
    }
    if !below.is_empty() {
        ran!(cx, "descend" => story::DESCENDS, from, below.len() as u64 / 2);
        cx.send(from, Message::Hashes { hashes: below });
    }
    if !leaves.is_empty() {
        ran!(cx, "send-leaves");
        let entries = under(&leaves, cx);
        cx.send(from, Message::Leaves { leaves, entries, mutual: true });
    }
}

/// Merges a peer's entries for leaves whose hashes differ. If `mutual` is set, replies with this node's
/// entries for the same leaves.
pub(super) fn on_leaves(
    from: NodeId,
    leaves: Vec<(Range, TreeIndex)>,
    entries: &[Entry],
    mutual: bool,
    cx: &mut Context,
) {
    ran!(cx, "on-leaves");
    let mine = under(&leaves, cx);
    for (key, versions) in entries {
        if cx.disk.store_versions(key, versions, cx.config) {
            narrate!(cx, story::MENDED, named(key, versions), from);
        }
    }
    if mutual {
        ran!(cx, "return-leaves");
        cx.send(from, Message::Leaves { leaves, entries: mine, mutual: false });
    }
}

/// Returns this node's entries whose keys fall under `leaves`.
fn under(leaves: &[(Range, TreeIndex)], cx: &Context) -> Vec<Entry> {
    let entries = cx.disk.store.iter();
    entries.filter(|(key, _)| leaves.contains(&(range_of(key, cx.config), leaf(key)))).cloned().collect()
}
