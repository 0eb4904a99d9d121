//! The ordered record of all transactions' reads and writes: a history in the sense of Berenson et al. 1995,
//! 2.1. Only the property checks use it. Each version of a row is identified by the transaction that wrote
//! it.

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
    /// The transaction read a version of a row.
    Read {
        row: Row,
        /// The transaction that wrote this version; `None` for the initial one.
        by: Option<Tx>,
        value: Option<Datum>,
        how: ReadMethod,
    },
    /// The transaction wrote a row. Under snapshot isolation, this happens at commit.
    Wrote {
        row: Row,
        /// The transaction whose version was replaced.
        over: Option<Tx>,
        /// The previous value.
        before: Option<Datum>,
        value: Datum,
        /// The number of times the transaction's cursor had moved before the write.
        cursor: u32,
    },
    /// The transaction committed. Recorded before the reply is sent to the client.
    Committed,
    Aborted,
    /// The database has restarted after a crash; all transactions that had not ended were rolled back.
    Recovered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadMethod {
    /// The row was read directly by name.
    Named,
    /// The database read the row in order to add to its value.
    Added,
    /// The row was read through a cursor that had moved this many times.
    Cursor(u32),
    /// The row was read in a scan of all rows.
    Summed,
    /// A scan of all rows found that this row didn't exist.
    Missed,
}
