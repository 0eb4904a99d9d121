//! One-way channels: two between each pair of cards, each with a tray for what it holds.

use super::FigureContext;
use super::arrows::{arrow, plate, plate_area};
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Arrow, Kind};
use crate::stage::primitives::measures::GAP;
use crate::stage::primitives::shape::{Shapes, tone_or_grey};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use crate::stage::space::Space;
use netsplit_sim::{CardId, LabelledArrow, MessageRecord};

/// How far a channel runs from the middle of its pair, in px.
const LANE: f64 = 10.0;
/// How far a message keeps from that middle, so that it covers only its own channel and the opposite messages can
/// pass. Messages are wider than they are high, so they need more room on an upright channel than on a level one.
const MESSAGE_LANE_UPRIGHT: f64 = 25.0;
const MESSAGE_LANE_LEVEL: f64 = 15.0;
/// How far the widest message reaches beyond an upright and a level channel, in px.
const MESSAGE_REACH_UPRIGHT: f64 = 46.0;
const MESSAGE_REACH_LEVEL: f64 = 23.0;
/// How far short of its receiver a message stops, so that the arrowhead stays visible, in px.
const ARROWHEAD: f64 = 10.0;
/// The least width of a tray with two lines, in px. It keeps a tray in its place when its contents change.
const TRAY_WIDTH: f64 = 86.0;
/// The places along its channel at which a tray can hang, best first: near the receiver, which fills it.
const TRAY_PLACES: [f64; 5] = [0.8, 0.65, 0.5, 0.35, 0.2];
/// The length of the head of a channel's arrow, and half its width.
const HEAD_LENGTH: f64 = 7.0;
const HEAD_WING: f64 = 3.0;
/// The greatest width of the second half of a label that comes in two, and the usual width of any other.
const HALVED_TEXT_WIDTH: f64 = 100.0;
const TEXT_WIDTH: f64 = 76.0;
/// The diameter of the dot by which a tray hangs from its channel.
const HOOK: f64 = 7.0;

/// Returns the line in the middle of a pair of channels, and the side of it on which this channel runs.
fn between(layout: &Layout, from: CardId, to: CardId) -> Option<(Route, Point)> {
    let a = layout.spot(from)?.body;
    let b = layout.spot(to)?.body;
    let direct = (b.middle() - a.middle()).unit();
    // Slanting channels lean towards each other's card, or two pairs would cross where they leave the same one.
    let lean = Point::new(direct.x * direct.y.abs() * 0.4 * a.width.min(b.width), 0.0);
    let start = a.middle() + lean;
    let end = b.middle() - lean;
    let way = (end - start).unit();
    // The rising channel of a slanting pair is the upper one, so that a triangle is symmetrical.
    let side = way.turned() * if way.turned().y * way.y < -0.01 { -1.0 } else { 1.0 };
    Some((Route::Straight(start, end), side))
}

fn lane(layout: &Layout, from: CardId, to: CardId, upright: f64, level: f64) -> Option<(Route, Point)> {
    let (middle, side) = between(layout, from, to)?;
    let a = layout.spot(from)?.body;
    // On a small card, the channel still has to start inside the outline.
    let aside = Point::new(upright.min(a.width / 4.0) * side.x, level.min(a.height / 3.0) * side.y);
    let way = Route::Straight(middle.at(0.0) + aside, middle.at(1.0) + aside);
    Some((way.touching(layout, from, to), side))
}

pub fn route(layout: &Layout, message: &MessageRecord) -> Option<Route> {
    // In a ring of more than three cards, channels cross, so a message has to stay exactly on its own.
    let (upright, level) =
        if layout.ring.len() > 3 { (LANE, LANE) } else { (MESSAGE_LANE_UPRIGHT, MESSAGE_LANE_LEVEL) };
    let (route, _) = lane(layout, message.name.from.into(), message.name.to.into(), upright, level)?;
    let start = route.at(0.0);
    let end = route.at(1.0);
    Some(Route::Straight(start, end - (end - start).unit() * ARROWHEAD))
}

