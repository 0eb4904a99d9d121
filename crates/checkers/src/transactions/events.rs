//! Converts transactions into events for the order search, each with its reads, writes and ordering
//! constraints.
//!
//! In a serial order, a transaction is one event. Under snapshot isolation it is two: a snapshot and a
//! commit. Transactions that write the same key must not overlap, so the snapshot writes a lock for each key
//! that the transaction writes, and the commit reads that lock. This reduces the problem to serializability
//! (Ranadeep Biswas and Constantin Enea, *On the Complexity of Checking Transactional Consistency*, 2019,
//! §4).

use super::{End, Judged, Objects, Step, Transaction};
use crate::slices::pause_sometimes;
use netsplit_kit::transactions::Dependency;
use std::collections::{BTreeMap, BTreeSet};

/// The part of a transaction that an event represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Whole,
    /// The transaction's reads.
    Snapshot,
    /// The transaction's writes.
    Commit,
}

/// A transaction, or half of one, that takes effect atomically.
pub struct Event<'a> {
    pub number: u32,
    pub transaction: &'a Transaction,
    pub part: Part,
    /// The versions that the event reads.
    pub reads: Vec<usize>,
    pub writes: Vec<Write>,
    /// The events that must precede this one; `after` lists those that must follow it.
    pub before: Vec<usize>,
    pub after: Vec<usize>,
}

/// A version that an event installs.
pub struct Write {
    pub key: usize,
    pub version: usize,
    /// Whether the event also reads the version that this write replaces.
    pub reads_first: bool,
    /// Whether the preceding version is known, so that no other write can come between the two.
    pub has_its_place: bool,
}

/// The events of the transactions that took effect, in order of invocation.
pub struct Events<'a> {
    pub all: Vec<Event<'a>>,
    /// The number of keys: the history's own keys, followed by one lock for each of them. A key's initial
    /// version has the same number as the key.
    pub keys: usize,
    /// The events that read each version.
    pub readers: Vec<Vec<usize>>,
}

impl<'a> Events<'a> {
    /// Builds the events of a history. Every read must return an initial version or some transaction's final
    /// write.
    pub async fn of(judged: &Judged<'a>, snapshots: bool) -> Self {
        let history = judged.history;
        let keys = 2 * history.keys.len();
        let readers = vec![Vec::new(); keys + judged.writers.by.len()];
        let mut events = Events { all: Vec::new(), keys, readers };
        // Reading a list reveals the position of each of its values.
        let placed: BTreeSet<u32> = match history.objects {
            Objects::Lists => history.reads().flat_map(|(_, _, seen)| seen).copied().collect(),
            Objects::Registers => BTreeSet::new(),
        };
        let mut first = vec![0; history.transactions.len() + 1];
        for number in &judged.writers.live {
            pause_sometimes(*number as usize).await;
            first[*number as usize] = events.all.len();
            let whole = events.whole(*number, &history.transactions[*number as usize - 1], &placed);
            if snapshots { events.push_halves(whole) } else { events.push(whole) }
        }
        let commit = usize::from(snapshots);
        for (round, edge) in judged.graph.edges().enumerate() {
            pause_sometimes(round).await;
            let from = first[edge.from as usize];
            let to = first[edge.to as usize];
            match edge.how {
                Dependency::ReadWrite => events.link(from, to + commit),
                _ => events.link(from + commit, to),
            }
        }
        events
    }

    /// Builds a single event from a transaction's external reads and final writes.
    fn whole(&self, number: u32, transaction: &'a Transaction, placed: &BTreeSet<u32>) -> Event<'a> {
        let version = |value: &u32| self.keys + *value as usize;
        let mut reads = BTreeMap::new();
        let mut writes = BTreeMap::<usize, Write>::new();
        for step in &transaction.steps {
            match step {
                Step::Read(key, seen) => {
                    let key = *key as usize;
                    if transaction.end == End::Committed && !writes.contains_key(&key) {
                        reads.insert(key, seen.last().map_or(key, version));
                    }
                }
                Step::Write(key, value) => {
                    let key = *key as usize;
                    let version = version(value);
                    let reads_first = reads.contains_key(&key);
                    let has_its_place = reads_first || placed.contains(value);
                    writes.entry(key).or_insert(Write { key, version, reads_first, has_its_place }).version =
                        version;
                }
            }
        }
        let reads = reads.into_values().collect();
        let writes = writes.into_values().collect();
        Event { number, transaction, part: Part::Whole, reads, writes, before: Vec::new(), after: Vec::new() }
    }

    /// Adds a transaction as a snapshot, which takes the locks, and a commit, which releases them.
    fn push_halves(&mut self, whole: Event<'a>) {
        let mut locks = Vec::new();
        let mut writes = Vec::new();
        for write in &whole.writes {
            let key = self.keys / 2 + write.key;
            let version = self.readers.len();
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
