//! `SELECT … FOR UPDATE`: a read that takes the same exclusive lock as a write, at every isolation level. It
//! lets an application prevent lost updates and write skew on the selected rows.
//!
//! Under snapshot isolation it follows `PostgreSQL` (manual, 13.2.2): the lock blocks other writers, and a
//! transaction can't lock a row that has changed since its snapshot.

use super::database::Database;
use super::history::ReadMethod;
use super::locks::LockRequest;
use super::message::{AbortReason, Answer};
use super::statement::{Row, Tx};
use super::{Context, story};
use netsplit_sim::ran;

impl Database {
    pub(super) fn read_for_update(
        &mut self,
        tx: Tx,
        row: Row,
        cx: &mut Context,
    ) -> Result<Answer, LockRequest> {
        self.lock(tx, LockRequest::to_write(row), cx)?;
        ran!(cx, "lock-for-update");
        if cx.config.first_committer && self.changed_since_snapshot(tx, row) {
            ran!(cx, "stale" => story::STALE_SNAPSHOT, tx, row, self.rows[row.index()].image.by);
            self.roll_back(tx, cx);
            return Ok(Answer::Aborted(tx, AbortReason::FirstCommitter));
        }
        ran!(cx, "read-for-update" => story::LOCKS, tx, row);
        Ok(Answer::Value(self.read_version(tx, row, ReadMethod::Named, cx)))
    }

    /// Makes a committing transaction wait if another transaction has locked one of its written rows for
    /// update. Under snapshot isolation, writes don't take effect until commit.
    pub(super) fn wait_for_locked_rows(&self, tx: Tx) -> Result<(), LockRequest> {
        let writes = self.open.iter().filter(|open| open.tx == tx).flat_map(|open| &open.writes);
        let mut requests = writes.map(|(row, _)| LockRequest::to_write(*row));
        requests.find(|request| self.locks.conflicting(tx, *request).next().is_some()).map_or(Ok(()), Err)
    }
}
