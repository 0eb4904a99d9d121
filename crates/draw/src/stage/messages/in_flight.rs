//! The messages in flight at a given instant, and the traffic on links whose messages are too fast to follow.

use crate::stage::cuts::Cuts;
use crate::stage::primitives::measures::MARK;
use crate::stage::route::Route;
use crate::stage::route::progress::{MessageDot, is_quick, is_shown, linger_max, message_dot};
use netsplit_engine::moment::Moment;
use netsplit_sim::{
    DelayRule, DeliveryStatus, LossReason, MessageId, MessageRecord, MessageStyle, Micros, NodeId, SortedMap,
    first_index_where,
};

/// The room that messages leave for the arrowhead at the end of their line, in px.
pub const ARROWHEAD: f64 = 12.0;
/// The fraction of a route, at either end, over which a message's speed is measured.
const END_SHARE: f64 = 0.15;
/// The largest fraction of a route, at either end, that a message's mark keeps off.
const CLEARANCE_MAX: f64 = 0.45;
/// The fraction of the way to its cut at which the first message of a queue waits.
const QUEUE_HEAD: f64 = 0.8;

/// How much a message stands out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The event in the sentence below the stage has sent it.
    Subject,
    Usual,
    /// A different event has sent it, while a message of the subject is in flight.
    Receding,
}

#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "these facts are independent")]
pub struct Flight {
    /// The message's number in the trace.
    pub number: u64,
    pub name: MessageId,
    pub face: MessageStyle,
    pub label: Box<str>,
    /// The event that sent the message.
    pub sent_by: u64,
    /// Whether the message arrives, is lost or is still in flight.
    pub fate: DeliveryStatus,
    /// Whether the message is held until the reader delivers it manually.
    pub held: bool,
    /// Whether the message is dimmed because a spotlight is on something else.
    pub dim: bool,
    pub emphasis: Emphasis,
    /// Whether the message has a line to itself, and so can show its name however many others do.
    pub has_own_line: bool,
    /// When the message arrives, unless it is lost.
    pub due: Micros,
    pub is_delayed: bool,
    /// When the message was sent, and when it gets to `last_share`, in µs.
    pub span_us: (f64, f64),
    /// The fraction of its route at which a cut stops the message, or else 1.
    pub last_share: f64,
    pub route: Route,
    pub message_dot: MessageDot,
}

impl Flight {
    pub fn is_lost(&self) -> bool {
        matches!(self.fate, DeliveryStatus::Lost(_))
    }

    /// Returns whether the message is lost, just like the previous one of its kind on its link.
    pub fn is_lost_again(&self, moment: &Moment) -> bool {
        let earlier = (self.number.saturating_sub(COMPARED)..self.number).rev();
        let is_alike = |other: &&MessageRecord| {
            (other.name.from, other.name.to) == (self.name.from, self.name.to)
                && other.style.kind == self.face.kind
                && !other.style.routine
        };
        self.is_lost()
            && earlier
                .filter_map(|nth| moment.trace.message(nth))
                .find(is_alike)
                .is_some_and(|other| other.fate == self.fate)
    }

    /// Moves the message to a fraction of its route.
    pub fn move_to(&mut self, share: f64) {
        self.message_dot.share = share;
        self.message_dot.at = self.route.at(share);
    }

    /// Keeps the message's mark off its sender's card and off its arrowhead.
    pub fn keep_off_the_ends(&mut self) {
        let route = self.route;
        // A blocked message has to reach its cut, and a bus has no arrowheads.
        if self.fate == DeliveryStatus::Lost(LossReason::Cut) || matches!(route, Route::Corners(_)) {
            return;
        }
        let share = |px: f64, from: f64| {
            (END_SHARE * px / route.at(from).distance(route.at(from + END_SHARE))).min(CLEARANCE_MAX)
        };
        let arrowhead = if self.face.routine { 0.0 } else { ARROWHEAD };
        let first = share(MARK / 2.0, 0.0);
        let last = 1.0 - share(arrowhead + MARK / 2.0, 1.0 - END_SHARE);
        self.move_to(self.message_dot.share.clamp(first, last));
    }

    /// Moves a waiting message up to its cut, so that later ones queue behind it, in their channel's order.
    pub fn queue_up(&mut self) {
        self.last_share *= QUEUE_HEAD;
        self.move_to(self.last_share);
    }

    /// Returns whether the message's route ends in the gutter between two islands.
    pub fn ends_in_gutter(&self, cuts: &Cuts) -> bool {
        cuts.is_stub(self.name.from, self.name.to, &self.route)
    }

