//! The order of the latest events and their logical clocks, with a lane from each node's card. The causal past of
//! the latest event is coloured. Unlike [`crate::diagram`], this figure has no time scale.

mod labels;
mod plan;

pub use plan::Plan;

use super::partitions::{self, Partition};
use crate::stage::content::look::Highlights;
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Arrow, Kind, Lifeline};
use crate::stage::primitives::shape::{Align, Shapes};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use crate::stage::route::progress::{is_shown, message_dot};
use crate::stage::space::Space;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, Health, LossReason, MessageRecord, NodeId, Part, Picture,
};
use netsplit_text::t;

/// How far from every lane a message that is lost on its way ends, in px.
const LANE_CLEARANCE: f64 = 18.0;

pub fn draw(
    out: &mut Shapes,
    space: &mut Space,
    plan: &Plan,
    picture: &Picture,
    layout: &Layout,
    light: &Highlights,
) {
    let latest = plan.events.iter().rfind(|placed| placed.event.kind != EventKind::Start);
    // The simulator's clocks tell the truth even if the nodes' own clocks are broken.
    let is_past = |event: &EventRecord| {
        let count = |event: &EventRecord, node: NodeId| event.clock.vector.get(node.index()).copied();
        latest.is_some_and(|latest| count(event, event.node) <= count(latest.event, event.node))
    };
    let mut shapes = Shapes::default();
    let mut taken = lanes(&mut shapes, plan, picture, layout, &is_past);
    let trace = plan.moment.trace;
    let partitions = partitions::visible(plan.moment, &plan.lanes, layout, &|when| plan.place_of(when));
    for partition in &partitions {
        partition.draw(&mut shapes, &plan.lanes, layout);
    }
    for placed in &plan.events {
        for (_, message) in trace.messages_sent_by(placed.number) {
            let is_past = plan.receipt(message).is_some_and(|receipt| is_past(receipt.event));
            arrow(&mut shapes, plan, &partitions, plan.position(placed), message, is_past);
        }
    }
    for placed in plan.events.iter().filter(|placed| placed.along >= plan.lanes.span.0) {
        let at = plan.position(placed);
        if placed.event.kind == EventKind::Start {
            // A restart is square, because the clocks don't count it as an event.
            shapes.rect(Rect::around(at, 9.0, 9.0), 1.0, (Kind::Event { is_past: false }, ""));
        } else {
            let radius = if latest.is_some_and(|latest| latest.number == placed.number) { 7.0 } else { 4.8 };
            shapes.circle(at, radius, (Kind::Event { is_past: is_past(placed.event) }, ""));
        }
        taken.push(plan.dot(placed));
    }
    taken.extend(labels::clocks(&mut shapes, plan, layout));
    labels::names(&mut shapes, plan, light, layout, &mut taken);
    labels::origins(&mut shapes, plan, layout, &mut taken);
    for start in partitions.iter().filter_map(|partition| partition.start(&plan.lanes)) {
        labels::partition(&mut shapes, plan, start, layout, &mut taken);
    }
    // While a lesson points at a node, a remark would distract from it or give an answer away.
    if let Some(latest) = latest.filter(|_| light.pointed.is_empty()) {
        labels::remarks(&mut shapes, plan, latest, layout, &mut taken);
    }
    space.reserve(taken);
    space.reserve_words_in(&shapes);
    out.group(vec![("class", "space-time".to_owned())], shapes);
}

