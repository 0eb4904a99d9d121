//! Three-phase commit (Bernstein et al. 1987, 7.5; Skeen 1981): what happens between the votes and COMMIT,
//! in order.
//!
//! `two_phase` explains how votes are requested, cast and counted (steps 1 to 3), and what a participant
//! does with the decision (step 4). The new rule: no process may decide Commit while another that is up is
//! uncertain. So the coordinator first tells all participants that all have voted Yes, which makes them
//! committable. If it crashes, the participants that are up can decide without it
//! (`three_phase_termination`).

use super::coordinator::{ActiveTransaction, Coordinator, Phase};
use super::message::Body;
use super::outbox::send;
use super::participant::{Participant, Stage};
use super::transaction::{Decision, Tx};
use super::{Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate};

impl Coordinator {
    /// All participants have voted Yes. The coordinator tells them so before it commits.
    pub(super) fn pre_commit(&mut self, tx: Tx, cx: &mut Context) {
        let Some(run) = self.transaction(tx) else { return };
        run.phase = Phase::PreCommitting { acks: Tally::default() };
        let all = run.transfer.participants();
        self.outbox.send_all(all, tx, Body::PreCommit, cx);
        cx.set_timer(Timer::Acks(tx), self.outbox.time_to_drain(cx) + cx.config.ack_timeout);
    }
}

impl Participant {
    /// PRE-COMMIT has arrived, from the coordinator or, by TR4, from a new one: the participant is
    /// committable now, and acknowledges it. Only a participant that has been up all the time counts.
    pub(super) fn on_pre_commit(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        let Some(part) = self.part(tx).filter(|part| part.operational) else { return };
        match part.stage {
            Stage::Waiting | Stage::Abortable => return,
            Stage::Uncertain => narrate!(cx, story::COMMITTABLE, tx),
            Stage::Committable => {}
        }
        if cx.config.quorum {
            part.join_quorum(Decision::Commit, cx);
        }
        (part.stage, part.leader) = (Stage::Committable, from);
        send(from, tx, Body::Ack, cx);
        cx.set_timer(Timer::Decision(tx), cx.config.decision_timeout);
    }
}

impl Coordinator {
    /// After the last ACK no participant is uncertain any more, and the coordinator can commit. In
    /// quorum-based commit, a commit quorum of ACKs is enough.
    pub(super) fn on_pre_commit_ack(&mut self, from: NodeId, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::PreCommitting { acks }, .. }) =
            self.transaction(tx)
        else {
            return;
        };
        acks.add(from);
        let needed =
            if cx.config.quorum { transfer.commit_quorum() } else { transfer.participants().count() };
        if acks.count() >= needed {
            self.decide(tx, Decision::Commit, Tally::default(), cx);
        }
    }

    /// A participant whose ACK doesn't arrive is assumed to have crashed: the coordinator doesn't wait for
    /// it, and decides Commit.
    pub(super) fn on_pre_commit_timeout(&mut self, tx: Tx, cx: &mut Context) {
        let Some(ActiveTransaction { transfer, phase: Phase::PreCommitting { acks }, .. }) =
            self.transaction(tx)
        else {
            return;
        };
        let missing = transfer.participants().except(*acks);
        narrate!(cx, story::ACKS_MISSING, missing, tx);
        self.decide(tx, Decision::Commit, Tally::default(), cx);
    }
}

/// Timeouts of a participant.
impl Participant {
    /// After its Yes it waits for PRE-COMMIT, after its ACK for COMMIT. If neither arrives, it assumes that
    /// the coordinator has crashed, and starts the termination protocol: the participants that are up elect
    /// a new coordinator (`three_phase_termination`).
    pub(super) fn on_coordinator_timeout(&mut self, tx: Tx, cx: &mut Context) {
        let Some(part) = self.part(tx) else { return };
        if cx.config.quorum && part.leading.is_some() {
            // As the new coordinator, it keeps asking until it has a quorum.
            part.rounds += 1;
            self.request_states(tx, cx);
        } else if part.operational && cx.config.elect && cx.config.wait_in_doubt {
            self.elect(tx, cx);
        } else {
            // A participant that was down takes no part in that. It asks for the decision, as with two
            // phases.
            self.on_decision_timeout(tx, cx);
        }
    }
}
