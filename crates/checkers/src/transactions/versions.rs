//! The order in which the versions of an object came, as far as reads tell.
//!
//! Of a list, the longest read shows the order of all that is in it; what nobody read came after that, in an order that
//! nobody knows. Of a register it is known that every version came after the initial one, and that a write came after those of
//! the transactions that its own had read from, directly or through others: the opposite order would be circular information
//! flow (Adya, G1c). These orders only repeat paths that reads have made, so nothing further follows from them. What is **not**
//! inferred here: the order of two writes that no reads connect, even if one had ended before the other began.

use super::{Cases, History, Step, Writers};
use netsplit_kit::transactions::{Dependency, Edge, Graph, Phenomenon};
use std::collections::{BTreeMap, BTreeSet};

/// A version of an object: its key, and the value written last; none = the initial one.
type Version = (u32, Option<u32>);

/// Which transactions wrote the next version after each, or one of several that may have been the next; in
/// ascending order.
#[derive(Default)]
pub struct Versions(BTreeMap<Version, Vec<u32>>);

impl Versions {
    /// Every version that has a next one.
    pub fn all(&self) -> impl Iterator<Item = (Version, &[u32])> {
        self.0.iter().map(|(version, next)| (*version, next.as_slice()))
    }

    /// Who wrote the next version after this one.
    pub fn after(&self, key: u32, value: Option<u32>) -> &[u32] {
        self.0.get(&(key, value)).map_or(&[], Vec::as_slice)
    }

    /// The orders that the reads of lists show.
    pub fn of_lists(history: &History, writers: &Writers, cases: &mut Cases) -> Self {
        let mut longest: BTreeMap<u32, (u32, &[u32])> = BTreeMap::new();
        for (reader, key, seen) in history.reads() {
            let known = longest.entry(key).or_insert((reader, seen));
            let (short, long) = if seen.len() > known.1.len() { (known.1, seen) } else { (seen, known.1) };
            if !long.starts_with(short) {
                cases.between(Phenomenon::IncompatibleOrder, known.0, reader, history.key(key));
            }
            if seen.len() > known.1.len() {
                *known = (reader, seen);
            }
        }
        let mut unseen = unseen(history, writers, &longest);
        let mut versions = Versions::default();
        for key in 0..history.keys.len() as u32 {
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

    /// What can be told of registers.
    pub fn of_registers(history: &History, writers: &Writers, cases: &mut Cases) -> Self {
        let mut versions = Versions::default();
        let sources = Sources::of(history, writers);
        for number in &writers.live {
            // What it had read of each register before it wrote there, and what it left there.
            let (mut read, mut wrote) = (BTreeMap::new(), BTreeSet::new());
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
                if let Some(aborted) = writer.filter(|_| live.is_none()) {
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

/// How many transactions are looked at for the writes that come before a blind one. The rest is left to the search for an order.
const SOURCES_MAX: usize = 100;

/// Who read from whom.
struct Sources {
    /// By transaction, the others whose writes it read.
    read_from: BTreeMap<u32, BTreeSet<u32>>,
    /// By transaction and key, the value that it left there.
    left: BTreeMap<(u32, u32), u32>,
}

impl Sources {
    fn of(history: &History, writers: &Writers) -> Self {
        let mut sources = Sources { read_from: BTreeMap::new(), left: BTreeMap::new() };
        let mut flow = Graph::default();
        for (to, _, seen) in history.reads() {
            if let Some(from) = seen.last().and_then(|value| writers.live(*value)) {
                sources.read_from.entry(to).or_default().insert(from);
                flow.add_dependency(Edge { from, to, how: Dependency::WriteRead, key: String::new() });
            }
        }
        // Where information does flow in a circle, reads say nothing about the order of writes.
        if !flow.phenomena().is_empty() {
            return sources;
        }
        for (number, transaction) in (1..).zip(&history.transactions) {
            for step in &transaction.steps {
                if let Step::Write(key, value) = step {
                    sources.left.insert((number, *key), *value);
                }
            }
        }
        sources
    }

    /// The values of a key that were left by the nearest transactions from which this one has read, directly or through others.
    fn earlier_values(&self, number: u32, key: u32) -> Vec<u32> {
        let (mut met, mut next, mut values) = (vec![number], 0, Vec::new());
        while let Some(reader) = met.get(next).copied() {
            next += 1;
            if let Some(value) = self.left.get(&(reader, key)).filter(|_| reader != number) {
                values.push(*value);
                continue;
            }
            for source in self.read_from.get(&reader).into_iter().flatten().take(SOURCES_MAX - met.len()) {
                if !met.contains(source) {
                    met.push(*source);
                }
            }
        }
        values
    }
}

/// Who appended to each list what nobody read.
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
