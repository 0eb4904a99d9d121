//! Checks a whole history for linearizability.
//!
//! The search follows Jeannette Wing and Chun Gong (*Testing and Verifying Concurrent Objects*, 1993): it
//! keeps calls and returns in a doubly linked list and tries each operation that could come next. Following
//! Gavin Lowe (*Testing for Linearizability*, 2017), it caches the configurations it has visited. Like Anish
//! Athalye's *Porcupine* (2017), it stores configurations as bitsets and checks each key separately, since
//! linearizability is local (Herlihy and Wing 1990).
//!
//! Operations with unknown outcomes are tried after completed ones. A configuration is skipped if the search
//! has already visited an equivalent configuration that used fewer operations with unknown outcomes. A
//! read-only operation is placed as soon as its result matches, because placing it early never rules out
//! another operation.
//!
//! One key might be expensive to check while another reveals a violation immediately, so the keys are
//! searched round-robin.

use super::history::{History, Op};
use super::slices::{finish, pause};
use super::visited::{Bits, Configuration, SeenConfigurations};
use netsplit_kit::model::{Call, State};
use netsplit_sim::sorted_indices;

/// The verdict for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// The key is linearizable. Holds the history indices of the key's operations, in an order that explains
    /// every result. An operation with an unknown outcome is omitted if the order doesn't need it to take
    /// effect.
    Linearizable(Vec<usize>),
    /// The key isn't linearizable.
    Not {
        /// The valid order that gets furthest into the history. It includes as many as possible of the
        /// operations that were in progress at that point.
        prefix: Vec<usize>,
        /// The operations that can't come next: first the operation whose return blocked the search, then any
        /// others that were called before that return and aren't in `prefix`.
        unplaced: Vec<usize>,
    },
    /// The search gave up after this many configurations.
    Unknown(u64),
}

/// The number of configurations examined per key in the first round. It doubles with each round.
const BUDGET: u64 = 10_000;
/// The number of configurations examined between two pauses.
const SLICE: u64 = 1_000;

/// Checks every key of a history. The search stops after `limit` configurations in total, or at the end of a
/// round in which some key proves not to be linearizable, since that decides the whole history.
pub fn judge(history: &History, limit: u64) -> Vec<Judged> {
    finish(judge_in_slices(history, limit))
}

/// Does the same as [`judge`], but [pauses](crate::slices) now and then.
pub async fn judge_in_slices(history: &History, limit: u64) -> Vec<Judged> {
    let mut searches = Vec::new();
    for places in history.by_key() {
        searches.push(Search::new(&history.operations, places, history.model.initial()));
        pause().await;
    }
    let mut judged: Vec<Option<Judged>> = vec![None; searches.len()];
    let mut left = limit;
    let mut budget = BUDGET;
    loop {
        for (search, judged) in searches.iter_mut().zip(&mut judged).filter(|(_, judged)| judged.is_none()) {
            let before = search.steps;
            let until = search.steps.saturating_add(budget.min(left));
            loop {
                *judged = search.run(SLICE.min(until - search.steps));
                pause().await;
                if judged.is_some() || search.steps == until {
                    break;
                }
            }
            left -= search.steps - before;
        }
        let decided = judged.iter().any(|judged| matches!(judged, Some(Judged::Not { .. })));
        if decided || left == 0 || judged.iter().all(Option::is_some) {
            break;
        }
        budget *= 2;
    }
    let unknown =
        |(judged, search): (Option<Judged>, Search)| judged.unwrap_or(Judged::Unknown(search.steps));
    judged.into_iter().zip(searches).map(unknown).collect()
}

/// A call or a return in the list. The head of the list is entry 0.
#[derive(Clone, Copy, Debug)]
struct Entry {
    before: u32,
    after: u32,
    /// The operation's index in the search.
    op: u32,
    returns: bool,
}

/// An operation in the search.
struct Candidate<'a> {
    op: &'a Op,
    place: usize,
    /// The operation's bit in the `must` set if it completed, or else in the `may` set.
    bit: usize,
    call: u32,
    /// The list index of the operation's return, or 0 if it has none.
    returns: u32,
    /// For an operation with an unknown outcome, the bit of the previous such operation with an identical
    /// call.
    twin: Option<usize>,
}

impl Candidate<'_> {
    /// Returns whether the operation got a reply and therefore must take effect.
    fn must(&self) -> bool {
        self.op.answer.is_some()
    }
}

/// An operation that the search has placed, with the data needed to undo it.
struct Choice {
    op: u32,
    /// The state before the operation.
    state: State,
    /// Whether the operation is read-only and was placed eagerly, in which case it isn't a backtracking
    /// point.
    is_eager: bool,
}

