//! Checks a history for sequential consistency: there must be a total order of all operations that respects
//! each process's program order and explains every result (Leslie Lamport, *How to Make a Multiprocessor
//! Computer That Correctly Executes Multiprocess Programs*, 1979). Real time is ignored.
//!
//! Sequential consistency isn't local, so keys can't be checked separately. A linearizable history passes
//! immediately. Otherwise the checker searches the possible orders, never visiting a configuration twice.
//!
//! A read-only operation (a read, a failed compare-and-set, a dequeue from an empty queue) is placed as soon
//! as its result matches, which never rules out a valid order. A write of the current value isn't placed
//! eagerly, because it might be needed later. An operation with an unknown outcome follows the earlier
//! operations of its process, but no operation has to follow it.

use super::clients::effect_times;
use super::history::{History, Op};
use super::linearizability::{self, Judged};
use super::visited::{Bits, Configuration, SeenConfigurations};
use netsplit_kit::model::State;
use netsplit_sim::{SortedMap, float_sort_key, sorted_indices};

/// Checks a whole history, all keys together, giving up after `limit` configurations. If the history isn't
/// sequentially consistent, `prefix` is the longest order found and `unplaced` holds the next operation of
/// each process.
pub fn judge(history: &History, limit: u64) -> Judged {
    linearized(history, limit).unwrap_or_else(|| Search::new(history).run(limit))
}

/// If every key has a linearization, merges those linearizations into one order (Herlihy and Wing 1990,
/// Theorem 1).
fn linearized(history: &History, limit: u64) -> Option<Judged> {
    let mut places = Vec::new();
    let mut instants = Vec::new();
    for judged in linearizability::judge(history, limit) {
        let Judged::Linearizable(order) = judged else { return None };
        let spans: Vec<_> = order
            .iter()
            .map(|place| &history.operations[*place])
            .map(|op| (op.invoked, op.completed))
            .collect();
        instants.extend(effect_times(&spans).into_iter().map(float_sort_key));
        places.extend(order);
    }
    Some(Judged::Linearizable(sorted_indices(instants).into_iter().map(|i| places[i]).collect()))
}

/// A process's completed operations in program order, and the number of those operations that have been
/// placed.
#[derive(Default)]
struct Process {
    must: Vec<usize>,
    done: usize,
}

/// An operation with an unknown outcome. It must follow the first `after` completed operations of its
/// process.
struct Pending {
    place: usize,
    process: usize,
    after: usize,
}

/// A backtracking point, with the operations still to be tried there.
struct Fork {
    placed: usize,
    options: Vec<usize>,
}

struct Search<'a> {
    history: &'a History,
    processes: Vec<Process>,
    pending: Vec<Pending>,
    /// For each operation, its process and, if its outcome is unknown, its index in `pending`.
    lanes: Vec<(usize, Option<usize>)>,
    here: Configuration<Vec<State>>,
    /// The operations placed so far, each with the previous state of its key.
    placed: Vec<(usize, State)>,
    missing: usize,
    best: Vec<usize>,
    unplaced: Vec<usize>,
}

impl<'a> Search<'a> {
    fn new(history: &'a History) -> Self {
        let mut indices = SortedMap::default();
        let mut processes = Vec::<Process>::new();
        let mut pending = Vec::new();
        let mut lanes = Vec::new();
        for (place, op) in history.operations.iter().enumerate() {
            let process = indices.get(&op.process).copied().unwrap_or(processes.len());
            if process == processes.len() {
                indices.insert(op.process, process);
                processes.push(Process::default());
            }
            if op.answer.is_some() {
                lanes.push((process, None));
                processes[process].must.push(place);
            } else {
                lanes.push((process, Some(pending.len())));
                pending.push(Pending { place, process, after: processes[process].must.len() });
            }
        }
        let state = vec![history.model.initial(); history.keys.len()];
        let here = Configuration { must: Bits::default(), may: Bits::default(), state };
        let missing = history.operations.len() - pending.len();
        Search {
            history,
            processes,
            pending,
            lanes,
            here,
            placed: Vec::new(),
            missing,
            best: Vec::new(),
            unplaced: Vec::new(),
        }
    }

