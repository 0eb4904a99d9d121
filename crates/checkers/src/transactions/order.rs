//! Searches for an order of events that explains every read.
//!
//! An event can come next if all its predecessors have happened and it overwrites no version that still has
//! to be read. So only the set of events taken matters, not their order, and a set that led to a dead end
//! isn't tried again (Biswas and Enea 2019, §4.1). Most events can't block any other and are taken
//! immediately. Only blind writes require a choice.

use super::events::{Event, Events, Write};
use crate::slices::{pause_if, pause_sometimes};
use crate::visited::Bits;
use std::collections::BTreeSet;

pub enum Outcome {
    /// The events in an order that explains every read.
    Found(Vec<usize>),
    /// No order explains every read.
    Impossible,
    /// The search ran out of steps.
    GivenUp,
}

/// Searches for an order, giving up after roughly `limit` steps. With `real_time`, a transaction that ended
/// before another began must come first.
pub async fn find(events: &Events<'_>, real_time: bool, limit: u64) -> Outcome {
    let mut search = Search::new(events, real_time, limit).await;
    let mut dead_ends: BTreeSet<Bits> = BTreeSet::new();
    search.settle().await;
    // For each choice point: the number of events taken before it, and the first event not yet tried there.
    let mut choices = vec![(search.taken.len(), 0)];
    while search.taken.len() < events.all.len() {
        search.pause_if_due().await;
        if search.steps > limit {
            return Outcome::GivenUp;
        }
        let Some((taken, untried)) = choices.last_mut() else { return Outcome::Impossible };
        search.go_back_to(*taken);
        let Some(event) = search.next(*untried) else {
            // Recording a dead end takes memory, so charge extra steps to make the limit bound memory use
            // too.
            search.steps += STEPS_PER_DEAD_END + events.all.len() as u64 / 16;
            dead_ends.insert(search.done.clone());
            choices.pop();
            continue;
        };
        *untried = event + 1;
        search.take(event);
        if events.all[event].writes.iter().any(|write| search.deadlocks(write)) {
            continue;
        }
        search.settle().await;
        if !dead_ends.contains(&search.done) {
            choices.push((search.taken.len(), 0));
        }
    }
    Outcome::Found(search.taken)
}

/// The maximum number of events examined for a deadlock. Missing a deadlock only makes the search slower.
const DEADLOCK_REACH: usize = 300;
const STEPS_BETWEEN_PAUSES: u64 = 20_000;
const STEPS_PER_EVENT: u64 = 40;
const STEPS_PER_DEAD_END: u64 = 100;

struct Search<'a> {
    events: &'a Events<'a>,
    real_time: bool,
    steps: u64,
    limit: u64,
    /// The number of steps at the latest pause.
    paused_at: u64,
    /// The events taken so far, in order. `done` holds the same events as a set.
    taken: Vec<usize>,
    done: Bits,
    /// The number of predecessors that each event still waits for. `ready` holds the events with none left.
    waits: Vec<usize>,
    ready: BTreeSet<usize>,
    /// The versions of each key so far, ending with the current one.
    versions: Vec<Vec<usize>>,
    /// How many events must still read each version.
    awaited: Vec<usize>,
    /// The remaining events, ordered by their transaction's end time. `writers_left` holds, for each key, the
    /// remaining events that write it.
    left: BTreeSet<(u64, usize)>,
    writers_left: Vec<BTreeSet<(u64, usize)>>,
}

impl<'a> Search<'a> {
    async fn new(events: &'a Events<'a>, real_time: bool, limit: u64) -> Self {
        let mut search = Search {
            events,
            real_time,
            steps: 0,
            limit,
            paused_at: 0,
            taken: Vec::new(),
            done: Bits::default(),
            waits: events.all.iter().map(|event| event.before.len()).collect(),
            ready: BTreeSet::new(),
            versions: (0..events.keys).map(|key| vec![key]).collect(),
            awaited: vec![0; events.readers.len()],
            left: BTreeSet::new(),
            writers_left: vec![BTreeSet::new(); events.keys],
        };
        for event in 0..events.all.len() {
            pause_sometimes(event).await;
            search.expect(event);
        }
        search
    }

    fn pause_if_due(&mut self) -> impl Future<Output = ()> + use<> {
        let is_due = self.steps >= self.paused_at + STEPS_BETWEEN_PAUSES;
        if is_due {
            self.paused_at = self.steps;
        }
        pause_if(is_due)
    }

