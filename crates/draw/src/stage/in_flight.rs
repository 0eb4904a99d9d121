//! The messages in flight at a given instant, and the traffic on links whose messages are too fast to follow.

use super::cut_line::CutLine;
use super::flight::{MessageDot, is_quick, is_shown, lane, message_dot};
use super::geometry::{Point, Rect};
use super::labels::{Label, WantedLabel, place};
use super::layout::Layout;
use netsplit_core::player::Player;
use netsplit_sim::{
    Cut, DeliveryStatus, LossReason, MessageId, MessageRole, MessageStyle, Micros, NodeId, SortedMap,
    first_index_where,
};
use netsplit_text::t;

/// A message in flight on the stage.
#[derive(Clone, Debug, PartialEq)]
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
    pub message_dot: MessageDot,
}

impl Flight {
    /// Returns whether the message has been or will be lost.
    pub fn is_lost(&self) -> bool {
        matches!(self.fate, DeliveryStatus::Lost(_))
    }

    /// Returns the endpoints of the message's link, lower ID first.
    pub fn link(&self) -> (NodeId, NodeId) {
        let (from, to) = (self.name.from, self.name.to);
        (from.min(to), from.max(to))
    }
}

/// The traffic level of each link, from 1 to 4.
pub type LinkTraffic = SortedMap<(NodeId, NodeId), u8>;

/// The maximum number of messages examined when measuring link traffic.
const COUNTED: usize = 600;
/// The maximum number of messages drawn individually. The page can't animate many more, and the reader
/// couldn't distinguish them anyway.
const DRAWN: usize = 1_500;
/// The window over which traffic is measured, in seconds of real time. It is long enough to prevent flicker.
const WINDOW: f64 = 0.8;

/// Returns the messages to draw individually.
pub fn flights(
    player: &Player,
    layout: &Layout,
    cuts: &[Cut],
    cut_lines: &[CutLine],
    steps: bool,
) -> Vec<Flight> {
    let (time, events) = (player.playhead_time_us(), player.current_instant().events);
    let factor = if player.is_playing() { player.speed() } else { 0.0 };
    let linger = player.world().network_config().delay_max / 2 + 5_000;
    let mut shown = Vec::new();
    for (number, message) in player.messages_in_flight(linger) {
        if !is_shown(message, time, events) || is_quick(message, factor) {
            continue;
        }
        let name = message.name;
        let Some(way) = lane(layout, name.from, name.to, name.copy) else { continue };
        let crossing = (message.fate == DeliveryStatus::Lost(LossReason::Cut))
            .then(|| met(cuts, cut_lines, name, way))
            .flatten();
        let message_dot = message_dot(message, time, way, crossing, steps);
        let held = message.due == Micros::MAX || player.world().holds_messages();
        shown.push(Flight {
            number,
            name,
            face: message.style,
            label: message.label.clone(),
            sent_by: message.sent_by,
            fate: message.fate,
            held,
            dim: false,
            message_dot,
        });
        if shown.len() == DRAWN {
            break;
        }
    }
    shown
}

/// Returns the fraction of its path that a message covers before it meets the first cut that blocks it.
fn met(cuts: &[Cut], cut_lines: &[CutLine], name: MessageId, (from, to): (Point, Point)) -> Option<f64> {
    let stops = cuts.iter().zip(cut_lines).filter(|(cut, _)| cut.blocks(name.from, name.to));
    stops.filter_map(|(_, cut_line)| cut_line.crossing(from, to)).min_by(f64::total_cmp)
}