/// The search over one key.
struct Search<'a> {
    list: Vec<Entry>,
    ops: Vec<Candidate<'a>>,
    /// The number of completed operations that haven't been placed yet.
    missing: usize,
    here: Configuration,
    chosen: Vec<Choice>,
    seen: SeenConfigurations<State>,
    steps: u64,
    /// The list entry at which the search resumes. `must` selects whether the search tries completed
    /// operations or those with unknown outcomes.
    at: u32,
    must: bool,
    /// The furthest point reached: the return that blocked the search, and the number of operations placed by
    /// then.
    best: (u32, usize),
    best_order: Vec<u32>,
}

const HEAD: u32 = 0;

impl<'a> Search<'a> {
    fn new(operations: &'a [Op], places: Vec<usize>, state: State) -> Self {
        let mut must = 0;
        let mut may = 0;
        let candidate = |place: usize| {
            let op: &Op = &operations[place];
            let count: &mut usize = if op.answer.is_some() { &mut must } else { &mut may };
            *count += 1;
            Candidate { op, place, bit: *count - 1, call: 0, returns: 0, twin: None }
        };
        let mut ops: Vec<Candidate> = places.into_iter().map(candidate).collect();
        find_twins(&mut ops);
        let list = link(&mut ops);
        let at = list[HEAD as usize].after;
        let here = Configuration { must: Bits::default(), may: Bits::default(), state };
        let mut search = Search {
            list,
            ops,
            missing: must,
            here,
            chosen: Vec::new(),
            seen: SeenConfigurations::default(),
            steps: 0,
            at,
            must: true,
            best: (0, 0),
            best_order: Vec::new(),
        };
        search.place_reads();
        search.rewind();
        search
    }

    /// Restarts the scan at the head of the list. Completed operations are tried first, in call order, then
    /// those with unknown outcomes.
    fn rewind(&mut self) {
        self.at = self.list[HEAD as usize].after;
        self.must = true;
    }

    /// Resumes the search for at most `limit` more configurations. Returns `None` if there is still no
    /// verdict.
    fn run(&mut self, limit: u64) -> Option<Judged> {
        let until = self.steps.saturating_add(limit);
        while self.missing > 0 {
            let entry = self.list[self.at as usize];
            if !entry.returns && self.at != HEAD {
                if self.steps == until {
                    return None;
                }
                let is_in_pass = self.ops[entry.op as usize].must() == self.must;
                if is_in_pass && self.choose(entry.op) {
                    self.rewind();
                } else {
                    self.at = entry.after;
                }
            } else if self.must {
                self.at = self.list[HEAD as usize].after;
                self.must = false;
            } else {
                self.remember(self.at);
                let Some(op) = self.undo() else { return Some(self.violation()) };
                let candidate = &self.ops[op as usize];
                self.at = self.list[candidate.call as usize].after;
                self.must = candidate.must();
            }
        }
        Some(Judged::Linearizable(self.places(self.chosen.iter().map(|choice| choice.op))))
    }

    /// Places an operation as the next in the order, provided that it is valid and leads to an unvisited
    /// configuration. Returns whether it was placed.
    fn choose(&mut self, op: u32) -> bool {
        let candidate = &self.ops[op as usize];
        let Some(state) = self.here.state.apply(&candidate.op.call, candidate.op.answer.as_ref()) else {
            return false;
        };
        if self.is_redundant(candidate, &state) {
            return false;
        }
        self.steps += 1;
        self.take(op, state, false);
        self.place_reads();
        let new = self.seen.insert(&self.here);
        if !new {
            self.undo();
        }
        new
    }

    /// Returns whether placing `next` is redundant, because the same state is reachable with fewer operations
    /// of unknown outcome. If several such operations have identical calls, only the first unused one is
    /// tried, and its effect must matter to the operation that immediately follows it.
    fn is_redundant(&self, next: &Candidate, state: &State) -> bool {
        if !next.must()
            && (*state == self.here.state || next.twin.is_some_and(|twin| !self.here.may.contains(twin)))
        {
            return true;
        }
        let last = self.chosen.last().filter(|last| !last.is_eager && !self.ops[last.op as usize].must());
        last.is_some_and(|last| {
            last.state.apply(&next.op.call, next.op.answer.as_ref()).as_ref() == Some(state)
        })
    }

    /// Places every read-only operation that can come next.
    fn place_reads(&mut self) {
        let mut at = self.list[HEAD as usize].after;
        while at != HEAD && !self.list[at as usize].returns {
            let Entry { before, after, op, .. } = self.list[at as usize];
            let operation = self.ops[op as usize].op;
            at = if operation.is_read_only()
                && self.here.state.apply(&operation.call, operation.answer.as_ref()).is_some()
            {
                self.take(op, self.here.state.clone(), true);
                self.list[before as usize].after
            } else {
                after
            };
        }
    }

