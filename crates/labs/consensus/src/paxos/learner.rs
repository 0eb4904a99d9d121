//! The learner role (§2.3). A learner counts acceptances until a majority has accepted the same proposal.

use super::disk::Proposal;
use super::{Config, Context, Message, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, SortedMap, Value, ran};
use serde::Serialize;

/// A learner's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Learner {
    /// The acceptors that have accepted each proposal, by proposal number.
    pub accepted: SortedMap<u64, Tally>,
}

impl Learner {
    /// Boots a learner. It keeps a timer running until it has learned a value, because it can't tell whether
    /// nothing has been chosen or it has missed the messages.
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.learned.is_none() {
            cx.set_timer(Timer::Query, cx.config.learner_timeout);
        }
        Learner::default()
    }

    /// Asks a proposer to issue a new proposal (§2.3), which the acceptors then report. Asking the acceptors
    /// directly isn't enough: with one of them down, the rest might not show that a majority has accepted.
    pub fn on_timeout(cx: &mut Context) {
        let timeout = cx.config.learner_timeout;
        if cx.config.query {
            // Rotate through the proposers, because any of them might be down.
            let proposer = NodeId(((cx.now / timeout).saturating_sub(1) % cx.config.proposers) as u16);
            ran!(cx, "query" => story::QUERIES, Value::Time(timeout), proposer);
            cx.send(proposer, Message::Query);
        }
        cx.set_timer(Timer::Query, timeout);
    }

    /// Records that `from` has accepted `proposal`, and learns the value once a quorum has.
    pub fn on_accepted(&mut self, from: NodeId, proposal: Proposal, cx: &mut Context) {
        self.accepted.get_or_insert_default(proposal.n).add(from);
        if cx.disk.learned.is_some() {
            return;
        }
        let votes = self.acceptors_of(proposal.n, cx.config).count();
        ran!(cx, "on-accepted", proposal.n);
        ran!(cx, "count-votes", votes);
        if votes >= cx.config.quorum_size() {
            ran!(cx, "learn", &*proposal.v => story::LEARNS, &*proposal.v);
            cx.disk.learned = Some(proposal);
            cx.cancel_timer(Timer::Query);
        }
    }

    /// Returns the acceptors that have accepted proposal `n`. With the `one_proposal` rule off, acceptances
    /// of any proposal count.
    pub fn acceptors_of(&self, n: u64, config: &Config) -> Tally {
        if config.one_proposal {
            return self.accepted.get(&n).copied().unwrap_or_default();
        }
        self.accepted.iter().fold(Tally::default(), |all, (_, some)| all.union(*some))
    }
}
