//! The room that a card keeps for the vector clock that the reader can switch on. `clock_rows` fills it.

use crate::stage::layout::Detail;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR};

/// The least width of an entry, which holds three digits, and the height of a line of entries.
pub const ENTRY: f64 = 24.0;
pub const LINE: f64 = 18.0;
/// The fewest entries side by side for which a line makes room.
pub const COLUMNS_MIN: u8 = 3;

/// Returns the width in which a clock needs only one line.
pub fn width(entries: u8) -> f64 {
    if entries == 0 { 0.0 } else { f64::from(entries) * ENTRY + 2.0 * GAP }
}

/// Returns how many lines a clock needs in this width.
pub fn lines(entries: u8, width: f64) -> f64 {
    let columns = libm::floor((libm::round(width) - 2.0 * GAP) / ENTRY).max(1.0);
    libm::ceil(f64::from(entries) / columns)
}

/// Returns the height that a clock needs in this width.
pub fn height(entries: u8, width: f64, detail: Detail) -> f64 {
    if entries == 0 || detail == Detail::Outline { 0.0 } else { lines(entries, width) * LINE + GAP + HAIR }
}

/// Like [`height`], but without the padding at the sides, because a person has no outline.
pub fn below_person(entries: u8, width: f64, detail: Detail) -> f64 {
    height(entries, width + 2.0 * GAP, detail)
}

/// Returns the clock's room at the bottom of `rect`, which is empty if there is no clock.
pub fn at_bottom(entries: u8, rect: Rect, detail: Detail) -> Rect {
    let height = height(entries, rect.width, detail);
    Rect::new(rect.at.x, rect.bottom() - height, rect.width, height)
}

/// Returns how much a clock adds to the size of a line whose subject is `subject` px wide.
pub fn added_to_line(entries: u8, subject: f64, has_log: bool) -> Point {
    if has_log {
        Point::new(width(entries), 0.0)
    } else {
        Point::new(0.0, height(entries, subject, Detail::Line))
    }
}

/// Divides the part of a line after its name into the subject's room and the clock's. Logs lie in a column that has
/// width to spare but no height, so their clocks stand beside them.
pub fn in_line(entries: u8, rect: Rect, has_log: bool) -> (Rect, Rect) {
    if has_log && entries > 0 {
        let subject = Rect { width: rect.width - width(entries), ..rect };
        return (subject, Rect::new(subject.right(), rect.at.y, width(entries), rect.height));
    }
    let clock = at_bottom(entries, rect, Detail::Line);
    (Rect { height: rect.height - clock.height, ..rect }, clock)
}
