//! Cells, alone or in rows, and vector clocks. Cards and messages share them, so that the cell that travels
//! looks like the cell that lands.

use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{ClockEntry, Kind};
use crate::stage::primitives::measures::{HAIR, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, hue, ink};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Cell, CellState};

/// The height of a cell outside a log, in px.
pub const CELL_HEIGHT: f64 = 26.0;
const GAP: f64 = 3.0;
const LINE_GAP: f64 = 4.0;
/// How much wider a cell is than its text, and a note's room than the note.
const CELL_PADDING: f64 = 7.0;
const NOTE_PADDING: f64 = 12.0;
/// A cell that is higher than this has room for two lines, or for one large letter.
const TWO_LINES: f64 = 32.0;
/// How far each of two lines is from the middle.
const HALF_LINE: f64 = 7.6;
/// The room for the number of cells that don't fit.
const COUNT: f64 = 20.0;
/// A cell that had to be narrower than this is counted instead.
const CELL_MIN: f64 = 18.0;
/// How far something can stick out and still count as fitting.
pub const ROUNDING: f64 = 0.5;
/// The room that an entry of a vector clock needs in a card: enough for four digits.
const CLOCK_ENTRY: f64 = 29.0;
/// The largest radius of an entry's corners, so that a tall entry keeps room for its name.
const ROUND_ENTRY: f64 = 10.0;
/// How many colours there are for cells and entries.
pub const COLOURS: usize = 8;

pub fn cell_width(cell: &Cell) -> f64 {
    (Font::SmallBold.width(&cell.text).max(Font::Small.width(&cell.above)) + CELL_PADDING).max(CELL_HEIGHT)
}

/// Draws a cell. Its text is left out if `has_text` is false.
pub fn cell(out: &mut Shapes, cell: &Cell, rect: Rect, has_text: bool) {
    let text_style = match cell.state {
        CellState::Solid | CellState::Pending => "",
        CellState::Lost | CellState::Missing => "toned tone-bad",
    };
    if cell.state == CellState::Pending {
        // The pale fill is translucent, and a line mustn't show through it.
        out.rect(rect, SMALL_CORNER, (Kind::Ornament("blank"), ""));
    }
    out.rect(rect, SMALL_CORNER, (Kind::Cell(cell.state), cell.hue.map_or("unowned", hue)));
    if !has_text {
        return;
    }
    let mut middle = rect.middle();
    let room = rect.width - GAP;
    if !cell.above.is_empty() && rect.height > TWO_LINES - HAIR {
        out.text_within(
            &cell.above,
            room,
            middle - Point::new(0.0, HALF_LINE),
            Align::Middle,
            Font::Small,
            ("faint", ""),
        );
        middle.y += HALF_LINE;
    }
    let is_roomy = rect.width.min(rect.height) > TWO_LINES && cell.above.is_empty();
    let font = if is_roomy && cell.text.chars().count() == 1 { Font::Large } else { Font::SmallBold };
    let width = out.text_within(&cell.text, room, middle, Align::Middle, font, (text_style, ""));
    if cell.state == CellState::Lost {
        let half = Point::new(width / 2.0 + HAIR, 0.0);
        out.line(middle - half, middle + half, (Kind::Ornament("strike"), ""));
    }
}

fn note_width(cell: &Cell) -> f64 {
    cell.note.as_ref().map_or(0.0, |note| Font::SmallBold.width(&note.text) + NOTE_PADDING)
}

/// Returns the width in which [`flow`] draws all of the cells on one line.
pub fn line_width(cells: &[Cell]) -> f64 {
    cells.iter().map(|cell| cell_width(cell) + note_width(cell) + GAP).sum::<f64>() - GAP
}

