//! The acceptor role: phases 1b and 2b (§2.2). The rules come first, and the functions that report them
//! follow.

use super::disk::Proposal;
use super::{Context, Message, story};
use netsplit_sim::{NodeId, narrate, ran};

/// Phase 1b (§2.2): promises to ignore lower numbers, and replies with the highest-numbered proposal accepted
/// so far.
///
/// The paper requires a strictly higher number. Here, a duplicated request is answered again, which is
/// harmless.
pub fn on_prepare(proposer: NodeId, n: u64, cx: &mut Context) {
    let can_promise = n >= cx.disk.max_bal;
    report_prepare(n, can_promise, cx);
    if can_promise {
        cx.disk.max_bal = n;
        cx.send(proposer, Message::Promise { n, accepted: cx.disk.accepted.clone() });
    } else {
        refuse(proposer, n, cx);
    }
}

/// Phase 2b (§2.2): accepts the proposal unless a higher number has been promised in the meantime.
///
/// Accepting also counts as a promise: it raises `maxBal`, as in the TLA+ specification. With the rule
/// `promise` off, the acceptor breaks its promises.
pub fn on_accept(proposer: NodeId, proposal: &Proposal, cx: &mut Context) {
    let can_accept = proposal.n >= cx.disk.max_bal || !cx.config.promise;
    report_accept(proposal, can_accept, cx);
    if can_accept {
        cx.disk.max_bal = cx.disk.max_bal.max(proposal.n);
        cx.disk.accepted = Some(proposal.clone());
        announce(proposer, proposal, cx);
    } else {
        refuse(proposer, proposal.n, cx);
    }
}

/// Notifies the proposer and every learner (§2.3). That takes more messages than using one distinguished
/// learner, but no single crash can hide the result.
fn announce(proposer: NodeId, proposal: &Proposal, cx: &mut Context) {
    cx.send(proposer, Message::Accepted(proposal.clone()));
    for learner in cx.config.learners() {
        cx.send(learner, Message::Accepted(proposal.clone()));
    }
}

/// Tells the proposer to abandon its number. Ignoring the request would be just as safe, but slower (§2.2).
fn refuse(proposer: NodeId, n: u64, cx: &mut Context) {
    cx.send(proposer, Message::Refusal { n, promised: cx.disk.max_bal });
}

/// A restarted acceptor keeps its promise and its accepted proposal (§2.2), because they are on its disk.
/// With the rule `stable` off, it forgets them, and a second value can be chosen.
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

fn report_prepare(n: u64, can_promise: bool, cx: &mut Context) {
    ran!(cx, "on-prepare", n);
    ran!(cx, "check-prepare", cx.disk.max_bal);
    if !can_promise {
        return ran!(cx, "refuse-prepare" => story::REFUSES, n, cx.disk.max_bal);
    }
    ran!(cx, "promise");
    ran!(cx, "report", cx.disk.accepted.as_ref());
    match &cx.disk.accepted {
        Some(accepted) => narrate!(cx, story::PROMISES_AND_TELLS, n, &accepted.v, accepted.n),
        None => narrate!(cx, story::PROMISES, n),
    }
}

fn report_accept(Proposal { n, v }: &Proposal, can_accept: bool, cx: &mut Context) {
    ran!(cx, "on-accept", n, v);
    ran!(cx, "check-accept", cx.disk.max_bal);
    if !can_accept {
        return ran!(cx, "refuse-accept" => story::REFUSES, n, cx.disk.max_bal);
    }
    ran!(cx, "accept" => story::ACCEPTS, v, n);
    ran!(cx, "announce");
}
