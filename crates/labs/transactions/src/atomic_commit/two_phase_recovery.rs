//! Recovery in two-phase commit (Bernstein et al. 1987, 7.4): how a process handles a transaction whose
//! decision is not in its DT log.
//!
//! A participant without a yes record has promised nothing, so it aborts when asked about the transaction
//! (`two_phase_termination`).

use super::coordinator::Coordinator;
use super::disk::{Event, Prepared};
use super::participant::{Participant, Participation, Stage};
use super::transaction::{Decision, Tx};
use super::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::ran;

impl Coordinator {
    /// Aborts a transaction that has a start-2PC record but no decision. No process can have committed, so
    /// the coordinator can decide unilaterally.
    pub(super) fn recover_undecided(&mut self, tx: Tx, cx: &mut Context) {
        ran!(cx, "recover-undecided", tx => story::COORDINATOR_RECOVERS, tx);
        self.decide(tx, Decision::Abort, Tally::default(), cx);
    }
}

impl Participant {
    /// Recovers a transaction that has a yes record but no decision. The participant crashed in its
    /// uncertainty period, so it locks the account again and starts the termination protocol.
    pub(super) fn recover_in_doubt(&mut self, tx: Tx, prepared: Prepared, cx: &mut Context) {
        let stage = match cx.disk.latest(tx) {
            Some(Event::Ready(decision)) => Stage::ready_for(decision),
            _ => Stage::Uncertain,
        };
        self.parts.push(Participation {
            stage,
            locked: true,
            since: prepared.locked,
            after: prepared.after,
            // With quorums, the participant's state is logged, so it isn't out of date after a crash.
            operational: cx.config.quorum || !cx.config.recovered_silent,
            ..Participation::new(tx, prepared.transfer, cx.now)
        });
        ran!(cx, "recover-in-doubt", tx => story::IN_DOUBT_AGAIN, tx);
        self.ask(tx, cx);
    }
}
