//! The board: what clients of a store asked and were told, drawn by hand, and what each consistency model says to it.
//!
//! A model allows a history if its operations can be put into an order that explains every answer, and forbids it if what must
//! come before what runs in a circle. [`judge`] finds that order or that circle by inference, as Wojciech Golab and others (*Analyzing
//! Consistency Properties for Fun and Profit*, 2011) and Constantin Enea with others (2017, 2019) do: whatever comes before a read and is not what
//! it returned was overwritten by it, and so on until nothing new follows. Only what then is still open is tried out.
//!
//! The judges beside this module are made for long histories. This one is made for drawings: it says *why*.

mod address;
mod edges;
mod edit;
mod effects;
mod facts;
mod import;
mod judge;
mod line;
mod model;
mod order;
mod part;

pub use address::{AddressError, read, write};
pub use edges::{EDGES, Edge};
pub use edit::DEFAULT_TICKS;
pub use effects::Spot;
pub use facts::{OrderReason, Reason};
pub use import::of_file;
pub use import::{NotOnBoard, of_history, of_run};
pub use judge::{Judged, UnknownReason, judge, judge_all};
pub use model::Consistency;
pub use part::{ForbiddenPart, smallest_forbidden_part};

use std::rc::Rc;

/// The most bars that a board takes.
pub const BARS_MAX: usize = 1_000;

/// One thing that a client does to the store, which holds a value under each key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// It reads a key, and finds this value, or nothing.
    Read(Rc<str>, Option<Rc<str>>),
    /// It writes a value under a key.
    Write(Rc<str>, Rc<str>),
}

impl Step {
    /// On which key.
    pub fn key(&self) -> &Rc<str> {
        match self {
            Step::Read(key, _) | Step::Write(key, _) => key,
        }
    }

    /// The value that it wrote or found.
    pub fn value(&self) -> Option<&Rc<str>> {
        match self {
            Step::Read(_, value) => value.as_ref(),
            Step::Write(_, value) => Some(value),
        }
    }

    /// Whether it writes.
    pub fn writes(&self) -> bool {
        matches!(self, Step::Write(..))
    }
}

/// An operation, or with several steps a transaction: from when its client asked until it was answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoardOperation {
    /// Whose, as a place in [`Board::clients`].
    pub client: usize,
    /// When it was asked, in ticks. What ends at a tick is over before what begins there.
    pub from: u32,
    /// When it was answered; none: never, and it may have taken effect at any time since, or not at all.
    pub to: Option<u32>,
    /// What it does, in its order; at least one thing.
    pub steps: Vec<Step>,
}

impl BoardOperation {
    /// Whether it was over before another one began.
    pub fn is_before(&self, other: &BoardOperation) -> bool {
        self.to.is_some_and(|to| to <= other.from)
    }
}

/// What clients did. A client does one thing at a time, so its bars do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Board {
    /// What the clients are called.
    pub clients: Vec<Rc<str>>,
    /// What they did.
    pub bars: Vec<BoardOperation>,
}

impl Board {
    /// The same clients with only some of the bars.
    #[must_use]
    pub fn only(&self, bars: &[usize]) -> Board {
        Board {
            clients: self.clients.clone(),
            bars: bars.iter().map(|bar| self.bars[*bar].clone()).collect(),
        }
    }

    /// The steps of a bar, or one of them.
    pub fn steps(&self, spot: Spot) -> &[Step] {
        let steps = &self.bars[spot.bar].steps;
        spot.step.map_or(steps, |step| &steps[step..=step])
    }
}
