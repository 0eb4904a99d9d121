//! Learners (§2.3): they count acceptances until a majority stands behind one proposal.

use super::disk::Proposal;
use super::{Config, Context, Message, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, SortedMap, Value, narrate};
use serde::Serialize;

/// What a learner has in memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Learner {
    /// Who has accepted the proposal of each number.
    pub accepted: SortedMap<u64, Tally>,
}

impl Learner {
    /// A learner can't tell whether no value has been chosen or it has missed the news, so it doesn't wait for ever.
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.learned.is_none() {
            cx.set_timer(Timer::Query, cx.config.learner_timeout);
        }
        Learner::default()
    }

    /// Asks a proposer for a new proposal (§2.3), which the acceptors then report. Asking the acceptors themselves wouldn't do: with one of
    /// them down, the rest might not show that a majority has accepted.
    pub fn on_timeout(cx: &mut Context) {
        let timeout = cx.config.learner_timeout;
        if cx.config.query {
            // The proposers take turns, because any of them might be down.
            let proposer = NodeId(((cx.now / timeout).saturating_sub(1) % cx.config.proposers) as u16);
            narrate!(cx, story::QUERIES, Value::Time(timeout), proposer);
            cx.send(proposer, Message::Query);
        }
        cx.set_timer(Timer::Query, timeout);
    }

    /// An acceptor has accepted a proposal.
    pub fn on_accepted(&mut self, from: NodeId, proposal: Proposal, cx: &mut Context) {
        self.accepted.get_or_insert_default(proposal.n).add(from);
        if cx.disk.learned.is_none()
            && self.acceptors_of(proposal.n, cx.config).count() >= cx.config.quorum_size()
        {
            narrate!(cx, story::LEARNS, &*proposal.v);
            cx.disk.learned = Some(proposal);
            cx.cancel_timer(Timer::Query);
        }
    }

    /// Who counts for a proposal: those that have accepted this one, not those that have accepted any.
    pub fn acceptors_of(&self, n: u64, config: &Config) -> Tally {
        if config.one_proposal {
            return self.accepted.get(&n).copied().unwrap_or_default();
        }
        self.accepted.iter().fold(Tally::default(), |all, (_, some)| all.union(*some))
    }
}
