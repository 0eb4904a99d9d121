//! The acceptor role: phases 1b and 2b (§2.2).

use super::disk::Proposal;
use super::{Context, Message, story};
use netsplit_sim::{NodeId, narrate, ran};

/// A restarted acceptor keeps its promise and its accepted proposal (§2.2). If it forgot them, a second value
/// could be chosen.
pub fn start(cx: &mut Context) {
    if !cx.config.stable && cx.disk.max_bal > 0 {
        cx.disk.max_bal = 0;
        cx.disk.accepted = None;
        narrate!(cx, story::FORGETS);
    }
    if cx.now > 0 {
        ran!(cx, "recover", cx.disk.max_bal, cx.disk.accepted.as_ref());
    }
}

/// Phase 1b (§2.2): promises to ignore lower numbers, and reports the highest-numbered proposal accepted so
/// far.
///
/// The network can deliver the same request twice, and answering it twice is harmless.
pub fn on_prepare(from: NodeId, n: u64, cx: &mut Context) {
    ran!(cx, "on-prepare", n);
    ran!(cx, "check-prepare", cx.disk.max_bal);
    if n < cx.disk.max_bal {
        ran!(cx, "refuse-prepare");
        refuse(from, n, cx);
        return;
    }
    ran!(cx, "promise");
    cx.disk.max_bal = n;
    let accepted = cx.disk.accepted.clone();
    match &accepted {
        Some(Proposal { n: before, v }) => narrate!(cx, story::PROMISES_AND_TELLS, n, &**v, *before),
        None => narrate!(cx, story::PROMISES, n),
    }
    ran!(cx, "report", accepted.as_ref());
    cx.send(from, Message::Promise { n, accepted });
}

/// Phase 2b (§2.2): accepts the proposal unless a higher number has been promised in the meantime.
///
/// Accepting also counts as a promise: it raises `maxBal`, as in the TLA+ specification.
pub fn on_accept(from: NodeId, proposal: &Proposal, cx: &mut Context) {
    ran!(cx, "on-accept", proposal.n, &*proposal.v);
    ran!(cx, "check-accept", cx.disk.max_bal);
    if proposal.n < cx.disk.max_bal && cx.config.promise {
        ran!(cx, "refuse-accept");
        refuse(from, proposal.n, cx);
        return;
    }
    ran!(cx, "accept");
    cx.disk.max_bal = cx.disk.max_bal.max(proposal.n);
    narrate!(cx, story::ACCEPTS, &*proposal.v, proposal.n);
    // The acceptor notifies every learner directly (§2.3). That takes more messages than using one
    // distinguished learner, but no single crash can hide the result.
    cx.disk.accepted = Some(proposal.clone());
    ran!(cx, "announce");
    cx.send(from, Message::Accepted(proposal.clone()));
    for learner in cx.config.learners() {
        cx.send(learner, Message::Accepted(proposal.clone()));
    }
}

fn refuse(from: NodeId, n: u64, cx: &mut Context) {
    let promised = cx.disk.max_bal;
    narrate!(cx, story::REFUSES, n, promised);
    cx.send(from, Message::Refusal { n, promised });
}
