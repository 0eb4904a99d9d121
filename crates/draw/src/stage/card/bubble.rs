//! A person's speech bubble. What it will say isn't known when the picture is arranged, so a long text grows into
//! whatever room is free around it, and moves nothing.

use super::{CardContext, CardDrawing};
use crate::stage::layout::GROUP_LABEL_HEIGHT;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, LARGE_CORNER, PADDING, SPACE};
use crate::stage::primitives::text::{CONDENSED, Font, is_whole};
use netsplit_sim::Bubble;

/// The length of a bubble's tail, and half its width.
const TAIL: f64 = 7.0;
const TAIL_WING: f64 = 5.0;
/// The padding at each side of a bubble's text, if there is room. Otherwise, both sides share it.
const TEXT_PADDING: f64 = 10.0;
/// The directions in which a tail can point.
const DOWN: Point = Point::new(0.0, 1.0);
const UP: Point = Point::new(0.0, -1.0);
const LEFT: Point = Point::new(-1.0, 0.0);
/// The longest line of a bubble that has grown, in px.
const LINE_MAX: u32 = 240;

/// A bubble's outline, the `x` of its tail if that is upright, and the direction in which the tail points.
type Place = (Rect, f64, Point);

/// Draws a bubble at the bottom of `room`, above a person.
pub fn draw_above(out: &mut CardDrawing, bubble: &Bubble, room: Rect, cx: CardContext) {
    let font = font(bubble);
    let middle = room.middle().x;
    let place = |left: f64, size: Point| {
        (Rect::new(left, room.bottom() - TAIL - size.y, size.x, size.y), middle, DOWN)
    };
    let places = |size: Point| {
        let lefts = [middle - size.x / 2.0, room.at.x, room.right() - size.x];
        lefts.map(|left| place(left, size))
    };
    let (lines, place) = grown(out, bubble, room.width - TEXT_PADDING, &places, cx).unwrap_or_else(|| {
        let lines = font.two_condensed_lines(&bubble.text, room.width - TEXT_PADDING);
        let width = (font.widest(&lines).max(SPACE) + 2.0 * TEXT_PADDING).min(room.width);
        let size = Point::new(width, height(&lines, font));
        (lines, place(middle - width / 2.0, size))
    });
    draw(out, bubble, &lines, place);
}

/// Draws a bubble in `room`, to the right of a person's name. A long one can go above or below the name instead.
pub fn draw_beside(out: &mut CardDrawing, bubble: &Bubble, room: Rect, cx: CardContext) {
    let font = font(bubble);
    let beside = |size: Point| {
        let height = size.y.min(room.height);
        (Rect::new(room.at.x + TAIL, room.middle().y - height / 2.0, size.x, height), 0.0, LEFT)
    };
    let places = |size: Point| {
        let above = Rect::new(0.0, room.at.y - size.y, size.x, size.y);
        let below = Rect::new(0.0, room.bottom(), size.x, size.y);
        [beside(size), (above, SPACE, DOWN), (below, SPACE, UP)]
    };
    let width = room.width - TAIL;
    let (lines, place) = grown(out, bubble, width - PADDING, &places, cx).unwrap_or_else(|| {
        let lines = font.two_condensed_lines(&bubble.text, width - PADDING);
        let size = Point::new(width, height(&lines, font));
        (lines, beside(size))
    });
    draw(out, bubble, &lines, place);
}

/// Returns the lines and the place of a text that doesn't fit in its usual `room`, if one of its `places` is free.
fn grown(
    card: &CardDrawing,
    bubble: &Bubble,
    room: f64,
    places: &dyn Fn(Point) -> [Place; 3],
    cx: CardContext,
) -> Option<(Vec<String>, Place)> {
    let font = font(bubble);
    let text = &bubble.text;
    if is_whole(&font.two_lines(text, room), text) {
        return None;
    }
    let (layout, attachments) = cx.surroundings?;
    let mut wrappings = (room as u32..=LINE_MAX).step_by(4).map(|room| font.two_lines(text, room.into()));
    let lines = wrappings.find(|lines| is_whole(lines, text))?;

    let person = card.body.middle();
    let has_person = |area: &Rect| area.distance_to(person) == 0.0;
    let bounds = layout.islands.iter().map(|island| island.area).find(has_person).unwrap_or(layout.bounds());
    let mut taken: Vec<Rect> = layout.shown().map(|(_, spot)| spot.room).collect();
    taken.extend(layout.figures.iter().map(|(_, area)| *area).filter(|area| area.width > 0.0));
    taken.retain(|area| !has_person(area));
    taken.extend(layout.groups.iter().map(|(_, area)| Rect { height: GROUP_LABEL_HEIGHT - GAP, ..*area }));
    taken.extend(layout.islands.iter().map(|island| island.heading).chain(layout.strip));
    taken.extend(layout.tear.iter().flat_map(|tear| tear.headings));
    taken.extend_from_slice(attachments);
    taken.extend(Some(card.clock.moved(card.body.at)).filter(|clock| clock.height > 0.0));
    let is_free = |(rect, ..): &Place| {
        let rect = rect.moved(card.body.at);
        rect.moved(bounds.at * -1.0).inside((bounds.width, bounds.height))
            && !rect.widened(HAIR).overlaps_any(&taken)
    };

    let size =
        |stretch: f64| Point::new(font.widest(&lines) * stretch + TEXT_PADDING + HAIR, height(&lines, font));
    let plain = places(size(1.0));
    let condensed = places(size(CONDENSED));
    let place = plain.into_iter().zip(condensed).flat_map(<[Place; 2]>::from).find(is_free)?;
    Some((lines, place))
}

fn font(bubble: &Bubble) -> Font {
    if bubble.is_bad { Font::SmallBold } else { Font::Small }
}

fn height(lines: &[String], font: Font) -> f64 {
    font.height() * lines.len() as f64 + PADDING
}

fn draw(out: &mut CardDrawing, bubble: &Bubble, lines: &[String], (rect, tail, way): Place) {
    let kind = Kind::Bubble { is_bad: bubble.is_bad };
    let ink = if bubble.is_bad { ("toned", "tone-bad") } else { ("", "") };
    let is_beside = way == LEFT;
    out.contents.rect(rect, LARGE_CORNER - if is_beside { GAP } else { 1.0 }, (kind, ""));
    // The tail starts just inside the bubble, and hides that piece of its outline.
    let from = if is_beside { rect.middle() } else { Point::new(tail, rect.middle().y) };
    let base = rect.exit(from, way) - way;
    let wing = way.turned() * TAIL_WING;
    out.contents.path(
        path(&[base - wing, base + way * TAIL, base + wing], false),
        (Kind::Ornament(kind.class()), ""),
    );
    out.contents.lines_within(lines, rect.width - PADDING, rect.middle(), font(bubble), ink);
    out.attachments.push(rect.moved(out.body.at));
}
