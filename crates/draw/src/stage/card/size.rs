//! How much room a card takes at each level of detail.

use super::cells::{CELL_HEIGHT, clock_line_height, clock_lines};
use super::{clock_room, line_size, log, outline};
use crate::stage::layout::{Detail, Layout, Spot};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR, TAP_TARGET};
use crate::stage::primitives::text::{CONDENSED, Font};
use crate::stage::regions;
use netsplit_sim::{Card, CardForm, LogMark, Part, Picture};
use std::borrow::Cow;
use std::ops::Range;

pub const HEADER: f64 = 26.0;
/// The padding of a card's body at the sides, and at the top and bottom.
pub const PADDING_X: f64 = 8.0;
pub const PADDING_Y: f64 = 6.0;
pub const PART_GAP: f64 = 3.0;
/// The height of a person's speech bubble, with its tail.
pub const BUBBLE: f64 = 45.0;
/// The size of a person, with the name underneath.
pub const PERSON_WIDTH: f64 = 56.0;
pub const PERSON_HEIGHT: f64 = 54.0;
/// The distance from the top of a person's body to the middle of the figure, and from there to its chest.
pub const FIGURE_MIDDLE: f64 = 18.5;
const CHEST: f64 = 9.0;
/// The widest that a compact card wants to be, so that a person fits beside it on a phone.
const COMPACT_WIDTH_MAX: f64 = 280.0;
/// The length of the lane in which requests queue.
const LANE: f64 = 156.0;
/// The room that a header needs beside its title, for the icon and the padding.
const BESIDE_TITLE: f64 = 38.0;
/// The diameters of a dot and of a speck.
const DOT: f64 = 29.0;
const SPECK: f64 = 11.0;

/// The height of a row, a tally or a footer.
pub const ROW: f64 = 22.0;
/// The height of a log or a large row.
pub const TALL_ROW: f64 = 34.0;
/// The distance from one line of tags to the next.
pub const TAG_LINE: f64 = 21.0;
/// The height of a line in a table.
pub const TABLE_LINE: f64 = 22.0;
const VALUE: f64 = 26.0;
const NOTE: f64 = 18.0;
const LONG_NOTE: f64 = 32.0;
const STRIP: f64 = 24.0;
const CLOCK_FACE: f64 = 80.0;
pub const LOCK_WIDTH: f64 = 12.0;
pub const LOCK_SCALE: f64 = 0.85;

/// Returns the height of a part, in px.
fn part_height(part: &Part, card: &Card) -> f64 {
    match part {
        Part::Log(entries) if entries.is_numbered => TALL_ROW + log::NUMBERS,
        Part::Log(_) => TALL_ROW,
        Part::Table(table) => (table.lines.len() + 1) as f64 * TABLE_LINE,
        Part::Cells { lines, .. } => f64::from(*lines) * (CELL_HEIGHT + GAP) - HAIR,
        Part::Document { lines, .. } => f64::from(*lines) * super::document::LINE,
        Part::Tags { lines, .. } => f64::from(*lines) * TAG_LINE - HAIR,
        Part::Row(row) if row.is_large => TALL_ROW,
        Part::Tally(votes) if votes.replaces_note => NOTE,
        Part::Row(_) | Part::Tally(_) => ROW,
        Part::Value(..) => VALUE,
        Part::Note(note) if note.has_two_lines => LONG_NOTE,
        Part::Note(_) | Part::Gauge(_) => NOTE,
        Part::Pieces(_) | Part::Divider(..) => STRIP,
        Part::ClockFace(_) => CLOCK_FACE,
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
        _ if detail == Detail::Line => Cow::Owned(line_size::lowered(part)),
        _ => Cow::Borrowed(part),
    }
}

/// Returns the height of a part at a level of detail.
pub fn height_at(part: &Part, card: &Card, detail: Detail) -> f64 {
    match part {
        Part::Value(..) | Part::ClockFace(_) if detail == Detail::Line => ROW,
        _ => part_height(&at_detail(part, detail), card),
    }
}

/// Returns the height of some of a card's parts, with a gap after each.
pub fn parts_height(card: &Card, parts: Range<usize>, detail: Detail) -> f64 {
    card.parts[parts].iter().map(|part| height_at(part, card, detail) + PART_GAP).sum()
}

pub fn is_person(form: CardForm) -> bool {
    matches!(form, CardForm::Person | CardForm::Crowd)
}

/// Returns whether a person with this body is small, and has the bubble beside the name, although there is room
/// for more than a line.
pub fn is_low_person(body: Rect, detail: Detail) -> bool {
    detail < Detail::Line && body.height < PERSON_HEIGHT
}

