//! Checks isolation levels from client observations. Dependencies between transactions are inferred from the
//! values they read, and the resulting anomalies are compared with what each level forbids.
//!
//! Source: Kyle Kingsbury and Peter Alvaro, *Elle: Inferring Isolation Anomalies from Experimental
//! Observations*, VLDB 2020. Every write must use a unique value, so that each read identifies its writer
//! (*recoverability*, §3). Each read of an append-only list reveals the order of the appends (*traceability*,
//! §4). For registers, only the partial order that `versions` infers is known.
//!
//! An anomaly proves that a history violates a level, but finding none proves nothing. For repeatable read
//! and above, a history therefore passes only if `order` finds an order of its transactions and `replay`
//! confirms it.

mod events;
pub mod file;
mod inside;
mod order;
mod replay;
mod time;
mod versions;

use crate::slices::{finish, pause, pause_sometimes};
use events::{Event, Events, Part};
use netsplit_kit::transactions::{Anomaly, Dependency, Edge, Graph, Level, Phenomenon};
use order::Outcome;
use std::collections::{BTreeMap, BTreeSet};
use versions::Versions;

/// The kind of object that transactions read and write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objects {
    /// Lists, which are appended to and read whole.
    Lists,
    /// Registers, which are overwritten.
    Registers,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The transaction took effect.
    Committed,
    /// The transaction had no effect.
    Aborted,
    /// The outcome is unknown: the transaction might have taken effect at any time after it began.
    Unknown,
}

/// A read or write in a transaction. Keys and values are interned as numbers, and the same value gets a
/// different number under each key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Writes or appends a value to a key.
    Write(u32, u32),
    /// Reads a key. A register's value is given as a one-element list, and an empty list means that the key
    /// was unset.
    Read(u32, Vec<u32>),
}

/// A transaction as its client saw it. Transactions are named T1, T2 and so on, by their position in the
/// history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub process: u32,
    pub end: End,
    /// The logical time at which the transaction began.
    pub invoked: u64,
    /// The logical time at which the client learnt the outcome, or `u64::MAX` if it never did.
    pub completed: u64,
    /// The transaction's steps, in order. Reads are omitted unless the transaction committed.
    pub steps: Vec<Step>,
}

/// The transactions that a database's clients ran.
#[derive(Clone, Debug)]
pub struct History {
    pub objects: Objects,
    /// The key names, indexed by key number.
    pub keys: Vec<String>,
    /// The transactions, in the order in which they began.
    pub transactions: Vec<Transaction>,
}

/// The result of analysing a history: its dependency graph and anomalies.
#[derive(Debug)]
pub struct Judged<'a> {
    history: &'a History,
    writers: Writers,
    /// The dependencies that could be inferred between transactions, excluding real-time order.
    pub graph: Graph,
    /// One shortest example of each phenomenon found, most severe first.
    pub anomalies: Vec<Anomaly>,
}

/// Whether a history satisfies an isolation level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The level holds, and the transactions could have committed in this order. The list is empty below
    /// repeatable read, where no order is needed.
    Holds(Vec<u32>),
    /// The history has an anomaly that the level forbids, or every order has been ruled out.
    Violated,
    /// The checker found neither a forbidden anomaly nor a valid order.
    Unknown,
}

/// Finds the anomalies of a history.
pub fn judge(history: &History) -> Judged<'_> {
    finish(judge_in_slices(history))
}

/// Does the same as [`judge`], but [pauses](crate::slices) now and then.
pub async fn judge_in_slices(history: &History) -> Judged<'_> {
    let writers = Writers::of(history);
    pause().await;
    let mut cases = Cases::default();
    writers.judge(history, &mut cases);
    for (number, transaction) in history.committed() {
        pause_sometimes(number as usize).await;
        inside::judge(history, number, transaction, &mut cases);
    }
    let versions = match history.objects {
        Objects::Lists => Versions::of_lists(history, &writers, &mut cases).await,
        Objects::Registers => Versions::of_registers(history, &writers, &mut cases).await,
    };
    let graph = dependencies(history, &writers, &versions).await;
    pause().await;
    graph.phenomena().into_iter().for_each(|anomaly| cases.add(anomaly));
    pause().await;
    if let Some(anomaly) = time::time_cycle(history, &graph).await {
        cases.add(anomaly);
    }
    let anomalies: Vec<Anomaly> = cases.0.into_values().collect();
    Judged { history, writers, graph, anomalies }
}

