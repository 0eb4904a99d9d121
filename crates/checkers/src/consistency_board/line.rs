//! A greedy search for a total order of effects.

use super::effects::{BEGINNING, Effects, ReadSources};
use super::facts::Facts;
use super::model::Atomicity;

/// The state of the greedy search: the effects that have been placed so far.
pub(super) struct OrderSearch<'a> {
    effects: &'a Effects,
    /// The reads that each effect performs.
    reads: Vec<Vec<&'a ReadSources>>,
    /// The keys that each effect writes.
    keys: Vec<Vec<usize>>,
    /// The most recent writer of each key.
    latest: Vec<usize>,
    /// The number of reads still waiting for each write, indexed by key and then by writer.
    awaited: Vec<Vec<u32>>,
    /// A bitset of the effects placed so far.
    done: Vec<u64>,
    /// Whether transactions read from snapshots.
    snapshots: bool,
}

impl<'a> OrderSearch<'a> {
    /// Searches greedily for an order of all effects that explains every read, always taking the earliest
    /// effect that can come next. Returns `None` at a dead end, even though a valid order might exist.
    pub fn of(facts: &'a Facts) -> Option<Vec<usize>> {
        let effects = &facts.effects;
        let size = facts.effects.all.len();
        let mut line = OrderSearch {
            effects,
            reads: vec![Vec::new(); size],
            keys: vec![Vec::new(); size],
            latest: vec![BEGINNING; effects.writers.len()],
            awaited: vec![vec![0; size]; effects.writers.len()],
            done: vec![0; size.div_ceil(64)],
            snapshots: facts.rules.grain == Atomicity::Snapshots,
        };
        for read in &effects.reads {
            line.reads[read.reader].push(read);
            if let [from] = read.from[..] {
                line.awaited[read.key][from] += 1;
            }
        }
        for (key, writers) in effects.writers.iter().enumerate() {
            for writer in writers {
                line.keys[*writer].push(key);
            }
        }
        line.done[0] = 1;
        let mut left: Vec<usize> = (1..size).collect();
        let mut order = Vec::new();
        while !left.is_empty() {
            let next = left
                .iter()
                .position(|effect| facts.order.is_ready(*effect, &line.done) && line.fits(*effect))?;
            order.push(left.remove(next));
            line.take(order[order.len() - 1]);
        }
        Some(order)
    }

    /// Whether an effect can come next.
    fn fits(&self, effect: usize) -> bool {
        let reads = &self.reads[effect];
        let reads_match = reads.iter().all(|read| read.from.contains(&self.latest[read.key]));
        // Don't overwrite a value that other effects still have to read.
        let own =
            |key: usize| reads.iter().filter(|read| read.key == key && read.from.len() == 1).count() as u32;
        let free = |key: &usize| self.awaited[*key][self.latest[*key]] <= own(*key);
        reads_match && self.keys[effect].iter().all(free) && !(self.snapshots && self.must_wait(effect))
    }

    /// Returns whether a snapshot must wait because an open transaction writes one of the same keys.
    fn must_wait(&self, snapshot: usize) -> bool {
        let all = &self.effects.all;
        let is_done = |effect: usize| self.done[effect / 64] >> (effect % 64) & 1 == 1;
        !all[snapshot].commits
            && (1..all.len()).any(|commit| {
                let open = all[commit].commits && is_done(commit - 1) && !is_done(commit);
                open && self.keys[commit].iter().any(|key| self.keys[snapshot + 1].contains(key))
            })
    }

    fn take(&mut self, effect: usize) {
        self.done[effect / 64] |= 1 << (effect % 64);
        for read in &self.reads[effect] {
            if let [from] = read.from[..] {
                self.awaited[read.key][from] -= 1;
            }
        }
        self.keys[effect].iter().for_each(|key| self.latest[*key] = effect);
    }
}
