//! A replicated log. Entries are indexed from 1, and each records the term in which it was created.

use netsplit_sim::SharedVec;
use serde::ser::SerializeSeq;
use serde::{Serialize, Serializer};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry<C> {
    /// The term (ballot, epoch) in which a leader created the entry.
    pub term: u64,
    /// The command to apply to the state machine.
    pub command: C,
}

/// An entry, with the fingerprint of the log up to and including that entry.
#[derive(Clone, Debug)]
struct Kept<C> {
    entry: Entry<C>,
    fingerprint: u64,
}

/// A replicated log. Index 0 denotes the empty prefix and has term 0.
///
/// The log stores a fingerprint of every prefix, so that property checkers can compare two logs without
/// reading their entries. Protocols must not use the fingerprints.
///
/// A prefix can be discarded once a snapshot has replaced it. Discarded entries are retained for the property
/// checkers, but protocols must not read them.
#[derive(Clone, Debug)]
pub struct Log<C> {
    kept: SharedVec<Kept<C>>,
    base: u64,
}

impl<C: Clone + Serialize> Default for Log<C> {
    fn default() -> Self {
        Log { kept: SharedVec::new(), base: 0 }
    }
}

/// Converts a 1-based log index to a 0-based vector position.
fn place(index: u64) -> Option<usize> {
    usize::try_from(index.checked_sub(1)?).ok()
}

impl<C: Clone + Serialize> Log<C> {
    /// Returns the index of the last entry, or 0 if the log is empty.
    pub fn last_index(&self) -> u64 {
        self.kept.len() as u64
    }

    /// Returns the term of the last entry, or 0 if the log is empty.
    pub fn last_term(&self) -> u64 {
        self.kept.last().map_or(0, |kept| kept.entry.term)
    }

    /// Returns the index of the last discarded entry, or 0 if nothing has been discarded.
    pub fn last_discarded(&self) -> u64 {
        self.base
    }

    /// The entry at `index`, unless it was discarded.
    pub fn get(&self, index: u64) -> Option<&Entry<C>> {
        if index > self.base { self.recorded(index) } else { None }
    }

    /// Returns the term of the entry at `index`, or 0 for index 0. Returns `None` if `index` is past the end
    /// or before the last discarded entry.
    pub fn term(&self, index: u64) -> Option<u64> {
        match index {
            _ if index < self.base => None,
            0 => Some(0),
            _ => self.recorded(index).map(|entry| entry.term),
        }
    }

    /// Returns the entry at `index`, even if it was discarded. For property checkers only.
    pub fn recorded(&self, index: u64) -> Option<&Entry<C>> {
        self.kept.get(place(index)?).map(|kept| &kept.entry)
    }

    /// Discards the entries up to and including `index`.
    pub fn discard_to(&mut self, index: u64) {
        self.base = index.clamp(self.base, self.last_index());
    }

    /// Returns a log that contains only the discarded entries. This is the log of a node that has nothing but
    /// the snapshot of those entries.
    #[must_use]
    pub fn discarded_part(&self) -> Self {
        let mut past = self.clone();
        past.delete_from(self.base + 1);
        past
    }

    pub fn push(&mut self, entry: Entry<C>) {
        let bytes =
            postcard::to_vec(&entry).expect("an entry is plain data, which postcard can always write");
        let before = self.fingerprint(self.last_index());
        let fingerprint = twox_hash::XxHash64::oneshot(before, &bytes);
        self.kept.push(Kept { entry, fingerprint });
    }

    /// Deletes the entry at `index` and all later entries. Discarded entries are unaffected.
    pub fn delete_from(&mut self, index: u64) {
        self.kept.truncate(place(index.max(self.base + 1)).unwrap_or(0));
    }

    /// Iterates over the entries from `index` onwards, skipping discarded entries.
    pub fn from(&self, index: u64) -> impl Iterator<Item = &Entry<C>> {
        self.kept.iter_from(place(index.max(self.base + 1)).unwrap_or(0)).map(|kept| &kept.entry)
    }