    /// Returns the endpoints of the message's link, lower ID first.
    pub fn link(&self) -> (NodeId, NodeId) {
        let from = self.name.from;
        let to = self.name.to;
        (from.min(to), from.max(to))
    }
}

/// The traffic level of each link, from 1 to 4.
pub type LinkTraffic = SortedMap<(NodeId, NodeId), u8>;

/// How many earlier messages are searched for one that a lost message repeats.
const COMPARED: u64 = 80;
/// The maximum number of messages examined when measuring link traffic.
const COUNTED: usize = 600;
/// The maximum number of messages drawn individually. With more, a frame of a crowded run stalls the page,
/// and the reader couldn't distinguish them anyway.
const DRAWN: usize = 500;
/// The window over which traffic is measured, in seconds of real time. It is long enough to prevent flicker.
const WINDOW: f64 = 0.8;

/// Returns the messages to draw individually. `route` gives the route of the message with a number, or `None`
/// if it isn't shown. If `steps` is true, messages jump instead of gliding. Those that are too quick to follow at
/// the speed `factor` are left out.
pub fn flights(
    moment: &Moment,
    cuts: &Cuts,
    steps: bool,
    factor: f64,
    route: &dyn Fn(u64, &MessageRecord) -> Option<Route>,
) -> Vec<Flight> {
    // Each frame of a seek would show other messages, and drawing them can take longer than the seek itself.
    if moment.is_catching_up {
        return Vec::new();
    }
    let time = moment.time_us;
    let events = moment.when.events;
    let usual = usual_delay_max(moment);
    let flight = |(number, message): (u64, &MessageRecord)| {
        if !is_shown(message, time, events) || is_quick(message, factor) {
            return None;
        }
        let name = message.name;
        let route = route(number, message)?;
        let is_blocked = message.is_held() || message.fate == DeliveryStatus::Lost(LossReason::Cut);
        let crossing = match () {
            () if !is_blocked => None,
            () if cuts.is_stub(name.from, name.to, &route) => Some(1.0),
            () => cuts.stop(name.from, name.to, &route),
        };
        let held = message.is_held() || moment.world.holds_messages();
        let stops = if crossing.is_some() { message.ends } else { message.due };
        Some(Flight {
            number,
            name,
            face: message.style,
            label: moment.names.with_titles(&message.label).into(),
            sent_by: message.sent_by,
            fate: message.fate,
            held,
            due: message.due,
            is_delayed: is_delayed(message, usual),
            span_us: (message.sent as f64, stops as f64),
            last_share: crossing.unwrap_or(1.0),
            dim: false,
            emphasis: Emphasis::Usual,
            has_own_line: false,
            message_dot: message_dot(message, time, &route, crossing, steps),
            route,
        })
    };
    moment.messages_in_flight(linger_max(moment)).into_iter().filter_map(flight).take(DRAWN).collect()
}

/// Returns the longest that a message takes unless something delays it, in µs.
pub fn usual_delay_max(moment: &Moment) -> Micros {
    let network = moment.world.network();
    let rules = network.distances.iter().chain(&network.usual);
    rules.map(DelayRule::longest_likely).fold(network.config.delay_max, Micros::max)
}

pub fn is_delayed(message: &MessageRecord, usual_delay_max: Micros) -> bool {
    !message.is_held() && message.due.saturating_sub(message.sent) > usual_delay_max
}

/// Measures each link's traffic, counting only messages that are too fast to draw.
pub fn link_traffic(moment: &Moment) -> LinkTraffic {
    let mut counts: SortedMap<(NodeId, NodeId), u32> = SortedMap::default();
    let factor = moment.speed;
    if factor <= 0.0 {
        return LinkTraffic::default();
    }
    let time = moment.time_us;
    let events = moment.when.events;
    let since = (time - factor * 1e6 * WINDOW).max(0.0) as Micros;
    let messages = &moment.trace.messages;
    let end = first_index_where(messages.len(), |i| {
        messages.get(i).is_some_and(|message| message.sent as f64 > time)
    });
    let start = first_index_where(end, |i| messages.get(i).is_some_and(|message| message.sent > since));
    let start = start.max(end.saturating_sub(COUNTED));
    for message in messages.iter_from(start).take(end - start) {
        if message.sent_by <= events && is_quick(message, factor) {
            let from = message.name.from;
            let to = message.name.to;
            *counts.get_or_insert_default((from.min(to), from.max(to))) += 1;
        }
    }
    let level = |count: u32| count.ilog2().min(3) as u8 + 1;
    counts.into_iter().map(|(link, count)| (link, level(count))).collect()
}
