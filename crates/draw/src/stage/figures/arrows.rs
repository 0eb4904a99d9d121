//! Arrows that stay after a message has arrived, each with what the message said.

use crate::stage::geometry::{Point, Rect, path};
use crate::stage::layout::Layout;
use crate::stage::route::Route;
use crate::stage::shape::{Align, Shapes, ink, tone_class, tone_or_grey};
use crate::stage::text::Font;
use netsplit_sim::{CardId, Note, Tone};
use netsplit_text::t;

/// How far each of two opposite arrows keeps to its right, in px.
const KEEP_RIGHT: f64 = 12.0;
/// The places along its arrow at which a label can stand, best first.
const LABEL_PLACES: [f64; 7] = [0.5, 0.36, 0.64, 0.26, 0.74, 0.18, 0.82];

/// Draws the arrows. The first ones get the first choice of room for their words. A note in [`Tone::Bad`] is a
/// message that can't get through.
pub fn draw(out: &mut Shapes, told: &[(CardId, CardId, Note)], layout: &Layout) {
    let answer =
        |from: CardId, to: CardId| told.iter().find(|(back, forth, _)| (*back, *forth) == (to, from));
    let mut routes: Vec<(Route, &Note)> = Vec::new();
    for (from, to, note) in told {
        let Some(route) = Route::between(layout, *from, *to) else { continue };
        match answer(*from, *to) {
            _ if note.tone == Some(Tone::Bad) => stuck(out, &route, &note.text, layout),
            // Two cards that have told each other the same share one line and one label.
            Some((.., same)) if same == note && from > to => arrow(out, &route, note.tone, true),
            Some((.., other)) if other != note => routes.push((route.aside(KEEP_RIGHT), note)),
            _ => routes.push((route, note)),
        }
    }
    let mut taken: Vec<Rect> = layout.shown().map(|(_, spot)| spot.body).collect();
    let mut labels = Shapes::default();
    for (route, note) in &routes {
        arrow(out, route, note.tone, true);
        if note.text.is_empty() {
            continue;
        }
        let areas = LABEL_PLACES.map(|share| pill_area(&note.text, route.at(share)));
        let is_free =
            |area: &&Rect| area.inside(layout.size) && !taken.iter().any(|other| area.overlaps(other));
        // On a crossing, a label could belong to either arrow.
        let is_clear = |area: &&Rect| {
            let mut others = routes.iter().filter(|(other, _)| other != route);
            others
                .all(|(other, _)| (0..=40).all(|nth| area.distance_to(other.at(f64::from(nth) / 40.0)) > 8.0))
        };
        let free = || areas.iter().filter(is_free);
        if let Some(area) = free().find(is_clear).or_else(|| free().next()) {
            pill(&mut labels, &note.text, *area, note.tone);
            taken.push(*area);
        }
    }
    out.group(Vec::new(), labels);
}

/// Draws a message that waits in front of a barrier.
fn stuck(out: &mut Shapes, route: &Route, text: &str, layout: &Layout) {
    let (from, barrier, to) = (route.at(0.0), route.at(0.6), route.at(1.0));
    let way = (to - from).unit();
    let reach = |area: Rect, way: Point| f64::midpoint(way.x.abs() * area.width, way.y.abs() * area.height);
    let size = pill_area(text, barrier);
    let parked = size.moved(way * -(reach(size, way) * 0.8 + 8.0));
    out.line(from, parked.middle(), ("transfer", ""));
    out.line(barrier, to, ("lifeline", "pending"));
    out.line(
        barrier - way.turned() * 22.0,
        barrier + way.turned() * 22.0,
        ("barrier", tone_class(Tone::Bad)),
    );
    pill(out, text, parked, Some(Tone::Bad));
    let words = Rect::around(parked.middle(), Font::Bold.width(t!("held back")), Font::Bold.height());
    let aside = Point::new(f64::midpoint(parked.width, words.width) + 10.0, 0.0);
    // Beside a level line, the words would lie on the barrier.
    let aside = if way.y.abs() < 0.5 { Point::new(0.0, 34.0) } else { aside };
    let is_free =
        |area: &Rect| area.inside(layout.size) && !layout.shown().any(|(_, spot)| area.overlaps(&spot.body));
    if let Some(area) = [words.moved(aside), words.moved(aside * -1.0)].into_iter().find(is_free) {
        let style = ("toned halo", tone_class(Tone::Bad));
        out.text(t!("held back"), (area.middle(), Align::Middle), Font::Bold, style);
    }
}

/// Draws an arrow, or only its line. Without a tone, it is thin and grey.
pub fn arrow(out: &mut Shapes, route: &Route, tone: Option<Tone>, has_head: bool) {
    out.path(route.path(), tone.map_or(("transfer", ""), |tone| ("transfer toned", tone_class(tone))));
    if has_head {
        let (tip, size) = (route.at(1.0), if tone.is_some() { 10.0 } else { 7.0 });
        let way = (tip - route.at(0.95)).unit() * size;
        let corners = [tip, tip - way + way.turned() * 0.42, tip - way - way.turned() * 0.42];
        out.path(
            path(&corners, true),
            tone.map_or(("transfer-head", ""), |tone| ("solid", tone_class(tone))),
        );
    }
}

/// Returns the area of a label that is centred on `at`.
pub fn pill_area(text: &str, at: Point) -> Rect {
    Rect::around(at, Font::SmallBold.width(text) + 12.0, 19.0)
}

/// Draws a label. That of a lie is filled, so that it stands out.
pub fn pill(out: &mut Shapes, text: &str, area: Rect, tone: Option<Tone>) {
    let (ground, style) =
        if tone == Some(Tone::Lie) { ("solid", ("reversed", "")) } else { ("outlined", ink(tone, "")) };
    out.rect(area, area.height / 2.0, (ground, tone_or_grey(tone)));
    out.text(text, (area.middle(), Align::Middle), Font::SmallBold, style);
}
