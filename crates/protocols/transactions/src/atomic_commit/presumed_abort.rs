//! Presumed abort (Mohan, Lindsay and Obermarck 1986), a variant of two-phase commit: if a coordinator has
//! no record of a transaction, it says that it was aborted. So a crash may lose an abort, but a commit must
//! not be forgotten before all participants have acknowledged it.

use super::coordinator::{ActiveTransaction, Coordinator, Phase};
use super::disk::Event;
use super::message::Body;
use super::outbox::send;
use super::transaction::{Decision, Tx};
use super::{Config, Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate};

/// Whether a process forces the coordinator's decision to disk. An abort that is lost is presumed anyway.
pub fn is_forced(decision: Decision, config: &Config) -> bool {
    let presumed = config.presumed_abort && decision == Decision::Abort;
    config.force_decision && !presumed
}

/// A participant acknowledges the coordinator's COMMIT, but never an ABORT.
pub fn acknowledge(from: NodeId, tx: Tx, decision: Decision, cx: &mut Context) {
    if decision == Decision::Commit && cx.config.presumed_abort && from == tx.coordinator {
        send(from, tx, Body::Ack, cx);
    }
}

/// A coordinator has no record of a transaction, so it was aborted.
pub fn presume(from: NodeId, tx: Tx, cx: &mut Context) {
    narrate!(cx, story::PRESUMES, tx, from);
    send(from, tx, Body::Decision(Decision::Abort), cx);
}

impl Coordinator {
    /// It has committed, and remembers that until all participants have acknowledged it.
    pub(super) fn await_acks(&mut self, tx: Tx, cx: &mut Context) {
        let Some(run) = self.transaction(tx) else { return };
        run.phase = Phase::Committed { acks: Tally::default() };
        cx.set_timer(Timer::Acks(tx), cx.config.decision_timeout);
    }

    /// Repeats the COMMIT to participants that have not acknowledged it.
    pub(super) fn resend_commit(&mut self, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Committed { acks }, .. }) = self.transaction(tx)
        else {
            return;
        };
        let missing = transfer.participants().except(*acks);
        self.outbox.send_all(missing, tx, Body::Decision(Decision::Commit), cx);
        cx.set_timer(Timer::Acks(tx), cx.config.decision_timeout);
    }

    /// Once all have acknowledged it, no participant will ask again: it writes an end record and forgets
    /// the transaction.
    pub(super) fn on_commit_ack(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Committed { acks }, .. }) = self.transaction(tx)
        else {
            return;
        };
        acks.add(from);
        if *acks == transfer.participants() {
            narrate!(cx, story::FORGETS, tx);
            cx.disk.write(tx, Event::End, false);
            cx.cancel_timer(Timer::Acks(tx));
            self.active.retain(|run| run.tx != tx);
        }
    }

    /// After a crash: for a commit record without an end record, the COMMIT is repeated to all
    /// participants.
    pub(super) fn recover_unacknowledged(&mut self, cx: &mut Context) {
        for (tx, transfer) in cx.disk.unacknowledged() {
            self.active.push(ActiveTransaction {
                tx,
                transfer,
                phase: Phase::Committed { acks: Tally::default() },
            });
            self.resend_commit(tx, cx);
        }
    }
}
