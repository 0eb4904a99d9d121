//! The board: a hand-drawn history of client requests and replies, and each consistency model's verdict on
//! it.
//!
//! A model allows a history if the operations can be put in an order that explains every reply, and forbids
//! it if the ordering constraints form a cycle. [`judge`] finds that order or cycle by inference, following
//! Wojciech Golab et al. (*Analyzing Consistency Properties for Fun and Profit*, 2011) and Constantin Enea et
//! al. (2017, 2019). For example, if a read returns the value of one write, that write must have overwritten
//! any other write that precedes the read. Such rules are applied until nothing new follows, and only the
//! remaining choices are searched.
//!
//! The other checkers in this crate are built for long histories. This one is built for small drawings, and
//! it explains its verdicts.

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
pub use import::{NotOnBoard, of_file, of_history, of_run};
pub use judge::{Judged, UnknownReason, judge, judge_all};
pub use model::Consistency;
pub use part::{ForbiddenPart, smallest_forbidden_part};

use std::rc::Rc;

pub const BARS_MAX: usize = 1_000;

/// A single read or write on the key-value store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A read of a key, with the value that it returned. The value is `None` if the key was unset.
    Read(Rc<str>, Option<Rc<str>>),
    /// A write of a value to a key.
    Write(Rc<str>, Rc<str>),
}

impl Step {
    pub fn key(&self) -> &Rc<str> {
        match self {
            Step::Read(key, _) | Step::Write(key, _) => key,
        }
    }

    /// Returns the value written or read.
    pub fn value(&self) -> Option<&Rc<str>> {
        match self {
            Step::Read(_, value) => value.as_ref(),
            Step::Write(_, value) => Some(value),
        }
    }

    pub fn writes(&self) -> bool {
        matches!(self, Step::Write(..))
    }
}

/// A bar on the board, spanning the time from request to reply. A bar with one step is a single operation,
/// and a bar with several steps is a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoardOperation {
    /// The client that issued the operation, as an index into [`Board::clients`].
    pub client: usize,
    /// The time of the request, in ticks. A bar that ends at a tick precedes a bar that starts at the same
    /// tick.
    pub from: u32,
    /// The time of the reply. `None` means there was no reply, so the operation might have taken effect at
    /// any later time, or not at all.
    pub to: Option<u32>,
    /// The reads and writes, in order. Never empty.
    pub steps: Vec<Step>,
}

impl BoardOperation {
    /// Returns whether this operation completed before `other` began.
    pub fn is_before(&self, other: &BoardOperation) -> bool {
        self.to.is_some_and(|to| to <= other.from)
    }
}

/// A history of client operations. Each client runs one operation at a time, so its bars never overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Board {
    pub clients: Vec<Rc<str>>,
    pub bars: Vec<BoardOperation>,
}

impl Board {
    /// Returns a board with the same clients but only the given bars.
    #[must_use]
    pub fn only(&self, bars: &[usize]) -> Board {
        Board {
            clients: self.clients.clone(),
            bars: bars.iter().map(|bar| self.bars[*bar].clone()).collect(),
        }
    }

    /// Returns the steps that `spot` refers to: a whole bar or a single step.
    pub fn steps(&self, spot: Spot) -> &[Step] {
        let steps = &self.bars[spot.bar].steps;
        spot.step.map_or(steps, |step| &steps[step..=step])
    }
}
