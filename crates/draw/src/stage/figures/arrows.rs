//! Arrows that stay after a message has arrived, each with what the message said.

use crate::stage::cuts::Cuts;
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Arrow, Kind};
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SMALL_CORNER, SPACE};
use crate::stage::primitives::shape::{Shapes, Style, ink, tone_class, tone_or_grey};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use crate::stage::space::Space;
use netsplit_sim::{LabelledArrow, Note, Tone};

/// How far each of two opposite arrows keeps to its right, in px.
const KEEP_RIGHT: f64 = 12.0;
/// The places along its arrow at which a label can stand, best first.
const LABEL_PLACES: [f64; 7] = [0.5, 0.36, 0.64, 0.26, 0.74, 0.18, 0.82];
/// The number of points at which an arrow is checked against a label.
const SAMPLES: u32 = 40;
/// The width at which the words beside an arrow wrap.
const WORDS_WIDTH: f64 = 100.0;
/// Half the length of the bar that stops an arrow.
const BARRIER: f64 = 17.0;
/// The length of the head of a coloured arrow, and of a grey one.
const COLOURED_HEAD: f64 = 10.0;
const GREY_HEAD: f64 = 7.0;
/// Half the width of a head, as a share of its length.
const WING: f64 = 0.42;
const PILL_HEIGHT: f64 = 19.0;

pub fn draw(out: &mut Shapes, space: &mut Space, arrows: &[LabelledArrow], layout: &Layout, cuts: &Cuts) {
    // An arrow from before a cut mustn't look as if it got through.
    let line = |out: &mut Shapes, route: &Route, told: &LabelledArrow| {
        if cuts.blocks(told.from, told.to) {
            out.path(route.path(), (Kind::Arrow(Arrow::Pending), ""));
        } else {
            arrow(out, route, told.label.tone, true);
        }
    };
    let mut routes: Vec<(Route, &LabelledArrow)> = Vec::new();
    for told in arrows {
        let LabelledArrow { from, to, label, .. } = told;
        // What was said before a partition stays on the cards, and no arrow crosses a gutter.
        let is_blocked = cuts.are_apart(*from, *to) && cuts.blocks(*from, *to);
        let Some(route) = Route::between(layout, *from, *to).filter(|_| !is_blocked) else { continue };
        match (&told.barrier, arrows.iter().find(|back| (back.from, back.to) == (*to, *from))) {
            (Some(words), _) => stuck(out, space, &route, label, words, layout),
            // Two cards that have told each other the same share one line and one label.
            (_, Some(back)) if back.label == *label && from > to => line(out, &route, told),
            (_, Some(back)) if back.label != *label => {
                routes.push((keeping_right(route, told, layout), told));
            }
            _ => routes.push((route, told)),
        }
    }
    for (route, told @ LabelledArrow { label: note, is_filled, .. }) in &routes {
        line(out, route, told);
        if note.text.is_empty() {
            continue;
        }
        let size = pill_area(&note.text, Point::default());
        let right = route.direction_at(0.5).turned();
        let beside = f64::midpoint(right.x.abs() * size.width, right.y.abs() * size.height) + GAP;
        let row = |by: f64| LABEL_PLACES.map(|share| size.moved(route.at(share) + right * by));
        let mut areas = [0.0, beside, -beside, beside + SPACE].map(row).concat();
        areas.retain(|area| {
            area.distance_to(route.at(1.0)) > COLOURED_HEAD && space.is_free(area.inflated(HAIR))
        });
        // On a crossing, a label could belong to either arrow.
        let is_clear = |area: &&Rect| {
            let mut others = routes.iter().filter(|(other, _)| other != route);
            others.all(|(other, _)| {
                (0..=SAMPLES)
                    .all(|nth| area.distance_to(other.at(f64::from(nth) / f64::from(SAMPLES))) > PADDING)
            })
        };
        if let Some(claim) = space.claim(areas.iter().filter(is_clear).chain(&areas).copied()) {
            let lines = std::slice::from_ref(&note.text);
            space.draw(claim, |out, area| plate(out, lines, area, note.tone, *is_filled));
        }
    }
}

/// Returns the route of one of two opposite arrows.
fn keeping_right(route: Route, told: &LabelledArrow, layout: &Layout) -> Route {
    let Route::Straight(start, end) = route else { return route.aside(KEEP_RIGHT) };
    // Moved aside, an end can be in the air or inside its card, so the line starts from further in.
    let inwards = (end - start).unit() * 2.0 * SPACE;
    Route::Straight(start - inwards, end + inwards).aside(KEEP_RIGHT).touching(layout, told.from, told.to)
}

