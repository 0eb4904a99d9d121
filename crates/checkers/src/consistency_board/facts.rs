//! Infers ordering constraints from the values read, until a fixed point is reached.

use super::Board;
use super::effects::{Effects, Spot};
use super::line::OrderSearch;
use super::model::{Atomicity, Infer, Rules, Tie};
use super::order::Order;
use netsplit_sim::sorted_indices;

/// The reason why one operation must precede another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OrderReason {
    /// The initial state precedes every operation.
    Beginning,
    /// The same client issued the two operations in this order.
    Own,
    /// The earlier operation completed before the later one began.
    Time,
    /// The later operation read the value that the earlier one wrote.
    Read,
    /// The given read saw the earlier write but returned the value of the later one, which must therefore be
    /// newer. If the later write is the initial state, the read found nothing despite having seen a write.
    Overwritten(Spot),
    /// The earlier operation is a read, and it returned a value that predates the later operation's write.
    Missed,
    /// Both transactions write the same key, so the earlier one must commit before the later one takes its
    /// snapshot.
    FirstCommitter,
    /// A read returned a value that was never written. The read is both the earlier and the later operation
    /// of the constraint.
    NeverWritten,
    /// A read returned a value that was only written after the read completed.
    Afterwards,
    /// A read returned an intermediate value that the writing transaction itself overwrote.
    Replaced,
    /// A transaction failed to read its own write.
    OwnWriteMissed,
}

impl OrderReason {
    /// Returns the read that this reason involves in addition to the two ordered operations, if any.
    pub fn reader(self) -> Option<Spot> {
        if let OrderReason::Overwritten(reader) = self { Some(reader) } else { None }
    }
}

/// An ordering constraint between two operations, with its justification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason {
    pub earlier: Spot,
    pub later: Spot,
    pub why: OrderReason,
}

/// An ordering constraint between two effects, inferred from the values read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Link {
    earlier: usize,
    later: usize,
    because: Because,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Because {
    Read,
    /// The given read saw the earlier effect.
    Overwritten(usize),
    /// The earlier effect read from the given write, which precedes the later effect.
    Missed(usize),
    /// The given snapshot (first field) precedes the given commit (second field).
    FirstCommitter(usize, usize),
    /// The order is a guess made during the search.
    Tried,
}

/// A choice that inference leaves open, so the search has to try both options.
#[derive(Clone, Copy, Debug)]
pub(super) enum OpenQuestion {
    /// Which write supplied the value that a read returned.
    From(usize, usize),
    /// Which of two writes came first.
    First(usize, usize),
}

/// The ordering constraints established so far.
#[derive(Clone)]
pub(super) struct Facts<'a> {
    board: &'a Board,
    pub rules: Rules,
    pub effects: Effects,
    pub order: Order,
    /// The visibility relation, for models in which it differs from `order`.
    sees: Option<Order>,
    links: Vec<Link>,
    guessed: bool,
}

/// A link that would close a cycle, because its `later` effect already precedes its `earlier` effect.
pub(super) type Contradiction = Link;

impl<'a> Facts<'a> {
    pub fn new(board: &'a Board, rules: Rules) -> Result<Self, Reason> {
        let effects = Effects::of(board, rules)?;
        let tie = |earlier, later| effects.tie(board, rules, earlier, later).map(|(tie, _)| tie);
        let size = effects.all.len();
        let order = Order::new(size, |earlier, later| tie(earlier, later) == Some(Tie::Before));
        let sees = (rules.infer == Infer::Seen)
            .then(|| Order::new(size, |earlier, later| tie(earlier, later).is_some()));
        Ok(Facts { board, rules, order, sees, effects, links: Vec::new(), guessed: false })
    }

    /// Applies the inference rules until they yield no new constraints.
    pub fn infer(&mut self) -> Result<(), Contradiction> {
        for read in 0..self.effects.reads.len() {
            if let [from] = self.effects.reads[read].from[..] {
                self.link_read(from, self.effects.reads[read].reader)?;
            }
        }
        if self.rules.infer == Infer::Nothing {
            return Ok(());
        }
        loop {
            let known = self.links.len();
            for read in 0..self.effects.reads.len() {
                self.infer_from(read)?;
            }
            if self.rules.grain == Atomicity::Snapshots {
                self.first_committer()?;
            }
            if self.links.len() == known {
                return Ok(());
            }
        }
    }

