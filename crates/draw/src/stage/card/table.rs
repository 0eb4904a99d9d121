//! A table, with a rule above each line that is in use.

use super::size::{LOCK_SCALE, LOCK_WIDTH, TABLE_LINE};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR};
use crate::stage::primitives::shape::{Align, Shapes, ink};
use crate::stage::primitives::text::Font;
use netsplit_sim::Table;

/// The sum of the columns' shares.
const WHOLE: f64 = 100.0;

pub fn draw(out: &mut Shapes, table: &Table, rect: Rect) {
    let top = |line: usize| rect.at.y + TABLE_LINE * (line + 1) as f64;
    for line in (0..table.lines.len()).filter(|line| !table.lines[*line].is_empty()) {
        let strip = Rect::new(rect.at.x, top(line), rect.width, TABLE_LINE).widened(GAP);
        if table.lock.is_some_and(|(locked, _)| locked == line) {
            out.rect(strip, 0.0, ("soft", "tone-cand"));
        }
        out.line(strip.at, Point::new(strip.right(), strip.at.y), ("rule", ""));
    }
    let mut left = rect.at.x;
    for (column, (heading, share)) in table.columns.iter().enumerate() {
        let right = left + rect.width * f64::from(*share) / WHOLE;
        // The last column can use the card's padding.
        let end = if column + 1 == table.columns.len() { right + GAP } else { right };
        out.text(heading, Point::new(left, rect.at.y + TABLE_LINE / 2.0), Align::Start, Font::Bold, ("", ""));
        for (line, cells) in table.lines.iter().enumerate() {
            let Some(cell) = cells.get(column) else { continue };
            let mut at = Point::new(left, top(line) + TABLE_LINE / 2.0);
            if table.lock == Some((line, column)) {
                out.icon(
                    icons::LOCK,
                    at + Point::new(LOCK_WIDTH / 2.0 - 1.0, 0.0),
                    LOCK_SCALE,
                    (Kind::Padlock, "tone-cand"),
                );
                at.x += LOCK_WIDTH + HAIR + 1.0;
            }
            let font = if cell.tone.is_some() { Font::SmallBold } else { Font::Small };
            out.text_within(&cell.text, end - at.x, at, Align::Start, font, ink(cell.tone, ""));
        }
        left = right;
    }
}
