//! Cells in a fixed order, joined by arrows, below the words that say what the order shows.

use super::arrows::arrow;
use crate::stage::card::{cell, cell_width};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::LARGE_CORNER;
use crate::stage::primitives::shape::{Align, Shapes, ink};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_sim::{Cell, Note};

/// The height of a caption and of a cell, in px.
const CAPTION_HEIGHT: f64 = 17.0;
const CELL_HEIGHT: f64 = 36.0;
/// The greatest width of the panel behind the captions and the cells, in px.
const PANEL_WIDTH: f64 = 460.0;
/// The gap between two cells in a narrow figure, and in one that is at least `WIDE`.
const LINK_NARROW: f64 = 14.0;
const LINK_WIDE: f64 = 28.0;
const WIDE: f64 = 420.0;
const CELL_MIN: f64 = 68.0;

pub fn draw(out: &mut Shapes, captions: &[Note; 2], cells: &[Cell], rect: Rect) {
    // Spare height goes above the panel, into its padding, and between its lines.
    let air = (rect.height - 2.0 * CAPTION_HEIGHT - CELL_HEIGHT) / 5.5;
    let top = rect.bottom() - air - CELL_HEIGHT;
    let line = CAPTION_HEIGHT + air / 2.0;
    if !cells.is_empty() {
        let lines = captions.iter().filter(|caption| !caption.text.is_empty()).count() as f64;
        let height = lines * line + CELL_HEIGHT + 2.5 * air;
        let panel = Rect::around(
            Point::new(rect.middle().x, rect.bottom() - height / 2.0),
            rect.width.min(PANEL_WIDTH),
            height,
        );
        out.rect(panel, LARGE_CORNER, (Kind::Region { is_toned: false }, ""));
    }
    let rect = Rect::around(rect.middle(), rect.width.min(PANEL_WIDTH) - LARGE_CORNER, rect.height);
    for (caption, above) in captions.iter().zip([1.5, 0.5]) {
        let at = Point::new(rect.middle().x, top - air / 2.0 - above * line);
        out.text(&caption.text, at, Align::Middle, Font::Bold, ink(caption.tone, ""));
    }
    let count = cells.len() as f64;
    let gap = if rect.width < WIDE { LINK_NARROW } else { LINK_WIDE };
    let step = (cells.iter().map(cell_width).fold(CELL_MIN, f64::max) + gap).min((rect.width + gap) / count);
    let left = rect.middle().x - (step * count - gap) / 2.0;
    for (nth, one) in cells.iter().enumerate() {
        let place = Rect::new(left + step * nth as f64, top, step - gap, CELL_HEIGHT);
        cell(out, one, place, true);
        if nth > 0 {
            let [from, to] = [gap - 1.0, 1.0].map(|back| Point::new(place.at.x - back, place.middle().y));
            arrow(out, &Route::Straight(from, to), None, true);
        }
    }
}
