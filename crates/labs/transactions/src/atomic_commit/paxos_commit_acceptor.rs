//! The acceptors of Paxos Commit (Gray and Lamport 2006, §4.2). Every coordinator is also an acceptor.
//!
//! There is one instance of Paxos for each bank's vote. Ballot 0 belongs to that bank and needs no phase 1.
//! Higher ballots belong to the coordinators, and cover all instances of a transaction together.

use super::coordinator::Coordinator;
use super::disk::Event;
use super::message::{Body, Message};
use super::outbox::send;
use super::transaction::{Transfer, Tx};
use super::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, ran};
use serde::Serialize;

/// Votes on a transaction, as proposed in one ballot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Proposal {
    pub ballot: u64,
    /// The banks that voted Yes. Any other bank's vote counts as missing in ballot 0, and as No in higher
    /// ballots.
    pub yes: Tally,
}

/// An acceptor's state for one transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Acceptor {
    /// The highest ballot promised. The acceptor ignores lower ballots.
    pub promised: u64,
    pub accepted: Proposal,
}

/// Makes this acceptor ignore all ballots below `ballot`.
pub fn promise(tx: Tx, ballot: u64, cx: &mut Context) {
    let acceptor = cx.disk.acceptor(tx);
    if ballot > acceptor.promised {
        cx.disk.write(tx, Event::Acceptor(Acceptor { promised: ballot, ..acceptor }), true);
    }
}

impl Coordinator {
    /// A bank's Yes is its phase 2a message for ballot 0. To save messages and disk writes, the acceptor
    /// reports all votes in one phase 2b message (§4.3).
    pub(super) fn on_prepared(&mut self, from: NodeId, tx: Tx, transfer: Transfer, cx: &mut Context) {
        let mut acceptor = cx.disk.acceptor(tx);
        if acceptor.promised > 0 || acceptor.accepted.yes.contains(from) || cx.disk.decision(tx).is_some() {
            return;
        }
        acceptor.accepted.yes.add(from);
        ran!(cx, "accept-vote", acceptor.accepted.yes);
        let complete = acceptor.accepted.yes == transfer.participants();
        cx.disk.write(tx, Event::Acceptor(acceptor), complete);
        if complete {
            ran!(cx, "report-votes" => story::ACCEPTS_VOTES, tx);
            self.deliver(tx.coordinator, tx, Body::Phase2b(0), cx);
        }
    }

    /// Phase 1b: promises the ballot if possible, and replies with the accepted proposal.
    pub(super) fn on_phase_1a(&mut self, from: NodeId, tx: Tx, ballot: u64, cx: &mut Context) {
        if let Some(decision) = cx.disk.decision(tx) {
            ran!(cx, "share-outcome");
            return send(from, tx, Body::Decision(decision), cx);
        }
        ran!(cx, "promise", ballot);
        promise(tx, ballot, cx);
        self.deliver(from, tx, Body::Phase1b(cx.disk.acceptor(tx)), cx);
    }

    /// Phase 2b: accepts the proposal. An acceptor that has promised a higher ballot reports that promise
    /// instead.
    pub(super) fn on_phase_2a(&mut self, from: NodeId, tx: Tx, proposal: Proposal, cx: &mut Context) {
        let acceptor = cx.disk.acceptor(tx);
        if proposal.ballot < acceptor.promised {
            ran!(cx, "refuse-ballot", acceptor.promised);
            return self.deliver(from, tx, Body::Phase1b(acceptor), cx);
        }
        ran!(cx, "accept-ballot", proposal.ballot);
        if acceptor.accepted != proposal {
            let acceptor = Acceptor { promised: proposal.ballot, accepted: proposal };
            cx.disk.write(tx, Event::Acceptor(acceptor), true);
        }
        self.deliver(from, tx, Body::Phase2b(proposal.ballot), cx);
    }

    /// Sends a message, or handles it directly if it is addressed to this node, as happens when a leader
    /// contacts its own acceptor.
    pub(super) fn deliver(&mut self, to: NodeId, tx: Tx, body: Body, cx: &mut Context) {
        if to == cx.me {
            self.on_message(to, Message { tx, body }, cx);
        } else {
            send(to, tx, body, cx);
        }
    }
}