    fn run(mut self, limit: u64) -> Judged {
        let mut seen = SeenConfigurations::default();
        let mut steps = 0;
        self.place_reads();
        let mut forks = vec![self.fork()];
        while self.missing > 0 {
            let Some(fork) = forks.last_mut() else {
                return Judged::Not { prefix: self.best, unplaced: self.unplaced };
            };
            let placed = fork.placed;
            let option = fork.options.pop();
            while self.placed.len() > placed {
                self.undo();
            }
            let Some(place) = option else {
                self.remember();
                forks.pop();
                continue;
            };
            steps += 1;
            if steps > limit {
                return Judged::Unknown(steps);
            }
            self.place(place);
            self.place_reads();
            if seen.insert(&self.here) {
                forks.push(self.fork());
            }
        }
        Judged::Linearizable(self.placed.into_iter().map(|(place, _)| place).collect())
    }

    fn op(&self, place: usize) -> &'a Op {
        &self.history.operations[place]
    }

    /// Applies an operation and returns the resulting state of its key, or `None` if the operation can't come
    /// next.
    fn apply(&self, place: usize) -> Option<State> {
        let op = self.op(place);
        self.here.state[op.key].apply(&op.call, op.answer.as_ref())
    }

    /// Returns whether an operation can come next and would change the state.
    fn changes(&self, place: usize) -> bool {
        self.apply(place).is_some_and(|state| state != self.here.state[self.op(place).key])
    }

    /// The next operation of each process.
    fn heads(&self) -> impl Iterator<Item = usize> {
        self.processes.iter().filter_map(|process| process.must.get(process.done).copied())
    }

    /// Collects the operations that can come next. They are tried in order of invocation, except that
    /// operations with unknown outcomes come last.
    fn fork(&self) -> Fork {
        let ready = |(number, pending): &(usize, &Pending)| {
            self.processes[pending.process].done >= pending.after && !self.here.may.contains(*number)
        };
        let pending = self.pending.iter().enumerate().filter(ready).map(|(_, pending)| pending.place);
        let mut options: Vec<usize> = pending.filter(|place| self.changes(*place)).collect();
        let heads: Vec<usize> = self.heads().filter(|place| self.apply(*place).is_some()).collect();
        options
            .extend(sorted_indices(heads.iter().map(|place| *place as u64)).iter().rev().map(|i| heads[*i]));
        Fork { placed: self.placed.len(), options }
    }

    /// At a dead end, records the current order if it is the longest so far.
    fn remember(&mut self) {
        if self.placed.len() > self.best.len() || self.unplaced.is_empty() {
            self.best = self.placed.iter().map(|(place, _)| *place).collect();
            self.unplaced = self.heads().collect();
        }
    }

    /// Places every read-only operation that can come next.
    fn place_reads(&mut self) {
        for process in 0..self.processes.len() {
            while let Some(place) = self.processes[process].must.get(self.processes[process].done).copied() {
                if self.apply(place).is_none() || !self.op(place).is_read_only() {
                    break;
                }
                self.place(place);
            }
        }
    }

    fn place(&mut self, place: usize) {
        let Some(state) = self.apply(place) else { return };
        let key = self.op(place).key;
        let before = std::mem::replace(&mut self.here.state[key], state);
        self.placed.push((place, before));
        let (process, pending) = self.lanes[place];
        if let Some(number) = pending {
            self.here.may.insert(number);
        } else {
            self.here.must.insert(place);
            self.processes[process].done += 1;
            self.missing -= 1;
        }
    }

    fn undo(&mut self) {
        let Some((place, before)) = self.placed.pop() else { return };
        let key = self.op(place).key;
        self.here.state[key] = before;
        let (process, pending) = self.lanes[place];
        if let Some(number) = pending {
            self.here.may.remove(number);
        } else {
            self.here.must.remove(place);
            self.processes[process].done -= 1;
            self.missing += 1;
        }
    }
}
