//! A staircase of cards. Messages to a higher card arch above it, and those to a lower card run through it, so
//! that each keeps an arrow of its own. Messages that were sent together share a label, and the labels are numbered
//! in the order of sending.

use super::FigureContext;
use super::arrows::{arrow, claim_pill, pill_area};
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::{Arrow, Kind};
use crate::stage::primitives::measures::{HAIR, PADDING, SPACE};
use crate::stage::primitives::shape::{Shapes, tone_class};
use crate::stage::route::Route;
use crate::stage::route::progress::is_shown;
use crate::stage::space::Space;
use netsplit_sim::{
    DeliveryStatus, MessageRecord, MessageRole, Micros, NodeId, first_index_where, float_sort_key,
    sorted_indices,
};

/// How many of the latest messages are searched for arrows.
const MESSAGES_READ: usize = 400;
/// The places at which a label can stand, best first: a share of its arrow, and px to the right of that.
const LABEL_PLACES: [(f64, f64); 8] =
    [(0.7, 0.0), (0.5, 0.0), (0.36, 0.0), (0.5, 26.0), (0.22, 0.0), (0.62, 0.0), (0.12, 0.0), (0.2, 14.0)];
/// How far an arrow is pulled towards the corner between its ends.
const BEND: f64 = 0.8;

pub fn route(layout: &Layout, message: &MessageRecord) -> Option<Route> {
    let a = layout.spot(message.name.from)?.body;
    let b = layout.spot(message.name.to)?.body;
    let level = |share: f64| b.at.y + b.height * share;
    let (start, end) = match message.style.form {
        _ if b.at.y < a.at.y => (Point::new(a.at.x + 20.0, a.at.y), Point::new(b.at.x, level(0.5))),
        MessageRole::Request => {
            (Point::new(a.right() - 12.0, a.bottom()), Point::new(b.right(), level(0.78)))
        }
        // A reply takes the inner curve, so that it doesn't share a line with a request to the same card.
        _ => (Point::new(a.middle().x, a.bottom()), Point::new(b.right(), level(0.26))),
    };
    let corner = Point::new(start.x, end.y);
    Some(Route::Curve([start, start.towards(corner, BEND), end.towards(corner, BEND), end]))
}

pub fn draw(out: &mut Shapes, space: &mut Space, since: Micros, cx: FigureContext) {
    let FigureContext { moment, layout, .. } = cx;
    // The steps would hide a side's heading, and join what the tear divides.
    if layout.tear.is_none() {
        steps(out, &layout.shown().map(|(_, spot)| spot.body).collect::<Vec<_>>());
    }
    routine_paths(out, cx);
    let time = moment.time_us;
    let events = moment.when.events;
    let all = &moment.trace.messages;
    let end = first_index_where(all.len(), |nth| all.get(nth).is_some_and(|it| it.sent_by > events));
    let recent = (end.saturating_sub(MESSAGES_READ)..end).rev().filter_map(|nth| all.get(nth));
    let arrows = worth_an_arrow(recent.filter(|message| message.sent >= since || message.ends > since), time);
    let mut sendings: Vec<_> = arrows.iter().map(|message| (message.sent_by, &message.label)).collect();
    sendings.dedup();
    let mut labelled = None;
    let mut count = 0;
    let mut crosses = Shapes::default();
    for message in arrows {
        let tone = message.style.tone;
        let Some(route) = route(layout, message) else { continue };
        let is_lost = is_lost_by(message, time);
        let is_stopped = message.is_held() || matches!(message.fate, DeliveryStatus::Lost(_));
        let crossing = cx.cuts.stop(message.name.from, message.name.to, &route).filter(|_| is_stopped);
        let route = crossing.map_or(route, |share| up_to(route, share));
        // While the message is on its way, its token says what it is.
        if !is_lost && is_shown(message, time, events) {
            arrow(out, &route, None, crossing.is_none());
            continue;
        }
        // An old arrow would seem to get through the partition.
        if crossing.is_none() && cx.cuts.lines.iter().any(|line| line.crossing(&route).is_some()) {
            continue;
        }
        let tip = route.at(1.0);
        if is_lost {
            out.path(route.path(), (Kind::Arrow(Arrow::TonedPending), tone_class(tone)));
            crosses.cross(tip + (route.at(0.98) - tip).unit() * 7.0, 1.0);
        } else {
            arrow(out, &route, Some(tone), true);
        }
        let nth = sendings.iter().position(|sending| *sending == (message.sent_by, &message.label));
        let text = match nth {
            _ if nth == labelled => continue,
            Some(_) if sendings.len() > 1 => format!("{}. {}", count + 1, message.label),
            _ => message.label.to_string(),
        };
        let area = |(share, right): (f64, f64)| {
            pill_area(&text, route.at(share) + Point::new(right, 0.0)).pushed_inside(layout.size, HAIR)
        };
        // Rising arrows to one card meet early, so a label near their end could belong to any of them.
        let places = LABEL_PLACES.into_iter().skip(usize::from(tip.y < route.at(0.0).y));
        // Further to the right of a reply run the requests.
        let places = places.filter(|(_, right)| *right < SPACE || message.style.form == MessageRole::Request);
        if claim_pill(space, &text, places.map(area).filter(|area| area.distance_to(tip) > SPACE), Some(tone))
        {
            labelled = nth;
            count += 1;
        }
    }
    out.group(Vec::new(), crosses);
}