    /// Orders a read after the write whose value it returned.
    fn link_read(&mut self, from: usize, reader: usize) -> Result<(), Contradiction> {
        let link = Link { earlier: from, later: reader, because: Because::Read };
        if self.sees.as_mut().is_some_and(|sees| !sees.put(from, reader)) {
            return Err(link);
        }
        self.link(link)
    }

    fn link(&mut self, link: Link) -> Result<(), Contradiction> {
        if self.order.has(link.earlier, link.later) {
            return Ok(());
        }
        if !self.order.put(link.earlier, link.later) {
            return Err(link);
        }
        self.links.push(link);
        Ok(())
    }

    /// Infers the constraints that a read places on the other writes to its key.
    fn infer_from(&mut self, read: usize) -> Result<(), Contradiction> {
        let reader = self.effects.reads[read].reader;
        let key = self.effects.reads[read].key;
        let [from] = self.effects.reads[read].from[..] else { return Ok(()) };
        for place in 0..self.effects.writers[key].len() {
            let other = self.effects.writers[key][place];
            if other == from || other == reader {
                continue;
            }
            if self.sees.as_ref().unwrap_or(&self.order).has(other, reader) {
                self.link(Link { earlier: other, later: from, because: Because::Overwritten(reader) })?;
            } else if self.rules.infer == Infer::OneOrder && self.order.has(from, other) {
                self.link(Link { earlier: reader, later: other, because: Because::Missed(from) })?;
            }
        }
        Ok(())
    }

    /// Applies first-committer-wins: if two transactions write the same key, the second takes its snapshot
    /// only after the first has committed. A transaction is identified by the index of its commit effect, and
    /// its snapshot effect is at the preceding index.
    fn first_committer(&mut self) -> Result<(), Contradiction> {
        for key in 0..self.effects.writers.len() {
            let writers = self.effects.writers[key].len();
            for (first, second) in (1..writers).flat_map(|one| (1..writers).map(move |other| (one, other))) {
                let [first, second] = [first, second].map(|place| self.effects.writers[key][place]);
                if first != second && self.order.has(first - 1, second) {
                    let because = Because::FirstCommitter(first - 1, second);
                    self.link(Link { earlier: first, later: second - 1, because })?;
                }
            }
        }
        Ok(())
    }

    /// Returns a choice that inference has left open, if any.
    pub fn open(&self) -> Option<OpenQuestion> {
        if let Some(read) = self.effects.reads.iter().position(|read| read.from.len() > 1) {
            return Some(OpenQuestion::From(read, self.effects.reads[read].from[0]));
        }
        if self.rules.infer != Infer::OneOrder {
            return None;
        }
        let undecided = |one: usize, other: usize| !self.order.has(one, other) && !self.order.has(other, one);
        self.effects.writers.iter().find_map(|writers| {
            let pairs =
                (0..writers.len()).flat_map(|one| (one + 1..writers.len()).map(move |other| (one, other)));
            let mut pairs = pairs.map(|(one, other)| (writers[one], writers[other]));
            let (one, other) = pairs.find(|(one, other)| undecided(*one, *other))?;
            Some(OpenQuestion::First(one, other))
        })
    }

    /// Guesses the answer to an open question; `is_yes` selects the option.
    pub fn attempt(&mut self, open: OpenQuestion, is_yes: bool) -> Result<(), Contradiction> {
        self.guessed = true;
        match open {
            OpenQuestion::From(read, from) => {
                self.effects.reads[read].from.retain(|other| (*other == from) == is_yes);
                Ok(())
            }
            OpenQuestion::First(one, other) => {
                let (earlier, later) = if is_yes { (one, other) } else { (other, one) };
                self.link(Link { earlier, later, because: Because::Tried })
            }
        }
    }

