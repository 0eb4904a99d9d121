//! Rolling back a transaction, and restarting after a crash (Mohan et al. 1992, *ARIES*): analysis, redo,
//! undo.
//!
//! ARIES also makes a crash during a restart cheap. That is left out, because here a restart is a single
//! event.

use super::database::{BufferedRow, Database};
use super::disk::{Image, Page};
use super::history::{Action, HistoryEvent};
use super::statement::{Row, Tx};
use super::write_ahead_log::Record;
use super::{Context, story};
use netsplit_sim::{Value, narrate};

impl Database {
    /// Undoes a transaction's changes, the last one first. The log records this too, so repeating the whole
    /// log after a crash leads to the same state.
    pub(super) fn undo(&mut self, tx: Tx, cx: &mut Context) {
        let Some(first) = self.open.iter().find(|open| open.tx == tx).map(|open| open.first) else { return };
        let changes = changes_of(cx.disk.log.from(first), |by| by == tx);
        if changes.is_empty() {
            return;
        }
        for (_, row, before) in changes.into_iter().rev() {
            self.log(Record::Undo { tx, row, to: before }, cx);
            self.change(row, before, cx);
        }
        self.log(Record::Abort(tx), cx);
    }

    /// Restores the state from the pages and the log.
    pub fn recover(cx: &mut Context) -> Self {
        cx.disk.log.recover();
        let buffered =
            |page: &Page| BufferedRow { image: page.image, lsn: page.lsn, ..BufferedRow::default() };
        let mut database =
            Database { rows: cx.disk.pages.iter().map(buffered).collect(), ..Database::default() };
        if cx.disk.begun == 0 {
            return database;
        }
        let log: Vec<Record> = cx.disk.log.iter().copied().collect();
        let first = log.iter().rposition(|record| *record == Record::Checkpoint).map_or(0, |place| place + 1);
        narrate!(cx, story::RESTARTS, (log.len() - first) as u64);
        database.redo(&log, first, cx);
        database.undo_losers(&log[first..], cx);
        database.write_all(cx);
        cx.disk.history.push(HistoryEvent { tx: Tx(0), action: Action::Recovered });
        database
    }

    /// Redo, or *repeating history*: repeats every logged change that is missing in its page, committed or
    /// not.
    fn redo(&mut self, log: &[Record], first: usize, cx: &mut Context) {
        let mut rows = Vec::new();
        for (lsn, record) in (1..).zip(log).skip(first) {
            let (row, image) = match *record {
                Record::Update { row, after, .. } => (row, after),
                Record::Undo { row, to, .. } => (row, to),
                _ => continue,
            };
            let stored = &mut self.rows[row.index()];
            if cx.config.redo && lsn > stored.lsn {
                (stored.image, stored.lsn, stored.dirty) = (image, lsn, true);
                rows.push(row);
            }
        }
        rows.sort_unstable();
        rows.dedup();
        if !rows.is_empty() {
            let names: Vec<&str> = rows.into_iter().map(Row::name).collect();
            narrate!(cx, story::REDOES, Value::Text(names.join(", ")));
        }
    }

    /// Undo: the losers are the transactions that had not ended according to the log. Their changes are
    /// undone, the last one first.
    fn undo_losers(&mut self, log: &[Record], cx: &mut Context) {
        let ended: Vec<Tx> = log.iter().filter_map(ended).collect();
        let changes = changes_of(log.iter(), |tx| !ended.contains(&tx));
        let mut losers: Vec<Tx> = changes.iter().map(|(tx, ..)| *tx).collect();
        losers.sort_unstable();
        losers.dedup();
        if !cx.config.undo {
            return;
        }
        for (tx, row, before) in changes.into_iter().rev() {
            narrate!(cx, story::UNDOES, row, tx, before.value);
            self.log(Record::Undo { tx, row, to: before }, cx);
            self.change(row, before, cx);
        }
        for tx in losers {
            self.log(Record::Abort(tx), cx);
        }
    }

    /// A checkpoint, so that the next restart doesn't repeat this work.
    fn write_all(&mut self, cx: &mut Context) {
        self.log(Record::Checkpoint, cx);
        cx.disk.log.force();
        self.write_pages(cx);
    }
}

/// The transaction that a record ends.
fn ended(record: &Record) -> Option<Tx> {
    match record {
        Record::Commit(tx) | Record::Abort(tx) => Some(*tx),
        _ => None,
    }
}

/// The changes by some transactions in order: the transaction, the row, and its before-image.
fn changes_of<'a>(
    log: impl Iterator<Item = &'a Record>,
    whose: impl Fn(Tx) -> bool,
) -> Vec<(Tx, Row, Image)> {
    let change = |record: &Record| match *record {
        Record::Update { tx, row, before, .. } if whose(tx) => Some((tx, row, before)),
        _ => None,
    };
    log.filter_map(change).collect()
}
