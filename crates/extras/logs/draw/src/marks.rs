//! Draws the diagram's events, messages and bars. Marks with the same style are merged into one path.

use super::diagram::{Diagram, Visibility};
use super::topic_class;
use netsplit_draw::class::class;
use netsplit_draw::diagram::causal::Emphasis;
use netsplit_draw::markup::{Element, Markup};
use netsplit_draw::numbers::px;
use netsplit_draw::stage::primitives::geometry::{Point, path};
use netsplit_logs::{Arrow, Outcome, Span, shortened};
use netsplit_sim::SortedMap;

use std::fmt::Write;

/// If the window holds more arrows than this, none are drawn, because they would merge into a grey wall.
const ARROWS_MAX: usize = 1_200;
/// If the window holds more events than this, they are drawn as thin strokes.
const DOTS_MAX: usize = 1_500;
/// The horizontal offset of a message's loose end, in px. It applies when only one end of the message is in
/// the log.
const LEAN: f64 = 7.0;
/// The approximate width of a character in a bar's label, in px.
pub const LETTER: f64 = 6.6;

fn emphasis(diagram: &Diagram, event: u32) -> Emphasis {
    match diagram.cone.map(|cone| cone.relation(event, diagram.run.event(event).lane)) {
        _ if diagram.visibility[event as usize] == Visibility::Faint => Emphasis::Dim,
        None => Emphasis::Plain,
        Some(relation) => Emphasis::of(relation),
    }
}

pub fn dots(diagram: &Diagram) -> Markup {
    let Diagram { run, geometry, .. } = diagram;
    // In a run with spans, events on the nodes' lanes are drawn as bars instead of dots, unless they are
    // notes about a single moment.
    let is_moment = |event: u32| {
        let span = run.spans.get(run.spans.partition_point(|span| span.event < event));
        span.is_some_and(|span| {
            span.event == event && span.outcome == Outcome::Note && span.until == run.event(event).at
        })
    };
    let has_dot = |event: &u32| {
        diagram.is_drawn(*event)
            && (run.spans.is_empty() || Some(run.event(*event).lane) == run.outside_lane || is_moment(*event))
    };
    let events = geometry.events(run, -5.0, geometry.window.width + 5.0).filter(has_dot);
    let is_dense = events.clone().nth(DOTS_MAX).is_some();
    let mut paths: SortedMap<(std::cmp::Reverse<Emphasis>, &str), String> = SortedMap::default();
    // Each lane's last mark, because events are visited from left to right.
    let mut last = vec![(i32::MIN, true); run.lanes.len()];
    for index in events {
        let event = run.event(index);
        let x = geometry.x(event.at);
        let light = emphasis(diagram, index);
        let column = (x / 2.0) as i32;
        let is_dim = light == Emphasis::Dim;
        let (last_column, was_dim) = last[usize::from(event.lane)];
        if column == last_column && (is_dim || !was_dim) {
            continue;
        }
        last[usize::from(event.lane)] = (column, is_dim);
        let Some(y) = geometry.y(event.lane) else { continue };
        let path = paths.get_or_insert_default((std::cmp::Reverse(light), topic_class(event.topic)));
        let _ = if is_dense {
            write!(path, "M{} {}v6", px(x), px(y - 3.0))
        } else {
            write!(path, "M{} {}h0", px(x), px(y))
        };
    }
    let size = is_dense.then_some("dense");
    paths
        .into_iter()
        .map(|((light, topic), data)| {
            Element::path(data).class(class!("own-dots", topic, size, light.0.class()))
        })
        .collect()
}

pub fn arrows(diagram: &Diagram) -> Markup {
    let Diagram { run, geometry, .. } = diagram;
    let events = geometry.events(run, -LEAN, geometry.window.width + LEAN);
    let later = &run.arrows[run.arrows.partition_point(|arrow| arrow.last_event() < events.start)..];
    let is_shown = |arrow: &&Arrow| {
        arrow.first_event() < events.end
            && (diagram.is_drawn(arrow.first_event()) || diagram.is_drawn(arrow.last_event()))
    };
    let mut shown: Vec<_> = later
        .iter()
        .filter(is_shown)
        .map(|arrow| (arrow_emphasis(diagram, arrow), arrow))
        .take(8 * ARROWS_MAX)
        .collect();
    if shown.len() > ARROWS_MAX {
        shown.retain(|(light, _)| *light != Emphasis::Dim);
    }
    if shown.len() > ARROWS_MAX {
        return Markup::default();
    }
    let has_heads = shown.len() <= ARROWS_MAX / 6;
    let mut paths: SortedMap<(Emphasis, bool), String> = SortedMap::default();
    for (light, arrow) in shown {
        let Some((y0, y1)) = geometry.y(arrow.from).zip(geometry.y(arrow.to)) else { continue };
        let lean = if run.spans.is_empty() { LEAN } else { 0.0 };
        let [first, last] =
            [arrow.first_event(), arrow.last_event()].map(|event| geometry.x(run.event(event).at));
        let x0 = if arrow.sent.is_some() { first } else { first - lean };
        let x1 = if arrow.received.is_some() { last } else { last + lean };
        let is_half = run.spans.is_empty() && arrow.sent.zip(arrow.received).is_none();
        let path = paths.get_or_insert_default((light, is_half));
        write_arrow(path, Point::new(x0, y0), Point::new(x1, y1), has_heads);
    }
    let routine = (!has_heads).then_some("routine");
    paths
        .into_iter()
        .map(|((light, is_half), data)| {
            Element::path(data).class(class!(
                "st-line",
                routine,
                is_half.then_some("own-half"),
                light.class()
            ))
        })
        .collect()
}

