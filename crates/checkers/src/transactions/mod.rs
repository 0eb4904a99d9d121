//! Isolation judged from what clients saw: how transactions depended on each other is inferred from what they read, and
//! what that shows is held against the isolation levels.
//!
//! Source: Kyle Kingsbury and Peter Alvaro, *Elle: Inferring Isolation Anomalies from Experimental Observations*, VLDB
//! 2020. Every write must write a value of its own, so that a read tells whose it saw (*recoverability*, §3). A list to which
//! transactions append shows with each read in which order that was done (*traceability*, §4); of a register only so much of the
//! order is known as `versions` says.
//!
//! An anomaly proves that a history lacks a level, but finding none proves nothing. From repeatable read up, a history therefore
//! passes only if `order` finds an order of its transactions and `replay` confirms it.

mod events;
pub mod file;
mod inside;
mod order;
mod replay;
mod time;
mod versions;

use events::{Event, Events, Part};
use netsplit_kit::transactions::{Anomaly, Dependency, Edge, Graph, Level, Phenomenon};
use order::Outcome;
use std::collections::{BTreeMap, BTreeSet};
use versions::Versions;

/// What transactions read and write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objects {
    /// Lists, which are appended to and read whole.
    Lists,
    /// Registers, which are overwritten.
    Registers,
}

/// How a transaction ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// It took effect.
    Committed,
    /// It had no effect.
    Aborted,
    /// Nobody knows: it may have taken effect, at any time after it began.
    Unknown,
}

/// One thing that a transaction did. Keys are numbers, and values: each has one of its own, another under every key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Wrote a value, or appended it.
    Write(u32, u32),
    /// Read a list; or the value of a register, as a list with nothing else. Empty: nothing was there.
    Read(u32, Vec<u32>),
}

/// A transaction as its client saw it. It is called by its place in the history, from 1: T1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// Whose it is.
    pub process: u32,
    /// How it ended.
    pub end: End,
    /// When it began, in the order of the history.
    pub invoked: u64,
    /// When its client was told how it ended; `u64::MAX` if that was never.
    pub completed: u64,
    /// What it did, in its order; without the reads of one that did not commit.
    pub steps: Vec<Step>,
}

/// What the clients of a database did.
#[derive(Clone, Debug)]
pub struct History {
    /// What they used.
    pub objects: Objects,
    /// What keys are called.
    pub keys: Vec<String>,
    /// The transactions, in the order in which they began.
    pub transactions: Vec<Transaction>,
}

/// What a history shows.
#[derive(Debug)]
pub struct Judged<'a> {
    history: &'a History,
    writers: Writers,
    /// How its transactions depended on each other, as far as that can be told; without the order in time.
    pub graph: Graph,
    /// What went wrong: of each phenomenon one case with a shortest cycle, the most severe first.
    pub anomalies: Vec<Anomaly>,
}

/// Whether a history has an isolation level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It has: its transactions can have committed in this order. Below repeatable read, no order is needed, and none is given.
    Holds(Vec<u32>),
    /// It shows an anomaly that the level forbids, or every order has been ruled out.
    Violated,
    /// No such anomaly was found, but no order either.
    Unknown,
}

/// Finds the anomalies of a history.
pub fn judge(history: &History) -> Judged<'_> {
    let writers = Writers::of(history);
    let mut cases = Cases::default();
    writers.judge(history, &mut cases);
    for (number, transaction) in history.committed() {
        inside::judge(history, number, transaction, &mut cases);
    }
    let versions = match history.objects {
        Objects::Lists => Versions::of_lists(history, &writers, &mut cases),
        Objects::Registers => Versions::of_registers(history, &writers, &mut cases),
    };
    let graph = depend(history, &writers, &versions);
    let cycles = graph.phenomena().into_iter().chain(time::time_cycle(history, &graph));
    cycles.for_each(|anomaly| cases.add(anomaly));
    let anomalies: Vec<Anomaly> = cases.0.into_values().collect();
    Judged { history, writers, graph, anomalies }
}

impl Judged<'_> {
    /// Whether the history has this level; each search for an order is given up after `limit` steps.
    pub fn verdict(&self, level: Level, limit: u64) -> Verdict {
        if self.shows_anomaly(level) {
            return Verdict::Violated;
        }
        // An order that respects real time proves the weaker level too, and there are far fewer of those to try.
        let or_else = |stricter, snapshots| match stricter {
            Verdict::Holds(_) => stricter,
            _ => self.search(snapshots, false, limit),
        };
        match level {
            // These forbid only cycles of writes and reads, and the graph has all the edges that such a cycle needs.
            Level::ReadUncommitted | Level::ReadCommitted => Verdict::Holds(Vec::new()),
            Level::StrictSerializable => self.search(false, true, limit),
            Level::Serializable | Level::RepeatableRead => {
                or_else(self.verdict(Level::StrictSerializable, limit), false)
            }
            Level::SnapshotIsolation => or_else(self.search(true, true, limit), true),
        }
    }

    /// The strongest level that hasn't been ruled out; none if even the weakest forbids what the history shows.
    pub fn strongest(&self, limit: u64) -> Option<Level> {
        Level::ALL.into_iter().rfind(|level| self.verdict(*level, limit) != Verdict::Violated)
    }

    /// Whether one of its anomalies is forbidden at this level.
    pub fn shows_anomaly(&self, level: Level) -> bool {
        self.anomalies.iter().any(|anomaly| level.forbids(anomaly.phenomenon))
    }

    fn search(&self, snapshots: bool, real_time: bool, limit: u64) -> Verdict {
        let events = Events::of(self, snapshots);
        let order: Vec<&Event> = match order::find(&events, real_time, limit) {
            Outcome::Found(order) => order.into_iter().map(|event| &events.all[event]).collect(),
            Outcome::Impossible => return Verdict::Violated,
            Outcome::GivenUp => return Verdict::Unknown,
        };
        if !replay::explains(self.history, &order, real_time) {
            return Verdict::Unknown;
        }
        let commits = order.iter().filter(|event| event.part != Part::Snapshot);
        Verdict::Holds(commits.map(|event| event.number).collect())
    }
}