/// Returns the parts of a card that have room at a level of detail.
fn reserved_parts(card: &Card, detail: Detail) -> Range<usize> {
    match detail {
        Detail::Full => 0..card.parts.len(),
        // The subject of a person who speaks is the bubble.
        Detail::Line if is_person(card.form) && !card.is_silent => 0..0,
        _ if detail.shows_subject() || card.form == CardForm::Sheet => card.subject(),
        _ => 0..0,
    }
}

/// Returns the parts of a card that are drawn: those that have room, apart from blank ones at the end.
pub fn shown_parts(card: &Card, detail: Detail) -> Range<usize> {
    let Range { start, end } = reserved_parts(card, detail);
    start..(start..end).rfind(|nth| !card.parts[*nth].is_blank()).map_or(start, |last| last + 1)
}

/// Returns a spot whose outline follows what the card shows at the moment: a box ends above its blank parts.
pub fn fitted(card: &Card, spot: Spot, detail: Detail, least_height: f64) -> Spot {
    if card.form != CardForm::Box || detail >= Detail::Line || card.queue.is_some() || card.footer.is_some() {
        return spot;
    }
    let shown = shown_parts(card, detail);
    let blank = parts_height(card, shown.end..reserved_parts(card, detail).end, detail);
    let clock = clock_room::height(card.clock_entries, spot.body.width, detail);
    let height = if shown.is_empty() { HEADER + clock } else { spot.body.height - blank };
    let body = Rect { height: height.max(least_height), ..spot.body };
    // The core moves only if it has to, so that the links stay as they are.
    let core = Rect { height: spot.core.height.min(body.height - 2.0 * PADDING_Y), ..spot.core };
    Spot { body, core: core.pushed_into(&body, PADDING_Y), ..spot }
}

/// Returns a copy of `layout` that follows what the picture shows at the moment: its cards' outlines and its headings.
pub fn fitted_layout(layout: &Layout, picture: &Picture) -> Layout {
    let mut layout = layout.clone();
    for (spot, card) in layout.spots.iter_mut().zip(&picture.cards) {
        *spot = fitted(card, *spot, layout.detail, layout.least_height);
    }
    layout.obstacles = regions::obstacles(&layout, picture);
    layout
}

/// Returns the core of a box: its middle part or, if it has a queue in front, the line along that queue.
fn box_core(room: Rect, body: Rect) -> Rect {
    if room.at.x < body.at.x {
        let start = room.at.x + GAP;
        return Rect::new(start, body.middle().y, body.right() - body.height / 2.0 - start, 0.0);
    }
    Rect::around(body.middle(), (body.width - body.height).max(body.width / 2.0), body.height / 3.0)
}

/// Returns the point of a person's figure at which links aim.
fn chest(body: Rect) -> Point {
    Point::new(body.middle().x, body.at.y + FIGURE_MIDDLE + CHEST)
}

fn small_chest(body: Rect) -> Point {
    Point::new(body.at.x + line_size::SMALL_MIDDLE, body.middle().y + CHEST * line_size::SMALL_SCALE)
}

fn point(at: Point) -> Rect {
    Rect::around(at, 0.0, 0.0)
}

fn marks(card: &Card) -> impl Iterator<Item = &LogMark> {
    card.parts.iter().flat_map(|part| if let Part::Log(log) = part { &log.marks[..] } else { &[] })
}

/// Returns the height of a card's footer. Notes and tallies get the same room, so that one can replace the other.
pub fn footer_height(card: &Card, detail: Detail) -> f64 {
    match (&card.footer, detail) {
        (Some(Part::Tags { lines, .. }), Detail::Full) => f64::from(*lines) * TAG_LINE + 1.0,
        (Some(Part::Tags { lines, .. }), Detail::Compact) => f64::from(*lines.min(&2)) * TAG_LINE + 1.0,
        (Some(Part::Note(note)), Detail::Full) if note.has_two_lines => TALL_ROW,
        (Some(_), Detail::Full) => ROW,
        _ => 0.0,
    }
}

/// The measurements of a card that its layout depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct CardSize {
    form: CardForm,
    width: f64,
    /// The part of that width which is for an example's own words.
    extra_width: f64,
    /// The width of a card that shows only its name.
    name_width: f64,
    /// The least width of a card with a body. Among given names, it is that of the longest, so that peers hold as much.
    least_width: f64,
    least_height: f64,
    /// Whether a person's bubble is beside the name, which needs less height.
    is_low: bool,
    /// The width of the name's share of a line.
    pub(super) line_name: f64,
    /// The height of the parts that are shown in full, compactly, in a line and with only a header.
    parts: [f64; 4],
    clock_entries: u8,
    has_log: bool,
    /// Whether the card keeps room below itself for the name of a mark in its log.
    has_named_mark: bool,
    has_queue: bool,
    is_silent: bool,
    /// The height of the footer in full and compactly.
    footer: [f64; 2],
}

