//! The cooperative termination protocol of two-phase commit (Bernstein et al. 1987, 7.4). An in-doubt
//! participant (the initiator) asks all other processes (the responders) for the decision.
//!
//! If every responder is also in doubt, the initiator is blocked.

use super::coordinator::Coordinator;
use super::disk::Event;
use super::message::{Body, State};
use super::outbox::send;
use super::participant::{Participant, Stage};
use super::presumed_abort::presume;
use super::transaction::{Decision, Tx};
use super::{Context, Timer, story};
use netsplit_sim::{NodeId, Value, narrate, ran};

/// The initiator's side.
impl Participant {
    /// Starts the termination protocol because the decision hasn't arrived in time. A participant that has
    /// asked every other process, and has waited long enough for their replies, is blocked. It can only ask
    /// again.
    pub(super) fn initiate(&mut self, tx: Tx, cx: &mut Context) {
        let Some(part) = self.part(tx) else { return };
        if part.rounds == 0 {
            narrate!(cx, story::ASKS, Value::Time(cx.config.decision_timeout), tx);
        } else if let Some(asked) = part.asked_all.filter(|_| !part.is_blocked) {
            part.is_blocked = cx.now >= asked + cx.config.round_trip(cx.delay_max);
            narrate!(cx, if part.is_blocked { &story::BLOCKED } else { &story::STILL_WAITS }, tx);
        }
        self.ask(tx, cx);
    }

    /// Asks the coordinator for the decision. With cooperative termination, also asks the other participants.
    pub(super) fn ask(&mut self, tx: Tx, cx: &mut Context) {
        let Some(part) = self.part(tx) else { return };
        part.rounds += 1;
        if !cx.config.replicated || u64::from(part.rounds) >= cx.config.coordinators {
            part.asked_all.get_or_insert(cx.now);
        }
        let others = part.transfer.participants().without(cx.me);
        if cx.config.replicated {
            // Any coordinator can finish the transaction, so try them in turn.
            let next = (u64::from(tx.coordinator.0) + u64::from(part.rounds)) % cx.config.coordinators;
            ran!(cx, "ask-next", NodeId(next as u16));
            send(NodeId(next as u16), tx, Body::TakeOver(part.transfer), cx);
        } else {
            ran!(cx, "ask-coordinator");
            send(tx.coordinator, tx, Body::DecisionReq, cx);
        }
        if cx.config.cooperative {
            ran!(cx, "ask-banks");
            self.outbox.send_all(others, tx, Body::DecisionReq, cx);
        }
        cx.set_timer(Timer::Decision(tx), cx.config.decision_timeout);
    }
}

/// The responder's side, for a participant.
impl Participant {
    /// Handles an in-doubt participant's request for the decision.
    pub(super) fn on_decision_req(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        if let Some(decision) = cx.disk.decision(tx) {
            return send_decision(from, tx, decision, cx);
        }
        match self.part(tx) {
            // This participant is also in doubt, so it can't help. In three-phase commit, a participant that
            // is recovering from a crash says so.
            Some(part) if part.stage != Stage::Waiting => {
                ran!(cx, "cannot-help");
                if cx.config.is_three_phase() && !part.operational {
                    send(from, tx, Body::State(State::Recovering), cx);
                }
            }
            _ => {
                self.abort_unvoted(tx, cx);
                send(from, tx, Body::Decision(Decision::Abort), cx);
            }
        }
    }

    /// Aborts a transaction that this participant has not voted on. No process can have committed such a
    /// transaction.
    pub(super) fn abort_unvoted(&mut self, tx: Tx, cx: &mut Context) {
        ran!(cx, "abort-unvoted" => story::NOT_VOTED, tx);
        if self.part(tx).is_some() {
            send(tx.coordinator, tx, Body::Vote(false), cx);
        }
        self.abort_unilaterally(tx, cx);
        self.grant(cx);
    }
}

/// Sends the decision to an in-doubt participant.
pub fn send_decision(from: NodeId, tx: Tx, decision: Decision, cx: &mut Context) {
    ran!(cx, "tell", decision => story::HELPS, decision, tx, from);
    send(from, tx, Body::Decision(decision), cx);
}

/// The responder's side, for the coordinator.
impl Coordinator {
    /// Replies with the decision if there is one. An undecided coordinator sends the decision later.
    pub(super) fn on_decision_req(&self, from: NodeId, tx: Tx, cx: &mut Context) {
        match cx.disk.latest(tx) {
            Some(Event::Decided(decision)) => {
                ran!(cx, "repeat-decision", decision);
                send(from, tx, Body::Decision(decision), cx);
            }
            None | Some(Event::End) => presume(from, tx, cx),
            // The coordinator can only be in doubt in three-phase commit.
            Some(_) => {
                ran!(cx, "undecided");
                if self.is_in_doubt(tx) {
                    send(from, tx, Body::State(State::Recovering), cx);
                }
            }
        }
    }
}