/// Draws cells with their notes from left to right, wrapping within `rect`. Those that don't fit are counted.
pub fn flow(out: &mut Shapes, cells: &[Cell], rect: Rect) {
    let height = CELL_HEIGHT.min(rect.height);
    let mut at = rect.at + Point::new(0.0, ((rect.height - height) / 2.0).min(1.0));
    for (nth, one) in cells.iter().enumerate() {
        let note = note_width(one);
        let has_next_line = at.y + 2.0 * height + LINE_GAP <= rect.bottom() + ROUNDING;
        let count = if nth + 1 < cells.len() && !has_next_line { COUNT } else { 0.0 };
        // The first cell of a line shrinks, so that there is room to count the others.
        let room = rect.width - (count - GAP).max(0.0);
        let width = cell_width(one).min(room);
        let is_full = at.x > rect.at.x && at.x + width + note + count > rect.right() + ROUNDING;
        if is_full && has_next_line {
            at = Point::new(rect.at.x, at.y + height + LINE_GAP);
        } else if is_full || room < CELL_MIN {
            let rest = format!("+{}", cells.len() - nth);
            let room = rect.right() + 2.0 * GAP - at.x;
            out.text_within(
                &rest,
                room,
                at + Point::new(0.0, height / 2.0),
                Align::Start,
                Font::Small,
                ("muted", ""),
            );
            return;
        }
        cell(out, one, Rect::new(at.x, at.y, width, height), true);
        if let Some(words) = &one.note {
            let start = at + Point::new(width + LINE_GAP, height / 2.0);
            out.text_within(
                &words.text,
                rect.right() - start.x,
                start,
                Align::Start,
                Font::SmallBold,
                ink(words.tone, "muted"),
            );
        }
        at.x += width + note + GAP;
    }
}

/// Returns how many lines a vector clock takes in a card whose preferred width is `width`.
pub fn clock_lines(entries: usize, width: f64) -> usize {
    entries.div_ceil(((width - 16.0) / CLOCK_ENTRY).max(1.0) as usize).max(1)
}

/// Returns the height of one line of a vector clock, which depends on whether its entries have names.
pub fn clock_line_height(names: &[String]) -> f64 {
    if names.is_empty() { 22.0 } else { 32.0 }
}

/// Returns the width that a vector clock needs on one line.
pub fn clock_width(entries: &[u32]) -> f64 {
    let widest = entries.iter().max().map_or(0.0, |most| Font::SmallBold.width(&most.to_string()));
    entries.len() as f64 * (widest + 7.0).max(21.0)
}

/// Returns the radius of the corners of a clock's `nth` entry. Entries are round, which tells them from cells. Once the
/// colours repeat they are square, so that no two look alike.
pub fn clock_corner(nth: usize, rect: Rect) -> f64 {
    if nth < COLOURS { (rect.height / 2.0).min(ROUND_ENTRY) } else { 1.0 }
}

/// Returns an entry of a clock, or only its last digits if it is wider than `room`. Those are the ones that change.
pub fn clock_text(entry: u32, room: f64) -> String {
    let whole = entry.to_string();
    let fits = |text: &str| Font::SmallBold.width(text) <= room + 1.0;
    if fits(&whole) {
        whole
    } else {
        format!("{}{:02}", if fits("…00") { '…' } else { '’' }, entry % 100)
    }
}

/// Draws a vector clock in the middle of `rect`, with one colour per node and the changed entries outlined.
pub fn clock_cells(out: &mut Shapes, names: &[String], entries: &[u32], changed: &[bool], rect: Rect) {
    let lines = ((rect.height / clock_line_height(names)) as usize).max(1);
    let columns = entries.len().div_ceil(lines).max(1);
    let step = Point::new((rect.width / columns as f64).min(36.0), rect.height / lines as f64);
    let corner = Point::new(rect.middle().x - step.x * columns as f64 / 2.0, rect.at.y);
    for (nth, entry) in entries.iter().enumerate() {
        let at = corner + Point::new(step.x * (nth % columns) as f64, step.y * (nth / columns) as f64);
        let rect = Rect::new(at.x, at.y, step.x, step.y).inflated(-1.0);
        let state = if changed.get(nth) == Some(&true) { ClockEntry::Changed } else { ClockEntry::Plain };
        out.rect(rect, clock_corner(nth, rect), (Kind::ClockEntry(state), hue(nth as u64 + 1)));
        let text = clock_text(*entry, step.x);
        let mut middle = rect.middle();
        if let Some(name) = names.get(nth).filter(|_| rect.height >= 30.0) {
            let name = Font::Small.fitted_name(name, &mut names.iter().map(String::as_str), step.x);
            let above = middle - Point::new(0.0, 7.6);
            out.text(&name, above, Align::Middle, Font::Small, ("faint", ""));
            middle.y += 7.6;
        }
        out.text(&text, middle, Align::Middle, Font::SmallBold, ("", ""));
    }
}
