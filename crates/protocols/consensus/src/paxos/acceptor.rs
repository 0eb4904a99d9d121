//! Acceptors: the second half of each phase (§2.2).

use super::disk::Proposal;
use super::{Context, Message, story};
use netsplit_sim::{NodeId, narrate};

/// A restarted acceptor keeps its promise and what it has accepted (§2.2): if it forgot them, a second value could be chosen.
pub fn start(cx: &mut Context) {
    if !cx.config.stable && cx.disk.max_bal > 0 {
        (cx.disk.max_bal, cx.disk.accepted) = (0, None);
        narrate!(cx, story::FORGETS);
    }
}

/// Phase 1b (§2.2): promises to ignore lower numbers, and reports the newest proposal that it has accepted.
///
/// The network may deliver the same request twice; answering it twice does no harm.
pub fn on_prepare(from: NodeId, n: u64, cx: &mut Context) {
    if n < cx.disk.max_bal {
        refuse(from, n, cx);
        return;
    }
    cx.disk.max_bal = n;
    let accepted = cx.disk.accepted.clone();
    match &accepted {
        Some(Proposal { n: before, v }) => narrate!(cx, story::PROMISES_AND_TELLS, n, &**v, *before),
        None => narrate!(cx, story::PROMISES, n),
    }
    cx.send(from, Message::Promise { n, accepted });
}

/// Phase 2b (§2.2): accepts what is proposed, but not if it has promised a higher number meanwhile.
///
/// Accepting is a promise as well: in the TLA+ specification it raises `maxBal`, too.
pub fn on_accept(from: NodeId, proposal: &Proposal, cx: &mut Context) {
    if proposal.n < cx.disk.max_bal && cx.config.promise {
        refuse(from, proposal.n, cx);
        return;
    }
    cx.disk.max_bal = cx.disk.max_bal.max(proposal.n);
    narrate!(cx, story::ACCEPTS, &*proposal.v, proposal.n);
    // Every learner hears of it directly (§2.3): that costs more messages than one distinguished learner would, but no single crash can
    // hide the result.
    cx.disk.accepted = Some(proposal.clone());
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
