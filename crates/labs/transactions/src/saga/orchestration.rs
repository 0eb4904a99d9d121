//! Orchestration: the order service acts as the saga execution component. It requests the steps one at a
//! time, and if a step fails, it compensates for the earlier steps in reverse order.
//!
//! The next step is derived from the log alone, so a crash loses no progress.

use super::disk::Event;
use super::message::Signal;
use super::order_service::end;
use super::outbox::{OutboxEntry, send_until_answered, take_answered};
use super::work::{Purpose, Saga, Step};
use super::{Context, pivot, story};
use netsplit_sim::{NodeId, ran};

/// Requests the next transaction T or, after an abort, the compensation C of the last T that might have been
/// executed. Ends the saga if there is nothing left to request.
pub fn continue_saga(saga: Saga, cx: &mut Context) {
    let steps_in_effect = cx.disk.steps_in_effect(saga);
    let (next, signal) = if cx.disk.is_aborted(saga) {
        (if cx.config.reverse { steps_in_effect.last() } else { steps_in_effect.first() }, Signal::Undo)
    } else {
        (saga.steps().get(steps_in_effect.len()), Signal::Do)
    };
    match next {
        None => {
            ran!(cx, "end");
            end(saga, cx);
        }
        Some(step) => {
            if signal == Signal::Do {
                cx.disk.write(saga, Event::Asked(*step));
            }
            ran!(cx, if signal == Signal::Do { "do" } else { "undo" }, step.service());
            send_until_answered(step.service(), saga, signal, cx);
        }
    }
}

pub fn on_answer(from: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
    let asked = if signal == Signal::Undone { Signal::Undo } else { Signal::Do };
    if !take_answered(from, saga, |entry| entry == asked, cx) {
        return;
    }
    match (signal, Step::of(from)) {
        (Signal::Refused, Some(step)) => {
            ran!(cx, "on-refused" => story::ABORTS, saga, from);
            cx.disk.write(saga, Event::Refused(step));
            cx.disk.write(saga, Event::Abort);
        }
        (Signal::Undone, Some(step)) => {
            ran!(cx, "on-undone");
            cx.disk.write(saga, Event::Undone(step));
        }
        _ => ran!(cx, "on-done"),
    }
    continue_saga(saga, cx);
}

/// Returns whether the saga can be aborted even though no service has refused. Aborting isn't safe if a
/// restocked lamp might already have been sold, or if a parcel might have been shipped irreversibly.
pub fn is_undoable(saga: Saga, cx: &Context) -> bool {
    saga.purpose != Purpose::Restock && !pivot::is_requested(saga, cx)
}

/// Aborts the saga because a service hasn't replied. The service might have executed its step, so that step
/// must be undone too.
pub fn on_no_answer(OutboxEntry { to, saga, .. }: OutboxEntry, cx: &mut Context) {
    ran!(cx, "give-up" => story::GIVES_UP, saga, to);
    cx.disk.write(saga, Event::Abort);
    continue_saga(saga, cx);
}

/// Backward recovery: undoes a saga that was interrupted by a crash. Forward recovery would continue it.
pub fn abort_interrupted(saga: Saga, cx: &mut Context) {
    ran!(cx, "go-back" => story::GOES_BACK, saga);
    cx.disk.write(saga, Event::Abort);
    continue_saga(saga, cx);
}
