//! The lock on a bank's account. A transaction holds the lock from the bank's vote until the decision, and
//! other transactions wait.

use super::participant::{Participant, Stage};
use super::transaction::Tx;
use super::{Context, story};
use netsplit_sim::{Value, ran};

impl Participant {
    pub(super) fn holder(&self) -> Option<Tx> {
        self.parts.iter().find(|part| part.locked).map(|part| part.tx)
    }

    /// Grants the lock to the longest-waiting transaction, and then votes on that transaction. Repeats while the
    /// lock is free.
    pub(super) fn grant(&mut self, cx: &mut Context) {
        while self.holder().is_none() {
            let Some(place) = self.parts.iter().position(|part| part.stage == Stage::Waiting) else { return };
            self.vote(place, cx);
        }
    }

    /// Votes No on a transaction that could not get the lock in time. This timeout also resolves deadlocks.
    pub(super) fn on_lock_timeout(&mut self, tx: Tx, cx: &mut Context) {
        if self.part(tx).is_some_and(|part| part.stage == Stage::Waiting) {
            ran!(cx, "lock-timeout" => story::NO_LOCK, Value::Time(cx.config.lock_timeout), tx);
            self.vote_no(tx, cx);
        }
    }
}
