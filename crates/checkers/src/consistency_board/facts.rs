//! What follows from what was read, until nothing new does.

use super::Board;
use super::effects::{Effects, Spot};
use super::line::OrderSearch;
use super::model::{Atomicity, Infer, Rules, Tie};
use super::order::Order;
use netsplit_sim::sorted_indices;

/// Why something comes before something else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OrderReason {
    /// Nothing was there at first.
    Beginning,
    /// The same client did one after the other.
    Own,
    /// It was over before the other began.
    Time,
    /// The later returned what the earlier wrote.
    Read,
    /// A read saw the earlier, but returned what the later wrote: so that came later. A read that found nothing saw something all the same
    /// if the later is the beginning.
    Overwritten(Spot),
    /// The earlier, a read, returned what is older than the later.
    Missed,
    /// Both write the same key, and the later read before the earlier had been committed.
    FirstCommitter,
    /// It cannot come before itself: it returned what nobody wrote.
    NeverWritten,
    /// It returned what was written only afterwards.
    Afterwards,
    /// It returned what the writer itself had replaced at once.
    Replaced,
    /// It did not return what it had written itself.
    OwnWriteMissed,
}

impl OrderReason {
    /// The read that a reason is about besides its two ends.
    pub fn reader(self) -> Option<Spot> {
        if let OrderReason::Overwritten(reader) = self { Some(reader) } else { None }
    }
}

/// That something comes before something else, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason {
    /// What comes first.
    pub earlier: Spot,
    /// What comes later.
    pub later: Spot,
    /// Why.
    pub why: OrderReason,
}

/// That one effect comes before another because of what was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Link {
    earlier: usize,
    later: usize,
    because: Because,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Because {
    Read,
    /// This read saw the earlier one.
    Overwritten(usize),
    /// The earlier one read what this one wrote, which comes before the later.
    Missed(usize),
    /// The snapshot of the first comes before the commit of the second of these.
    FirstCommitter(usize, usize),
    /// It was tried.
    Tried,
}

/// Something that does not follow, and has to be tried.
#[derive(Clone, Copy, Debug)]
pub(super) enum OpenQuestion {
    /// Whose write a read returned.
    From(usize, usize),
    /// Which of two writes came first.
    First(usize, usize),
}

/// What is known.
#[derive(Clone)]
pub(super) struct Facts<'a> {
    board: &'a Board,
    pub rules: Rules,
    pub effects: Effects,
    pub order: Order,
    /// What sees what, where that is not simply the order.
    sees: Option<Order>,
    links: Vec<Link>,
    tried: bool,
}

/// Two things that exclude each other: this link, and that its later end comes before its earlier one.
pub(super) type Contradiction = Link;

impl<'a> Facts<'a> {
    pub fn new(board: &'a Board, rules: Rules) -> Result<Self, Reason> {
        let effects = Effects::of(board, rules)?;
        let tie = |earlier, later| effects.tie(board, rules, earlier, later).map(|(tie, _)| tie);
        let size = effects.all.len();
        let order = Order::new(size, |earlier, later| tie(earlier, later) == Some(Tie::Before));
        let sees = (rules.infer == Infer::Seen)
            .then(|| Order::new(size, |earlier, later| tie(earlier, later).is_some()));
        Ok(Facts { board, rules, order, sees, effects, links: Vec::new(), tried: false })
    }

    /// Draws every conclusion.
    pub fn infer(&mut self) -> Result<(), Contradiction> {
        for look in 0..self.effects.looks.len() {
            if let [from] = self.effects.looks[look].from[..] {
                self.read(from, self.effects.looks[look].reader)?;
            }
        }
        if self.rules.infer == Infer::Nothing {
            return Ok(());
        }
        loop {
            let known = self.links.len();
            for look in 0..self.effects.looks.len() {
                self.look(look)?;
            }
            if self.rules.grain == Atomicity::Snapshots {
                self.first_committer()?;
            }
            if self.links.len() == known {
                return Ok(());
            }
        }
    }

