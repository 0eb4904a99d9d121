//! Applies each kind of event to the clocks and the cart. The clocks are always updated first, and their new
//! values are the event's timestamps.

use super::{Cart, Change, Context, EventKind, Message, ShownClock, lamport_clock, story, vector_clock};
use netsplit_sim::{MS, NodeId, Value, narrate};

pub fn local(cx: &mut Context) {
    tick(cx);
    cx.disk.remember(EventKind::Local, physical_time(cx));
    narrate!(cx, story::LOCAL; this_event(cx), cx.me, now(cx));
}

/// Sends a message. By IR2(a), it carries the sender's clocks as of the send event.
pub fn send(to: NodeId, cx: &mut Context) {
    tick(cx);
    cx.disk.remember(EventKind::Send(to), physical_time(cx));
    narrate!(cx, story::SENDS; this_event(cx), cx.me, to, now(cx));
    let message = Message {
        timestamp: cx.disk.clock.clone(),
        hybrid: cx.disk.hybrid,
        event: cx.disk.events,
        cart: cx.disk.cart.clone(),
        shown: cx.config.shown,
    };
    cx.send(to, message);
}

/// Receives a message, applying IR2(b) and its equivalents for the other clocks. The clocks are updated
/// before the event is recorded, because a receipt must have a later timestamp than its send.
pub fn receive(from: NodeId, message: &Message, cx: &mut Context) {
    tick(cx);
    let (clock, timestamp) = (&mut cx.disk.clock, &message.timestamp);
    lamport_clock::ir2_b(&mut clock.lamport, timestamp.lamport, cx.config);
    vector_clock::merge(&mut clock.vector, &timestamp.vector, cx.config);
    if cx.config.hybrid_max {
        cx.disk.hybrid.merge(message.hybrid);
    }
    cx.disk.remember(EventKind::Receive(from, message.event), physical_time(cx));
    narrate!(cx, story::RECEIVES; this_event(cx), cx.me, from, cx.config.shown.text(timestamp, message.hybrid), now(cx));
    let physical = physical_time(cx);
    if cx.config.shown == ShownClock::Hybrid && cx.config.hybrid_max && message.hybrid.l > physical {
        narrate!(
            cx,
            story::AHEAD_OF_PHYSICAL,
            Value::Time(physical * MS),
            Value::Time(cx.disk.hybrid.l * MS)
        );
    }
    reconcile(&message.cart, cx);
}

/// Applies a client's change to this process's cart.
pub fn write(change: &Change, cx: &mut Context) {
    tick(cx);
    let written = lamport_clock::total_order(&cx.disk.clock, cx.me);
    let siblings = cx.disk.cart.write(change, written);
    cx.disk.remember(EventKind::Write(change.clone()), physical_time(cx));
    let (item, cart) = (change.item.as_str(), &cx.disk.cart);
    if siblings > 1 {
        let sentence = if change.add { &story::PUTS_MERGING } else { &story::TAKES_MERGING };
        narrate!(cx, sentence; this_event(cx), item, cx.me, siblings as u64, story::contents(cart));
    } else {
        let sentence = if change.add { &story::PUTS } else { &story::TAKES };
        narrate!(cx, sentence; this_event(cx), item, cx.me, story::contents(cart));
    }
}

/// Ticks all three clocks, as every event must.
fn tick(cx: &mut Context) {
    let clock = &mut cx.disk.clock;
    lamport_clock::ir1(&mut clock.lamport, cx.config);
    vector_clock::tick(&mut clock.vector, cx.me, cx.config);
    cx.disk.hybrid.tick(physical_time(cx));
}

/// Returns the process's physical time, in whole milliseconds.
fn physical_time(cx: &Context) -> u64 {
    cx.now / MS
}

/// Merges the cart that came with a message.
fn reconcile(theirs: &Cart, cx: &mut Context) {
    let before = cx.disk.cart.clone();
    cx.disk.cart.reconcile(theirs, cx.config);
    if cx.disk.cart != before {
        let sentence = if cx.disk.cart.0.len() > 1 { &story::SIBLINGS } else { &story::NEW_CART };
        narrate!(cx, sentence, story::contents(&cx.disk.cart));
    }
}

fn this_event(cx: &Context) -> Value {
    story::event_name(cx.me, cx.disk.events)
}

fn now(cx: &Context) -> String {
    cx.config.shown.text(&cx.disk.clock, cx.disk.hybrid)
}
