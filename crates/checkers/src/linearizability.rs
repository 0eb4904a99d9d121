//! Linearizability of a whole history.
//!
//! Sources: Jeannette Wing and Chun Gong, *Testing and Verifying Concurrent Objects*, 1993, whose search tries the
//! operations that may come next one by one, in a doubly linked list of calls and returns; Gavin Lowe, *Testing for
//! Linearizability*, 2017, who remembers the configurations the search has been in; Anish Athalye's *Porcupine*,
//! 2017, which judges every key by itself (linearizability is local: Herlihy and Wing 1990) and keeps configurations
//! as bit sets. Operations of unknown outcome are tried after those that were answered, and a configuration is not
//! entered if one was that differs only by fewer of them. An operation that only looks takes effect as soon as its answer
//! is right: whatever could come before it can come after it.
//!
//! One key may be hard and another show at a glance that the history is wrong, so the keys are searched in turns.

use super::history::{History, Op};
use super::seen::{Bits, Configuration, SeenConfigurations};
use netsplit_kit::model::{Call, State};
use netsplit_sim::sorted_indices;

/// What is known of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// Linearizable: its operations in an order that explains every answer, as places in the history. Operations of
    /// unknown outcome that need not have taken effect are not in it.
    Linearizable(Vec<usize>),
    /// Not linearizable.
    Not {
        /// The order that explains the answers up to the latest instant to which any does, and as many as possible
        /// of the operations that overlap that instant.
        prefix: Vec<usize>,
        /// The operations that cannot come next: the one whose answer is at that instant, then those that were
        /// called before it and are not in the order.
        unplaced: Vec<usize>,
    },
    /// The search had to be given up after so many configurations.
    Unknown(u64),
}

/// How many configurations of a key are looked at in the first round; in each further one it is twice as many.
const SHARE: u64 = 10_000;

/// Judges every key of a history; `limit` is the number of configurations looked at in all before the search is given
/// up. It is given up, too, after the round in which one key turns out not to be linearizable: then the history is not.
pub fn judge(history: &History, limit: u64) -> Vec<Judged> {
    let start = |places| Search::new(&history.operations, places, history.model.initial());
    let mut searches: Vec<Search> = history.by_key().into_iter().map(start).collect();
    let mut judged: Vec<Option<Judged>> = vec![None; searches.len()];
    let (mut left, mut share) = (limit, SHARE);
    loop {
        for (search, judged) in searches.iter_mut().zip(&mut judged).filter(|(_, judged)| judged.is_none()) {
            let before = search.looked;
            *judged = search.run(share.min(left));
            left -= search.looked - before;
        }
        let decided = judged.iter().any(|judged| matches!(judged, Some(Judged::Not { .. })));
        if decided || left == 0 || judged.iter().all(Option::is_some) {
            break;
        }
        share *= 2;
    }
    let unknown =
        |(judged, search): (Option<Judged>, Search)| judged.unwrap_or(Judged::Unknown(search.looked));
    judged.into_iter().zip(searches).map(unknown).collect()
}

/// A call or a return in the list. The head of the list is entry 0.
#[derive(Clone, Copy, Debug)]
struct Entry {
    before: u32,
    after: u32,
    /// Which operation, by its place in the search.
    op: u32,
    returns: bool,
}

/// An operation in the search.
struct Candidate<'a> {
    op: &'a Op,
    place: usize,
    /// Its number among those that must take effect, or among those that may.
    bit: usize,
    call: u32,
    /// Its return in the list; 0 if it has none.
    returns: u32,
    /// Of an operation that may take effect: the number of the one before it that asks for the same.
    twin: Option<usize>,
}

impl Candidate<'_> {
    /// Whether it must take effect: it was answered.
    fn must(&self) -> bool {
        self.op.answer.is_some()
    }
}

/// An operation that has taken effect, which can be taken back.
struct Choice {
    op: u32,
    /// The state before it.
    state: State,
    /// Whether there was nothing to choose: it only looks.
    looks: bool,
}

/// The search over one key.
struct Search<'a> {
    list: Vec<Entry>,
    ops: Vec<Candidate<'a>>,
    /// How many must still take effect.
    missing: usize,
    here: Configuration,
    chosen: Vec<Choice>,
    seen: SeenConfigurations<State>,
    looked: u64,
    /// The entry at which it goes on, and whether what was answered is tried there, or what may have taken effect.
    at: u32,
    must: bool,
    /// The return that could not be passed in the best configuration, and how much had taken effect there.
    best: (u32, usize),
    best_order: Vec<u32>,
}

const HEAD: u32 = 0;

impl<'a> Search<'a> {
    fn new(operations: &'a [Op], places: Vec<usize>, state: State) -> Self {
        let (mut must, mut may) = (0, 0);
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
        let (best, best_order) = ((0, 0), Vec::new());
        let seen = SeenConfigurations::default();
        let (chosen, looked) = (Vec::new(), 0);
        let mut search =
            Search { list, ops, missing: must, here, chosen, seen, looked, at, must: true, best, best_order };
        search.look_around();
        search.begin();
        search
    }

    /// Tries first what was answered, in the order of the calls, then what may have taken effect.
    fn begin(&mut self) {
        (self.at, self.must) = (self.list[HEAD as usize].after, true);
    }

