//! Snapshot isolation (Berenson et al. 1995, 4.2): a transaction reads the rows as they were committed when
//! it began, so reads never wait. `PostgreSQL` calls it `REPEATABLE READ`.

use super::Context;
use super::database::Database;
use super::disk::Image;
use super::history::{Action, HistoryEvent, ReadMethod};
use super::statement::{Datum, Row, Tx};

impl Database {
    /// A row as a transaction sees it. With locks, that is the current version. With snapshots, it is the
    /// transaction's own write, or else the version committed before it began.
    pub(super) fn visible(&self, tx: Tx, row: Row) -> Image {
        let stored = &self.rows[row.index()];
        let Some(open) = self.open.iter().find(|open| open.tx == tx) else { return stored.image };
        if let Some((_, value)) = open.writes.iter().find(|(written, _)| *written == row) {
            return Image { value: Some(*value), by: Some(tx) };
        }
        if stored.committed <= open.start {
            return stored.image;
        }
        let old = stored.old.iter().rev().find(|(committed, _)| *committed <= open.start);
        old.map_or(stored.image, |(_, image)| *image)
    }

    /// Reads the visible version of a row, and records that in the history.
    pub(super) fn read_version(
        &mut self,
        tx: Tx,
        row: Row,
        how: ReadMethod,
        cx: &mut Context,
    ) -> Option<Datum> {
        let Image { value, by } = self.visible(tx, row);
        if let Some(open) = self.open.iter_mut().find(|open| open.tx == tx) {
            open.last_read[row.index()] = value;
        }
        cx.disk.history.push(HistoryEvent { tx, action: Action::Read { row, by, value, how } });
        value
    }

    /// Buffers a write, which must stay invisible to others until the transaction commits.
    pub(super) fn buffer_write(&mut self, tx: Tx, row: Row, value: Datum) {
        let Some(open) = self.open.iter_mut().find(|open| open.tx == tx) else { return };
        open.writes.retain(|(written, _)| *written != row);
        open.writes.push((row, value));
    }

    /// The first committer wins: a transaction must not commit a change to a row if another one has done so
    /// since it began. Returns that row and the first committer.
    pub(super) fn first_committer(&self, tx: Tx) -> Option<(Row, Option<Tx>)> {
        let open = self.open.iter().find(|open| open.tx == tx)?;
        let (row, _) = open.writes.iter().find(|(row, _)| self.changed_since_snapshot(tx, *row))?;
        Some((*row, self.rows[row.index()].image.by))
    }

    /// Never true with locks, because only snapshots count commits.
    pub(super) fn changed_since_snapshot(&self, tx: Tx, row: Row) -> bool {
        self.open.iter().any(|open| open.tx == tx && self.rows[row.index()].committed > open.start)
    }

    /// On commit, the transaction's versions become the newest ones, visible to all transactions that begin
    /// later.
    pub(super) fn install_versions(&mut self, tx: Tx, cx: &mut Context) {
        let Some(open) = self.open.iter().find(|open| open.tx == tx) else { return };
        let writes = open.writes.clone();
        self.commits += u32::from(!writes.is_empty());
        for (row, value) in writes {
            let stored = &mut self.rows[row.index()];
            stored.old.push((stored.committed, stored.image));
            stored.committed = self.commits;
            self.update(tx, row, value, cx);
        }
    }

    /// Discards versions that no transaction can see any more.
    pub(super) fn discard_old_versions(&mut self) {
        let oldest = self.open.iter().map(|open| open.start).min().unwrap_or(self.commits);
        for stored in &mut self.rows {
            // A transaction that began at `oldest` sees the last version up to then; earlier ones are
            // invisible to all.
            let seen = stored.old.iter().rposition(|(committed, _)| *committed <= oldest).unwrap_or(0);
            stored.old.drain(..seen);
            if stored.committed <= oldest {
                stored.old.clear();
            }
        }
    }
}
