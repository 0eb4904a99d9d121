//! What each kind of event does to the clocks and the cart. The clocks are always set first: what they show
//! then is the event's time.

use super::{Cart, Change, Context, EventKind, Message, ShownClock, lamport_clock, story, vector_clock};
use netsplit_sim::{MS, NodeId, Value, narrate};

pub fn local(cx: &mut Context) {
    tick(cx);
    cx.disk.remember(EventKind::Local, physical_time(cx));
    narrate!(cx, story::LOCAL; this_event(cx), cx.me, now(cx));
}

/// IR2(a): the message carries the sender's clocks as they stand at the sending event.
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

/// IR2(b), and the same for the other clocks. The clocks are set first, because the receipt is an event after the
/// sending, and must have a later time.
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

/// A client changes the cart here.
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

/// Every event ticks all three clocks.
fn tick(cx: &mut Context) {
    let clock = &mut cx.disk.clock;
    lamport_clock::ir1(&mut clock.lamport, cx.config);
    vector_clock::tick(&mut clock.vector, cx.me, cx.config);
    cx.disk.hybrid.tick(physical_time(cx));
}

/// What the process's own clock shows, in whole milliseconds.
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