pub fn draw(out: &mut Shapes, space: &mut Space, channels: &[LabelledArrow], cx: FigureContext) {
    let FigureContext { layout, moment, cuts, .. } = cx;
    let mut idle = Shapes::default();
    let mut busy = Shapes::default();
    let mut hooks = Shapes::default();
    let flights = moment.messages_in_flight(0);
    let lanes: Vec<_> =
        channels.iter().filter_map(|it| Some((it, lane(layout, it.from, it.to, LANE, LANE)?))).collect();
    // Coloured trays get the first choice of place.
    let by_rank = [true, false].into_iter().flat_map(|is_toned| {
        lanes.iter().filter(move |(channel, _)| channel.label.tone.is_some() == is_toned)
    });
    for (LabelledArrow { from, to, label, is_filled, .. }, (route, side)) in by_rank {
        let is_used = flights.iter().any(|(_, it)| (it.name.from.into(), it.name.to.into()) == (*from, *to));
        let layer = if is_used || label.tone.is_some() { &mut busy } else { &mut idle };
        if cuts.blocks(*from, *to) {
            layer.path(route.path(), (Kind::Arrow(Arrow::TonedPending), tone_or_grey(label.tone)));
            layer.arrowhead(
                route.at(0.95),
                route.at(1.0),
                HEAD_LENGTH,
                HEAD_WING,
                (Kind::Ornament("solid"), tone_or_grey(label.tone)),
            );
        } else {
            arrow(layer, route, label.tone, true);
        }
        if label.text.is_empty() {
            continue;
        }
        let lines = match label.text.split_once(": ") {
            Some((heading, contents)) => {
                vec![heading.to_owned(), Font::SmallBold.fitted(contents, HALVED_TEXT_WIDTH)]
            }
            None => Font::SmallBold.two_whole_lines(&label.text, TEXT_WIDTH),
        };
        let size = plate_area(&lines, Point::default());
        let size = Rect::around(
            size.middle(),
            size.width.max(if lines.len() > 1 { TRAY_WIDTH } else { 0.0 }),
            size.height,
        );
        let (outwards, half, clearance) = if side.x.abs() > side.y.abs() {
            (Point::new(side.x.signum(), 0.0), size.width / 2.0, MESSAGE_REACH_UPRIGHT)
        } else {
            (Point::new(0.0, side.y.signum()), size.height / 2.0, MESSAGE_REACH_LEVEL)
        };
        // If there is room, a coloured tray hangs so far from its channel that messages can pass.
        let shares = if label.tone.is_some() { [1.0, 0.85, 0.2] } else { [0.2, 0.6, 1.0] };
        let reaches = shares.map(|share| if *is_filled { 0.0 } else { half + clearance * share });
        let mut places = reaches.into_iter().flat_map(|reach| {
            TRAY_PLACES.map(|share| (route.at(share), size.moved(route.at(share) + outwards * reach)))
        });
        let is_free = |(_, area): &(Point, Rect)| {
            let is_clear =
                |other: &Route| Route::shares().all(|share| area.distance_to(other.at(share)) > GAP);
            space.is_free(*area)
                && (*is_filled || lanes.iter().all(|(_, (other, _))| other == route || is_clear(other)))
        };
        let Some((hook, area)) = places.find(is_free) else { continue };
        let Some(claim) = space.claim([area]) else { continue };
        let tone = tone_or_grey(label.tone);
        hooks.line(hook, area.middle(), (Kind::HookLine, tone));
        hooks.rect(Rect::around(hook, HOOK, HOOK), HOOK / 2.0, (Kind::Hook, tone));
        space.draw(claim, |out, area| plate(out, &lines, area, label.tone, *is_filled));
    }
    out.group(vec![("opacity", "0.3".to_owned())], idle);
    out.group(Vec::new(), busy);
    out.group(Vec::new(), hooks);
}
