//! Effects: the units of work that happen atomically. Depending on the model, an effect is a step, a
//! transaction or half a transaction.

use super::facts::{OrderReason, Reason};
use super::model::{Atomicity, Rules, Tie};
use super::{Board, BoardOperation, Step};
use netsplit_sim::{SortedMap, sorted_indices};
use std::rc::Rc;

/// A bar, or one of its steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Spot {
    /// The index of the bar on the board.
    pub bar: usize,
    /// The index of the step in the bar, or `None` for the whole bar.
    pub step: Option<usize>,
}

impl Spot {
    /// A placeholder for the initial state, before the first bar.
    pub const BEGINNING: Spot = Spot { bar: usize::MAX, step: None };
}

/// A read of a key, with the effects that might have written the value it returned.
#[derive(Clone, Debug)]
pub(super) struct ReadSources {
    pub reader: usize,
    pub key: usize,
    pub from: Vec<usize>,
}

/// A step, transaction or half of a transaction that takes place atomically.
#[derive(Clone, Debug)]
pub(super) struct Effect {
    pub spot: Spot,
    /// Under snapshot isolation, whether this is the half of the transaction that writes.
    pub commits: bool,
}

/// The index of the initial state. This state precedes every other effect, and a read that finds nothing is
/// treated as reading from it.
pub(super) const BEGINNING: usize = 0;

/// The effects of a board, with their reads and writes.
#[derive(Clone, Debug)]
pub(super) struct Effects {
    /// Every effect. The entry at [`BEGINNING`] is the initial state and has no bar on the board.
    pub all: Vec<Effect>,
    pub reads: Vec<ReadSources>,
    /// The effects that write each key: the initial state first, then the rest in order of invocation.
    pub writers: Vec<Vec<usize>>,
}

/// A key and its value, which is `None` if the key is unset.
type Value = (usize, Option<Rc<str>>);

/// Collects the effects of a board.
struct Finder<'a> {
    board: &'a Board,
    keys: SortedMap<Rc<str>, usize>,
    all: Vec<Effect>,
    reads: Vec<(usize, Value)>,
    writes: SortedMap<Value, Vec<usize>>,
    writers: Vec<Vec<usize>>,
    /// Maps each value that was written and then overwritten within a single transaction to that transaction.
    replaced: SortedMap<Value, usize>,
}

impl Effects {
    /// Splits a board into effects according to a model's rules.
    ///
    /// # Errors
    /// Fails if a read returned a value that no write can explain.
    pub fn of(board: &Board, rules: Rules) -> Result<Self, Reason> {
        let beginning = Effect { spot: Spot::BEGINNING, commits: true };
        let mut finder = Finder {
            board,
            keys: SortedMap::default(),
            all: vec![beginning],
            reads: Vec::new(),
            writes: SortedMap::default(),
            writers: Vec::new(),
            replaced: SortedMap::default(),
        };
        for bar in sorted_indices(board.bars.iter().map(|bar| bar.from.into())) {
            if rules.grain == Atomicity::Steps {
                (0..board.bars[bar].steps.len()).for_each(|step| finder.step(bar, step));
            } else {
                finder.transaction(bar, rules)?;
            }
        }
        finder.finish()
    }
}

