//! Merkle trees over a range of keys. By comparing their trees from the root down, two nodes can find the
//! keys that differ while exchanging very little data.
//!
//! Sources: Ralph Merkle, *A Digital Signature Based on a Conventional Encryption Function*, 1987; DeCandia
//! et al., *Dynamo*, 2007, §4.7.

use twox_hash::XxHash64;

/// The number of levels below the root.
pub const DEPTH: u32 = 3;
const LEAVES: usize = 1 << DEPTH;

/// The index of a tree node. The root is 1, and the children of `i` are `2i` and `2i + 1`.
pub type TreeIndex = u8;

pub const ROOT: TreeIndex = 1;

/// A tree of hashes. An empty subtree has hash 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tree([u64; 2 * LEAVES]);

/// Returns the leaf that covers `key`.
pub fn leaf(key: &str) -> TreeIndex {
    (LEAVES as u64 + (XxHash64::oneshot(0, key.as_bytes()) >> (64 - DEPTH))) as TreeIndex
}

pub fn is_leaf(place: TreeIndex) -> bool {
    usize::from(place) >= LEAVES
}

pub fn children(place: TreeIndex) -> [TreeIndex; 2] {
    [2 * place, 2 * place + 1]
}

/// Returns the depth of a tree node, where the root has depth 0.
pub fn level(place: TreeIndex) -> u32 {
    place.max(1).ilog2()
}

impl Tree {
    /// Builds a tree from entries that each pair a key with the fingerprint of its value.
    pub fn of<'a>(entries: impl IntoIterator<Item = (&'a str, u64)>) -> Self {
        let mut hashes = [0_u64; 2 * LEAVES];
        for (key, fingerprint) in entries {
            let hash = &mut hashes[usize::from(leaf(key))];
            // Sum the hashes, so that the order of the entries doesn't matter.
            *hash = hash.wrapping_add(XxHash64::oneshot(fingerprint, key.as_bytes()));
        }
        for place in (1..LEAVES).rev() {
            let left = hashes[2 * place];
            let right = hashes[2 * place + 1];
            hashes[place] = if left | right == 0 { 0 } else { XxHash64::oneshot(left, &right.to_le_bytes()) };
        }
        Tree(hashes)
    }

    /// Returns the hash of a tree node, or 0 if `place` is out of range.
    pub fn hash(&self, place: TreeIndex) -> u64 {
        self.0.get(usize::from(place)).copied().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_key_changes_only_the_hashes_on_its_path_to_the_root() {
        let keys = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"];
        let tree = |changed: &str| Tree::of(keys.map(|key| (key, if key == changed { 2 } else { 1 })));
        let usual = tree("");
        for key in keys {
            let differs =
                (ROOT..2 * LEAVES as TreeIndex).filter(|place| usual.hash(*place) != tree(key).hash(*place));
            let way: Vec<TreeIndex> = (0..=DEPTH).rev().map(|up| leaf(key) >> up).collect();
            assert_eq!(differs.collect::<Vec<_>>(), way, "{key}");
        }
        let used = keys.map(leaf).into_iter().collect::<std::collections::BTreeSet<_>>();
        assert!(
            used.len() > 4 && used.iter().all(|place| is_leaf(*place) && level(*place) == DEPTH),
            "{used:?}"
        );
        assert_eq!(Tree::of(keys.into_iter().rev().map(|key| (key, 1))), usual);
        assert_eq!(Tree::of([]).hash(ROOT), 0);
    }
}