    /// Goes on, and looks at no more than `most` further configurations; none when that does not decide it.
    fn run(&mut self, most: u64) -> Option<Judged> {
        let until = self.looked.saturating_add(most);
        while self.missing > 0 {
            let entry = self.list[self.at as usize];
            if !entry.returns && self.at != HEAD {
                if self.looked == until {
                    return None;
                }
                let turn = self.ops[entry.op as usize].must() == self.must;
                if turn && self.choose(entry.op) {
                    self.begin();
                } else {
                    self.at = entry.after;
                }
            } else if self.must {
                (self.at, self.must) = (self.list[HEAD as usize].after, false);
            } else {
                self.remember(self.at);
                let Some(op) = self.take_back() else { return Some(self.impossible()) };
                let candidate = &self.ops[op as usize];
                (self.at, self.must) = (self.list[candidate.call as usize].after, candidate.must());
            }
        }
        Some(Judged::Linearizable(self.places(self.chosen.iter().map(|choice| choice.op))))
    }

    /// Lets an operation take effect next, if it can and this leads somewhere new.
    fn choose(&mut self, op: u32) -> bool {
        let candidate = &self.ops[op as usize];
        let Some(state) = self.here.state.apply(&candidate.op.call, candidate.op.answer.as_ref()) else {
            return false;
        };
        if self.is_idle(candidate, &state) {
            return false;
        }
        self.looked += 1;
        self.take(op, state, false);
        self.look_around();
        let new = self.seen.insert(&self.here);
        if !new {
            self.take_back();
        }
        new
    }

    /// Whether it would lead nowhere that is not reached with fewer operations of unknown outcome. Of those that ask for
    /// the same the first will do; and what one of them has changed must matter to the very next operation.
    fn is_idle(&self, next: &Candidate, state: &State) -> bool {
        if !next.must()
            && (*state == self.here.state || next.twin.is_some_and(|twin| !self.here.may.contains(twin)))
        {
            return true;
        }
        let last = self.chosen.last().filter(|last| !last.looks && !self.ops[last.op as usize].must());
        last.is_some_and(|last| {
            last.state.apply(&next.op.call, next.op.answer.as_ref()).as_ref() == Some(state)
        })
    }

    /// Lets everything take effect that can come next and only looks.
    fn look_around(&mut self) {
        let mut at = self.list[HEAD as usize].after;
        while at != HEAD && !self.list[at as usize].returns {
            let Entry { before, after, op, .. } = self.list[at as usize];
            let asked = self.ops[op as usize].op;
            let right = || self.here.state.apply(&asked.call, asked.answer.as_ref()).is_some();
            at = if asked.is_read_only() && right() {
                self.take(op, self.here.state.clone(), true);
                self.list[before as usize].after
            } else {
                after
            };
        }
    }

    /// Lets an operation take effect, which makes this state.
    fn take(&mut self, op: u32, state: State, looks: bool) {
        let candidate = &self.ops[op as usize];
        if candidate.must() {
            self.here.must.insert(candidate.bit);
            self.missing -= 1;
        } else {
            self.here.may.insert(candidate.bit);
        }
        let before = std::mem::replace(&mut self.here.state, state);
        self.unlink(op);
        self.chosen.push(Choice { op, state: before, looks });
    }

    /// Takes the newest choice back, and what only looked after it; returns which operation was chosen.
    fn take_back(&mut self) -> Option<u32> {
        loop {
            let Choice { op, state, looks } = self.chosen.pop()?;
            let candidate = &self.ops[op as usize];
            if candidate.must() {
                self.here.must.remove(candidate.bit);
                self.missing += 1;
            } else {
                self.here.may.remove(candidate.bit);
            }
            self.here.state = state;
            self.relink(op);
            if !looks {
                return Some(op);
            }
        }
    }

    /// Takes an operation out of the list.
    fn unlink(&mut self, op: u32) {
        let Candidate { call, returns, .. } = self.ops[op as usize];
        for at in [call, returns].into_iter().filter(|at| *at != HEAD) {
            let Entry { before, after, .. } = self.list[at as usize];
            self.list[before as usize].after = after;
            self.list[after as usize].before = before;
        }
    }

    /// Puts the operation that was taken out last back into the list, in the opposite order.
    fn relink(&mut self, op: u32) {
        let Candidate { call, returns, .. } = self.ops[op as usize];
        for at in [returns, call].into_iter().filter(|at| *at != HEAD) {
            let Entry { before, after, .. } = self.list[at as usize];
            self.list[before as usize].after = at;
            self.list[after as usize].before = at;
        }
    }

    /// The search is stuck before the return at `at`: that explains more than anything before, or not.
    fn remember(&mut self, at: u32) {
        let reached = (at, self.chosen.len());
        if reached > self.best {
            self.best = reached;
            self.best_order.clear();
            self.best_order.extend(self.chosen.iter().map(|choice| choice.op));
        }
    }

    fn impossible(&self) -> Judged {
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

/// Finds for each operation that may take effect the one before it that asks for the same.
fn find_twins(ops: &mut [Candidate]) {
    let mut latest: Vec<(&Call, usize)> = Vec::new();
    for candidate in ops.iter_mut().filter(|candidate| !candidate.must()) {
        match latest.iter_mut().find(|(call, _)| **call == candidate.op.call) {
            Some((_, twin)) => candidate.twin = Some(std::mem::replace(twin, candidate.bit)),
            None => latest.push((&candidate.op.call, candidate.bit)),
        }
    }
}

/// Makes the list of calls and returns in their order, in a ring through the head.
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
