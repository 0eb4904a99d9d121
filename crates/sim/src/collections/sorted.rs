//! Small maps and sets backed by sorted vectors, and a single shared sort routine.
//!
//! In WebAssembly, each instantiation of a B-tree or a sort adds several KB of code. A sorted vector adds
//! almost nothing, and is just as fast for up to a few thousand entries.

use serde::{Serialize, Serializer};
use std::borrow::Borrow;

/// A map backed by a vector sorted by key. Inserting keys in ascending order only appends to the vector; any
/// other insertion shifts the later entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SortedMap<K, V>(Vec<(K, V)>);

pub type SortedSet<K> = SortedMap<K, ()>;

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap(Vec::new())
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    fn place<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        match self.0.last() {
            Some((last, _)) if last.borrow() < key => Err(self.0.len()),
            _ => self.0.binary_search_by(|(other, _)| other.borrow().cmp(key)),
        }
    }

    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        Some(&self.0[self.place(key).ok()?].1)
    }

    pub fn contains<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.place(key).is_ok()
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.place(&key) {
            Ok(place) => self.0[place].1 = value,
            Err(place) => self.0.insert(place, (key, value)),
        }
    }

    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let place = self.place(key).ok()?;
        Some(self.0.remove(place).1)
    }

    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let place = self.place(key).ok()?;
        Some(&mut self.0[place].1)
    }

    /// Retains only the entries for which `keep` returns `true`. The predicate can also modify the values.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.0.retain_mut(|(key, value)| keep(key, value));
    }
}

impl<K: Ord, V: Default> SortedMap<K, V> {
    /// Returns a mutable reference to the value for `key`, inserting the default if the key is absent.
    pub fn get_or_insert_default(&mut self, key: K) -> &mut V {
        let place = self.place(&key).unwrap_or_else(|place| {
            self.0.insert(place, (key, V::default()));
            place
        });
        &mut self.0[place].1
    }
}

impl<K, V> SortedMap<K, V> {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> std::slice::Iter<'_, (K, V)> {
        self.0.iter()
    }

    /// Iterates mutably over the values in key order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.0.iter_mut().map(|(_, value)| value)
    }
}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = &'a (K, V);
    type IntoIter = std::slice::Iter<'a, (K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = std::vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

/// Fast if the keys are already in ascending order.
impl<K: Ord> FromIterator<K> for SortedSet<K> {
    fn from_iter<I: IntoIterator<Item = K>>(keys: I) -> Self {
        let mut set = SortedSet::default();
        keys.into_iter().for_each(|key| set.insert(key, ()));
        set
    }
}

/// Fast if the keys are already in ascending order.
impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = SortedMap::default();
        entries.into_iter().for_each(|(key, value)| map.insert(key, value));
        map
    }
}

/// Serialises to the same bytes as any other map.
impl<K: Serialize, V: Serialize> Serialize for SortedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

/// Returns the indices that sort `keys` in ascending order. The sort is stable.
pub fn sorted_indices(keys: impl IntoIterator<Item = u64>) -> Vec<usize> {
    let mut keyed: Vec<(u64, usize)> = keys.into_iter().zip(0..).collect();
    keyed.sort_unstable();
    keyed.into_iter().map(|(_, place)| place).collect()
}

/// Maps a float to an integer with the same ordering. `value` must not be NaN.
pub fn float_sort_key(value: f64) -> u64 {
    let bits = (value + 0.0).to_bits();
    if bits >> 63 == 0 { bits | 1 << 63 } else { !bits }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    proptest! {
        #[test]
        fn a_sorted_map_behaves_like_a_btree_map(steps in prop::collection::vec((0_u8..3, 0_u16..20, 0_u32..9), 0..60)) {
            let mut map = SortedMap::default();
            let mut tree = BTreeMap::new();
            for (what, key, value) in steps {
                match what {
                    0 => { map.insert(key, value); tree.insert(key, value); }
                    1 => prop_assert_eq!(map.remove(&key), tree.remove(&key)),
                    _ => { *map.get_or_insert_default(key) += value; *tree.entry(key).or_default() += value; }
                }
                prop_assert_eq!((map.get(&key), map.contains(&key)), (tree.get(&key), tree.contains_key(&key)));
            }
            prop_assert_eq!((map.len(), map.is_empty()), (tree.len(), tree.is_empty()));
            prop_assert_eq!(postcard::to_vec(&map).unwrap(), postcard::to_vec(&tree).unwrap());
            prop_assert!(map.iter().map(|(key, value)| (key, value)).eq(&tree));
        }

        #[test]
        fn float_sort_keys_preserve_the_order(a in -1e9..1e9_f64, b in -1e9..1e9_f64) {
            prop_assert_eq!(a.partial_cmp(&b), Some(float_sort_key(a).cmp(&float_sort_key(b))));
        }
    }

    #[test]
    fn sorting_is_stable() {
        assert_eq!(sorted_indices([3, 1, 3, 0, 1]), [3, 1, 4, 0, 2]);
        assert_eq!(float_sort_key(0.0), float_sort_key(-0.0));
    }
}