fn arrow_emphasis(diagram: &Diagram, arrow: &Arrow) -> Emphasis {
    match (emphasis(diagram, arrow.first_event()), emphasis(diagram, arrow.last_event())) {
        (Emphasis::Plain, _) | (_, Emphasis::Plain) => Emphasis::Plain,
        _ if arrow.sent.is_none() || arrow.received.is_none() => Emphasis::Dim,
        (sent, received) => Emphasis::between(sent, received),
    }
}

/// Appends an arrow that stops just short of the dot at its end.
fn write_arrow(out: &mut String, from: Point, to: Point, has_head: bool) {
    let direction = (to - from) * (1.0 / from.distance(to).max(1.0));
    let tip = to - direction * 4.0;
    *out += &path(&[from, tip], false);
    if has_head {
        for side in [-3.0, 3.0] {
            *out += &path(&[tip, tip - direction * 6.0 + direction.turned() * side], false);
        }
    }
}

/// Returns the bars in the window, each with its bounds as `[left, top, width, height]`.
fn placed_bars<'a>(diagram: &'a Diagram) -> impl Iterator<Item = (&'a Span, [f64; 4])> {
    let Diagram { run, geometry, .. } = diagram;
    let mut rows = vec![1_u8; run.lanes.len()];
    for span in &run.spans {
        let rows = &mut rows[usize::from(run.event(span.event).lane)];
        *rows = (*rows).max(span.row + 1);
    }
    let end = geometry.events(run, 0.0, geometry.window.width).end;
    let begun = run.spans.iter().take_while(move |span| span.event < end);
    let visible = begun.filter(|span| geometry.x(span.until) >= 0.0 && diagram.is_drawn(span.event));
    visible.filter_map(move |span| {
        let event = run.event(span.event);
        let rows = f64::from(rows[usize::from(event.lane)]);
        let height = ((geometry.lanes.gap - 6.0) / rows).clamp(2.0, 20.0);
        let top = geometry.y(event.lane)? + (f64::from(span.row) - rows / 2.0) * height;
        let left = geometry.x(event.at).max(-4.0);
        let right = geometry.x(span.until).min(geometry.window.width + 4.0);
        Some((span, [left, top, (right - left).max(2.0), height - 1.0]))
    })
}

pub fn bar_at(diagram: &Diagram, (x, y): (f64, f64)) -> Option<u32> {
    let is_hit = |[left, top, width, height]: [f64; 4]| {
        (left - 2.0..=left + width + 2.0).contains(&x) && (top..=top + height).contains(&y)
    };
    placed_bars(diagram).filter(|(_, place)| is_hit(*place)).last().map(|(span, _)| span.event)
}

pub fn bars(diagram: &Diagram) -> Markup {
    let mut paths: SortedMap<(&str, &str), String> = SortedMap::default();
    let mut labels = Vec::new();
    let mut ends = SortedMap::<(u16, u8), i32>::default();
    for (span, [left, top, width, height]) in placed_bars(diagram) {
        let state = match emphasis(diagram, span.event) {
            _ if diagram.ringed.contains(&span.event) => "ringed",
            _ if diagram.selected == Some(span.event) => "selected",
            Emphasis::Dim => "dim",
            _ => "",
        };
        let end = ends.get_or_insert_default((diagram.run.event(span.event).lane, span.row));
        if width <= 2.0 && (left as i32 + 4) < *end && matches!(state, "" | "dim") {
            continue;
        }
        *end = (left + width) as i32 + 4;
        let path = paths.get_or_insert_default((state, outcome_class(span.outcome)));
        let _ = write!(path, "M{} {}h{}v{}h{}z", px(left), px(top), px(width), px(height), px(-width));
        let letters = ((width - 8.0) / LETTER) as usize;
        if letters >= 3 && height >= 12.0 {
            let text = shortened(&span.label, letters).into_owned();
            labels.push(
                Element::text_at(left.max(0.0) + 5.0, top + height / 2.0 + 4.0)
                    .class(class!("own-bar-label", state))
                    .child(text),
            );
        }
    }
    let bars = paths
        .into_iter()
        .map(|((state, outcome), data)| Element::path(data).class(class!("own-bars", outcome, state)));
    Markup::from_iter([Element::new("g").children(bars), Element::new("g").children(labels)])
}

fn outcome_class(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok | Outcome::Note => "",
        Outcome::Error => "error",
        Outcome::Failed => "failed",
        Outcome::Unknown => "unknown",
    }
}

/// Draws rings around the selected event and any events involved in findings. Bars get outlines instead.
pub fn rings(diagram: &Diagram) -> Markup {
    let Diagram { run, geometry, .. } = diagram;
    let ring = |index: u32, class: &'static str| {
        let event = run.event(index);
        let x = geometry.x(event.at);
        let y = geometry.y(event.lane)?;
        (-9.0..geometry.window.width + 9.0).contains(&x).then(|| Element::circle(x, y, 8.0).class(class))
    };
    if !run.spans.is_empty() {
        return Markup::default();
    }
    let findings = diagram.ringed.iter().filter_map(|event| ring(*event, "own-finding"));
    findings.chain(diagram.selected.and_then(|event| ring(event, "st-ring"))).collect()
}
