//! The timestamps beside the events, and remarks on what they show about the latest event.

use super::plan::{LABEL_HEIGHT, Placed, Plan};
use crate::numbers::number;
use crate::stage::card::clock_cells;
use crate::stage::content::look::Highlights;
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::shape::{Align, Shapes, Style};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_engine::scenario::Origin;
use netsplit_sim::{Causality, EventKind, EventRecord, Input, LogicalClockDisplay};
use netsplit_text::t;
use std::cmp::Ordering;

/// The distance between a lane and its labels, in px.
const GAP: f64 = 10.0;
/// The distance between an event and its name, which leaves room for a remark's ring, in px.
const NAME_CLEARANCE: f64 = 11.0;
/// How far a name that crosses its lane is from its event, in px.
const PAST_DOT: f64 = 18.0;
/// How many of the newest events show their vectors in full colour.
const COLOURED: usize = 7;
/// How many of the newest events keep their labels where a partition runs between upright lanes.
const CRAMPED_LABELS: usize = 5;

fn is_cramped(plan: &Plan) -> bool {
    plan.lanes.is_tall && plan.has_vectors() && !plan.has_names && !plan.cuts.lines.is_empty()
}

/// Returns where an event's label goes: outside the outer lanes, and otherwise away from the event's arrow.
fn label_area(plan: &Plan, placed: &Placed, layout: &Layout) -> Rect {
    let (lamport, vector) = plan.label_widths(placed.event.displayed_logical_clock());
    let width = (lamport + vector) * plan.scale;
    let height = LABEL_HEIGHT * plan.scale;
    let trace = plan.moment.trace;
    let own = plan.lanes.of(placed.event.node).unwrap_or_default();
    let sender = trace.message_received_by(placed.number).map(|message| message.name.from);
    let peer = sender.or_else(|| trace.messages_sent_by(placed.number).next().map(|(_, sent)| sent.name.to));
    // Between upright lanes, a label is wide enough to reach a partition's line.
    let near = if is_cramped(plan) { GAP / 2.0 } else { GAP };
    let reach = near + if plan.lanes.is_tall { width } else { height };
    let is_after = match plan.lanes.shown().filter(|lane| *lane > own).map(|lane| lane - own).reduce(f64::min)
    {
        _ if plan.alternates_labels() => {
            placed.event.clock.vector.get(placed.event.node.index()).is_some_and(|nth| nth.is_multiple_of(2))
        }
        None => true,
        // The next lane's labels might need the same gap.
        Some(gap) if !plan.lanes.is_tall && gap < 2.0 * reach => false,
        Some(_) => peer.and_then(|peer| plan.lanes.of(peer)).is_some_and(|lane| lane < own),
    };
    let offset = f64::midpoint(near, reach) * if is_after { 1.0 } else { -1.0 };
    let half = width / 2.0;
    let along = if plan.is_crowded() {
        placed.along.max(plan.lanes.span.0 + half).min(plan.lanes.span.1 - half)
    } else {
        placed.along
    };
    let area = Rect::around(plan.lanes.point(along, own + offset), width, height);
    if area.inside(layout.size) {
        return area;
    }
    let flipped = Rect::around(plan.lanes.point(along, own - offset), area.width, area.height);
    let pushed = area.pushed_inside(layout.size, 0.0);
    if pushed.at.distance(area.at) < 4.0 { pushed } else { flipped }
}