/// Draws a message that waits in front of a barrier, with `words` beside it.
fn stuck(out: &mut Shapes, space: &mut Space, route: &Route, label: &Note, words: &str, layout: &Layout) {
    let from = route.at(0.0);
    let to = route.at(1.0);
    let way = (to - from).unit();
    let size = pill_area(&label.text, from);
    let reach = f64::midpoint(way.x.abs() * size.width, way.y.abs() * size.height);
    // On a short line, the barrier makes room for the label.
    let length = (from.distance(to) * 0.66).max(2.0 * reach + 9.0).min(from.distance(to) - 6.0);
    let at = from + way * length;
    let parked = size.moved(way * (length - reach - 6.0));
    out.line(from, parked.middle(), (Kind::Arrow(Arrow::Plain), ""));
    barrier(out, at, to, label.tone);
    let places = [0.0, 1.0, -1.0, 2.0, -2.0].map(|steps| parked.moved(way.turned() * (steps * SPACE)));
    claim_pill(space, &label.text, places, label.tone);
    let lines = Font::SmallBold.two_whole_lines(words, WORDS_WIDTH);
    let area = plate_area(&lines, parked.middle());
    let outwards = parked.middle() - layout.ellipse.middle();
    // Beside a level line, the words would lie on the barrier.
    let aside = if way.y.abs() < 0.5 {
        Point::new(0.0, 48.0_f64.copysign(-outwards.y))
    } else {
        Point::new(f64::midpoint(parked.width, area.width).copysign(outwards.x), -6.0)
    };
    let places =
        [aside, aside - Point::new(0.0, 18.0), aside * -1.0].map(|by| area.moved(by + aside.unit() * HAIR));
    claim_words(space, &lines, places, Font::SmallBold, ink(label.tone, ""));
}

/// Draws a barrier at `at`, and the blocked way from there to `to`.
pub fn barrier(out: &mut Shapes, at: Point, to: Point, tone: Option<Tone>) {
    let half = (to - at).unit().turned() * BARRIER;
    out.line(at, to, (Kind::BlockedWay, ""));
    out.line(at - half, at + half, (Kind::Barrier, tone_or_grey(tone)));
}

/// Draws an arrow, or only its line. Without a tone, it is thin and grey.
pub fn arrow(out: &mut Shapes, route: &Route, tone: Option<Tone>, has_head: bool) {
    let state = if tone.is_some() { Arrow::Toned } else { Arrow::Plain };
    let colour = tone.map_or("", tone_class);
    out.path(route.path(), (Kind::Arrow(state), colour));
    if has_head {
        let size = if tone.is_some() { COLOURED_HEAD } else { GREY_HEAD };
        let head = Kind::Ornament(if tone.is_some() { "solid" } else { "transfer-head" });
        out.arrowhead(route.at(0.95), route.at(1.0), size, size * WING, (head, colour));
    }
}

/// Returns the area of a label that is centred on `at`.
pub fn pill_area(text: &str, at: Point) -> Rect {
    Rect::around(at, Font::SmallBold.width(text) + PADDING + GAP, PILL_HEIGHT)
}

pub fn pill(out: &mut Shapes, text: &str, area: Rect, tone: Option<Tone>) {
    plate(out, &[text.to_owned()], area, tone, false);
}

/// Draws a pill in the first of `places` that is free, and returns whether one was.
pub fn claim_pill(
    space: &mut Space,
    text: &str,
    places: impl IntoIterator<Item = Rect>,
    tone: Option<Tone>,
) -> bool {
    space.claim(places).map(|claim| space.draw(claim, |out, area| pill(out, text, area, tone))).is_some()
}

/// Like [`claim_pill`], for words without an outline.
pub fn claim_words(
    space: &mut Space,
    lines: &[String],
    places: impl IntoIterator<Item = Rect>,
    font: Font,
    style: Style,
) {
    let Some(claim) = space.claim(places) else { return };
    space.draw(claim, |out, area| {
        out.rect(area, SMALL_CORNER, (Kind::Ornament("backing"), ""));
        out.lines(lines, area.middle(), font, style);
    });
}

/// Like [`pill_area`], for a label of several lines.
pub fn plate_area(lines: &[String], at: Point) -> Rect {
    let width = lines.iter().map(|line| Font::SmallBold.width(line)).fold(0.0, f64::max);
    Rect::around(at, width + PADDING + HAIR, Font::SmallBold.height() * lines.len() as f64 + GAP + HAIR)
}

/// Draws a label, outlined or filled.
pub fn plate(out: &mut Shapes, lines: &[String], area: Rect, tone: Option<Tone>, is_filled: bool) {
    let style = if is_filled { ("reversed", "") } else { ink(tone, "") };
    out.rect(area, PILL_HEIGHT / 2.0, (Kind::ArrowLabel { is_filled }, tone_or_grey(tone)));
    out.lines(lines, area.middle(), Font::SmallBold, style);
}
