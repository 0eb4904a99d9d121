//! The customer, who orders lamps and waits for the shop's replies.

use super::service::sample;
use super::span::short;
use super::{Context, Message, SpanContext, Timer, WEB, story};
use netsplit_kit::client::{is_due, set_wake_timer};
use netsplit_sim::{MS, Micros, Outcome, SortedMap, Value, narrate, ran};
use serde::Serialize;

/// The time of the customer's first order, in µs.
const FIRST: Micros = 60 * MS;
/// How long the customer waits for a reply, in µs.
pub const GIVES_UP: Micros = 5_000 * MS;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Pending {
    /// The operation's number in the history.
    operation: u32,
    /// When the order was placed, in µs.
    since: Micros,
    /// Only the story uses the order's number.
    #[serde(skip)]
    order: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Customer {
    /// Pending orders by span ID.
    pub open: SortedMap<u64, Pending>,
}

impl Customer {
    pub fn start(cx: &mut Context) -> Self {
        if cx.config.rate > 0 && cx.disk.orders == 0 {
            cx.set_timer(Timer::Workload, FIRST);
        } else {
            set_wake_timer(cx.config.rate, Timer::Workload, cx);
        }
        Customer::default()
    }

    pub fn on_workload(&mut self, cx: &mut Context) {
        if is_due(cx.config.rate, cx.disk.orders == 0, cx) {
            self.order(cx);
        }
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
    }

    /// Orders a lamp. The trace begins here, and head sampling decides whether it is recorded.
    pub fn order(&mut self, cx: &mut Context) {
        cx.disk.orders += 1;
        let order = cx.disk.orders;
        let trace = cx.random(1, u64::MAX);
        let span = cx.random(1, u64::MAX);
        ran!(cx, "new-trace", short(trace), short(span));
        let sampled = sample(cx);
        let operation = cx.begin_operation("order", "lamp", None);
        self.open.insert(span, Pending { operation, since: cx.now, order });
        ran!(cx, "sample", sampled => story::ORDERS, order);
        if !sampled {
            narrate!(cx, story::NOT_RECORDED; Value::from(order));
        }
        cx.set_timer(Timer::Overdue(span), GIVES_UP);
        let context = SpanContext { trace, span, parent: None, sampled };
        ran!(cx, "order");
        cx.send(WEB, Message::Ask { context, order });
    }

    /// Completes an order when the shop replies or the customer times out.
    pub fn on_answer(&mut self, span: u64, failed: bool, cx: &mut Context) {
        let Some(Pending { operation, since, order }) = self.open.remove(&span) else { return };
        ran!(cx, "finish", order);
        cx.cancel_timer(Timer::Overdue(span));
        let waited = cx.now.saturating_sub(since);
        let outcome = if failed { Outcome::Unknown } else { Outcome::Ok(None) };
        cx.end_operation(operation, outcome);
        if failed {
            narrate!(cx, story::FAILED, order, Value::Time(waited));
        } else if waited > cx.config.limit {
            narrate!(cx, story::SLOW, Value::Time(waited), order);
        } else {
            narrate!(cx, story::ANSWERED, Value::Time(waited), order);
        }
    }
}
