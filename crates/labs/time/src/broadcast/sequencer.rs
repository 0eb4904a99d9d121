//! Total order by a sequencer: one node numbers the posts as they reach it, and the members follow its numbers.

use super::message::Purpose;
use super::story::{self, quotation};
use super::{Context, Disk, Held, Message, Place, Post, PostId, link, reliable};
use netsplit_sim::ran;

/// The sequencer gives a new post the next number and tells every member.
pub fn on_post(post: &Post, cx: &mut Context) {
    if cx.disk.received.insert(post.id) {
        ran!(cx, "on-first-copy", quotation(post));
        cx.disk.highest += 1;
        let place = Place { number: cx.disk.highest, by: cx.me };
        ran!(cx, "assign", place.number => story::NUMBERS; quotation(post), place.number);
        ran!(cx, "order");
        link::send_to_other_members(&Message::Order { id: post.id, place }, Purpose::Original, cx);
        // A number whose post never arrives would hold up all later posts.
        reliable::relay(post, cx);
        ran!(cx, "sequencer-relay");
        cx.disk.chat.push(post.clone());
    }
}

/// A member notes a post's number, which can arrive before the post does.
pub fn on_order(id: PostId, place: Place, cx: &mut Context) {
    ran!(cx, "on-order", story::signature(id), place.number);
    ran!(cx, "note-position");
    if let Some(held) = cx.disk.held_mut(id) {
        held.place = Some(place);
        held.is_final = true;
    } else if !cx.disk.received.contains(id) && !cx.disk.early_orders.contains(&(id, place)) {
        cx.disk.early_orders.push((id, place));
    }
}

pub fn take_early_order(id: PostId, cx: &mut Context) -> Option<Place> {
    let found = cx.disk.early_orders.iter().position(|(other, _)| *other == id)?;
    Some(cx.disk.early_orders.remove(found).1)
}

/// Returns whether a post's number is the one after that of the last delivery.
pub fn is_next(held: &Held, disk: &Disk) -> bool {
    held.place.is_some_and(|place| place.number <= disk.delivered.count() + 1)
}
