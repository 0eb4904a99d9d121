//! One effect after the other.

use super::effects::{BEGINNING, Effects, ReadSources};
use super::facts::Facts;
use super::model::Atomicity;

/// What has taken effect so far.
pub(super) struct OrderSearch<'a> {
    effects: &'a Effects,
    /// By effect, what it reads.
    looks: Vec<Vec<&'a ReadSources>>,
    /// By effect, which keys it writes.
    keys: Vec<Vec<usize>>,
    /// Of each key who wrote it last.
    latest: Vec<usize>,
    /// Of each key, by who wrote it: how many must still read that.
    awaited: Vec<Vec<u32>>,
    /// 64 a word.
    done: Vec<u64>,
    /// Whether transactions read from snapshots.
    snapshots: bool,
}

impl<'a> OrderSearch<'a> {
    /// An order of all effects that explains what was read: whatever can come next does, the earliest on the board first. None if that leads
    /// nowhere, though another order might.
    pub fn of(facts: &'a Facts) -> Option<Vec<usize>> {
        let (effects, size) = (&facts.effects, facts.effects.all.len());
        let mut line = OrderSearch {
            effects,
            looks: vec![Vec::new(); size],
            keys: vec![Vec::new(); size],
            latest: vec![BEGINNING; effects.writers.len()],
            awaited: vec![vec![0; size]; effects.writers.len()],
            done: vec![0; size.div_ceil(64)],
            snapshots: facts.rules.grain == Atomicity::Snapshots,
        };
        for look in &effects.looks {
            line.looks[look.reader].push(look);
            if let [from] = look.from[..] {
                line.awaited[look.key][from] += 1;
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
        let looks = &self.looks[effect];
        let right = looks.iter().all(|look| look.from.contains(&self.latest[look.key]));
        // Nobody overwrites what others must still read.
        let own =
            |key: usize| looks.iter().filter(|look| look.key == key && look.from.len() == 1).count() as u32;
        let free = |key: &usize| self.awaited[*key][self.latest[*key]] <= own(*key);
        right && self.keys[effect].iter().all(free) && !(self.snapshots && self.must_wait(effect))
    }

    /// Whether a snapshot cannot be taken yet, because a transaction is open that writes the same.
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
        for look in &self.looks[effect] {
            if let [from] = look.from[..] {
                self.awaited[look.key][from] -= 1;
            }
        }
        self.keys[effect].iter().for_each(|key| self.latest[*key] = effect);
    }
}
