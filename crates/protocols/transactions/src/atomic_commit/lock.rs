//! The lock on a bank's account: one transaction holds it from its vote to the decision, and the others
//! wait.

use super::participant::{Participant, Stage};
use super::transaction::Tx;
use super::{Context, story};
use netsplit_sim::{Value, narrate};

impl Participant {
    pub(super) fn holder(&self) -> Option<Tx> {
        self.parts.iter().find(|part| part.locked).map(|part| part.tx)
    }

    /// While the lock is free, gives it to the transaction that has waited longest, which is then voted on.
    pub(super) fn grant(&mut self, cx: &mut Context) {
        while self.holder().is_none() {
            let Some(place) = self.parts.iter().position(|part| part.stage == Stage::Waiting) else { return };
            self.vote(place, cx);
        }
    }

    /// The transaction could not get the lock in time. This timeout also resolves deadlocks.
    pub(super) fn on_lock_timeout(&mut self, tx: Tx, cx: &mut Context) {
        if self.part(tx).is_some_and(|part| part.stage == Stage::Waiting) {
            narrate!(cx, story::NO_LOCK, Value::Time(cx.config.lock_timeout), tx);
            self.vote_no(tx, cx);
        }
    }
}
