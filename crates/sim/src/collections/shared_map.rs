//! A sorted map stored in shared chunks, so that forking a world doesn't copy hours of accumulated data.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use std::rc::Rc;

/// The maximum number of entries per chunk.
const CHUNK: usize = 128;

/// A copy-on-write map that is cheap to clone: a write copies only the affected chunk. For up to a few
/// hundred entries, [`crate::SortedMap`] is smaller and faster.
#[derive(Clone, Debug)]
pub struct SharedMap<K, V> {
    /// The chunks, sorted by key. No chunk is empty.
    chunks: Vec<Rc<Vec<(K, V)>>>,
    len: usize,
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap { chunks: Vec::new(), len: 0 }
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    /// Returns the index of the chunk where `key` belongs, and the result of a binary search within that
    /// chunk.
    fn place(&self, key: &K) -> (usize, Result<usize, usize>) {
        let after = self.chunks.partition_point(|chunk| chunk.first().is_some_and(|(first, _)| first <= key));
        let chunk = after.saturating_sub(1);
        let place = |entries: &Rc<Vec<(K, V)>>| entries.binary_search_by(|(other, _)| other.cmp(key));
        (chunk, self.chunks.get(chunk).map_or(Err(0), place))
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let (chunk, Ok(place)) = self.place(key) else { return None };
        Some(&self.chunks[chunk][place].1)
    }

    pub fn contains(&self, key: &K) -> bool {
        self.place(key).1.is_ok()
    }

    /// Returns a mutable reference to the value for `key`, copying its chunk first if the chunk is shared.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (chunk, Ok(place)) = self.place(key) else { return None };
        Some(&mut Rc::make_mut(&mut self.chunks[chunk])[place].1)
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.place(&key) {
            (chunk, Ok(place)) => Rc::make_mut(&mut self.chunks[chunk])[place].1 = value,
            (chunk, Err(place)) => self.add(chunk, place, (key, value)),
        }
    }

    /// Inserts a new entry at index `place` of a chunk, splitting the chunk first if it is full.
    fn add(&mut self, chunk: usize, place: usize, entry: (K, V)) {
        self.len += 1;
        let Some(entries) = self.chunks.get_mut(chunk) else { return self.chunks.push(Rc::new(vec![entry])) };
        if entries.len() < CHUNK {
            return Rc::make_mut(entries).insert(place, entry);
        }
        // Keys mostly arrive in ascending order, so leave the full chunk intact when appending.
        let half = if place == CHUNK { CHUNK } else { CHUNK / 2 };
        let mut rest = Rc::make_mut(entries).split_off(half);
        match place.checked_sub(half) {
            Some(place) => rest.insert(place, entry),
            None => Rc::make_mut(entries).insert(place, entry),
        }
        self.chunks.insert(chunk + 1, Rc::new(rest));
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &(K, V)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }
}

impl<K: Ord + Copy, V: Clone + Default> SharedMap<K, V> {
    /// Returns a mutable reference to the value for `key`, inserting the default if the key is absent.
    pub fn get_or_insert_default(&mut self, key: K) -> &mut V {
        if !self.contains(&key) {
            self.insert(key, V::default());
        }
        self.get_mut(&key).expect("it is there now")
    }
}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for SharedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = SharedMap::default();
        entries.into_iter().for_each(|(key, value)| map.insert(key, value));
        map
    }
}

/// Serialises to the same bytes as any other map.
impl<K: Serialize, V: Serialize> Serialize for SharedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Postcard writes the length first, so it has to be known up front.
        let mut map = serializer.serialize_map(Some(self.len))?;
        let mut entries = self.chunks.iter().flat_map(|chunk| chunk.iter());
        entries.try_for_each(|(key, value)| map.serialize_entry(key, value))?;
        map.end()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    proptest! {
        #[test]
        fn a_shared_map_and_its_forks_behave_like_a_btree_map(keys in prop::collection::vec((any::<bool>(), 0_u32..2_000), 0..1_500)) {
            let mut map = SharedMap::default();
            let mut tree = BTreeMap::new();
            let mut forks = Vec::new();
            for (counts, key) in keys {
                if counts {
                    *map.get_or_insert_default(key) += 1;
                    *tree.entry(key).or_default() += 1;
                } else {
                    map.insert(key, 7);
                    tree.insert(key, 7);
                }
                if key % 100 == 0 {
                    forks.push((map.clone(), tree.clone()));
                }
            }
            forks.push((map, tree));
            for (map, tree) in forks {
                prop_assert_eq!((map.len(), map.is_empty()), (tree.len(), tree.is_empty()));
                prop_assert!(map.iter().map(|(key, value)| (key, value)).eq(&tree));
                prop_assert!((0..2_000).all(|key| map.get(&key) == tree.get(&key)));
                prop_assert_eq!(postcard::to_vec(&map).unwrap(), postcard::to_vec(&tree).unwrap());
            }
        }
    }
}
