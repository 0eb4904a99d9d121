//! Infers the order of each object's versions from the values read.
//!
//! For a list, the longest read gives the order of all the values it contains. Values that were never read
//! come after those, in an unknown order.
//!
//! For a register, every version follows the initial one. A transaction's write also follows the writes of
//! the transactions it read from, directly or transitively, because the opposite order would imply circular
//! information flow (Adya, G1c). These constraints only duplicate paths formed by reads, so no further
//! constraints follow from them. If no reads connect two writes, their order is **not** inferred, even if one
//! ended before the other began.

use super::{Cases, History, Step, Writers};
use crate::slices::{pause, pause_sometimes};
use netsplit_kit::transactions::{Dependency, Edge, Graph, Phenomenon};
use std::collections::{BTreeMap, BTreeSet};

/// A version of an object: its key and the last value written, or `None` for the initial version.
type Version = (u32, Option<u32>);

/// Maps each version to a sorted list of the transactions that wrote, or might have written, the next
/// version.
#[derive(Default)]
pub struct Versions(BTreeMap<Version, Vec<u32>>);

impl Versions {
    /// Returns every version along with the writers of its successors.
    pub fn all(&self) -> impl Iterator<Item = (Version, &[u32])> {
        self.0.iter().map(|(version, next)| (*version, next.as_slice()))
    }

    /// Returns the transactions that might have written the version after the given one.
    pub fn after(&self, key: u32, value: Option<u32>) -> &[u32] {
        self.0.get(&(key, value)).map_or(&[], Vec::as_slice)
    }

    /// Infers the version order of lists.
    pub async fn of_lists(history: &History, writers: &Writers, cases: &mut Cases) -> Self {
        let mut longest: BTreeMap<u32, (u32, &[u32])> = BTreeMap::new();
        for (reader, key, seen) in history.reads() {
            let entry = longest.entry(key).or_insert((reader, seen));
            let (earlier, best) = *entry;
            if !best.starts_with(seen) && !seen.starts_with(best) {
                cases.between(Phenomenon::IncompatibleOrder, earlier, reader, history.key(key));
            }
            if seen.len() > best.len() {
                *entry = (reader, seen);
            }
        }
        pause().await;
        let mut unseen = unseen(history, writers, &longest);
        let mut versions = Versions::default();
        for key in 0..history.keys.len() as u32 {
            pause_sometimes(key as usize).await;
            let seen = longest.get(&key).map_or(&[][..], |(_, seen)| *seen);
            let mut next = unseen.remove(&key).unwrap_or_default();
            for (place, value) in seen.iter().enumerate().rev() {
                versions.0.insert((key, Some(*value)), next.clone());
                let Some(writer) = writers.get(*value) else { continue };
                if let Some(writer) = writers.live(*value) {
                    next = vec![writer];
                } else if let Some(after) = seen.get(place + 1).and_then(|value| writers.live(*value)) {
                    cases.between(Phenomenon::DirtyUpdate, writer.number, after, history.key(key));
                }
            }
            versions.0.insert((key, None), next);
        }
        versions
    }

    /// Infers a partial version order for registers.
    pub async fn of_registers(history: &History, writers: &Writers, cases: &mut Cases) -> Self {
        let mut versions = Versions::default();
        let sources = Sources::of(history, writers).await;
        for (round, number) in writers.live.iter().enumerate() {
            pause_sometimes(round).await;
            // The value that the transaction read from each register before writing to it, and the registers
            // that it wrote.
            let mut read = BTreeMap::new();
            let mut wrote = BTreeSet::new();
            for step in &history.transactions[*number as usize - 1].steps {
                match step {
                    Step::Read(key, seen) if !wrote.contains(key) => {
                        read.insert(*key, seen.last().copied());
                    }
                    Step::Read(..) => {}
                    Step::Write(key, _) => {
                        wrote.insert(*key);
                    }
                }
            }
            for key in wrote {
                let before = read.get(&key).copied().flatten();
                let writer = before.and_then(|value| writers.get(value));
                let live = before.filter(|value| writers.live(*value).is_some());
                if let (Some(aborted), None) = (writer, live) {
                    cases.between(Phenomenon::DirtyUpdate, aborted.number, *number, history.key(key));
                }
                let mut replaced = vec![live];
                if live.is_none() {
                    replaced.extend(sources.earlier_values(*number, key).into_iter().map(Some));
                }
                for value in replaced {
                    versions.0.entry((key, value)).or_default().push(*number);
                }
            }
        }
        versions
    }
}

/// The maximum number of transactions examined to find the writes that precede a blind write. The rest are
/// left to the order search.
const SOURCES_MAX: usize = 100;

/// The reads-from relation between transactions.
struct Sources {
    /// For each transaction, the transactions whose writes it read.
    read_from: BTreeMap<u32, BTreeSet<u32>>,
    /// The final value that each transaction wrote to each key.
    written: BTreeMap<(u32, u32), u32>,
}

impl Sources {
    async fn of(history: &History, writers: &Writers) -> Self {
        let mut sources = Sources { read_from: BTreeMap::new(), written: BTreeMap::new() };
        let mut flow = Graph::default();
        for (round, (to, _, seen)) in history.reads().enumerate() {
            pause_sometimes(round).await;
            if let Some(from) = seen.last().and_then(|value| writers.live(*value)) {
                sources.read_from.entry(to).or_default().insert(from);
                flow.add_dependency(Edge { from, to, how: Dependency::WriteRead, key: String::new() });
            }
        }
        // If the information flow is already circular, reads imply nothing about the order of writes.
        if !flow.phenomena().is_empty() {
            return sources;
        }
        for (number, transaction) in (1..).zip(&history.transactions) {
            pause_sometimes(number as usize).await;
            for step in &transaction.steps {
                if let Step::Write(key, value) = step {
                    sources.written.insert((number, *key), *value);
                }
            }
        }
        sources
    }

    /// Returns the values written to `key` by the nearest transactions that transaction `number` read from,
    /// directly or transitively.
    fn earlier_values(&self, number: u32, key: u32) -> Vec<u32> {
        let mut queue = vec![number];
        let mut next = 0;
        let mut values = Vec::new();
        while let Some(reader) = queue.get(next).copied() {
            next += 1;
            if reader != number
                && let Some(value) = self.written.get(&(reader, key))
            {
                values.push(*value);
                continue;
            }
            for source in self.read_from.get(&reader).into_iter().flatten().take(SOURCES_MAX - queue.len()) {
                if !queue.contains(source) {
                    queue.push(*source);
                }
            }
        }
        values
    }
}

/// Returns, for each list, the transactions that appended values that were never read.
fn unseen(
    history: &History,
    writers: &Writers,
    longest: &BTreeMap<u32, (u32, &[u32])>,
) -> BTreeMap<u32, Vec<u32>> {
    let seen: BTreeSet<u32> = longest.values().flat_map(|(_, seen)| *seen).copied().collect();
    let mut unseen: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    for number in &writers.live {
        for step in &history.transactions[*number as usize - 1].steps {
            match step {
                Step::Write(key, value) if !seen.contains(value) => {
                    unseen.entry(*key).or_default().push(*number);
                }
                _ => {}
            }
        }
    }
    unseen
}
