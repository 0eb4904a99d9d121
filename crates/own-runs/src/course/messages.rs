//! Pairs the lines that send messages with those that receive them. A log has no message ids, so this is a guess.

use super::facts::Message;
use super::words::Word;
use crate::Arrow;
use crate::builder::Builder;
use netsplit_sim::{MS, Micros, Tone};
use std::collections::BTreeMap;

/// Messages that are younger than this arrive in the order in which they were sent, µs. The tester's usual delay is shorter.
const IN_ORDER_WITHIN: Micros = 30 * MS;
/// Older messages are rarely delivered, µs.
const LATE_AFTER: Micros = 300 * MS;
/// Older messages are taken to be lost, µs. The tester's longest reordering is shorter.
const LOST_AFTER: Micros = 2_500 * MS;
/// How many messages on one link are remembered.
const IN_FLIGHT_MAX: usize = 16;

/// One direction between two nodes.
#[derive(Default)]
struct Link {
    /// Arrows that haven't arrived yet, by index, oldest first.
    in_flight: Vec<(usize, Message)>,
    /// The event at which the sender last received a request. If it prints no line for its reply, this one sent it.
    handled: Option<u32>,
}

#[derive(Default)]
pub struct Messages {
    /// By sender and receiver.
    links: BTreeMap<(u16, u16), Link>,
}

impl Messages {
    /// Takes note of a line that speaks of a message.
    pub fn observe(&mut self, builder: &mut Builder, event: u32, message: Message, words: &[Word]) {
        let (own, peer) = (builder.run.event(event).lane, message.peer);
        if message.is_outgoing {
            // Many print one line for both: the request has arrived, and this is the reply.
            if message.is_reply && self.link(own, peer).handled.is_none() {
                self.deliver(builder, (peer, own), event, message, words);
            }
            let link = self.link(own, peer);
            link.handled = None;
            link.in_flight.drain(..link.in_flight.len().saturating_sub(IN_FLIGHT_MAX));
            link.in_flight.push((builder.run.arrows.len(), message));
            builder.run.arrows.push(Arrow { from: own, to: peer, sent: Some(event), received: None });
            return;
        }
        if !self.deliver(builder, (peer, own), event, message, words) {
            let sent = self.link(peer, own).handled.take().filter(|sent| age(builder, *sent) < LOST_AFTER);
            builder.run.arrows.push(Arrow { from: peer, to: own, sent, received: Some(event) });
        }
        if !message.is_reply && builder.state(own).glyph.tone == Tone::Follow {
            self.link(own, peer).handled = Some(event);
        }
    }

    fn link(&mut self, from: u16, to: u16) -> &mut Link {
        self.links.entry((from, to)).or_default()
    }

    /// Lets the most likely message in flight arrive at a `line`; false if there is none.
    fn deliver(
        &mut self,
        builder: &mut Builder,
        (from, to): (u16, u16),
        event: u32,
        line: Message,
        words: &[Word],
    ) -> bool {
        let Link { in_flight, handled } = self.link(from, to);
        let sent_by = |place: &usize| builder.run.arrows[in_flight[*place].0].first_event();
        let age = |place: &usize| age(builder, sent_by(place));
        // A line that repeats a request's `prevLogIndex` is very likely about that request.
        let is_named = |place: &usize| {
            let index = in_flight[*place].1.previous_index;
            index.is_some_and(|index| {
                line.previous_index.map_or(words.contains(&Word::Number(index)), |own| own == index)
            })
        };
        let fits = |place: &usize| {
            let (sent, event) = (in_flight[*place].1, sent_by(place));
            let is_same_rpc = line.rpc.zip(sent.rpc).is_none_or(|(one, other)| one == other);
            // Most old messages were lost, so one is taken only if nothing else explains the line.
            let is_plausible = age(place) < LATE_AFTER
                || age(place) < LOST_AFTER
                    && (is_named(place)
                        || line.rpc.is_some() && line.rpc == sent.rpc && line.is_reply == sent.is_reply);
            let was_cut = [from, to].iter().any(|lane| builder.run.state(*lane, event).is_disconnected);
            is_same_rpc
                && is_plausible
                && !was_cut
                && Some(event) > *handled
                && !(line.is_outgoing && sent.is_reply)
        };
        let is_any_named = (0..in_flight.len()).filter(fits).any(|place| is_named(&place));
        let mut candidates =
            (0..in_flight.len()).filter(fits).filter(|place| !is_any_named || is_named(place));
        let Some(place) =
            candidates.clone().find(|place| age(place) < IN_ORDER_WITHIN).or(candidates.next_back())
        else {
            return false;
        };
        builder.run.arrows[in_flight.remove(place).0].received = Some(event);
        true
    }
}

fn age(builder: &Builder, event: u32) -> Micros {
    builder.now() - builder.run.event(event).at
}