impl CardSize {
    /// Measures the cards of a picture. Those of one kind give their names the same room, so that they line up.
    pub fn all(cards: &[Card]) -> Vec<Self> {
        let mut sizes: Vec<Self> = cards.iter().map(Self::of).collect();
        for (nth, card) in cards.iter().enumerate() {
            for (other, peer) in cards.iter().enumerate() {
                if (card.form, card.width) == (peer.form, peer.width) {
                    sizes[nth].line_name = sizes[nth].line_name.max(sizes[other].line_name);
                    // A mark can pass to a log that has none.
                    sizes[nth].has_named_mark |=
                        sizes[other].has_named_mark && sizes[nth].has_log && marks(card).next().is_none();
                    if card.form == CardForm::Box && card.extra_width > 0 {
                        sizes[nth].least_width = sizes[nth].least_width.max(sizes[other].name_width);
                    }
                }
            }
        }
        sizes
    }

    pub fn of(card: &Card) -> Self {
        let height = |detail| parts_height(card, reserved_parts(card, detail), detail);
        let name_width =
            Font::Bold.width(&card.title) + if is_person(card.form) { GAP } else { BESIDE_TITLE };
        let has_log = card.parts[card.subject()].iter().any(|part| matches!(part, Part::Log(_)));
        let can_grow = card.form != CardForm::Sheet && !(is_person(card.form) && card.is_silent);
        let extra_width = if can_grow { f64::from(card.extra_width) } else { 0.0 };
        let width = f64::from(card.width) + extra_width;
        CardSize {
            form: card.form,
            width,
            extra_width,
            name_width: if card.form == CardForm::Sheet { width } else { name_width.max(PERSON_WIDTH) },
            least_width: 0.0,
            least_height: 0.0,
            is_low: false,
            line_name: line_size::name_width(card, has_log),
            parts: [Detail::Full, Detail::Compact, Detail::Line, Detail::Header].map(height),
            clock_entries: card.clock_entries,
            has_log,
            has_named_mark: marks(card).any(|mark| !mark.label.is_empty()),
            has_queue: card.queue.is_some(),
            is_silent: card.is_silent,
            footer: [Detail::Full, Detail::Compact].map(|detail| footer_height(card, detail)),
        }
    }

    /// Returns the measurements without the room for an example's own words, which are then condensed.
    #[must_use]
    pub fn without_extra_width(&self) -> Self {
        // A disc holds nothing but its name.
        let least = if self.form == CardForm::Disc { libm::ceil(self.width * CONDENSED) } else { 0.0 };
        CardSize { width: (self.width - self.extra_width).max(least), extra_width: 0.0, ..*self }
    }

    /// Returns whether the card's subject is a log, which has a use for any width.
    pub fn has_log(&self) -> bool {
        self.has_log
    }

    /// Returns the factor that gives the card the width that its lab prefers, unless it has to line up with its peers.
    pub fn preferred_widen(&self, detail: Detail) -> Option<f64> {
        match detail {
            _ if self.has_log || self.has_queue || self.form == CardForm::Disc => None,
            Detail::Full => Some(1.0),
            Detail::Compact => Some((self.width / COMPACT_WIDTH_MAX).max(1.0)),
            _ => None,
        }
    }

    pub fn has_bubble(&self) -> bool {
        is_person(self.form) && !self.is_silent
    }

    #[must_use]
    pub fn with_height(&self, least_height: f64, is_low: bool) -> Self {
        CardSize { least_height, is_low, ..*self }
    }

