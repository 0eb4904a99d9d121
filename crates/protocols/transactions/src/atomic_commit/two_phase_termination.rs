//! The cooperative termination protocol of two-phase commit (Bernstein et al. 1987, 7.4): a participant in
//! doubt, the initiator, asks all other processes, the responders.
//!
//! If all that answer are in doubt, too, it is blocked.

use super::coordinator::Coordinator;
use super::disk::Event;
use super::message::{Body, State};
use super::outbox::send;
use super::participant::{Participant, Stage};
use super::presumed_abort::presume;
use super::transaction::{Decision, Tx};
use super::{Context, Timer, story};
use netsplit_sim::{NodeId, Value, narrate};

/// The initiator.
impl Participant {
    /// The decision has not arrived in time. A participant that has already asked all others in vain is
    /// blocked: it can only ask again.
    pub(super) fn initiate(&mut self, tx: Tx, cx: &mut Context) {
        let coordinators = if cx.config.replicated { cx.config.coordinators } else { 1 };
        match self.part(tx).map(|part| u64::from(part.rounds)) {
            Some(0) => narrate!(cx, story::ASKS, Value::Time(cx.config.decision_timeout), tx),
            Some(rounds) if rounds == coordinators => narrate!(cx, story::BLOCKED, tx),
            _ => {}
        }
        self.ask(tx, cx);
    }

    /// Asks for the decision: the coordinator and, with cooperation, all other participants.
    pub(super) fn ask(&mut self, tx: Tx, cx: &mut Context) {
        let Some(part) = self.part(tx) else { return };
        part.rounds += 1;
        let others = part.transfer.participants().without(cx.me);
        if cx.config.replicated {
            // Any coordinator can finish the transaction, so it tries them in turn.
            let next = (u64::from(tx.coordinator.0) + u64::from(part.rounds)) % cx.config.coordinators;
            send(NodeId(next as u16), tx, Body::TakeOver(part.transfer), cx);
        } else {
            send(tx.coordinator, tx, Body::DecisionReq, cx);
        }
        if cx.config.cooperative {
            self.outbox.send_all(others, tx, Body::DecisionReq, cx);
        }
        cx.set_timer(Timer::Decision(tx), cx.config.decision_timeout);
    }
}

/// The responder, if it is another participant.
impl Participant {
    /// Another participant is in doubt.
    pub(super) fn on_decision_req(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        if let Some(decision) = cx.disk.decision(tx) {
            return send_decision(from, tx, decision, cx);
        }
        match self.part(tx) {
            // This participant is in doubt itself, and can't help. With three phases it says whether it has
            // recovered.
            Some(part) if part.stage != Stage::Waiting => {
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

    /// This participant has not voted, so no process can have committed: it aborts.
    pub(super) fn abort_unvoted(&mut self, tx: Tx, cx: &mut Context) {
        narrate!(cx, story::NOT_VOTED, tx);
        if self.part(tx).is_some() {
            send(tx.coordinator, tx, Body::Vote(false), cx);
        }
        self.abort_unilaterally(tx, cx);
        self.grant(cx);
    }
}

/// Tells a participant in doubt what was decided.
pub fn send_decision(from: NodeId, tx: Tx, decision: Decision, cx: &mut Context) {
    narrate!(cx, story::HELPS, decision, tx, from);
    send(from, tx, Body::Decision(decision), cx);
}

/// The responder, if it is the coordinator.
impl Coordinator {
    /// The coordinator knows the decision, or will send it once it has one.
    pub(super) fn on_decision_req(&self, from: NodeId, tx: Tx, cx: &mut Context) {
        match cx.disk.latest(tx) {
            Some(Event::Decided(decision)) => send(from, tx, Body::Decision(decision), cx),
            None | Some(Event::End) => presume(from, tx, cx),
            // Only with three phases can it be in doubt itself.
            Some(_) => {
                if self.is_in_doubt(tx) {
                    send(from, tx, Body::State(State::Recovering), cx);
                }
            }
        }
    }
}