    /// Marks an event as pending.
    fn expect(&mut self, event: usize) {
        let Event { transaction, reads, writes, .. } = &self.events.all[event];
        if self.waits[event] == 0 {
            self.ready.insert(event);
        }
        self.left.insert((transaction.completed, event));
        for version in reads {
            self.awaited[*version] += 1;
        }
        for write in writes {
            self.writers_left[write.key].insert((transaction.completed, event));
        }
    }

    fn take(&mut self, event: usize) {
        let Event { transaction, reads, writes, after, .. } = &self.events.all[event];
        self.steps += STEPS_PER_EVENT + after.len() as u64;
        self.taken.push(event);
        self.done.insert(event);
        self.ready.remove(&event);
        self.left.remove(&(transaction.completed, event));
        for version in reads {
            self.awaited[*version] -= 1;
        }
        for write in writes {
            self.writers_left[write.key].remove(&(transaction.completed, event));
            self.versions[write.key].push(write.version);
        }
        for later in after {
            self.waits[*later] -= 1;
            if self.waits[*later] == 0 {
                self.ready.insert(*later);
            }
        }
    }

    /// Undoes all but the first `taken` events.
    fn go_back_to(&mut self, taken: usize) {
        for event in self.taken.split_off(taken).into_iter().rev() {
            let Event { writes, after, .. } = &self.events.all[event];
            for later in after {
                self.waits[*later] += 1;
                self.ready.remove(later);
            }
            for write in writes {
                self.versions[write.key].pop();
            }
            self.done.remove(event);
            self.expect(event);
        }
    }

    fn current(&self, key: usize) -> usize {
        *self.versions[key].last().expect("the initial version stays")
    }

    /// Returns whether real time forces any of `others` to precede `event`.
    fn any_ended_before(&self, others: &BTreeSet<(u64, usize)>, event: usize) -> bool {
        let began = self.events.all[event].transaction.invoked;
        self.real_time && others.first().is_some_and(|(ended, _)| *ended < began)
    }

    /// Returns the first event at index `from` or later that can come next.
    fn next(&mut self, from: usize) -> Option<usize> {
        for event in self.ready.range(from..) {
            self.steps += 1;
            if self.any_ended_before(&self.left, *event) {
                break;
            }
            let free =
                |write: &Write| self.awaited[self.current(write.key)] == usize::from(write.reads_first);
            if self.events.all[*event].writes.iter().all(free) {
                return Some(*event);
            }
        }
        None
    }

    /// Takes every event that can come next and can't block any other event.
    async fn settle(&mut self) {
        loop {
            let taken = self.taken.len();
            let mut from = 0;
            while let Some(event) = self.next(from) {
                let harmless = |write: &Write| {
                    write.has_its_place
                        || self.awaited[write.version] == 0
                        || self.writers_left[write.key].len() == 1
                };
                if self.events.all[event].writes.iter().all(harmless) {
                    self.take(event);
                }
                from = event + 1;
                self.pause_if_due().await;
            }
            if self.taken.len() == taken || self.steps > self.limit {
                return;
            }
        }
    }

    /// Returns whether a reader of this new version waits for another write to the same key, which in turn
    /// has to wait for that reader.
    fn deadlocks(&mut self, write: &Write) -> bool {
        let Events { all, readers, .. } = self.events;
        let rivals = &self.writers_left[write.key];
        let mut open: Vec<usize> = readers[write.version].iter().copied().take(DEADLOCK_REACH).collect();
        let mut visited = BTreeSet::new();
        let mut next = 0;
        while !rivals.is_empty() && next < open.len().min(DEADLOCK_REACH) {
            let event = open[next];
            next += 1;
            if self.any_ended_before(rivals, event) {
                return true;
            }
            let reading = all[event].writes.iter().flat_map(|write| &readers[self.current(write.key)]);
            let awaited: Vec<usize> =
                all[event].before.iter().chain(reading).copied().take(DEADLOCK_REACH).collect();
            self.steps += awaited.len() as u64;
            for other in awaited.into_iter().filter(|other| *other != event && !self.done.contains(*other)) {
                if rivals.contains(&(all[other].transaction.completed, other)) {
                    return true;
                }
                if visited.insert(other) {
                    open.push(other);
                }
            }
        }
        false
    }
}