impl Judged<'_> {
    /// Checks whether the history satisfies `level`. Each search for an order gives up after `limit` steps.
    pub fn verdict(&self, level: Level, limit: u64) -> Verdict {
        finish(self.verdict_in_slices(level, limit))
    }

    /// Does the same as [`Judged::verdict`], but [pauses](crate::slices) now and then.
    pub async fn verdict_in_slices(&self, level: Level, limit: u64) -> Verdict {
        if self.shows_anomaly(level) {
            return Verdict::Violated;
        }
        let snapshots = level == Level::SnapshotIsolation;
        match level {
            // These levels only forbid cycles of write and read dependencies, and the graph has every edge
            // that such a cycle needs.
            Level::ReadUncommitted | Level::ReadCommitted => return Verdict::Holds(Vec::new()),
            Level::StrictSerializable => return self.search(false, true, limit).await,
            Level::Serializable | Level::RepeatableRead | Level::SnapshotIsolation => {}
        }
        // An order that respects real time also satisfies the weaker level, and there are far fewer such
        // orders to try.
        if (snapshots || !self.shows_anomaly(Level::StrictSerializable))
            && let holds @ Verdict::Holds(_) = self.search(snapshots, true, limit).await
        {
            return holds;
        }
        self.search(snapshots, false, limit).await
    }

    /// Returns the strongest level that hasn't been ruled out, or `None` if the history violates even the
    /// weakest.
    pub fn strongest(&self, limit: u64) -> Option<Level> {
        Level::ALL.into_iter().rfind(|level| self.verdict(*level, limit) != Verdict::Violated)
    }

    /// Returns whether the history has an anomaly that `level` forbids.
    pub fn shows_anomaly(&self, level: Level) -> bool {
        self.anomalies.iter().any(|anomaly| level.forbids(anomaly.phenomenon))
    }

    async fn search(&self, snapshots: bool, real_time: bool, limit: u64) -> Verdict {
        let events = Events::of(self, snapshots).await;
        let order: Vec<&Event> = match order::find(&events, real_time, limit).await {
            Outcome::Found(order) => order.into_iter().map(|event| &events.all[event]).collect(),
            Outcome::Impossible => return Verdict::Violated,
            Outcome::GivenUp => return Verdict::Unknown,
        };
        pause().await;
        if !replay::explains(self.history, &order, real_time) {
            return Verdict::Unknown;
        }
        let commits = order.iter().filter(|event| event.part != Part::Snapshot);
        Verdict::Holds(commits.map(|event| event.number).collect())
    }
}

impl History {
    /// Returns the transactions that are known to have committed, with their numbers.
    fn committed(&self) -> impl Iterator<Item = (u32, &Transaction)> {
        (1..).zip(&self.transactions).filter(|(_, transaction)| transaction.end == End::Committed)
    }

    /// Returns the reads of committed transactions as `(transaction, key, values)`.
    fn reads(&self) -> impl Iterator<Item = (u32, u32, &[u32])> {
        self.committed().flat_map(|(number, transaction)| {
            transaction.steps.iter().filter_map(move |step| match step {
                Step::Read(key, seen) => Some((number, *key, seen.as_slice())),
                Step::Write(..) => None,
            })
        })
    }

    fn key(&self, key: u32) -> &str {
        &self.keys[key as usize]
    }
}

/// One example of each phenomenon: the shortest, with ties going to the first found.
#[derive(Default)]
struct Cases(BTreeMap<Phenomenon, Anomaly>);

impl Cases {
    fn add(&mut self, anomaly: Anomaly) {
        let length = anomaly.cycle.len();
        if self.0.get(&anomaly.phenomenon).is_none_or(|best| length < best.cycle.len()) {
            self.0.insert(anomaly.phenomenon, anomaly);
        }
    }

    /// Records an anomaly between two transactions, or within one, unless the phenomenon already has an
    /// example.
    fn between(&mut self, phenomenon: Phenomenon, from: u32, to: u32, key: &str) {
        if !self.0.contains_key(&phenomenon) {
            self.add(Anomaly::between(phenomenon, from, to, key));
        }
    }
}

/// The transaction that wrote a value.
#[derive(Clone, Copy, Debug)]
struct Writer {
    number: u32,
    /// Whether the value is the transaction's final write to the key.
    last: bool,
    /// The transaction's previous write to the same key, if any.
    follows: Option<u32>,
}

/// An index from values to the transactions that wrote them.
#[derive(Debug)]
struct Writers {
    /// The writer of each value, indexed by value number.
    by: Vec<Option<Writer>>,
    /// The transactions that took effect: either they committed, or their outcome is unknown but one of their
    /// writes was read.
    live: BTreeSet<u32>,
}