    /// Returns a hash of the entries up to and including `index`, or 0 if `index` is 0 or past the end.
    pub fn fingerprint(&self, index: u64) -> u64 {
        place(index).and_then(|place| self.kept.get(place)).map_or(0, |kept| kept.fingerprint)
    }

    /// The highest index up to which both logs are the same.
    pub fn common_prefix(&self, other: &Log<C>) -> u64 {
        let same = |index| self.fingerprint(index) == other.fingerprint(index);
        let mut low = 0;
        let mut high = self.last_index().min(other.last_index());
        if same(high) {
            return high;
        }
        // The logs agree at `low` and differ at `high`.
        while high - low > 1 {
            let middle = u64::midpoint(low, high);
            if same(middle) { low = middle } else { high = middle }
        }
        low
    }
}

impl<C: Clone + Serialize> FromIterator<Entry<C>> for Log<C> {
    fn from_iter<I: IntoIterator<Item = Entry<C>>>(entries: I) -> Self {
        let mut log = Log::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }
}

impl<C: Serialize + Clone> Serialize for Log<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Pass the length explicitly, because postcard writes it before the elements.
        let mut seq = serializer.serialize_seq(Some(self.kept.len() - self.base as usize))?;
        self.from(1).try_for_each(|entry| seq.serialize_element(entry))?;
        seq.end()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log<u8> {
        terms.iter().map(|term| Entry { term: *term, command: 7 }).collect()
    }

    #[test]
    fn indexes_count_from_one() {
        let mut log = log(&[1, 1, 4]);
        assert_eq!((log.last_index(), log.last_term()), (3, 4));
        assert_eq!([0, 1, 3, 4].map(|index| log.term(index)), [Some(0), Some(1), Some(4), None]);
        log.delete_from(2);
        assert_eq!((log.last_index(), log.last_term()), (1, 1));
        assert_eq!(log.from(1).count(), 1);
        assert_eq!(log.from(2).count(), 0);
        log.delete_from(1);
        assert_eq!((log.last_index(), log.last_term(), log.fingerprint(0)), (0, 0, 0));
    }

    #[test]
    fn discarded_entries_are_visible_only_to_checkers() {
        let mut log = log(&[1, 1, 4, 4]);
        let whole = log.clone();
        log.discard_to(2);
        assert_eq!((log.last_discarded(), log.last_index()), (2, 4));
        assert_eq!([0, 1, 2, 3].map(|index| log.term(index)), [None, None, Some(1), Some(4)]);
        assert_eq!([2, 3].map(|index| log.get(index).is_some()), [false, true]);
        assert_eq!((log.from(1).count(), log.from(4).count()), (2, 1));
        let old = postcard::to_vec(&whole).unwrap();
        let new = postcard::to_vec(&log).unwrap();
        assert!(new.len() < old.len(), "it is no part of the state");
        assert_eq!(log.common_prefix(&whole), 4, "judges still compare all of it");
        assert_eq!(log.recorded(1), whole.get(1));
        let past = log.discarded_part();
        assert_eq!(
            (past.last_discarded(), past.last_index(), past.last_term(), past.from(1).count()),
            (2, 2, 1, 0)
        );
        log.delete_from(1);
        assert_eq!((log.last_index(), log.last_discarded()), (2, 2));
    }

    #[test]
    fn prefixes_are_compared_by_fingerprint() {
        let one = log(&[1, 1, 4, 4, 5]);
        let two = log(&[1, 1, 4, 6]);
        assert_eq!(one.common_prefix(&two), 3);
        assert_eq!(two.common_prefix(&one), 3);
        assert_eq!(one.common_prefix(&one), 5);
        assert_eq!(one.common_prefix(&log(&[])), 0);
        assert_eq!(one.common_prefix(&log(&[2, 1, 4])), 0, "prefixes that begin differently differ");
        let mut rewritten = one.clone();
        rewritten.delete_from(5);
        rewritten.push(Entry { term: 5, command: 7 });
        assert_eq!(rewritten.fingerprint(5), one.fingerprint(5), "equal histories have equal fingerprints");
    }
}