    /// Places an operation, making `state` the current state.
    fn take(&mut self, op: u32, state: State, is_eager: bool) {
        let candidate = &self.ops[op as usize];
        if candidate.must() {
            self.here.must.insert(candidate.bit);
            self.missing -= 1;
        } else {
            self.here.may.insert(candidate.bit);
        }
        let before = std::mem::replace(&mut self.here.state, state);
        self.unlink(op);
        self.chosen.push(Choice { op, state: before, is_eager });
    }

    /// Undoes the latest choice, along with the read-only operations placed after it. Returns the operation
    /// that was chosen.
    fn undo(&mut self) -> Option<u32> {
        loop {
            let Choice { op, state, is_eager } = self.chosen.pop()?;
            let candidate = &self.ops[op as usize];
            if candidate.must() {
                self.here.must.remove(candidate.bit);
                self.missing += 1;
            } else {
                self.here.may.remove(candidate.bit);
            }
            self.here.state = state;
            self.relink(op);
            if !is_eager {
                return Some(op);
            }
        }
    }

    /// Removes an operation's call and return from the list.
    fn unlink(&mut self, op: u32) {
        let Candidate { call, returns, .. } = self.ops[op as usize];
        for at in [call, returns].into_iter().filter(|at| *at != HEAD) {
            let Entry { before, after, .. } = self.list[at as usize];
            self.list[before as usize].after = after;
            self.list[after as usize].before = before;
        }
    }

    /// Restores the most recently unlinked operation, reversing the steps that removed it.
    fn relink(&mut self, op: u32) {
        let Candidate { call, returns, .. } = self.ops[op as usize];
        for at in [returns, call].into_iter().filter(|at| *at != HEAD) {
            let Entry { before, after, .. } = self.list[at as usize];
            self.list[before as usize].after = at;
            self.list[after as usize].before = at;
        }
    }

    /// Records the current order if the search has got further than ever before. `at` is the return that is
    /// now blocking the search.
    fn remember(&mut self, at: u32) {
        let reached = (at, self.chosen.len());
        if reached > self.best {
            self.best = reached;
            self.best_order.clear();
            self.best_order.extend(self.chosen.iter().map(|choice| choice.op));
        }
    }

    fn violation(&self) -> Judged {
        let (at, _) = self.best;
        let first = self.list[at as usize].op;
        let mut placed = vec![false; self.ops.len()];
        for op in &self.best_order {
            placed[*op as usize] = true;
        }
        let open = |op: &u32| {
            let candidate = &self.ops[*op as usize];
            candidate.must() && candidate.call < at && !placed[*op as usize]
        };
        let others = (0..self.ops.len() as u32).filter(|op| *op != first).filter(open);
        Judged::Not {
            prefix: self.places(self.best_order.iter().copied()),
            unplaced: self.places(std::iter::once(first).chain(others)),
        }
    }

    fn places(&self, ops: impl Iterator<Item = u32>) -> Vec<usize> {
        ops.map(|op| self.ops[op as usize].place).collect()
    }
}

/// Links each operation of unknown outcome to the previous such operation with an identical call.
fn find_twins(ops: &mut [Candidate]) {
    let mut latest: Vec<(&Call, usize)> = Vec::new();
    for candidate in ops.iter_mut().filter(|candidate| !candidate.must()) {
        match latest.iter_mut().find(|(call, _)| **call == candidate.op.call) {
            Some((_, twin)) => candidate.twin = Some(std::mem::replace(twin, candidate.bit)),
            None => latest.push((&candidate.op.call, candidate.bit)),
        }
    }
}

/// Builds a circular list of calls and returns in time order, with a sentinel as its head.
fn link(ops: &mut [Candidate]) -> Vec<Entry> {
    let mut events = Vec::new();
    for (number, candidate) in (0..).zip(ops.iter()) {
        events.push((candidate.op.invoked, number, false));
        if candidate.must() {
            events.push((candidate.op.completed, number, true));
        }
    }
    let last = events.len() as u32;
    let mut list = vec![Entry { before: last, after: 1 % (last + 1), op: 0, returns: false }];
    for (at, place) in (1..).zip(sorted_indices(events.iter().map(|(when, ..)| *when))) {
        let (_, op, returns) = events[place];
        list.push(Entry { before: at - 1, after: (at + 1) % (last + 1), op, returns });
        let candidate = &mut ops[op as usize];
        if returns { candidate.returns = at } else { candidate.call = at }
    }
    list
}
