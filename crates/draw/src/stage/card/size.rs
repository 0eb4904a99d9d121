//! How much room a card takes at each level of detail.

use super::cells::{CELL_HEIGHT, clock_line_height, clock_lines};
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::{Detail, Spot};
use crate::stage::text::Font;
use netsplit_sim::{Card, CardForm, Part};
use std::borrow::Cow;

pub const HEADER: f64 = 26.0;
/// The padding of a card's body at the sides, and at the top and bottom.
pub const PADDING: (f64, f64) = (8.0, 6.0);
pub const PART_GAP: f64 = 3.0;
/// The height of a person's speech bubble, with its tail.
pub const BUBBLE: f64 = 45.0;
/// The height of a bubble with one line.
const SHORT_BUBBLE: f64 = 30.0;
/// The size of a person, with the name underneath.
pub const PERSON: (f64, f64) = (56.0, 54.0);
/// The widest that a compact card wants to be, so that a person fits beside it on a phone.
const COMPACT_WIDTH_MAX: f64 = 280.0;
/// The length of the lane in which requests queue.
const LANE: f64 = 156.0;

/// Returns the height of a part, in px.
pub fn part_height(part: &Part, card: &Card) -> f64 {
    match part {
        Part::Log(_) => 34.0,
        Part::Table(table) => (table.lines.len() + 1) as f64 * super::table::LINE,
        Part::Cells { lines, .. } => f64::from(*lines) * (CELL_HEIGHT + 4.0) - 2.0,
        Part::Document { lines, .. } => f64::from(*lines) * super::document::LINE,
        Part::Tags { lines, .. } => f64::from(*lines) * 21.0 - 2.0,
        Part::Row(row) if row.is_large => 34.0,
        Part::Row(_) | Part::Tally(_) => 22.0,
        Part::Value(..) => 26.0,
        Part::Note(note) if note.has_two_lines => 32.0,
        Part::Note(_) | Part::Gauge(_) => 18.0,
        Part::Pieces(_) | Part::Divider(_) => 24.0,
        Part::ClockFace(_) => 80.0,
        Part::VectorClock { names, entries, .. } => {
            clock_lines(entries.len(), f64::from(card.width)) as f64 * (clock_line_height(names) + 1.0)
        }
    }
}

/// Returns a part as it is shown at a level of detail. Only a full card has room for the names in a vector clock.
pub fn at_detail(part: &Part, detail: Detail) -> Cow<'_, Part> {
    match part {
        Part::VectorClock { entries, changed, .. } if detail != Detail::Full => {
            Cow::Owned(Part::VectorClock {
                names: Vec::new(),
                entries: entries.clone(),
                changed: changed.clone(),
            })
        }
        _ => Cow::Borrowed(part),
    }
}

/// Returns how many of a card's parts have room at a level of detail.
fn reserved_parts(card: &Card, detail: Detail) -> usize {
    match detail {
        Detail::Full => card.parts.len(),
        Detail::Header if card.form != CardForm::Sheet => 0,
        _ => card.parts.len().min(1),
    }
}

/// Returns how many of a card's parts are drawn: those that have room, apart from blank ones at the end.
pub fn shown_parts(card: &Card, detail: Detail) -> usize {
    let reserved = &card.parts[..reserved_parts(card, detail)];
    reserved.iter().rposition(|part| !part.is_blank()).map_or(0, |last| last + 1)
}

/// Returns a spot whose outline follows what the card shows at the moment: a box ends above its blank parts,
/// and lines to a person end at the speech bubble or below the parts.
pub fn fitted(card: &Card, spot: Spot, detail: Detail) -> Spot {
    let shown = shown_parts(card, detail);
    let reserved = reserved_parts(card, detail);
    let height = |parts: &[Part]| parts.iter().map(|part| part_height(part, card) + PART_GAP).sum::<f64>();
    match card.form {
        _ if detail >= Detail::Header => spot,
        CardForm::Box if card.queue.is_none() && card.footer.is_none() => {
            let blank = height(&card.parts[shown..reserved]);
            let body =
                Rect { height: if shown == 0 { HEADER } else { spot.body.height - blank }, ..spot.body };
            Spot { body, port: body, ..spot }
        }
        CardForm::Person | CardForm::Crowd => {
            let is_speaking = card.bubble.as_ref().is_some_and(|bubble| !bubble.text.is_empty());
            let top =
                Point::new(0.0, if is_speaking && detail <= Detail::Compact { -SHORT_BUBBLE } else { 0.0 });
            let bottom = Point::new(0.0, height(&card.parts[..shown]));
            // A person has no outline for messages to vanish behind, so they stop short.
            Spot { port: spot.port.moved(bottom).union(spot.port.moved(top)).inflated(5.0), ..spot }
        }
        _ => spot,
    }
}

