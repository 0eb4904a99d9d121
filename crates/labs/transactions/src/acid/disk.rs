use super::history::History;
use super::parameters::Config;
use super::statement::{Datum, Row, Tx};
use super::write_ahead_log::Record;
use netsplit_kit::wal::Wal;
use serde::Serialize;

/// A version of a row, such as a before-image or after-image in the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Image {
    /// `None` if there was no such row.
    pub value: Option<Datum>,
    /// The transaction that wrote this version, or `None` for the initial version.
    pub by: Option<Tx>,
}

/// A page, which holds a single row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Page {
    pub image: Image,
    /// The LSN of the last log record applied to this page: ARIES's `pageLSN`.
    pub lsn: u64,
}

/// The database's durable state. Clients don't use their disks.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The rows as last written to disk. They might lack committed changes, or contain uncommitted ones.
    pub pages: Vec<Page>,
    pub log: Wal<Record>,
    /// The number of transactions begun so far. Stored on disk so that no transaction ID is reused.
    pub begun: u32,
    /// The history of all reads and writes. Read only by the property checks, never by the database.
    #[serde(skip)]
    pub history: History,
}

impl Disk {
    /// Creates the initial disk, on which only the rows alice and bob exist.
    pub fn initial(config: &Config) -> Self {
        let page = |row: Row| {
            let value = (row <= Row::BOB).then(|| config.initial_value());
            Page { image: Image { value, by: None }, lsn: 0 }
        };
        Disk { pages: Row::all().map(page).collect(), ..Disk::default() }
    }
}
