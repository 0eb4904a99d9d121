//! Orchestration: the order service is the saga execution component. It requests one step after the other.
//! If one fails, it compensates for the earlier ones in reverse order.
//!
//! The next step follows from its log alone, so a crash changes nothing.

use super::disk::Event;
use super::message::Signal;
use super::order_service::end;
use super::outbox::{OutboxEntry, send_until_answered, take_answered};
use super::work::{Purpose, Saga, Step};
use super::{Context, pivot, story};
use netsplit_sim::{NodeId, narrate};

/// Requests the next step: T after T or, after an abort, the C of the last T that might have been executed.
/// If there is none, the saga is over.
pub fn continue_saga(saga: Saga, cx: &mut Context) {
    let steps_in_effect = cx.disk.steps_in_effect(saga);
    let (next, signal) = if cx.disk.is_aborted(saga) {
        (if cx.config.reverse { steps_in_effect.last() } else { steps_in_effect.first() }, Signal::Undo)
    } else {
        (saga.steps().get(steps_in_effect.len()), Signal::Do)
    };
    match next {
        None => end(saga, cx),
        Some(step) => {
            if signal == Signal::Do {
                cx.disk.write(saga, Event::Asked(*step));
            }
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
            narrate!(cx, story::ABORTS, saga, from);
            cx.disk.write(saga, Event::Refused(step));
            cx.disk.write(saga, Event::Abort);
        }
        (Signal::Undone, Some(step)) => cx.disk.write(saga, Event::Undone(step)),
        _ => {}
    }
    continue_saga(saga, cx);
}

/// Whether a saga can be aborted although no service has refused. A restocked lamp might have been sold
/// since, and a parcel might have left for good.
pub fn is_undoable(saga: Saga, cx: &Context) -> bool {
    saga.purpose != Purpose::Restock && !pivot::is_requested(saga, cx)
}

/// A service doesn't answer. It might have executed its step, which must therefore be undone too.
pub fn on_no_answer(OutboxEntry { to, saga, .. }: OutboxEntry, cx: &mut Context) {
    narrate!(cx, story::GIVES_UP, saga, to);
    cx.disk.write(saga, Event::Abort);
    continue_saga(saga, cx);
}

/// Backward recovery: undoes a saga that was interrupted by a crash. Forward recovery would continue it.
pub fn abort_interrupted(saga: Saga, cx: &mut Context) {
    narrate!(cx, story::GOES_BACK, saga);
    cx.disk.write(saga, Event::Abort);
    continue_saga(saga, cx);
}