/// A heartbeat leaves no arrow, but it needs a path while it travels.
fn routine_paths(out: &mut Shapes, cx: FigureContext) {
    let mut paths = Shapes::default();
    for (_, message) in cx.moment.messages_in_flight(0) {
        if let Some(route) = route(cx.layout, message).filter(|_| message.style.routine) {
            let crossing = cx.cuts.stop(message.name.from, message.name.to, &route);
            arrow(&mut paths, &crossing.map_or(route, |share| up_to(route, share)), None, false);
        }
    }
    out.group(vec![("opacity", "0.3".to_owned())], paths);
}

fn is_lost_by(message: &MessageRecord, time: f64) -> bool {
    matches!(message.fate, DeliveryStatus::Lost(_)) && time >= message.ends as f64
}

fn way(message: &MessageRecord) -> (NodeId, NodeId, MessageRole) {
    (message.name.from, message.name.to, message.style.form)
}

/// Returns the latest message on each curve, oldest first. Of those that a card never gets, it keeps only the
/// latest, because their curves would run into each other.
fn worth_an_arrow<'a>(
    newest_first: impl Iterator<Item = &'a MessageRecord>,
    time: f64,
) -> Vec<&'a MessageRecord> {
    let mut kept: Vec<&MessageRecord> = Vec::new();
    for message in newest_first.filter(|message| !message.style.routine) {
        let replaces = |later: &&MessageRecord| {
            way(later) == way(message)
                || later.name.to == message.name.to && is_lost_by(later, time) && is_lost_by(message, time)
        };
        if !kept.iter().any(replaces) {
            kept.insert(0, message);
        }
    }
    kept
}

/// Returns the first part of a curve.
fn up_to(route: Route, share: f64) -> Route {
    let Route::Curve([a, b, c, _]) = route else { return route };
    let ab = a.towards(b, share);
    let bc = b.towards(c, share);
    Route::Curve([a, ab, ab.towards(bc, share), route.at(share)])
}

/// Draws a step under each card. The lowest card is on the left.
fn steps(out: &mut Shapes, cards: &[Rect]) {
    let order = sorted_indices(cards.iter().map(|card| float_sort_key(card.at.x)));
    let cards: Vec<Rect> = order.into_iter().map(|index| cards[index]).collect();
    let (Some(lowest), Some(highest)) = (cards.first(), cards.last()) else { return };
    let mut outline = vec![Point::new(lowest.at.x, lowest.bottom() + PADDING)];
    for (nth, card) in cards.iter().enumerate() {
        let end = cards.get(nth + 1).map_or(card.right(), |next| next.at.x);
        outline.extend([card.at.x, end].map(|x| Point::new(x, card.bottom())));
    }
    outline.push(Point::new(highest.right(), lowest.bottom() + PADDING));
    out.path(path(&outline, true), (Kind::Stairs, ""));
}
