use super::statement::{Datum, Statement, Tx};
use serde::Serialize;

/// Identifies a statement.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Serial {
    pub number: u32,
    /// Tells a restarted client from its former self, as a new connection would. It isn't part of the payload.
    #[serde(skip)]
    pub session: u32,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    pub serial: Serial,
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
    /// The value read, or `None` if there is no such row.
    Value(Option<Datum>),
    /// The row's new value.
    Written(Datum),
    Committed(Tx),
    Aborted(Tx, AbortReason),
    /// An interim reply: the statement is blocked until the given transaction releases its lock.
    Waits(Tx),
    /// There is no transaction to end.
    Nothing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum AbortReason {
    /// The client requested the abort.
    Requested,
    /// The transaction was chosen as a deadlock victim.
    Deadlock,
    /// The transaction's changes would have broken the constraint.
    Constraint,
    /// Since this transaction began, another transaction has committed a change to a row that this one writes
    /// or locks.
    FirstCommitter,
}
