//! Recovery in two-phase commit (Bernstein et al. 1987, 7.4): how a process handles a transaction whose
//! decision is not in its DT log.
//!
//! Without a yes record, a participant has promised nothing: it aborts when it is asked
//! (`two_phase_termination`).

use super::coordinator::Coordinator;
use super::disk::{Event, Prepared};
use super::participant::{Participant, Participation, Stage};
use super::transaction::{Decision, Tx};
use super::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::narrate;

impl Coordinator {
    /// A start-2PC record without a decision: no process can have committed, so it can decide alone, and
    /// decides Abort.
    pub(super) fn recover_undecided(&mut self, tx: Tx, cx: &mut Context) {
        narrate!(cx, story::COORDINATOR_RECOVERS, tx);
        self.decide(tx, Decision::Abort, Tally::default(), cx);
    }
}

impl Participant {
    /// A yes record without a decision: it crashed in its uncertainty period and is in it again, with the
    /// account locked. So it starts the termination protocol.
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
            // With quorums, its state is in the log, so it isn't out of date.
            operational: cx.config.quorum || !cx.config.recovered_silent,
            ..Participation::new(tx, prepared.transfer, cx.now)
        });
        narrate!(cx, story::IN_DOUBT_AGAIN, tx);
        self.ask(tx, cx);
    }
}