    /// Returns a valid order of all effects if a greedy search finds one. For models that only order writes,
    /// returns just the writes.
    pub fn line(&self) -> Option<Vec<Spot>> {
        if self.rules.infer == Infer::OneOrder {
            return Some(self.spots(&OrderSearch::of(self)?));
        }
        if self.effects.reads.iter().any(|read| read.from.len() > 1) {
            return None;
        }
        let writes = |effect: &usize| self.effects.writers.iter().any(|writers| writers.contains(effect));
        let effects: Vec<usize> = (1..self.effects.all.len()).filter(writes).collect();
        let counts = effects.iter().map(|effect| self.order.count(*effect).into());
        Some(self.spots(&sorted_indices(counts).into_iter().map(|place| effects[place]).collect::<Vec<_>>()))
    }

    /// Maps effects to spots on the board. Under snapshot isolation, each bar appears once, at its commit.
    fn spots(&self, line: &[usize]) -> Vec<Spot> {
        let all = line.iter().map(|effect| &self.effects.all[*effect]);
        all.filter(|effect| self.rules.grain != Atomicity::Snapshots || effect.commits)
            .map(|effect| effect.spot)
            .collect()
    }

    /// Explains a contradiction as a list of constraints, in which each constraint comes after the ones it
    /// depends on. The list is empty if the search made any guesses.
    pub fn reasons(&self, cycle: Contradiction) -> Vec<Reason> {
        let mut reasons = Vec::new();
        if !self.guessed {
            self.explain_path(cycle.later, cycle.earlier, self.links.len(), &mut reasons);
            self.explain(cycle, self.links.len(), &mut reasons);
        }
        reasons
    }

    /// Appends the justification of `link` to `reasons`. `known` is the number of links that existed when `link`
    /// was inferred.
    fn explain(&self, link: Link, known: usize, reasons: &mut Vec<Reason>) {
        let spot = |effect: usize| self.effects.all[effect].spot;
        let why = match link.because {
            Because::Read => OrderReason::Read,
            Because::Overwritten(reader) => {
                self.explain_path(link.earlier, reader, known, reasons);
                OrderReason::Overwritten(spot(reader))
            }
            Because::Missed(from) => {
                self.explain_path(from, link.later, known, reasons);
                OrderReason::Missed
            }
            Because::FirstCommitter(snapshot, commit) => {
                self.explain_path(snapshot, commit, known, reasons);
                OrderReason::FirstCommitter
            }
            Because::Tried => return,
        };
        note(Reason { earlier: spot(link.earlier), later: spot(link.later), why }, reasons);
    }

    /// Appends the reasons why `from` precedes `to`, following the shortest path through the model's ties and
    /// the first `known` links.
    fn explain_path(&self, from: usize, to: usize, known: usize, reasons: &mut Vec<Reason>) {
        let mut parents: Vec<Option<(usize, Option<usize>)>> = vec![None; self.effects.all.len()];
        let mut queue = std::collections::VecDeque::from([from]);
        while let (Some(at), None) = (queue.pop_front(), parents[to]) {
            let links = self.links[..known].iter().enumerate().filter(|(_, link)| link.earlier == at);
            let linked: Vec<_> = links.map(|(place, link)| (link.later, Some(place))).collect();
            let tied =
                (1..parents.len()).filter(|later| self.tie(at, *later).is_some()).map(|later| (later, None));
            for (next, by) in tied.chain(linked) {
                if parents[next].is_none() && next != from {
                    parents[next] = Some((at, by));
                    queue.push_back(next);
                }
            }
        }
        let mut path = Vec::new();
        let mut at = to;
        while at != from
            && let Some((before, by)) = parents[at]
        {
            path.push((before, at, by));
            at = before;
        }
        for (earlier, later, by) in path.into_iter().rev() {
            match (by, self.tie(earlier, later)) {
                (Some(link), _) => self.explain(self.links[link], link, reasons),
                (None, Some(why)) if why != OrderReason::Beginning => {
                    let [earlier, later] = [earlier, later].map(|effect| self.effects.all[effect].spot);
                    if earlier != later {
                        note(Reason { earlier, later, why }, reasons);
                    }
                }
                _ => {}
            }
        }
    }

    fn tie(&self, earlier: usize, later: usize) -> Option<OrderReason> {
        self.effects.tie(self.board, self.rules, earlier, later).map(|(_, why)| why)
    }
}

fn note(reason: Reason, reasons: &mut Vec<Reason>) {
    if !reasons.contains(&reason) {
        reasons.push(reason);
    }
}