/// Measures each link's traffic, counting only messages that are too fast to draw.
pub fn link_traffic(player: &Player) -> LinkTraffic {
    let mut counts: SortedMap<(NodeId, NodeId), u32> = SortedMap::default();
    let factor = if player.is_playing() { player.speed() } else { 0.0 };
    if factor <= 0.0 {
        return LinkTraffic::default();
    }
    let (time, events) = (player.playhead_time_us(), player.current_instant().events);
    let since = (time - factor * 1e6 * WINDOW).max(0.0) as Micros;
    let messages = &player.trace().messages;
    let end = first_index_where(messages.len(), |i| {
        messages.get(i).is_some_and(|message| message.sent as f64 > time)
    });
    let start = first_index_where(end, |i| messages.get(i).is_some_and(|message| message.sent > since));
    let start = start.max(end.saturating_sub(COUNTED));
    for message in messages.iter_from(start).take(end - start) {
        if message.sent_by <= events && is_quick(message, factor) {
            let (from, to) = (message.name.from, message.name.to);
            *counts.get_or_insert_default((from.min(to), from.max(to))) += 1;
        }
    }
    let level = |count: u32| count.ilog2().min(3) as u8 + 1;
    counts.into_iter().map(|(link, count)| (link, level(count))).collect()
}

/// Places message labels, giving priority to selected, hovered, lost and rejected messages. Routine traffic
/// is unlabelled, and a broadcast gets a single label at its sender.
pub fn labels(
    flights: &[Flight],
    layout: &Layout,
    obstacles: &[Rect],
    selected: Option<u64>,
    hovered: Option<u64>,
) -> Vec<Label> {
    let mut wanted = Vec::new();
    let mut casts: SortedMap<(u64, &str), Vec<&Flight>> = SortedMap::default();
    for flight in flights.iter().filter(|flight| !flight.dim) {
        let bad = (flight.is_lost() && flight.message_dot.gone) || flight.face.form == MessageRole::Rejection;
        let rank = if Some(flight.number) == selected {
            0
        } else if Some(flight.number) == hovered {
            1
        } else if flight.face.routine {
            continue;
        } else if bad {
            2
        } else {
            casts.get_or_insert_default((flight.sent_by, &*flight.label)).push(flight);
            continue;
        };
        let text = loss_words(flight);
        let gap = 11.0 * layout.unit;
        wanted.push(WantedLabel {
            text,
            at: flight.message_dot.at,
            gap,
            rank,
            bad: flight.is_lost() && flight.message_dot.gone,
        });
    }
    wanted.extend(casts.iter().map(|(_, cast)| broadcast(cast, layout)));
    let size = 16.0 * layout.unit.min(1.4);
    let message_dots = flights.iter().filter(|flight| !flight.face.routine);
    let message_dots: Vec<Rect> =
        message_dots.map(|flight| Rect::around(flight.message_dot.at, size, size)).collect();
    place(&wanted, obstacles, &message_dots, layout.size, layout.unit)
}

/// Returns a message's label. Once the message has been lost, the cause is appended.
fn loss_words(flight: &Flight) -> String {
    let label = &flight.label;
    match flight.fate {
        DeliveryStatus::Lost(loss) if flight.message_dot.gone => match loss {
            LossReason::Network => t!("{label} · lost", label),
            LossReason::Cut => t!("{label} · blocked", label),
            LossReason::Dead => t!("{label} · receiver down", label),
            LossReason::Dropped => t!("{label} · dropped", label),
        },
        _ => label.to_string(),
    }
}

/// Returns the label for a single message, or a shared label for similar messages sent by the same event.
fn broadcast(cast: &[&Flight], layout: &Layout) -> WantedLabel {
    let first = cast[0];
    let gap = 11.0 * layout.unit;
    let Some(sender) = layout.spots.get(first.name.from.index()).filter(|_| cast.len() > 1) else {
        return WantedLabel {
            text: first.label.to_string(),
            at: first.message_dot.at,
            gap,
            rank: 3,
            bad: false,
        };
    };
    let mean = cast.iter().fold(Point::default(), |sum, flight| sum + flight.message_dot.at)
        * (1.0 / cast.len() as f64);
    let at = sender.at + (mean - sender.at).unit() * (sender.rim() + 6.0);
    WantedLabel { text: format!("{} ×{}", first.label, cast.len()), at, gap, rank: 3, bad: false }
}
