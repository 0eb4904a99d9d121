//! Reliable broadcast by eager relaying: a post that reaches one correct member reaches them all, even if its
//! sender crashes.

use super::message::Purpose;
use super::story::{self, quotation};
use super::{Context, Message, Order, Post, PostId, hold_back, link};
use netsplit_sim::{Value, narrate, ran};

/// Sends a new post to every member, and to the sequencer if there is one.
pub fn broadcast(text: String, cx: &mut Context) {
    let id = PostId { sender: cx.me, number: cx.disk.written.len() as u32 + 1 };
    let mut vector = Vec::new();
    if cx.config.order == Order::Causal {
        vector = cx.disk.delivered.vector().to_vec();
        vector[cx.me.index()] = id.number;
        ran!(cx, "stamp", Value::Clock(vector.clone()));
    }
    let post = Post { id, text, vector };
    ran!(cx, "broadcast", quotation(&post));
    ran!(cx, "number", id.number => story::BROADCASTS, quotation(&post));
    cx.disk.written.push(post.clone());
    cx.disk.received.insert(id);
    ran!(cx, "send");
    send_to_all(&post, Purpose::Original, cx);
    hold_back::enqueue(post, cx);
    hold_back::deliver_ready(cx);
}

/// Relays the first copy of a post to all other nodes before doing anything else with it, and discards any
/// further copy.
pub fn on_post(post: Post, cx: &mut Context) {
    ran!(cx, "check-new", quotation(&post));
    if cx.disk.received.insert(post.id) {
        ran!(cx, "relay");
        relay(&post, cx);
        ran!(cx, "queue");
        return hold_back::enqueue(post, cx);
    }
    ran!(cx, "discard");
    if !cx.config.discard && cx.disk.delivered.contains(post.id) {
        narrate!(cx, story::DELIVERS_AGAIN, quotation(&post));
        cx.disk.chat.push(post);
    }
}

pub fn relay(post: &Post, cx: &mut Context) {
    if cx.config.relay {
        send_to_all(post, Purpose::Relay, cx);
    }
}

fn send_to_all(post: &Post, purpose: Purpose, cx: &mut Context) {
    let message = Message::Post(post.clone());
    link::send_to_other_members(&message, purpose, cx);
    if let Some(sequencer) = cx.config.sequencer().filter(|sequencer| *sequencer != cx.me) {
        link::send(sequencer, message, purpose, cx);
    }
}
