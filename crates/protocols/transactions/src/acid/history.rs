//! What transactions have read and written, in order: a history in the sense of Berenson et al. 1995, 2.1.
//! Only the properties read it. A version of a row is named after the transaction that wrote it.

use super::statement::{Datum, Row, Tx};
use netsplit_sim::SharedVec;

pub type History = SharedVec<HistoryEvent>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistoryEvent {
    pub tx: Tx,
    pub action: Action,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Begun,
    /// It has read a version of a row.
    Read {
        row: Row,
        /// The transaction that wrote this version; `None` for the initial one.
        by: Option<Tx>,
        value: Option<Datum>,
        how: ReadMethod,
    },
    /// It has written a row. With snapshots, that happens when it commits.
    Wrote {
        row: Row,
        /// The transaction whose version was replaced.
        over: Option<Tx>,
        /// The previous value.
        before: Option<Datum>,
        /// The new value.
        value: Datum,
        /// How often its cursor had moved.
        cursor: u32,
    },
    /// Recorded before its client is told.
    Committed,
    Aborted,
    /// The database has restarted after a crash; all transactions that had not ended were rolled back.
    Recovered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadMethod {
    /// By its name.
    Named,
    /// By the database, in order to add to it.
    Added,
    /// Through a cursor that had moved this often.
    Cursor(u32),
    /// As one of all rows.
    Summed,
    /// All rows were read, but this one didn't exist.
    Missed,
}
