//! Recovery in three-phase commit (Bernstein et al. 1987, 7.5). The processes that stayed up might have
//! decided in the meantime, so any process that crashed before learning the decision must ask for it, even
//! the coordinator. A recovered participant asks as in two-phase commit (`two_phase_recovery`), and takes no
//! part in the termination protocol.
//!
//! After a total failure, it is possible that no process knows the decision.

use super::coordinator::{ActiveTransaction, Coordinator, Phase};
use super::disk::Event;
use super::message::Body;
use super::transaction::{Decision, Tx};
use super::{Context, Timer, client, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate, ran};

impl Coordinator {
    /// Recovers a transaction by asking the participants for the decision. Used when the log has a start-3PC
    /// record but no decision.
    pub(super) fn recover_in_doubt(&mut self, tx: Tx, cx: &mut Context) {
        narrate!(cx, story::COORDINATOR_ASKS, tx);
        self.ask_participants(tx, cx);
    }

    /// Returns whether the coordinator is in doubt about `tx` and is asking the participants for the
    /// decision.
    pub(super) fn is_in_doubt(&self, tx: Tx) -> bool {
        self.active.iter().any(|run| run.tx == tx && matches!(run.phase, Phase::Asking { .. }))
    }

    /// Asks all participants for the decision, and sets a timer to ask again.
    pub(super) fn ask_participants(&mut self, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Asking { rounds, .. }, .. }) =
            self.transaction(tx)
        else {
            return;
        };
        *rounds += 1;
        let all = transfer.participants();
        ran!(cx, "coordinator-asks");
        self.outbox.send_all(all, tx, Body::DecisionReq, cx);
        cx.set_timer(Timer::Decision(tx), cx.config.decision_timeout);
    }

    /// Adopts the decision reported by a participant, if the coordinator is still in doubt.
    pub(super) fn on_decision(&mut self, from: NodeId, tx: Tx, decision: Decision, cx: &mut Context) {
        if self.is_in_doubt(tx) {
            ran!(cx, "learn", decision => story::LEARNS, from, decision, tx);
            cx.disk.write(tx, Event::Decided(decision), true);
            client::answer(tx, decision, cx);
            cx.cancel_timer(Timer::Decision(tx));
            self.active.retain(|run| run.tx != tx);
        }
    }

    /// Detects a total failure. If every participant crashed while in doubt, no participant has decided, so
    /// the coordinator can abort.
    pub(super) fn on_recovering(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::Asking { recovering, .. }, .. }) =
            self.transaction(tx)
        else {
            return;
        };
        recovering.add(from);
        ran!(cx, "count-recovering", *recovering);
        if *recovering == transfer.participants() {
            ran!(cx, "total-failure" => story::TOTAL_FAILURE, tx);
            self.decide(tx, Decision::Abort, Tally::default(), cx);
        }
    }
}