impl History {
    /// Those that took effect for sure, with their numbers.
    fn committed(&self) -> impl Iterator<Item = (u32, &Transaction)> {
        (1..).zip(&self.transactions).filter(|(_, transaction)| transaction.end == End::Committed)
    }

    /// What those read: which transaction, under which key, what.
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

/// One case of each phenomenon: a shortest one, and of those the first.
#[derive(Default)]
struct Cases(BTreeMap<Phenomenon, Anomaly>);

impl Cases {
    fn add(&mut self, anomaly: Anomaly) {
        let length = anomaly.cycle.len();
        let known = self.0.get(&anomaly.phenomenon).is_some_and(|known| known.cycle.len() <= length);
        if !known {
            self.0.insert(anomaly.phenomenon, anomaly);
        }
    }

    /// Something that shows between two transactions, or in one.
    fn between(&mut self, phenomenon: Phenomenon, from: u32, to: u32, key: &str) {
        if !self.0.contains_key(&phenomenon) {
            self.add(Anomaly::between(phenomenon, from, to, key));
        }
    }
}

/// Who wrote a value.
#[derive(Clone, Copy, Debug)]
struct Writer {
    number: u32,
    /// Whether it is what the transaction left behind, and did not replace or append to itself.
    last: bool,
    /// What the transaction had written to the same key just before.
    follows: Option<u32>,
}

/// Who wrote what.
#[derive(Debug)]
struct Writers {
    /// By value.
    by: Vec<Option<Writer>>,
    /// Those that took effect: they committed, or somebody saw what they wrote.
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

    /// The transaction that wrote a value, if it took effect.
    fn live(&self, value: u32) -> Option<u32> {
        let number = self.get(value)?.number;
        self.live.contains(&number).then_some(number)
    }

    /// What nobody may read: what was never written, is there twice, was taken back, or is not what its writer left behind.
    /// A list must also have each transaction's appends in their order.
    fn judge(&self, history: &History, cases: &mut Cases) {
        let mut met = vec![0; self.by.len()];
        for (read, (reader, key, seen)) in (1_usize..).zip(history.reads()) {
            let name = history.key(key);
            for value in seen {
                let Some(Writer { number, follows, .. }) = self.get(*value) else {
                    cases.between(Phenomenon::Unwritten, reader, reader, name);
                    continue;
                };
                if history.objects == Objects::Lists
                    && follows.is_some_and(|before| met[before as usize] != read)
                {
                    cases.between(Phenomenon::IncompatibleOrder, number, reader, name);
                }
                if std::mem::replace(&mut met[*value as usize], read) == read {
                    cases.between(Phenomenon::Duplicate, number, reader, name);
                }
                if !self.live.contains(&number) {
                    cases.between(Phenomenon::G1a, number, reader, name);
                }
            }
            // What a transaction added to its own is seen only where that is the newest.
            let newest = seen.last().and_then(|value| self.get(*value));
            if let Some(writer) = newest.filter(|writer| !writer.last && writer.number != reader) {
                cases.between(Phenomenon::G1b, writer.number, reader, name);
            }
        }
    }
}

/// About how many anti-dependencies the graph can have. If a store loses its writes, every read misses every write, and there
/// would be as many as the square of the history's length.
const MISSED_MAX: usize = 200_000;

/// The writers that began closest to a reader: so many before it and after it. The others are left to the search for an order.
fn nearest(writers: &[u32], reader: u32, count: usize) -> &[u32] {
    let middle = writers.partition_point(|writer| *writer < reader);
    &writers[middle.saturating_sub(count)..writers.len().min(middle + count)]
}

/// How the transactions depended on each other (Elle, §4.1; Adya, §3.1).
fn depend(history: &History, writers: &Writers, versions: &Versions) -> Graph {
    let mut graph = Graph::default();
    let mut depend = |from, to, how, key| {
        graph.add_dependency(Edge { from, to, how, key: history.key(key).to_owned() });
    };
    for ((key, value), next) in versions.all() {
        let Some(from) = value.and_then(|value| writers.live(value)) else { continue };
        for to in next {
            depend(from, *to, Dependency::WriteWrite, key);
        }
    }
    let count = (MISSED_MAX / 2 / history.reads().count().max(1)).max(3);
    for (reader, key, seen) in history.reads() {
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