impl Writers {
    fn of(history: &History) -> Self {
        let mut by: Vec<Option<Writer>> = Vec::new();
        for (number, transaction) in (1..).zip(&history.transactions) {
            let mut last = BTreeMap::new();
            for step in &transaction.steps {
                let Step::Write(key, value) = step else { continue };
                by.resize(by.len().max(*value as usize + 1), None);
                let follows = last.insert(*key, *value);
                by[*value as usize] = Some(Writer { number, last: true, follows });
                if let Some(Some(before)) = follows.map(|before| &mut by[before as usize]) {
                    before.last = false;
                }
            }
        }
        let mut writers = Writers { by, live: history.committed().map(|(number, _)| number).collect() };
        for value in history.reads().flat_map(|(_, _, seen)| seen) {
            let Some(Writer { number, .. }) = writers.get(*value) else { continue };
            if history.transactions[number as usize - 1].end == End::Unknown {
                writers.live.insert(number);
            }
        }
        writers
    }

    fn get(&self, value: u32) -> Option<Writer> {
        *self.by.get(value as usize)?
    }

    /// Returns the transaction that wrote a value, if that transaction took effect.
    fn live(&self, value: u32) -> Option<u32> {
        let number = self.get(value)?.number;
        self.live.contains(&number).then_some(number)
    }

    /// Reports reads of unwritten, duplicated, aborted or intermediate values, and lists in which a
    /// transaction's appends are out of order.
    fn judge(&self, history: &History, cases: &mut Cases) {
        let mut last_read = vec![0; self.by.len()];
        for (read, (reader, key, seen)) in (1_usize..).zip(history.reads()) {
            let name = history.key(key);
            for value in seen {
                let Some(Writer { number, follows, .. }) = self.get(*value) else {
                    cases.between(Phenomenon::Unwritten, reader, reader, name);
                    continue;
                };
                if history.objects == Objects::Lists
                    && follows.is_some_and(|before| last_read[before as usize] != read)
                {
                    cases.between(Phenomenon::IncompatibleOrder, number, reader, name);
                }
                if std::mem::replace(&mut last_read[*value as usize], read) == read {
                    cases.between(Phenomenon::Duplicate, number, reader, name);
                }
                if !self.live.contains(&number) {
                    cases.between(Phenomenon::G1a, number, reader, name);
                }
            }
            // Seeing an intermediate write is only an anomaly if it is the last value in the read.
            let newest = seen.last().and_then(|value| self.get(*value));
            if let Some(writer) = newest.filter(|writer| !writer.last && writer.number != reader) {
                cases.between(Phenomenon::G1b, writer.number, reader, name);
            }
        }
    }
}

/// The approximate maximum number of anti-dependencies in the graph. Without a limit, the number would be
/// quadratic in the history's length for a store that loses its writes, because every read misses every
/// write.
const MISSED_MAX: usize = 200_000;

/// Returns up to `count` writers on each side of `reader`, by start order. The remaining writers are left to
/// the order search.
fn nearest(writers: &[u32], reader: u32, count: usize) -> &[u32] {
    let middle = writers.partition_point(|writer| *writer < reader);
    &writers[middle.saturating_sub(count)..writers.len().min(middle + count)]
}

/// Builds the dependency graph of the transactions (Elle, §4.1; Adya, §3.1).
async fn dependencies(history: &History, writers: &Writers, versions: &Versions) -> Graph {
    let mut graph = Graph::default();
    let mut depend = |from, to, how, key| {
        graph.add_dependency(Edge { from, to, how, key: history.key(key).to_owned() });
    };
    for (round, ((key, value), next)) in versions.all().enumerate() {
        pause_sometimes(round).await;
        let Some(from) = value.and_then(|value| writers.live(value)) else { continue };
        for to in next {
            depend(from, *to, Dependency::WriteWrite, key);
        }
    }
    let count = (MISSED_MAX / 2 / history.reads().count().max(1)).max(3);
    for (round, (reader, key, seen)) in history.reads().enumerate() {
        pause_sometimes(round).await;
        let newest = seen.last().copied();
        let writer = newest.and_then(|value| writers.live(value));
        if writer == Some(reader) {
            continue;
        }
        if let Some(writer) = writer {
            depend(writer, reader, Dependency::WriteRead, key);
        }
        for to in nearest(versions.after(key, newest), reader, count) {
            depend(reader, *to, Dependency::ReadWrite, key);
        }
    }
    graph
}
