//! A person's speech bubble. A long text is wrapped, condensed and at last shortened, so that it stays in its room.

use super::CardDrawing;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, LARGE_CORNER, PADDING, SPACE};
use crate::stage::primitives::text::Font;
use netsplit_sim::Bubble;

/// The length of a bubble's tail, and half its width.
const TAIL: f64 = 7.0;
const TAIL_WING: f64 = 5.0;
/// The padding at each side of a bubble's text if there is room, and the least for both sides together.
const TEXT_PADDING: f64 = 10.0;
const MARGINS: f64 = 6.0;
/// The directions in which a tail can point.
const DOWN: Point = Point::new(0.0, 1.0);
const LEFT: Point = Point::new(-1.0, 0.0);

/// Draws a bubble at the bottom of `room`, above a person.
pub fn draw_above(out: &mut CardDrawing, bubble: &Bubble, room: Rect) {
    let font = font(bubble);
    let lines = font.two_condensed_lines(&bubble.text, room.width - MARGINS);
    let width = width(&lines, font).min(room.width);
    let height = height(&lines, font);
    let rect = Rect::new(room.middle().x - width / 2.0, room.bottom() - TAIL - height, width, height);
    draw(out, bubble, &lines, rect, DOWN);
}

/// Draws a bubble in `room`, to the right of a person's name.
pub fn draw_beside(out: &mut CardDrawing, bubble: &Bubble, room: Rect) {
    let font = font(bubble);
    let lines = font.two_condensed_lines(&bubble.text, room.width - TAIL - MARGINS);
    let width = width(&lines, font).min(room.width - TAIL);
    let height = height(&lines, font).min(room.height);
    draw(
        out,
        bubble,
        &lines,
        Rect::new(room.at.x + TAIL, room.middle().y - height / 2.0, width, height),
        LEFT,
    );
}

fn font(bubble: &Bubble) -> Font {
    if bubble.is_bad { Font::SmallBold } else { Font::Small }
}

fn width(lines: &[String], font: Font) -> f64 {
    font.widest(lines).max(SPACE) + 2.0 * TEXT_PADDING
}

fn height(lines: &[String], font: Font) -> f64 {
    font.height() * lines.len() as f64 + PADDING
}

/// Draws a bubble whose tail points in the direction `way`.
fn draw(out: &mut CardDrawing, bubble: &Bubble, lines: &[String], rect: Rect, way: Point) {
    let kind = Kind::Bubble { is_bad: bubble.is_bad };
    let ink = if bubble.is_bad { ("toned", "tone-bad") } else { ("", "") };
    let is_beside = way == LEFT;
    out.contents.rect(rect, LARGE_CORNER - if is_beside { GAP } else { 1.0 }, (kind, ""));
    // The tail starts just inside the bubble, and hides that piece of its outline.
    let base = rect.exit(rect.middle(), way) - way;
    let wing = way.turned() * TAIL_WING;
    out.contents.path(
        path(&[base - wing, base + way * TAIL, base + wing], false),
        (Kind::Ornament(kind.class()), ""),
    );
    out.contents.lines_within(lines, rect.width - MARGINS, rect.middle(), font(bubble), ink);
    out.attachments.push(rect.moved(out.body.at));
}
