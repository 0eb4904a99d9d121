use super::statement::{Datum, Statement, Tx};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    pub serial: u32,
    pub body: Body,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Body {
    Ask(Statement),
    Answer(Answer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// The transaction that has begun.
    Begun(Tx),
    /// `None` if there is no such row.
    Value(Option<Datum>),
    /// The row's new value.
    Written(Datum),
    Committed(Tx),
    Aborted(Tx, AbortReason),
    /// An interim reply: the statement waits until this transaction has released its lock.
    Waits(Tx),
    /// There is no transaction to end.
    Nothing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum AbortReason {
    /// Its client asked for it.
    Requested,
    /// It was the victim of a deadlock.
    Deadlock,
    /// Its changes would have broken the constraint.
    Constraint,
    /// Another transaction has committed a change to a row that this one writes or locks, since it began.
    FirstCommitter,
}
