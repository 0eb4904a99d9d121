//! Transactions as events to be put in order: what each reads and writes, and which others it has to wait for.
//!
//! In a serial order, a transaction is one event. Under snapshot isolation it is two, its snapshot and its commit. Two
//! transactions that write the same key must not overlap there, so the snapshot writes a lock for each such key, and the commit
//! reads it. That turns the question into one of serializability (Ranadeep Biswas and Constantin Enea, *On the Complexity of
//! Checking Transactional Consistency*, 2019, §4).

use super::{End, Judged, Objects, Step, Transaction};
use netsplit_kit::transactions::Dependency;
use std::collections::{BTreeMap, BTreeSet};

/// Which part of its transaction an event is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// All of it.
    Whole,
    /// Its reads.
    Snapshot,
    /// Its writes.
    Commit,
}

/// Something that happens at one instant.
pub struct Event<'a> {
    /// The number of its transaction.
    pub number: u32,
    pub transaction: &'a Transaction,
    pub part: Part,
    /// The versions that it reads.
    pub reads: Vec<usize>,
    pub writes: Vec<Write>,
    /// The events that must come before it, and those that must come after it.
    pub before: Vec<usize>,
    pub after: Vec<usize>,
}

/// A version that an event leaves behind.
pub struct Write {
    pub key: usize,
    pub version: usize,
    /// Whether the same event reads the version that this one replaces.
    pub reads_first: bool,
    /// Whether it is known which version this one follows, so that no other write can get in between.
    pub has_its_place: bool,
}

/// The events of the transactions that took effect, in the order in which those began.
pub struct Events<'a> {
    pub all: Vec<Event<'a>>,
    /// The number of keys: those of the history, then a lock for each. The initial version of a key has the key's number.
    pub keys: usize,
    /// The events that read each version.
    pub readers: Vec<Vec<usize>>,
}

impl<'a> Events<'a> {
    /// The events of a history in which every read returns what some transaction left behind.
    pub fn of(judged: &Judged<'a>, snapshots: bool) -> Self {
        let history = judged.history;
        let keys = 2 * history.keys.len();
        let readers = vec![Vec::new(); keys + judged.writers.by.len()];
        let mut events = Events { all: Vec::new(), keys, readers };
        // A read of a list shows where each of its values belongs.
        let lists = history.reads().filter(|_| history.objects == Objects::Lists);
        let placed: BTreeSet<u32> = lists.flat_map(|(_, _, seen)| seen).copied().collect();
        let mut first = vec![0; history.transactions.len() + 1];
        for number in &judged.writers.live {
            first[*number as usize] = events.all.len();
            let whole = events.whole(*number, &history.transactions[*number as usize - 1], &placed);
            if snapshots { events.push_halves(whole) } else { events.push(whole) }
        }
        let commit = usize::from(snapshots);
        for edge in judged.graph.edges() {
            let (from, to) = (first[edge.from as usize], first[edge.to as usize]);
            match edge.how {
                Dependency::ReadWrite => events.link(from, to + commit),
                _ => events.link(from + commit, to),
            }
        }
        events
    }

    /// What a transaction reads of others, and what it leaves behind.
    fn whole(&self, number: u32, transaction: &'a Transaction, placed: &BTreeSet<u32>) -> Event<'a> {
        let version = |value: &u32| self.keys + *value as usize;
        let (mut reads, mut writes) = (BTreeMap::new(), BTreeMap::<usize, Write>::new());
        for step in &transaction.steps {
            match step {
                Step::Read(key, seen) => {
                    let key = *key as usize;
                    if transaction.end == End::Committed && !writes.contains_key(&key) {
                        reads.insert(key, seen.last().map_or(key, version));
                    }
                }
                Step::Write(key, value) => {
                    let (key, version) = (*key as usize, version(value));
                    let reads_first = reads.contains_key(&key);
                    let has_its_place = reads_first || placed.contains(value);
                    writes.entry(key).or_insert(Write { key, version, reads_first, has_its_place }).version =
                        version;
                }
            }
        }
        let (reads, writes) = (reads.into_values().collect(), writes.into_values().collect());
        Event { number, transaction, part: Part::Whole, reads, writes, before: Vec::new(), after: Vec::new() }
    }

    /// Adds a transaction as a snapshot, which takes the locks, and a commit, which releases them.
    fn push_halves(&mut self, whole: Event<'a>) {
        let (mut locks, mut writes) = (Vec::new(), Vec::new());
        for write in &whole.writes {
            let (key, version) = (self.keys / 2 + write.key, self.readers.len());
            self.readers.push(Vec::new());
            locks.push(Write { key, version, reads_first: false, ..*write });
            writes.push(Write { reads_first: false, has_its_place: true, ..*write });
        }
        let reads = locks.iter().map(|lock| lock.version).collect();
        let commit =
            Event { part: Part::Commit, reads, writes, before: Vec::new(), after: Vec::new(), ..whole };
        let snapshot = self.all.len();
        self.push(Event { part: Part::Snapshot, writes: locks, ..whole });
        self.push(commit);
        self.link(snapshot, snapshot + 1);
    }

    fn push(&mut self, event: Event<'a>) {
        for version in &event.reads {
            self.readers[*version].push(self.all.len());
        }
        self.all.push(event);
    }

    fn link(&mut self, earlier: usize, later: usize) {
        self.all[earlier].after.push(later);
        self.all[later].before.push(earlier);
    }
}
