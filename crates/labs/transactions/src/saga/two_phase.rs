//! Performs the saga's work in a single transaction, using two-phase commit (Gray 1978). Every service
//! executes its step and keeps its books locked until it learns the decision. No order sees another order's
//! intermediate state, but orders have to wait for each other. The `atomic_commit` lab covers the protocol in
//! detail.

use super::disk::{Event, Lock};
use super::message::Signal;
use super::order_service::{answer, close, end};
use super::outbox::{OutboxEntry, send_until_answered, take_answered};
use super::service::Service;
use super::work::{Saga, Step};
use super::{Context, ORDER_SERVICE, outbox, story};
use netsplit_sim::{NodeId, Value, narrate, ran};

/// Phase 1: asks the next service for its vote. Services are always asked in the same order, which prevents
/// deadlocks.
pub fn ask(saga: Saga, cx: &mut Context) {
    let Some(step) = saga.steps().get(cx.disk.steps_in_effect(saga).len()) else {
        ran!(cx, "commit");
        end(saga, cx);
        return decide(saga, Signal::Commit, cx);
    };
    ran!(cx, "request-vote", step.service());
    cx.disk.write(saga, Event::Asked(*step));
    send_until_answered(step.service(), saga, Signal::VoteReq, cx);
}

/// The coordinator receives a vote, or an acknowledgement of the decision.
pub fn on_answer(from: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
    let vote = matches!(signal, Signal::Yes | Signal::No);
    if !take_answered(from, saga, |asked| vote == (asked == Signal::VoteReq), cx) {
        return;
    }
    match (signal, Step::of(from)) {
        (Signal::Yes, _) => {
            ran!(cx, "on-yes");
            ask(saga, cx);
        }
        (Signal::No, Some(step)) => {
            ran!(cx, "on-no" => story::ABORTS_ALL, saga, from);
            cx.disk.write(saga, Event::Refused(step));
            abort(saga, cx);
        }
        _ => {
            ran!(cx, "on-ack");
            close_if_known(saga, cx);
        }
    }
}

/// Aborts the transaction because a service hasn't voted in time.
pub fn on_no_answer(OutboxEntry { saga, to, .. }: OutboxEntry, cx: &mut Context) {
    ran!(cx, "give-up" => story::GIVES_UP, saga, to);
    abort(saga, cx);
}

fn abort(saga: Saga, cx: &mut Context) {
    cx.disk.write(saga, Event::Abort);
    answer(saga, cx);
    ran!(cx, "abort");
    decide(saga, Signal::Abort, cx);
    close_if_known(saga, cx);
}

/// Phase 2: sends the decision to every service that might have voted Yes.
fn decide(saga: Saga, decision: Signal, cx: &mut Context) {
    for step in cx.disk.steps_in_effect(saga) {
        send_until_answered(step.service(), saga, decision, cx);
    }
}

/// Ends an aborted transaction once all affected services have undone their steps.
fn close_if_known(saga: Saga, cx: &mut Context) {
    let awaited = cx.disk.outbox.iter().any(|entry| entry.saga == saga);
    if !awaited && !cx.disk.is_over(saga) {
        ran!(cx, "close");
        close(saga, cx);
    }
}

impl Service {
    /// Handles a vote request or a decision from the coordinator.
    pub(super) fn on_coordinator(&mut self, from: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
        if signal == Signal::VoteReq {
            self.vote(saga, cx);
            return;
        }
        if signal == Signal::Abort {
            ran!(cx, "roll-back");
            self.compensate(saga, cx);
        }
        ran!(cx, "ack-decision");
        outbox::send_once(from, saga, Signal::Ack, cx);
        self.waiting.retain(|other| *other != saga);
        if let Some(lock) = cx.disk.lock.filter(|lock| lock.saga == saga) {
            cx.disk.lock = None;
            ran!(cx, "unlock" => story::UNLOCKS, saga, Value::Time(cx.now.saturating_sub(lock.since)));
            // A refused step leaves the books unlocked, so keep going until a waiting saga takes the lock.
            while cx.disk.lock.is_none() && !self.waiting.is_empty() {
                let next = self.waiting.remove(0);
                self.vote(next, cx);
            }
        }
    }

    /// Executes the step, locks the books and votes. If another saga holds the lock, queues the request
    /// instead.
    fn vote(&mut self, saga: Saga, cx: &mut Context) {
        if let Some(lock) = cx.disk.lock.filter(|lock| lock.saga != saga) {
            ran!(cx, "queue", lock.saga);
            if !self.waiting.contains(&saga) {
                narrate!(cx, story::WAITS, saga, lock.saga);
                self.waiting.push(saga);
            }
            return;
        }
        let locked = cx.disk.lock.is_some();
        if !locked && matches!(cx.disk.latest(saga), Some(Event::Done(_))) {
            // The service has already received the decision, so this request is stale.
            return;
        }
        let yes = self.transact(saga, cx);
        if yes && !locked {
            cx.disk.lock = Some(Lock { saga, since: cx.now });
            narrate!(cx, story::VOTES_YES, saga);
        }
        ran!(cx, if yes { "vote-yes" } else { "vote-no" });
        outbox::send_once(ORDER_SERVICE, saga, if yes { Signal::Yes } else { Signal::No }, cx);
    }
}