/// Draws shapes at the diagram's scale, keeping `middle` in its place.
fn shrunk_group(
    out: &mut Shapes,
    plan: &Plan,
    middle: Point,
    mut attributes: Vec<(&'static str, String)>,
    shapes: Shapes,
) {
    if plan.scale < 1.0 {
        let by = middle * (1.0 - plan.scale);
        let [x, y, scale] = [by.x, by.y, plan.scale].map(|value| number(value, 2));
        attributes.push(("transform", format!("translate({x} {y}) scale({scale})")));
    }
    out.group(attributes, shapes);
}

/// Draws each event's timestamp, and returns the areas that they cover.
pub fn clocks(out: &mut Shapes, plan: &Plan, layout: &Layout) -> Vec<Rect> {
    let mut areas = Vec::new();
    let is_last = |placed: &Placed| {
        !plan.events.iter().any(|other| other.event.node == placed.event.node && other.number > placed.number)
    };
    let skipped = if is_cramped(plan) { plan.events.len().saturating_sub(CRAMPED_LABELS) } else { 0 };
    for placed in plan.events.iter().skip(skipped).filter(|placed| !plan.is_crowded() || is_last(placed)) {
        // A label fades as it nears the cards.
        let opacity = ((placed.along - plan.length(placed.event) / 2.0 - plan.lanes.span.0 + 8.0) / 14.0)
            .clamp(0.0, 1.0);
        if opacity <= 0.0
            || placed.event.kind == EventKind::Start
            || plan.display == LogicalClockDisplay::Hidden
        {
            continue;
        }
        let clock = placed.event.displayed_logical_clock();
        let covered = label_area(plan, placed, layout);
        let (lamport, vector) = plan.label_widths(clock);
        let area = Rect::around(covered.middle(), lamport + vector, LABEL_HEIGHT);
        let mut shapes = Shapes::default();
        if lamport > 0.0 {
            let cell = Rect { width: lamport, ..area }.inflated(-1.0);
            let at = cell.middle();
            if vector > 0.0 {
                // In a cell of its own, it would look like one more entry of the vector.
                shapes.text(&format!("L{}", clock.lamport), at, Align::Middle, Font::SmallBold, ("halo", ""));
            } else {
                shapes.rect(cell, 9.5, ("hollow", ""));
                shapes.text(&clock.lamport.to_string(), at, Align::Middle, Font::SmallBold, ("", ""));
            }
        }
        let cells = Rect::new(area.at.x + lamport, area.at.y, vector, area.height);
        let is_recent = plan.events.iter().rev().take(COLOURED).any(|other| other.number == placed.number);
        if vector > 0.0 {
            let before = placed.previous.map(|event| &event.displayed_logical_clock().vector);
            let differs = |(nth, now): (usize, &u32)| *now != before.map_or(0, |before| before[nth]);
            let changed: Vec<bool> = clock.vector.iter().enumerate().map(differs).collect();
            clock_cells(&mut shapes, &[], &clock.vector, &changed, cells);
        }
        // Older vectors are paler, so that the eye finds the newest. In a diagram drawn by hand, every vector
        // matters, and an arrow would show through a pale one.
        let is_pale = vector > 0.0 && !is_recent && !is_last(placed) && !plan.has_names;
        let opacity = if is_pale { 0.7 * opacity } else { opacity };
        let attributes =
            vec![("data-timestamp", clock.display_text(plan.display)), ("opacity", number(opacity, 2))];
        shrunk_group(out, plan, area.middle(), attributes, shapes);
        areas.push(covered);
    }
    areas
}

/// Returns where an event's name goes: across the lane from its timestamp.
fn name_area(plan: &Plan, placed: &Placed, name: &str, layout: &Layout) -> Rect {
    let dot = plan.position(placed);
    let width = Font::SmallBold.width(name) * plan.scale;
    let height = Font::SmallBold.height() * plan.scale;
    let beside = dot - label_area(plan, placed, layout).middle();
    let (side, reach) = if plan.lanes.is_tall { (beside.x, width) } else { (beside.y, height) };
    // An arrow comes from earlier in time or leads to later, so the other direction is free.
    let trace = plan.moment.trace;
    let is_receipt = trace.message_received_by(placed.number).is_some();
    let is_send = trace.messages_sent_by(placed.number).next().is_some();
    let ahead = if plan.lanes.is_tall { 4.0 } else { 9.0 }
        * plan.scale
        * (f64::from(is_receipt) - f64::from(is_send));
    let middle = dot + plan.lanes.point(ahead, (reach / 2.0 + NAME_CLEARANCE).copysign(side));
    Rect::around(middle, width, height)
}

/// Draws the events' names. Unless the figure asks for all, those are the ones that the sentence or a remark mentions.
pub fn names(out: &mut Shapes, plan: &Plan, light: &Highlights, layout: &Layout, taken: &mut Vec<Rect>) {
    let events = || plan.events.iter().filter(|placed| placed.event.kind != EventKind::Start);
    let latest = events().next_back().filter(|_| light.pointed.is_empty());
    let remarked = latest.and_then(|latest| Some([latest.number, concurrent(plan, latest)?.0.number]));
    let reach = |placed: &Placed| GAP.max(plan.scale * plan.name_length(placed.event) / 2.0);
    for placed in events().filter(|placed| placed.along >= plan.lanes.span.0 + reach(placed)) {
        let name = plan.name(placed.event);
        let mut words = light.sentence.split(|letter: char| !letter.is_alphanumeric() && letter != '.');
        let is_mentioned = words.any(|word| word.trim_end_matches('.') == name)
            || remarked.is_some_and(|pair| pair.contains(&placed.number));
        if !plan.has_names && !is_mentioned {
            continue;
        }
        let usual = name_area(plan, placed, &name, layout);
        let aside = plan.lanes.point(plan.lanes.along(Point::new(usual.width, usual.height)), 0.0);
        let mut areas = [usual, usual.moved(aside), usual.moved(aside * -1.0)];
        if plan.lanes.is_tall && !usual.inside(layout.size) {
            // Beside an outer lane, a long name crosses the lane, so it has to pass its event's dot.
            let pushed = usual.pushed_inside(layout.size, 1.0);
            let dot = plan.position(placed);
            areas = [1.0, -1.0, 1.8].map(|way| {
                Rect::around(Point::new(pushed.middle().x, dot.y + way * PAST_DOT), usual.width, usual.height)
            });
        }
        let free = areas.into_iter().find(|area| is_free(area, plan, layout, taken));
        let fixed = plan.has_names.then(|| areas[0].pushed_inside(layout.size, 0.0));
        // In a diagram drawn by hand, a name leaves its usual place only to avoid other words.
        if let Some(area) = fixed.filter(|area| !area.inflated(-1.0).overlaps_any(taken)).or(free).or(fixed) {
            let mut shapes = Shapes::default();
            let target = if plan.scale < 1.0 { &mut shapes } else { &mut *out };
            target.text(&name, area.middle(), Align::Middle, Font::SmallBold, ("halo", ""));
            if plan.scale < 1.0 {
                shrunk_group(out, plan, area.middle(), Vec::new(), shapes);
            }
            taken.push(area);
        }
    }
}

/// Returns whether words can go into an area without meeting other words or a cut.
fn is_free(area: &Rect, plan: &Plan, layout: &Layout, taken: &[Rect]) -> bool {
    area.inside(layout.size)
        && !area.overlaps_any(taken)
        && !plan.cuts.lines.iter().any(|line| line.runs_through(area.inflated(2.0)))
}

/// Whether the reader caused an event, in a run where the lab causes events too.
fn is_readers(plan: &Plan, event: &EventRecord) -> bool {
    let moment = plan.moment;
    let mut since = moment.inputs.iter().rev().take_while(|timed| timed.when.at >= event.at);
    since.any(|timed| {
        timed.when.at == event.at
            && matches!(timed.input, Input::Command { node, .. } if node == event.node)
            && Origin::of(timed, moment.script) == Origin::Reader
    }) && moment.inputs.iter().any(|timed| matches!(timed.input, Input::Work { .. }))
}

/// Labels each restart and each of the reader's own events, on whichever side of its lane has room.
pub fn origins(out: &mut Shapes, plan: &Plan, layout: &Layout, taken: &mut Vec<Rect>) {
    for placed in plan.events.iter().filter(|placed| placed.along > plan.lanes.span.0) {
        // An arrow leads to later, so the room before a send is free.
        let (text, back) = match placed.event.kind {
            EventKind::Start => (t!("restarted"), 0.0),
            EventKind::Command if is_readers(plan, placed.event) => (t!("yours"), 0.5),
            _ => continue,
        };
        let size = Point::new(Font::Small.width(text), Font::Small.height());
        let length = plan.lanes.along(size);
        if placed.along <= plan.lanes.span.0 + length * (0.5 + back) {
            continue;
        }
        let aside = plan.lanes.point(0.0, GAP + plan.lanes.across(size) / 2.0);
        let dot = plan.position(placed) - plan.lanes.point(length * back, 0.0);
        let areas = [dot - aside, dot + aside].map(|middle| Rect::around(middle, size.x, size.y));
        if let Some(area) = areas.into_iter().find(|area| is_free(area, plan, layout, taken)) {
            out.text(text, area.middle(), Align::Middle, Font::Small, ("muted halo", ""));
            taken.push(area);
        }
    }
}

/// Names a partition where its line begins.
pub fn partition(out: &mut Shapes, plan: &Plan, start: Point, layout: &Layout, taken: &mut Vec<Rect>) {
    let text = t!("cut begins");
    let size = Point::new(Font::Small.width(text), Font::Small.height());
    let area =
        Rect::around(start - plan.lanes.point(plan.lanes.along(size) / 2.0 + GAP, 0.0), size.x, size.y);
    if plan.lanes.along(area.at) > plan.lanes.span.0
        && area.inside(layout.size)
        && !area.overlaps_any(taken)
        && !area.overlaps_any(&plan.cuts.buttons)
    {
        out.text(text, area.middle(), Align::Middle, Font::Small, ("toned halo", "tone-bad"));
        taken.push(area);
    }
}

/// Points out an event whose vector is concurrent with the latest one, and how a receipt got its timestamp.
pub fn remarks(out: &mut Shapes, plan: &Plan, latest: &Placed, layout: &Layout, taken: &mut Vec<Rect>) {
    let messages = plan.events.iter().flat_map(|placed| plan.moment.trace.messages_sent_by(placed.number));
    let arrows: Vec<Route> = messages.filter_map(|(_, message)| plan.route(message)).collect();
    let mut write = |placed: &Placed, partner: Option<&Placed>, lines: &[String], style: Style| {
        let width = lines.iter().map(|line| Font::Small.width(line)).fold(0.0, f64::max);
        let label = label_area(plan, placed, layout);
        let height = Font::Small.height() * lines.len() as f64;
        let dot = plan.position(placed);
        let side = (label.middle() - plan.position(placed)).unit();
        let middles = if plan.lanes.is_tall {
            let aside = side * (width / 2.0 + GAP);
            let below = Point::new(0.0, f64::midpoint(LABEL_HEIGHT, height) + 3.0);
            vec![dot + aside + below, dot - aside, dot - aside + below, dot + aside + below * 2.3]
        } else {
            let aside = side * (height / 2.0 + GAP);
            vec![
                dot + aside + Point::new(f64::midpoint(label.width, width) + 8.0, 0.0),
                dot - aside + Point::new(width / 2.0 + 4.0, 0.0),
            ]
        };
        let joined = partner.map(|partner| Route::Straight(dot, plan.position(partner)));
        let between = joined.map_or_default(|line| beside_line(plan, &line, (width, height)));
        let mut areas =
            between.into_iter().chain(middles.into_iter().map(|middle| Rect::around(middle, width, height)));
        let is_crossed = |area: &Rect| {
            arrows.iter().any(|arrow| Route::shares().any(|share| area.distance_to(arrow.at(share)) < 4.0))
        };
        if let Some(area) = areas.find(|area| is_free(area, plan, layout, taken) && !is_crossed(area)) {
            // A line between the two events would look like a message.
            for end in partner.into_iter().flat_map(|partner| [dot, plan.position(partner)]) {
                out.circle(end, 10.0, (Kind::ComparedEvent, ""));
            }
            out.lines(lines, area.middle(), Font::Small, style);
            taken.push(area);
        }
    };
    if let Some((other, comparison)) = concurrent(plan, latest) {
        if other.event.clock.compare(&latest.event.clock) == Causality::Before {
            write(
                other,
                Some(latest),
                &[t!("looks concurrent").to_owned(), comparison],
                ("toned halo", "tone-bad"),
            );
        } else {
            let first = plan.name(other.event);
            let second = plan.name(latest.event);
            let remark = t!("{first} and {second} are concurrent", first, second);
            let lines = Font::Small.two_whole_lines(&remark, (0.7 * Font::Small.width(&remark)).max(96.0));
            write(other, Some(latest), &lines, ("toned halo", "tone-cand"));
        }
    }
    if let Some(rule) = receipt_rule(plan, latest) {
        write(latest, None, &[rule], ("muted halo", ""));
    }
}

/// Returns places between the lanes for words about a line, nearest to the line first.
fn beside_line(plan: &Plan, line: &Route, (width, height): (f64, f64)) -> Vec<Rect> {
    let middle = line.at(0.5);
    let (along, length) = if plan.lanes.is_tall { (middle.y, height) } else { (middle.x, width) };
    let lanes: Vec<f64> = plan.lanes.shown().collect();
    let mut places = Vec::new();
    for step in [0.0, 0.6, -0.6, 0.8, -0.8, 1.0, -1.0, 1.3, -1.3, 1.7, -1.7, 2.2] {
        let gaps = lanes.windows(2).map(|pair| f64::midpoint(pair[0], pair[1]));
        places.extend(
            gaps.map(|gap| Rect::around(plan.lanes.point(along + step * length, gap), width, height)),
        );
    }
    let is_in_span = |place: &Rect| plan.lanes.span.0 <= plan.lanes.along(place.at);
    places.retain(|place| {
        is_in_span(place) && Route::shares().any(|share| place.distance_to(line.at(share)) < 70.0)
    });
    places
}

/// Finds the newest event whose vector is concurrent with the latest event's, and says where they differ.
fn concurrent<'a, 'b>(plan: &'a Plan<'b>, latest: &Placed) -> Option<(&'a Placed<'b>, String)> {
    let ours = &latest.event.displayed_logical_clock().vector;
    let is_visible = |placed: &&Placed| placed.along > plan.lanes.span.0 + plan.length(placed.event) / 2.0;
    // During a partition, the pair should show what the partition does.
    let is_across = |other: &&Placed| {
        let cuts = &plan.cuts.lines;
        let here = latest.event.node;
        let there = other.event.node;
        cuts.is_empty() || plan.is_cut(here, there) || plan.is_cut(there, here)
    };
    let others = plan.events.iter().rev().take_while(is_visible).filter(is_across);
    others.filter(|other| plan.has_vectors() && other.event.kind != EventKind::Start).find_map(|other| {
        let theirs = &other.event.displayed_logical_clock().vector;
        let entry = |order: Ordering| {
            let nth = (0..ours.len().min(theirs.len())).find(|nth| ours[*nth].cmp(&theirs[*nth]) == order)?;
            Some((format!("{}: {}", plan.moment.names.titles.get(nth)?, ours[nth]), theirs[nth]))
        };
        let (more, than) = entry(Ordering::Greater)?;
        let (less, beside) = entry(Ordering::Less)?;
        Some((other, t!("{more} > {than}, but {less} < {beside}", more, than, less, beside)))
    })
}

/// Says how a receipt got its timestamp, provided that the node did take the maximum.
fn receipt_rule(plan: &Plan, receipt: &Placed) -> Option<String> {
    let trace = plan.moment.trace;
    let sent = trace.event(trace.message_received_by(receipt.number)?.sent_by)?.displayed_logical_clock();
    let before = receipt.previous?.displayed_logical_clock();
    let now = receipt.event.displayed_logical_clock();
    let follows = now.lamport == before.lamport.max(sent.lamport) + 1;
    match plan.display {
        LogicalClockDisplay::Hidden => None,
        LogicalClockDisplay::Lamport => {
            follows.then(|| format!("max({}, {}) + 1", before.lamport, sent.lamport))
        }
        LogicalClockDisplay::Vector | LogicalClockDisplay::Both => {
            let merged = before.vector.iter().zip(&sent.vector).map(|(own, theirs)| *own.max(theirs));
            let ticked =
                merged.enumerate().map(|(nth, entry)| entry + u32::from(nth == receipt.event.node.index()));
            (follows && ticked.eq(now.vector.iter().copied())).then(|| t!("max, then +1").to_owned())
        }
    }
}