    /// A read comes after what it returned.
    fn read(&mut self, from: usize, reader: usize) -> Result<(), Contradiction> {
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

    /// What a read says about the other writes to its key.
    fn look(&mut self, look: usize) -> Result<(), Contradiction> {
        let (reader, key) = (self.effects.looks[look].reader, self.effects.looks[look].key);
        let [from] = self.effects.looks[look].from[..] else { return Ok(()) };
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

    /// Of two transactions that write the same key, the second reads only when the first has committed. Each is told by its
    /// commit; its snapshot stands before it.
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

    /// What is still open.
    pub fn open(&self) -> Option<OpenQuestion> {
        if let Some(look) = self.effects.looks.iter().position(|look| look.from.len() > 1) {
            return Some(OpenQuestion::From(look, self.effects.looks[look].from[0]));
        }
        if self.rules.infer != Infer::OneOrder {
            return None;
        }
        let undecided = |one: usize, other: usize| !self.order.has(one, other) && !self.order.has(other, one);
        self.effects.writers.iter().find_map(|writers| {
            let pairs =
                (0..writers.len()).flat_map(|one| (one + 1..writers.len()).map(move |other| (one, other)));
            let mut pairs = pairs.map(|(one, other)| (writers[one], writers[other]));
            pairs
                .find(|(one, other)| undecided(*one, *other))
                .map(|(one, other)| OpenQuestion::First(one, other))
        })
    }

    /// Tries something that is open, one way or the other.
    pub fn attempt(&mut self, open: OpenQuestion, way: bool) -> Result<(), Contradiction> {
        self.tried = true;
        match open {
            OpenQuestion::From(look, from) => {
                self.effects.looks[look].from.retain(|other| (*other == from) == way);
                Ok(())
            }
            OpenQuestion::First(one, other) => {
                let (earlier, later) = if way { (one, other) } else { (other, one) };
                self.link(Link { earlier, later, because: Because::Tried })
            }
        }
    }

    /// An order in which everything can have taken effect, if simply going ahead finds one; where only writes have an order, that of the
    /// writes.
    pub fn line(&self) -> Option<Vec<Spot>> {
        if self.rules.infer == Infer::OneOrder {
            return Some(self.told(&OrderSearch::of(self)?));
        }
        if self.effects.looks.iter().any(|look| look.from.len() > 1) {
            return None;
        }
        let writes = |effect: &usize| self.effects.writers.iter().any(|writers| writers.contains(effect));
        let effects: Vec<usize> = (1..self.effects.all.len()).filter(writes).collect();
        let counts = effects.iter().map(|effect| self.order.count(*effect).into());
        Some(self.told(&sorted_indices(counts).into_iter().map(|place| effects[place]).collect::<Vec<_>>()))
    }

    /// Effects as spots on the board, each bar of a snapshot once: when it commits.
    fn told(&self, line: &[usize]) -> Vec<Spot> {
        let all = line.iter().map(|effect| &self.effects.all[*effect]);
        all.filter(|effect| self.rules.grain != Atomicity::Snapshots || effect.commits)
            .map(|effect| effect.spot)
            .collect()
    }

    /// Why two things exclude each other, what is needed for something before it; nothing if something had to be tried.
    pub fn reasons(&self, circle: Contradiction) -> Vec<Reason> {
        let mut told = Vec::new();
        if !self.tried {
            self.tell_way(circle.later, circle.earlier, self.links.len(), &mut told);
            self.tell(circle, self.links.len(), &mut told);
        }
        told
    }

    /// Tells why a link holds, which was found when so many were known.
    fn tell(&self, link: Link, known: usize, told: &mut Vec<Reason>) {
        let spot = |effect: usize| self.effects.all[effect].spot;
        let why = match link.because {
            Because::Read => OrderReason::Read,
            Because::Overwritten(reader) => {
                self.tell_way(link.earlier, reader, known, told);
                OrderReason::Overwritten(spot(reader))
            }
            Because::Missed(from) => {
                self.tell_way(from, link.later, known, told);
                OrderReason::Missed
            }
            Because::FirstCommitter(snapshot, commit) => {
                self.tell_way(snapshot, commit, known, told);
                OrderReason::FirstCommitter
            }
            Because::Tried => return,
        };
        note(Reason { earlier: spot(link.earlier), later: spot(link.later), why }, told);
    }

    /// Tells why one effect comes before another, by the shortest way through what is tied and the first so many links.
    fn tell_way(&self, from: usize, to: usize, known: usize, told: &mut Vec<Reason>) {
        let mut came: Vec<Option<(usize, Option<usize>)>> = vec![None; self.effects.all.len()];
        let mut queue = std::collections::VecDeque::from([from]);
        while let (Some(at), None) = (queue.pop_front(), came[to]) {
            let links = self.links[..known].iter().enumerate().filter(|(_, link)| link.earlier == at);
            let linked: Vec<_> = links.map(|(place, link)| (link.later, Some(place))).collect();
            let tied =
                (1..came.len()).filter(|later| self.tie(at, *later).is_some()).map(|later| (later, None));
            for (next, by) in tied.chain(linked) {
                if came[next].is_none() && next != from {
                    came[next] = Some((at, by));
                    queue.push_back(next);
                }
            }
        }
        let (mut way, mut at) = (Vec::new(), to);
        while let Some((before, by)) = came[at].filter(|_| at != from) {
            way.push((before, at, by));
            at = before;
        }
        for (earlier, later, by) in way.into_iter().rev() {
            match (by, self.tie(earlier, later)) {
                (Some(link), _) => self.tell(self.links[link], link, told),
                (None, Some(why)) if why != OrderReason::Beginning => {
                    let [earlier, later] = [earlier, later].map(|effect| self.effects.all[effect].spot);
                    if earlier != later {
                        note(Reason { earlier, later, why }, told);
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

fn note(reason: Reason, told: &mut Vec<Reason>) {
    if !told.contains(&reason) {
        told.push(reason);
    }
}
