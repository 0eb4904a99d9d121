//! Running text, with each stretch highlighted in its own colour and labelled if there is room.

use super::cells::ROUNDING;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, hue};
use crate::stage::primitives::text::{CONDENSED, Font};
use netsplit_sim::{Cell, CellState};

/// The height of a line, in px.
pub const LINE: f64 = 25.0;
/// How much higher a line with labels is, in px.
const LABEL: f64 = 16.5;
/// The width of the ellipsis that ends a text which doesn't fit, in px.
const ELLIPSIS: f64 = 14.0;
/// The padding on each side of a labelled stretch, and the gap after it.
const PLATE_GAP: f64 = 5.0;

/// One way to set the text.
#[derive(Clone, Copy)]
struct Setting {
    font: Font,
    has_labels: bool,
    /// Without line breaks, a slash stands for each.
    has_line_breaks: bool,
}

/// A word, or a whole stretch with its label.
struct Piece<'a> {
    text: String,
    label: &'a str,
    stretch: &'a Cell,
    width: f64,
    /// How far right of its place the piece is drawn, in px.
    shift: f64,
}

/// Draws the text in the first setting in which it fits, or else as much of it as fits in the plainest.
pub fn draw(out: &mut Shapes, stretches: &[Cell], rect: Rect) {
    let mut words = Shapes::default();
    for (nth, font) in [Font::Large, Font::Bold, Font::Large, Font::Bold, Font::Bold].into_iter().enumerate()
    {
        let setting = Setting { font, has_labels: nth < 2, has_line_breaks: nth < 4 };
        let lines = lines(stretches, setting, rect.width);
        words = Shapes::default();
        let is_cut = lines.iter().flatten().any(|piece| piece.width > rect.width);
        if write(&mut words, &lines, font, rect) && !is_cut {
            break;
        }
    }
    out.group(Vec::new(), words);
}

fn lines(stretches: &[Cell], setting: Setting, room: f64) -> Vec<Vec<Piece<'_>>> {
    let Setting { font, has_labels, has_line_breaks } = setting;
    let room = if has_line_breaks { room } else { room - ELLIPSIS };
    let mut lines = Vec::new();
    let mut line: Vec<Piece> = Vec::new();
    let mut used = 0.0;
    for stretch in stretches {
        let label = if has_labels { stretch.above.as_str() } else { "" };
        if stretch.text == ", "
            && stretch.hue.is_none()
            && let Some(item) = line.last().filter(|item| item.stretch.hue.is_some())
        {
            // A comma stays on its item's line, clear of the highlight. It fits in the gap after a labelled item.
            let shift = if item.label.is_empty() { HAIR } else { -PLATE_GAP };
            let width = if item.label.is_empty() { font.width(", ") + GAP } else { HAIR };
            line.push(Piece { text: ",".to_owned(), label, stretch, width, shift });
            used += width;
            continue;
        }
        for word in stretch.text.split_inclusive(|letter| letter == '\n' || letter == ' ' && label.is_empty())
        {
            let ends_line = word.ends_with('\n');
            let mut text = word.trim_end().to_owned();
            if !has_line_breaks {
                text = font.fitted(&(text + if ends_line { " /" } else { "" }), room / CONDENSED);
            }
            let width = match label {
                "" if word.ends_with(' ') || ends_line && !has_line_breaks => {
                    font.width(&text) + font.width(" ")
                }
                "" => font.width(&text),
                _ => font.width(&text).max(Font::Small.width(label)) + 2.0 * PLATE_GAP + PLATE_GAP,
            };
            let can_condense = font == Font::Bold && !has_labels && font.width(&text) * CONDENSED <= room;
            let width = if can_condense { width.min(room) } else { width };
            if used > 0.0 && used + width > room + ROUNDING {
                lines.push(std::mem::take(&mut line));
                used = 0.0;
            }
            line.push(Piece { text, label, stretch, width, shift: 0.0 });
            used += width;
            if ends_line && has_line_breaks {
                used = f64::MAX;
            }
        }
    }
    lines.push(line);
    lines
}

/// Returns whether all the lines fit.
fn write(out: &mut Shapes, lines: &[Vec<Piece>], font: Font, rect: Rect) -> bool {
    let mut at = rect.at;
    for line in lines {
        let height = LINE + if line.iter().all(|piece| piece.label.is_empty()) { 0.0 } else { LABEL };
        if at.y + height > rect.bottom() + ROUNDING {
            out.text("…", at - Point::new(0.0, LINE / 2.0), Align::Start, Font::Small, ("muted", ""));
            return false;
        }
        // A single line is a value or a verdict, so it stands in the middle.
        let spare = if rect.height > LINE {
            0.0
        } else {
            rect.width - line.iter().map(|piece| piece.width).sum::<f64>()
        };
        at = Point::new(rect.at.x + spare / 2.0, at.y + height);
        for piece in line {
            highlighted(out, piece, font, at + Point::new(piece.shift, 0.0));
            at.x += piece.width;
        }
    }
    true
}

/// Draws a piece whose bottom left corner is at `corner`.
fn highlighted(out: &mut Shapes, piece: &Piece, font: Font, corner: Point) {
    let colour = piece.stretch.hue.map(hue);
    let is_lost = piece.stretch.state == CellState::Lost;
    let mut start = corner - Point::new(0.0, LINE / 2.0);
    let plate = if piece.label.is_empty() {
        Rect::new(corner.x - HAIR, corner.y - LINE + HAIR, piece.width + GAP, LINE - GAP)
    } else {
        Rect::new(corner.x, corner.y - LINE - LABEL + GAP - 1.0, piece.width - PLATE_GAP, LINE + LABEL - GAP)
    };
    // Text that is still to come leaves a gap of its own size.
    if piece.stretch.state == CellState::Pending {
        return out.rect(plate, SMALL_CORNER, (Kind::Cell(CellState::Pending), colour.unwrap_or_default()));
    }
    if !piece.label.is_empty() {
        let state = if is_lost { CellState::Lost } else { CellState::Solid };
        out.rect(plate, SMALL_CORNER, (Kind::Cell(state), colour.unwrap_or_default()));
        let above = Point::new(plate.middle().x, plate.at.y + LABEL / 2.0);
        out.text(piece.label, above, Align::Middle, Font::Small, ("faint", ""));
        start.x = above.x - font.width(&piece.text) / 2.0;
    } else if let Some(colour) = colour.filter(|_| !is_lost) {
        out.rect(plate, SMALL_CORNER, (Kind::Highlight, colour));
    }
    // A comma hangs beyond its room.
    let width = font.width(&piece.text).min(piece.width.max(font.width(",")));
    let style = (if is_lost { "muted faint" } else { "" }, "");
    out.text_within(&piece.text, width, start + Point::new(width / 2.0, 0.0), Align::Middle, font, style);
    if is_lost {
        out.line(start, start + Point::new(width, 0.0), (Kind::Ornament("strike"), ""));
    }
}
