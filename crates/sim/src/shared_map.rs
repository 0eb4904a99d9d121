//! A large sorted map in shared chunks, so that forking a world does not copy what it has gathered in hours.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use std::rc::Rc;

/// Entries per chunk, at most.
const CHUNK: usize = 128;

/// A map that is cheap to clone: only the chunk that is written to is copied. For up to some hundred entries
/// [`super::SortedMap`] is smaller and quicker.
#[derive(Clone, Debug)]
pub struct SharedMap<K, V> {
    /// Sorted, and none of them empty.
    chunks: Vec<Rc<Vec<(K, V)>>>,
    len: usize,
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap { chunks: Vec::new(), len: 0 }
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    /// The chunk in which a key is or belongs, and its place there.
    fn place(&self, key: &K) -> (usize, Result<usize, usize>) {
        let after = self.chunks.partition_point(|chunk| chunk.first().is_some_and(|(first, _)| first <= key));
        let chunk = after.saturating_sub(1);
        let place = |entries: &Rc<Vec<(K, V)>>| entries.binary_search_by(|(other, _)| other.cmp(key));
        (chunk, self.chunks.get(chunk).map_or(Err(0), place))
    }

    /// What is under `key`.
    pub fn get(&self, key: &K) -> Option<&V> {
        let (chunk, Ok(place)) = self.place(key) else { return None };
        Some(&self.chunks[chunk][place].1)
    }

    /// Whether something is under `key`.
    pub fn contains(&self, key: &K) -> bool {
        self.place(key).1.is_ok()
    }

    /// What is under `key`, to be changed.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (chunk, Ok(place)) = self.place(key) else { return None };
        Some(&mut Rc::make_mut(&mut self.chunks[chunk])[place].1)
    }

    /// Puts `value` under `key`.
    pub fn insert(&mut self, key: K, value: V) {
        match self.place(&key) {
            (chunk, Ok(place)) => Rc::make_mut(&mut self.chunks[chunk])[place].1 = value,
            (chunk, Err(place)) => self.add(chunk, place, (key, value)),
        }
    }

    /// Adds an entry in its place; a chunk that is full is parted first.
    fn add(&mut self, chunk: usize, place: usize, entry: (K, V)) {
        self.len += 1;
        let Some(entries) = self.chunks.get_mut(chunk) else { return self.chunks.push(Rc::new(vec![entry])) };
        if entries.len() < CHUNK {
            return Rc::make_mut(entries).insert(place, entry);
        }
        // Keys mostly come in order: then the full chunk stays as it is.
        let half = if place == CHUNK { CHUNK } else { CHUNK / 2 };
        let mut rest = Rc::make_mut(entries).split_off(half);
        match place.checked_sub(half) {
            Some(place) => rest.insert(place, entry),
            None => Rc::make_mut(entries).insert(place, entry),
        }
        self.chunks.insert(chunk + 1, Rc::new(rest));
    }

    /// How many entries there are.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The entries in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &(K, V)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }
}

impl<K: Ord + Copy, V: Clone + Default> SharedMap<K, V> {
    /// What is under `key`, to be changed; its default when there was nothing.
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

/// The same bytes as of any other map.
impl<K: Serialize, V: Serialize> Serialize for SharedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // The length is given: postcard writes it first.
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
        fn it_is_what_a_tree_map_is(keys in prop::collection::vec((any::<bool>(), 0_u32..2_000), 0..1_500)) {
            let (mut map, mut tree) = (SharedMap::default(), BTreeMap::new());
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
                prop_assert_eq!(postcard::to_allocvec(&map).unwrap(), postcard::to_allocvec(&tree).unwrap());
            }
        }
    }
}
