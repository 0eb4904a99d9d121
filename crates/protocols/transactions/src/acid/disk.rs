use super::history::History;
use super::parameters::Config;
use super::statement::{Datum, Row, Tx};
use super::write_ahead_log::Record;
use netsplit_kit::wal::Wal;
use serde::Serialize;

/// The state of a row at some time: its before-image or after-image in the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Image {
    /// `None` if there was no such row.
    pub value: Option<Datum>,
    /// The transaction that wrote it; `None` for the initial state.
    pub by: Option<Tx>,
}

/// A page, which holds a single row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Page {
    pub image: Image,
    /// The number of the last log record whose change it contains: ARIES's `pageLSN`.
    pub lsn: u64,
}

/// Only the database has one.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The rows as they were last written. They may lack committed changes, or contain uncommitted ones.
    pub pages: Vec<Page>,
    /// The write-ahead log.
    pub log: Wal<Record>,
    /// How many transactions have begun, so that no number is used twice.
    pub begun: u32,
    /// All reads and writes. Only the properties read this, never the database.
    #[serde(skip)]
    pub history: History,
}

impl Disk {
    /// The initial disk: alice and bob exist, the other rows don't.
    pub fn initial(config: &Config) -> Self {
        let page = |row: Row| {
            let value = (row <= Row::BOB).then(|| config.initial_value());
            Page { image: Image { value, by: None }, lsn: 0 }
        };
        Disk { pages: Row::all().map(page).collect(), ..Disk::default() }
    }
}
