//! Isolation levels by locks (Berenson et al. 1995, Table 2): what a transaction locks, and for how long.
//!
//! | level | a row that it reads | all rows, to add them up | a row that it writes |
//! |---|---|---|---|
//! | read uncommitted | not at all | not at all | until it ends |
//! | read committed | until it is read | until they are read | until it ends |
//! | cursor stability | until the cursor moves on, or until it is read | until they are read | until it ends |
//! | repeatable read | until it ends | until they are read | until it ends |
//! | serializable | until it ends | until it ends | until it ends |
//!
//! Snapshot isolation takes no locks (`snapshots`), unless a client asks for one (`for_update`).

use super::Context;
use super::database::Database;
use super::history::ReadMethod;
use super::locks::{LockDuration, LockRequest, Mode, Target};
use super::statement::{Datum, Row, Tx};

netsplit_sim::choices! {
    /// From the weakest to the strongest, except that repeatable read and snapshots exclude different
    /// phenomena.
    pub enum Level {
        /// Degree 1: reads uncommitted data.
        ReadUncommitted "read uncommitted",
        /// Degree 2: reads only committed data.
        ReadCommitted "read committed",
        /// The row under the cursor can't change.
        CursorStability "cursor stability",
        /// No row that was read can change.
        RepeatableRead "repeatable read",
        /// Reads the data that was committed when it began.
        Snapshot "snapshot",
        /// Degree 3: as if transactions ran one after another.
        Serializable "serialisable" => "serializable",
    }
}

impl Level {
    pub const ALL: [Level; 6] = [
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::CursorStability,
        Level::RepeatableRead,
        Level::Snapshot,
        Level::Serializable,
    ];

    /// How long a transaction locks a row that it reads; `None` without a lock.
    fn reads(self, how: ReadMethod) -> Option<LockDuration> {
        match (self, how) {
            (Level::ReadUncommitted | Level::Snapshot, _) => None,
            (Level::CursorStability, ReadMethod::Cursor(_)) => Some(LockDuration::Cursor),
            (Level::ReadCommitted | Level::CursorStability, _) => Some(LockDuration::Statement),
            (Level::RepeatableRead | Level::Serializable, _) => Some(LockDuration::Transaction),
        }
    }

    /// How long a transaction locks the predicate "all rows" to add them up; `None` without a lock.
    fn sums(self) -> Option<LockDuration> {
        match self {
            Level::ReadUncommitted | Level::Snapshot => None,
            Level::Serializable => Some(LockDuration::Transaction),
            _ => Some(LockDuration::Statement),
        }
    }
}

impl Database {
    /// A transaction is *well-formed*: it has a lock on everything that it reads or writes, and waits while
    /// another lock conflicts.
    pub(super) fn lock(
        &mut self,
        tx: Tx,
        mut request: LockRequest,
        cx: &mut Context,
    ) -> Result<(), LockRequest> {
        // The rule is switched off, so no lock is held until the end.
        if !cx.config.two_phase {
            request.duration = LockDuration::Statement;
        }
        if self.locks.conflicting(tx, request).next().is_some() {
            return Err(request);
        }
        self.locks.grant(tx, request, cx.now);
        Ok(())
    }

    pub(super) fn read(
        &mut self,
        tx: Tx,
        row: Row,
        how: ReadMethod,
        cx: &mut Context,
    ) -> Result<Option<Datum>, LockRequest> {
        if let Some(duration) = cx.config.isolation.reads(how) {
            self.lock(tx, LockRequest { on: Target::Row(row), mode: Mode::Shared, duration }, cx)?;
        }
        Ok(self.read_version(tx, row, how, cx))
    }

    /// Moves the cursor to a row, and reads it there. This releases the previous row.
    pub(super) fn fetch(&mut self, tx: Tx, row: Row, cx: &mut Context) -> Result<Option<Datum>, LockRequest> {
        let place = self.move_cursor(tx, row);
        self.read(tx, row, ReadMethod::Cursor(place), cx)
    }

    fn move_cursor(&mut self, tx: Tx, row: Row) -> u32 {
        let Some(open) = self.open.iter_mut().find(|open| open.tx == tx) else { return 0 };
        if open.cursor.1 != Some(row) {
            open.cursor = (open.cursor.0 + 1, Some(row));
            self.locks.release(tx, LockDuration::Cursor);
        }
        open.cursor.0
    }

    /// Adds up all rows. It locks the predicate to find them, and then every existing row.
    pub(super) fn sum(&mut self, tx: Tx, cx: &mut Context) -> Result<Datum, LockRequest> {
        let level = cx.config.isolation;
        if let Some(duration) = level.sums() {
            self.lock(tx, LockRequest { on: Target::Every, mode: Mode::Shared, duration }, cx)?;
        }
        let mut total = cx.config.zero();
        for row in Row::all() {
            let there = self.visible(tx, row).value.is_some();
            let how = if there { ReadMethod::Summed } else { ReadMethod::Missed };
            let value =
                if there { self.read(tx, row, how, cx)? } else { self.read_version(tx, row, how, cx) };
            total = total.plus(value.map_or(0, Datum::number));
        }
        Ok(total)
    }

    /// Writes a row in place; with snapshots, only the transaction itself sees the change.
    pub(super) fn write(
        &mut self,
        tx: Tx,
        row: Row,
        value: Datum,
        cx: &mut Context,
    ) -> Result<Datum, LockRequest> {
        if cx.config.isolation == Level::Snapshot {
            self.buffer_write(tx, row, value);
        } else {
            self.lock(tx, LockRequest::to_write(row), cx)?;
            self.update(tx, row, value, cx);
        }
        Ok(value)
    }

    /// Adds to a row. The row is locked before it is read: two transactions that read first and lock later
    /// can end in a deadlock.
    pub(super) fn add(
        &mut self,
        tx: Tx,
        row: Row,
        more: i64,
        cx: &mut Context,
    ) -> Result<Datum, LockRequest> {
        if cx.config.isolation != Level::Snapshot {
            self.lock(tx, LockRequest::to_write(row), cx)?;
        }
        let now =
            self.read_version(tx, row, ReadMethod::Added, cx).unwrap_or(cx.config.value_of_missing_row());
        self.write(tx, row, now.plus(more), cx)
    }
}