/// Draws the lanes, and returns the area of the word that says which way time flows.
fn lanes(
    out: &mut Shapes,
    plan: &Plan,
    picture: &Picture,
    layout: &Layout,
    is_past: &dyn Fn(&EventRecord) -> bool,
) -> Vec<Rect> {
    let frame = plan.moment.frame;
    let mut last_end = None;
    for node in &frame.nodes {
        let (Some(across), Some(spot)) = (plan.lanes.of(node.id), layout.spot(node.id)) else { continue };
        // An upright lane would run through the words under its card.
        let footer = &picture.cards[node.id.index()].footer;
        let has_words =
            plan.lanes.is_tall && matches!(footer, Some(Part::Note(note)) if !note.text.is_empty());
        let start = if has_words { plan.lanes.point(plan.lanes.span.0 + 4.0, across) } else { spot.middle() };
        let own = || {
            plan.events
                .iter()
                .filter(|placed| placed.event.node == node.id && placed.along > plan.lanes.span.0)
        };
        // The node was down before each restart.
        let mut stretches = Vec::new();
        let mut now = plan.lanes.along(start);
        for placed in own() {
            if placed.event.kind == EventKind::Start {
                stretches.extend([(now, Lifeline::Up), (placed.along, Lifeline::Down)]);
            }
            now = placed.along;
        }
        let ahead = if node.health == Health::Crashed { Lifeline::Down } else { Lifeline::Up };
        stretches.extend([(now, Lifeline::Up), (plan.lanes.span.1, ahead)]);
        plan.lanes.draw(out, start, &stretches);
        let past = own().rfind(|placed| placed.event.kind != EventKind::Start && is_past(placed.event));
        let mut from = start;
        for (along, state) in stretches {
            let Some(past) = past.filter(|past| past.along > plan.lanes.along(from)) else { break };
            let to = plan.lanes.point(along.min(past.along), across);
            if state == Lifeline::Up {
                out.line(from, to, (Kind::Lifeline(Lifeline::Highlighted), ""));
            }
            from = to;
        }
        last_end = Some(plan.lanes.point(plan.lanes.span.1, across));
    }
    let Some(end) = last_end else { return Vec::new() };
    let at = end + if plan.lanes.is_tall { Point::new(-9.0, -6.0) } else { Point::new(0.0, -13.0) };
    let width = out.text(t!("time"), at, Align::End, Font::Small, ("muted halo", ""));
    vec![Rect::new(at.x - width, at.y - 7.0, width, 14.0)]
}

/// Only a message to a crashed node ends on a lane. Any other would seem to have arrived there.
fn place_of_loss(plan: &Plan, message: &MessageRecord, route: &Route) -> Point {
    let end = message_dot(message, plan.moment.time_us, route, None, false).at;
    let [from, to] = [route.at(0.0), end].map(|at| plan.lanes.across(at));
    let is_in_the_way =
        |lane: &f64| (lane - to).abs() < LANE_CLEARANCE && (lane - from).abs() > LANE_CLEARANCE;
    match plan.lanes.shown().find(is_in_the_way) {
        Some(lane) if message.fate != DeliveryStatus::Lost(LossReason::Dead) => {
            route.at(0.0).towards(end, ((lane - from).abs() - LANE_CLEARANCE) / (to - from).abs())
        }
        _ => end,
    }
}

fn arrow(
    out: &mut Shapes,
    plan: &Plan,
    partitions: &[Partition],
    send: Point,
    message: &MessageRecord,
    is_past: bool,
) {
    let Some(route) = plan.route(message) else { return };
    let from = route.at(0.0);
    let to = route.at(1.0);
    let time = plan.moment.time_us;
    let events = plan.moment.when.events;
    // The send might have scrolled out of sight, which mustn't move the loss.
    let whole = Route::Straight(send, to);
    let end = partitions
        .iter()
        .filter_map(|partition| partition.stops(&plan.lanes, message, &whole))
        .min_by(|a, b| send.distance(*a).total_cmp(&send.distance(*b)))
        .unwrap_or_else(|| if plan.is_lost(message) { place_of_loss(plan, message, &whole) } else { to });
    if plan.lanes.along(end) < plan.lanes.span.0 {
        return;
    }
    if plan.is_lost(message) {
        // Until the message's token has faded, the token marks the loss.
        out.line(from, end, (Kind::Arrow(Arrow::Pending), ""));
        if !is_shown(message, time, events) {
            out.cross(end, 0.8);
        }
    } else if plan.receipt(message).is_none() {
        out.line(from, end, (Kind::Arrow(Arrow::Pending), ""));
    } else if from.distance(to) > 16.0 {
        let way = (to - from).unit();
        let (state, colour) = if is_past { (Arrow::Past, "past") } else { (Arrow::Plain, "") };
        out.line(from, to - way * 12.0, (Kind::Arrow(state), ""));
        out.arrowhead(from, to - way * 6.5, 9.0, 3.8, (Kind::Ornament("transfer-head"), colour));
    }
}