/// Returns the height of a card's footer. Notes and tallies get the same room, so that one can replace the other.
pub fn footer_height(card: &Card, detail: Detail) -> f64 {
    match (&card.footer, detail) {
        (Some(Part::Tags { lines, .. }), Detail::Full) => f64::from(*lines) * 21.0 + 1.0,
        (Some(Part::Tags { lines, .. }), Detail::Compact) => f64::from(*lines).min(2.0) * 21.0 + 1.0,
        (Some(Part::Note(note)), Detail::Full) if note.has_two_lines => 34.0,
        (Some(_), Detail::Full) => 22.0,
        _ => 0.0,
    }
}

/// The measurements of a card that its layout depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CardSize {
    form: CardForm,
    width: f64,
    /// The width of a card that shows only its name.
    name_width: f64,
    /// The height of the parts that are shown in full, compactly and with only a header.
    parts: [f64; 3],
    has_queue: bool,
    is_silent: bool,
    /// The height of the footer in full and compactly.
    footer: [f64; 2],
}

impl CardSize {
    pub fn of(card: &Card) -> Self {
        let height = |detail| {
            let parts = card.parts.iter().take(reserved_parts(card, detail));
            parts.map(|part| part_height(&at_detail(part, detail), card) + PART_GAP).sum::<f64>()
        };
        let is_person = matches!(card.form, CardForm::Person | CardForm::Crowd);
        let name_width = Font::Bold.width(&card.title) + if is_person { 4.0 } else { 38.0 };
        let width = f64::from(card.width);
        CardSize {
            form: card.form,
            width,
            name_width: if card.form == CardForm::Sheet { width } else { name_width.max(PERSON.0) },
            parts: [Detail::Full, Detail::Compact, Detail::Header].map(height),
            has_queue: card.queue.is_some(),
            is_silent: card.is_silent,
            footer: [Detail::Full, Detail::Compact].map(|detail| footer_height(card, detail)),
        }
    }

    /// Returns the size of all the room that the card takes.
    pub fn room(&self, detail: Detail, widen: f64) -> Point {
        let room = self.spot(Point::default(), detail, widen).room;
        Point::new(room.width, room.height)
    }

    /// Returns the card's spot, with its room centred on `middle`.
    pub fn spot(&self, middle: Point, detail: Detail, widen: f64) -> Spot {
        let (width, parts) = match detail {
            Detail::Full => (self.width * widen, self.parts[0]),
            Detail::Compact => (self.width.min(COMPACT_WIDTH_MAX) * widen, self.parts[1]),
            Detail::Header => (self.name_width * widen.max(1.0), self.parts[2]),
            Detail::Dot | Detail::Speck => {
                let side = if detail == Detail::Dot { 29.0 } else { 11.0 };
                let room = Rect::around(middle, side, side);
                return Spot { room, body: room, port: room, is_shown: true };
            }
        };
        if self.form == CardForm::Disc {
            let room = Rect::around(middle, self.width, super::disc::HEIGHT.min(self.width));
            return Spot { room, body: room, port: room, is_shown: true };
        }
        let width = libm::round(width).max(libm::ceil(self.name_width));
        let footer = self.footer.get(detail as usize).copied().unwrap_or_default();
        if matches!(self.form, CardForm::Person | CardForm::Crowd) {
            let bubble = if detail <= Detail::Compact && !self.is_silent { BUBBLE } else { 0.0 };
            let room = Rect::around(middle, width, bubble + PERSON.1 + parts + footer);
            let body = Rect::around(
                Point::new(middle.x, room.at.y + bubble + PERSON.1 / 2.0),
                self.name_width,
                PERSON.1,
            );
            return Spot { room, body, port: body, is_shown: true };
        }
        let header = if self.form == CardForm::Box { HEADER } else { 0.0 };
        let height = header + if parts > 0.0 { parts - PART_GAP + 2.0 * PADDING.1 } else { 0.0 };
        // On a narrow stage, the lane gives up more room than the card.
        let lane = if self.has_queue && detail <= Detail::Compact {
            libm::round(LANE * widen * widen.min(1.0))
        } else {
            0.0
        };
        let room = Rect::around(middle, lane + width, height + footer);
        let body = Rect::new(room.at.x + lane, room.at.y, width, height);
        Spot { room, body, port: Rect { height, ..room }, is_shown: true }
    }
}