impl Finder<'_> {
    fn key(&mut self, step: &Step) -> usize {
        if let Some(key) = self.keys.get(step.key()) {
            return *key;
        }
        let key = self.writers.len();
        self.keys.insert(step.key().clone(), key);
        self.writers.push(vec![BEGINNING]);
        key
    }

    fn effect(&mut self, spot: Spot, commits: bool) -> usize {
        self.all.push(Effect { spot, commits });
        self.all.len() - 1
    }

    fn write(&mut self, by: usize, key: usize, value: &Rc<str>) {
        self.writers[key].push(by);
        self.writes.get_or_insert_default((key, Some(value.clone()))).push(by);
    }

    fn step(&mut self, bar: usize, step: usize) {
        let effect = self.effect(Spot { bar, step: Some(step) }, false);
        let board = self.board;
        let step = &board.bars[bar].steps[step];
        let key = self.key(step);
        match step {
            Step::Read(_, value) => self.reads.push((effect, (key, value.clone()))),
            Step::Write(_, value) => self.write(effect, key, value),
        }
    }

    /// Records a transaction's external reads and its final write to each key.
    fn transaction(&mut self, bar: usize, rules: Rules) -> Result<(), Reason> {
        let spot = Spot { bar, step: None };
        let reader = self.effect(spot, false);
        let writer = if rules.grain == Atomicity::Snapshots { self.effect(spot, true) } else { reader };
        let mut own: SortedMap<usize, Rc<str>> = SortedMap::default();
        let board = self.board;
        for (place, step) in board.bars[bar].steps.iter().enumerate() {
            let key = self.key(step);
            match (step, own.get(&key)) {
                (Step::Read(_, Some(value)), Some(mine)) if value == mine => {}
                (Step::Read(..), Some(_)) => {
                    let here = Spot { bar, step: Some(place) };
                    return Err(Reason { earlier: here, later: here, why: OrderReason::OwnWriteMissed });
                }
                (Step::Read(_, value), _) => self.reads.push((reader, (key, value.clone()))),
                (Step::Write(_, value), _) => {
                    if let Some(before) = own.remove(&key) {
                        self.replaced.insert((key, Some(before)), writer);
                    }
                    own.insert(key, value.clone());
                }
            }
        }
        own.iter().for_each(|(key, value)| self.write(writer, *key, value));
        Ok(())
    }

    /// Returns the writers that had been invoked by the time the read completed. No model allows reading from
    /// the future.
    fn begun_writers(&self, writers: &[usize], reader: usize) -> Result<Vec<usize>, Reason> {
        let bar = |effect: usize| &self.board.bars[self.all[effect].spot.bar];
        let begun = |writer: &usize| !bar(reader).is_before(bar(*writer));
        let sources: Vec<usize> = writers.iter().copied().filter(begun).collect();
        if sources.is_empty() {
            let earlier = self.all[writers[0]].spot;
            return Err(Reason { earlier, later: self.all[reader].spot, why: OrderReason::Afterwards });
        }
        Ok(sources)
    }

    fn finish(mut self) -> Result<Effects, Reason> {
        let mut reads = Vec::new();
        for (reader, value) in std::mem::take(&mut self.reads) {
            let from = match (&value.1, self.writes.get(&value)) {
                (None, _) => vec![BEGINNING],
                (_, Some(writers)) => self.begun_writers(writers, reader)?,
                (_, None) => {
                    let later = self.all[reader].spot;
                    let replaced = self.replaced.get(&value).map(|writer| self.all[*writer].spot);
                    let why =
                        if replaced.is_some() { OrderReason::Replaced } else { OrderReason::NeverWritten };
                    return Err(Reason { earlier: replaced.unwrap_or(later), later, why });
                }
            };
            reads.push(ReadSources { reader, key: value.0, from });
        }
        Ok(Effects { all: self.all, reads, writers: self.writers })
    }
}

impl Effects {
    /// Returns the constraint that forces `earlier` to precede or be visible to `later` regardless of the
    /// values read, together with its reason. Returns `None` if there is no such constraint.
    pub fn tie(
        &self,
        board: &Board,
        rules: Rules,
        earlier: usize,
        later: usize,
    ) -> Option<(Tie, OrderReason)> {
        if earlier == BEGINNING || later == BEGINNING {
            return (later != BEGINNING).then_some((Tie::Before, OrderReason::Beginning));
        }
        let one = &self.all[earlier];
        let other = &self.all[later];
        let first: &BoardOperation = &board.bars[one.spot.bar];
        let second: &BoardOperation = &board.bars[other.spot.bar];
        if one.spot.bar == other.spot.bar {
            if other.commits && !one.commits {
                return Some((Tie::Before, OrderReason::Own));
            }
            if one.spot.step >= other.spot.step {
                return None;
            }
        } else if rules.time && first.is_before(second) {
            let why = if first.client == second.client { OrderReason::Own } else { OrderReason::Time };
            return Some((Tie::Before, why));
        } else if first.client != second.client || !first.is_before(second) {
            return None;
        }
        if rules.grain != Atomicity::Steps {
            return None;
        }
        let writes = |effect: &Effect| board.steps(effect.spot)[0].writes();
        let tie = rules.own.tie(writes(one), writes(other));
        (tie != Tie::Free).then_some((tie, OrderReason::Own))
    }
}