    /// Returns the card's spot, with its room centred on `middle`.
    pub fn spot(&self, middle: Point, detail: Detail, widen: f64) -> Spot {
        let plain = |width, height| {
            let room = Rect::around(middle, width, height);
            Spot { room, body: room, core: point(middle), is_shown: true }
        };
        let compact = self.width.min(COMPACT_WIDTH_MAX);
        let (width, parts) = match detail {
            Detail::Dot => return plain(DOT, DOT),
            Detail::Speck => return plain(SPECK, SPECK),
            _ if self.form == CardForm::Disc => {
                let height = super::disc::HEIGHT.min(self.width);
                return plain(self.width.max(self.least_height), height.max(self.least_height));
            }
            Detail::Line => return self.line_spot(middle, widen),
            Detail::Outline if self.form == CardForm::Box => return outline::spot(middle),
            Detail::Full => (self.width * widen, self.parts[0]),
            Detail::Compact => (compact * widen, self.parts[1]),
            Detail::Outline => (compact * widen, self.parts[3]),
            Detail::Header => {
                let clock = clock_room::width(self.clock_entries).min(compact * widen);
                ((self.name_width * widen.max(1.0)).max(clock), self.parts[3])
            }
        };
        let least = if detail.shows_subject() { self.least_width } else { 0.0 };
        let width = libm::round(width).max(libm::ceil(self.name_width.max(least)));
        let footer = self.footer.get(detail as usize).copied().unwrap_or_default();
        if self.is_low && self.has_bubble() && detail < Detail::Line {
            let clock = clock_room::below_person(self.clock_entries, self.line_name + width, detail);
            let room = Rect::around(middle, self.line_name + width, TAP_TARGET + clock + parts + footer);
            let body = Rect { width: self.line_name, height: TAP_TARGET, ..room };
            return Spot { room, body, core: point(small_chest(body)), is_shown: true };
        }
        if is_person(self.form) {
            let bubble = if detail < Detail::Header && !self.is_silent { BUBBLE } else { 0.0 };
            let clock = clock_room::below_person(self.clock_entries, width, detail);
            let room = Rect::around(middle, width, bubble + PERSON_HEIGHT + clock + parts + footer);
            let body = Rect::around(
                Point::new(middle.x, room.at.y + bubble + PERSON_HEIGHT / 2.0),
                self.name_width,
                PERSON_HEIGHT,
            );
            return Spot { room, body, core: point(chest(body)), is_shown: true };
        }
        let header = if self.form == CardForm::Box { HEADER } else { 0.0 };
        let height = header + if parts > 0.0 { parts - PART_GAP + 2.0 * PADDING_Y } else { 0.0 };
        let clock = clock_room::height(self.clock_entries, width, detail);
        // A clock shares the padding below the last part.
        let height = height + if parts > 0.0 { (clock - GAP).max(0.0) } else { clock };
        let height = height.max(self.least_height);
        let lane = if detail.shows_subject() { self.lane(widen) } else { 0.0 };
        let has_mark = self.has_named_mark && detail < Detail::Line;
        let mark = if has_mark { log::overhang(detail, clock > 0.0) } else { 0.0 };
        let room = Rect::around(middle, lane + width, height + mark + footer);
        let body = Rect::new(room.at.x + lane, room.at.y, width, height);
        Spot { room, body, core: box_core(room, body), is_shown: true }
    }

    /// Returns the length of the card's queue. On a narrow stage, it gives up more room than the card.
    fn lane(&self, widen: f64) -> f64 {
        if self.has_queue { libm::round(LANE * widen * widen.min(1.0)) } else { 0.0 }
    }

    fn line_spot(&self, middle: Point, widen: f64) -> Spot {
        let widen = if self.has_log { widen } else { widen.min(line_size::WIDEN_MAX) };
        let contents = if self.has_bubble() { line_size::BUBBLE } else { self.parts[2] - PART_GAP };
        let subject = if is_person(self.form) && contents < 0.0 && self.clock_entries == 0 {
            0.0
        } else {
            let least = match contents {
                ..0.0 => 0.0,
                ..=TALL_ROW => line_size::SUBJECT_MIN,
                _ => self.width.clamp(line_size::SUBJECT_MIN, line_size::ROWS_WIDTH_MIN),
            };
            line_size::subject_width(self.width.min(COMPACT_WIDTH_MAX), self.line_name, widen).max(least)
        };
        let subject = subject.max(clock_room::width(self.clock_entries.min(clock_room::COLUMNS_MIN)));
        let clock = clock_room::added_to_line(self.clock_entries, subject, self.has_log);
        let width = self.line_name + subject + clock.x;
        let height = (contents.max(ROW) + 2.0 * HAIR + clock.y).max(self.least_height);
        let lane = libm::round(self.lane(widen) * line_size::LANE_SHARE);
        let room = Rect::around(middle, lane + width, height);
        let width = if is_person(self.form) { self.line_name } else { width };
        let body = Rect::new(room.at.x + lane, room.at.y, width, height);
        let core = if is_person(self.form) { point(small_chest(body)) } else { box_core(room, body) };
        Spot { room, body, core, is_shown: true }
    }
}
