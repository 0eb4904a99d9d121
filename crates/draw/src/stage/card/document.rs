//! Running text on ruled lines, with each stretch highlighted in its own colour.

use crate::stage::geometry::{Point, Rect};
use crate::stage::shape::{Align, Shapes, hue};
use crate::stage::text::Font;
use netsplit_sim::{Cell, CellState};

/// The height of a line, in px.
pub const LINE: f64 = 25.0;
/// The width of the ellipsis that ends a text which doesn't fit, in px.
const ELLIPSIS: f64 = 14.0;

/// Draws the text in large type if it fits like that, and otherwise as much of it as fits in smaller type.
pub fn draw(out: &mut Shapes, stretches: &[Cell], lines: u8, rect: Rect) {
    for line in 1..=lines {
        let y = rect.at.y + f64::from(line) * LINE - 1.0;
        out.line(Point::new(rect.at.x, y), Point::new(rect.right(), y), ("rule ample", ""));
    }
    let mut words = Shapes::default();
    for (font, breaks_lines) in [(Font::Large, true), (Font::Bold, true), (Font::Bold, false)] {
        words = Shapes::default();
        if write(&mut words, stretches, (font, breaks_lines), rect) {
            break;
        }
    }
    out.group(Vec::new(), words);
}

/// Returns whether the whole text fits. Unless `breaks_lines` is set, a slash stands for each line break.
fn write(out: &mut Shapes, stretches: &[Cell], (font, breaks_lines): (Font, bool), rect: Rect) -> bool {
    let mut at = rect.at;
    let next_line = |at: Point| Point::new(rect.at.x, at.y + LINE);
    for stretch in stretches {
        for piece in stretch.text.split_inclusive([' ', '\n']) {
            let ends_line = piece.ends_with('\n');
            let mark = if ends_line && !breaks_lines { " /" } else { "" };
            let word = font.fitted(&format!("{}{mark}", piece.trim_end()), rect.width - ELLIPSIS);
            let width = font.width(&word);
            let start = if at.x + width > rect.right() - ELLIPSIS + 0.5 { next_line(at) } else { at };
            if start.y + LINE > rect.bottom() + 0.5 {
                out.text("…", (at + Point::new(0.0, LINE / 2.0), Align::Start), Font::Small, ("muted", ""));
                return false;
            }
            let space = if piece.ends_with(' ') || !mark.is_empty() { font.width(" ") } else { 0.0 };
            let plate = Rect::new(start.x, start.y + 2.0, width + space, LINE - 5.0);
            highlighted(out, &word, font, stretch, plate);
            at = if ends_line && breaks_lines {
                next_line(start)
            } else {
                start + Point::new(plate.width, 0.0)
            };
        }
    }
    true
}

fn highlighted(out: &mut Shapes, word: &str, font: Font, stretch: &Cell, plate: Rect) {
    let (start, is_lost) = (Point::new(plate.at.x, plate.middle().y), stretch.state == CellState::Lost);
    if let Some(number) = stretch.hue.filter(|_| !is_lost) {
        out.rect(plate, 0.0, ("entry", hue(number)));
    }
    let width = out.text(word, (start, Align::Start), font, (if is_lost { "muted faint" } else { "" }, ""));
    if is_lost {
        out.line(start, start + Point::new(width, 0.0), ("strike", ""));
    }
}
