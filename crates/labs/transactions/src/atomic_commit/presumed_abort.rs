//! Presumed abort (Mohan, Lindsay and Obermarck 1986), a variant of two-phase commit: a coordinator with no
//! record of a transaction reports it as aborted. An abort can therefore safely be lost in a crash, but a
//! commit must be remembered until all participants have acknowledged it.

use super::coordinator::{ActiveTransaction, Coordinator, Phase};
use super::disk::Event;
use super::message::Body;
use super::outbox::send;
use super::transaction::{Decision, Tx};
use super::{Config, Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, ran};

/// Returns whether a process must force the coordinator's decision to disk. With presumed abort, losing an
/// abort record is harmless.
pub fn is_forced(decision: Decision, config: &Config) -> bool {
    let presumed = config.presumed_abort && decision == Decision::Abort;
    config.force_decision && !presumed
}

/// With presumed abort, acknowledges the coordinator's COMMIT. An ABORT is never acknowledged.
pub fn acknowledge(from: NodeId, tx: Tx, decision: Decision, cx: &mut Context) {
    if decision == Decision::Commit && cx.config.presumed_abort && from == tx.coordinator {
        ran!(cx, "ack-commit");
        send(from, tx, Body::Ack, cx);
    }
}

/// Replies with Abort for a transaction that the coordinator has no record of.
pub fn presume(from: NodeId, tx: Tx, cx: &mut Context) {
    ran!(cx, "presume" => story::PRESUMES, tx, from);
    send(from, tx, Body::Decision(Decision::Abort), cx);
}

impl Coordinator {
    /// Keeps a committed transaction active until all participants have acknowledged the COMMIT.
    pub(super) fn await_acks(&mut self, tx: Tx, cx: &mut Context) {
        let Some(run) = self.transaction(tx) else { return };
        run.phase = Phase::Committed { acks: Tally::default() };
        cx.set_timer(Timer::Acks(tx), cx.config.decision_timeout);
    }

    /// Resends the COMMIT to participants that have not acknowledged it.
    pub(super) fn resend_commit(&mut self, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Committed { acks }, .. }) = self.transaction(tx)
        else {
            return;
        };
        let missing = transfer.participants().except(*acks);
        ran!(cx, "resend-commit", missing);
        self.outbox.send_all(missing, tx, Body::Decision(Decision::Commit), cx);
        cx.set_timer(Timer::Acks(tx), cx.config.decision_timeout);
    }

    /// Records an ACK. After the last ACK no participant will ask again, so the coordinator writes an end
    /// record and forgets the transaction.
    pub(super) fn on_commit_ack(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Committed { acks }, .. }) = self.transaction(tx)
        else {
            return;
        };
        acks.add(from);
        ran!(cx, "count-commit-acks", *acks);
        if *acks == transfer.participants() {
            ran!(cx, "forget" => story::FORGETS, tx);
            cx.disk.write(tx, Event::End, false);
            cx.cancel_timer(Timer::Acks(tx));
            self.active.retain(|run| run.tx != tx);
        }
    }

    /// After a crash, resends the COMMIT for every transaction that has a commit record but no end record.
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
