//! Draws one row of the diagram. Words stand on an opaque ground, so that lines pass beneath them.

use super::causal::{Emphasis, Highlighter};
use super::columns::Columns;
use super::rows::{Arrow, Band, End, Note, Row};
use crate::class::class;
use crate::numbers::px;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::icons;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, tone_class, tone_or_grey};
use crate::stage::primitives::text::{CONDENSED, Font};
use netsplit_sim::{Health, LossReason, Trace, sorted_indices};

const FONT: Font = Font::SmallBold;
/// The distance between two arrows that share a label, in px.
const ARROW_STEP: f64 = 7.0;
/// The length of an arrowhead, and half its width.
const HEAD: f64 = 8.0;
const WING: f64 = 3.4;
/// How far before its receiver's lifeline a lost message ends, and how far a message to its own sender swings out.
const SHORT: f64 = 13.0;
const LOOP: f64 = 30.0;
/// How far an arrow runs level before it slants.
const RUN: f64 = 44.0;
/// The radius of a crash's disc, of an event without words, and of a note's pin.
const DISC: f64 = 8.0;
const DOT: f64 = 3.5;
const PIN: f64 = 2.6;
/// A note wraps at this many lanes' width, unless that is less than this many px.
const NOTE_LANES: f64 = 2.4;
const NOTE_WIDTH_MIN: f64 = 250.0;
/// The greatest share of some words that the first of three lines takes.
const FIRST_OF_THREE: f64 = 0.4;
/// How far a tear swings to each side, and the height of one swing.
const TOOTH: Point = Point::new(3.0, 8.0);

pub struct Painter<'a> {
    pub columns: Columns,
    pub trace: &'a Trace,
    pub highlighter: &'a Highlighter,
    /// The lanes that have a tear on their right.
    pub tears: &'a [usize],
}

#[derive(Default)]
pub struct Painted {
    pub shapes: Shapes,
    pub height: f64,
    /// The height of its first arrow, or of the middle of its first words.
    pub line: f64,
    /// The height of each of its arrows.
    pub starts: Vec<f64>,
    pub events: Vec<(u64, Point)>,
}

/// Breaks words into lines of at most `room` px. The last is condensed or shortened if there would be more than three.
fn wrapped(text: &str, font: Font, room: f64) -> Vec<String> {
    let halves = font.two_lines(text, room);
    if crate::stage::primitives::text::is_whole(&halves, text) {
        return halves;
    }
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    let first_room = room.min(FIRST_OF_THREE * font.width(text));
    let Some(end) = spaces.rev().find(|at| font.width(&text[..*at]) <= first_room) else {
        return vec![font.fitted(text, room / CONDENSED)];
    };
    [vec![text[..end].to_owned()], font.two_condensed_lines(&text[end + 1..], room)].concat()
}

impl Painter<'_> {
    pub fn row(&self, row: &Row) -> Painted {
        match row {
            Row::Arrows(arrows) => self.arrows(arrows),
            Row::Arrivals(arrows) => self.arrivals(arrows),
            Row::Notes(notes) => self.notes(notes),
            Row::Band(band) => self.band(band),
        }
    }

    /// Returns the lines of some words, and their area with this much padding, as near to `x` as the edges allow.
    fn plate(&self, text: &str, font: Font, x: f64, width_max: f64, padding: Point) -> (Vec<String>, Rect) {
        let room = self.columns.room();
        let inside = width_max.min(room.width) - 2.0 * padding.x;
        let lines = wrapped(text, font, inside);
        let width = font.widest(&lines).min(inside) + 2.0 * padding.x;
        let left = (x - width / 2.0).min(room.right() - width).max(room.at.x);
        let height = font.height() * lines.len() as f64 + 2.0 * padding.y;
        (lines, Rect::new(left, 0.0, width, height))
    }

    fn arrows(&self, arrows: &[Arrow]) -> Painted {
        let mut out = Painted::default();
        let first = &arrows[0];
        let mut y = PADDING;
        if !first.label.is_empty() {
            let [from, to] = [first.from, first.to].map(|lane| self.columns.x(lane));
            // The label of an arrow that slants stays at its start, where it can't be taken for another's.
            let reach = if first.is_slanted { self.columns.spacing.min(2.0 * RUN) * 0.75 } else { f64::MAX };
            let x = from + (to - from).clamp(-reach, reach) / 2.0;
            let (lines, area) = self.plate(&first.label, FONT, x, f64::MAX, Point::new(HAIR, 0.0));
            let area = area.moved(Point::new(0.0, 1.0));
            let mut label = Shapes::default();
            label.rect(area, HAIR, ("ground", ""));
            label.lines_within(&lines, area.width - 2.0 * HAIR, area.middle(), FONT, ("toned", ""));
            out.shapes.group(self.attributes(first), label);
            y = area.bottom() + WING;
        }
        out.line = y;
        for arrow in arrows {
            out.starts.push(y);
            out.events.push((arrow.sent.events, Point::new(self.columns.x(arrow.from), y)));
            if !arrow.is_slanted {
                self.arrow(&mut out.shapes, arrow, y, y);
                self.note_arrival(&mut out, arrow, y);
            }
            y += ARROW_STEP;
        }
        out.height = (y - ARROW_STEP + GAP + 1.0).max(FONT.height());
        out
    }

    fn arrivals(&self, arrows: &[Arrow]) -> Painted {
        let mut out = Painted { line: PADDING, ..Painted::default() };
        for (nth, arrow) in arrows.iter().enumerate() {
            let y = PADDING + ARROW_STEP * nth as f64;
            out.starts.push(y);
            self.note_arrival(&mut out, arrow, y);
            out.height = y + GAP + 1.0;
        }
        out
    }

    fn note_arrival(&self, out: &mut Painted, arrow: &Arrow, y: f64) {
        let at = Point::new(self.columns.x(arrow.to), y);
        out.events.extend((arrow.end == End::Arrived).then_some((arrow.ended.events, at)));
    }

    fn attributes(&self, arrow: &Arrow) -> Vec<(&'static str, String)> {
        let message = self.trace.message(arrow.number);
        let emphasis =
            message.map_or(Emphasis::Plain, |message| self.highlighter.message(message, self.trace));
        vec![
            ("class", class!(tone_class(arrow.tone), emphasis.class())),
            ("data-arrow", arrow.number.to_string()),
        ]
    }

    /// Draws an arrow from the height `start` on its sender's lifeline to the height `end`.
    pub fn arrow(&self, out: &mut Shapes, arrow: &Arrow, start: f64, end: f64) {
        let from = Point::new(self.columns.x(arrow.from), start);
        let tip = Point::new(self.end_of(arrow), end);
        let bend = Point::new(from.x + LOOP, f64::midpoint(start, end));
        let is_loop = arrow.from == arrow.to;
        // An arrow that slants sets off level, beneath its label.
        let run = if arrow.is_slanted { (self.columns.spacing / 2.0).min(RUN) } else { 0.0 };
        let last =
            if is_loop { bend } else { from + Point::new(((tip.x - from.x) / 2.0).clamp(-run, run), 0.0) };
        let is_lost = matches!(arrow.end, End::Lost(_));
        // The line ends inside the head, or it would blunt the tip.
        let base = if is_lost { tip } else { tip - (tip - last).unit() * (HEAD - 1.0) };
        let line = if last == from { path(&[from, base], false) } else { path(&[from, last, base], false) };
        let mut shapes = Shapes::default();
        shapes.path(line.clone(), ("reach", ""));
        shapes.path(line, (if arrow.is_reply { "shaft reply" } else { "shaft" }, ""));
        match arrow.end {
            End::Lost(_) => shapes.cross(tip, 0.8),
            End::Arrived => shapes.arrowhead(last, tip, HEAD, WING, ("solid", "")),
            End::Open => shapes.arrowhead(last, tip, HEAD, WING, ("open-head", "")),
        }
        out.group(self.attributes(arrow), shapes);
    }

    /// Returns the x coordinate of an arrow's tip. Only a message that has arrived touches the lifeline.
    fn end_of(&self, arrow: &Arrow) -> f64 {
        let x = self.columns.x(arrow.to);
        let way = if arrow.to > arrow.from { 1.0 } else { -1.0 };
        let crossed = self
            .tears
            .iter()
            .filter(|lane| (arrow.from.min(arrow.to)..arrow.from.max(arrow.to)).contains(lane));
        match arrow.end {
            End::Arrived => x - way,
            End::Lost(LossReason::Dead) | End::Open => x - way * SHORT,
            End::Lost(LossReason::Cut)
                if let Some(lane) = crossed.min_by_key(|lane| lane.abs_diff(arrow.from)) =>
            {
                self.columns.x(*lane) + self.columns.spacing / 2.0
            }
            End::Lost(_) => x - way * self.columns.spacing / 2.0,
        }
    }

    fn notes(&self, notes: &[Note]) -> Painted {
        let mut out = Painted::default();
        let notes: Vec<&Note> = sorted_indices(notes.iter().map(|note| note.lane as u64))
            .into_iter()
            .map(|nth| &notes[nth])
            .collect();
        // Neighbours share their note if it is too wide for each to have its own.
        let is_shared = |a: &&Note, b: &&Note| {
            let is_wide = FONT.width(&a.text) + 2.0 * PADDING > self.columns.spacing;
            a.is_event && a.text == b.text && a.lane + 1 == b.lane && is_wide
        };
        let mut taken: Vec<Rect> = Vec::new();
        for group in notes.chunk_by(is_shared) {
            let (lines, mut area) = self.note_plate(group);
            area.at.y = HAIR + 1.0;
            while let Some(other) = taken.iter().find(|other| other.overlaps(&area.widened(1.0))) {
                area.at.y = other.bottom() + HAIR;
            }
            taken.push(area);
            let y = area.middle().y;
            let events = group.iter().filter(|note| note.is_event);
            out.events
                .extend(events.map(|note| (note.when.events, Point::new(self.columns.x(note.lane), y))));
            self.note(&mut out.shapes, group, &lines, area);
        }
        out.line = taken.first().map_or(0.0, |area| area.middle().y);
        out.height = taken.iter().map(Rect::bottom).fold(FONT.height(), f64::max) + HAIR;
        out
    }

    /// Returns the lines and the area of a note that these neighbours share. It always covers their lifelines.
    fn note_plate(&self, group: &[&Note]) -> (Vec<String>, Rect) {
        let note = group[0];
        let [left, right] = [note, group[group.len() - 1]].map(|note| self.columns.x(note.lane));
        if note.text.is_empty() {
            return (Vec::new(), Rect::around(Point::new(left, 0.0), 2.0 * DOT, 2.0 * DOT));
        }
        if note.health == Some(Health::Crashed) {
            let width = 2.0 * DISC + GAP + FONT.width(&note.text);
            let has_room = left - DISC + width <= self.columns.room().right();
            let x = if has_room { left - DISC } else { left + DISC - width };
            return (vec![note.text.clone()], Rect::new(x, 0.0, width, 2.0 * DISC));
        }
        let width_max = (NOTE_LANES * self.columns.spacing).max(NOTE_WIDTH_MIN).max(right - left);
        let padding = Point::new(GAP + 1.0, HAIR);
        let (lines, area) = self.plate(&note.text, FONT, f64::midpoint(left, right), width_max, padding);
        (lines, area.union(Rect::new(left - PADDING, 0.0, right - left + 2.0 * PADDING, area.height)))
    }

    fn note(&self, out: &mut Shapes, group: &[&Note], lines: &[String], area: Rect) {
        let note = group[0];
        let at = Point::new(self.columns.x(note.lane), area.middle().y);
        let mut shapes = Shapes::default();
        if lines.is_empty() {
            shapes.circle(at, DOT, ("solid", ""));
        } else if note.health == Some(Health::Crashed) {
            let (x, align) =
                if area.middle().x > at.x { (area.right(), Align::End) } else { (area.at.x, Align::Start) };
            shapes.rect(area, DISC, ("ground", ""));
            shapes.circle(at, DISC, ("solid", ""));
            shapes.icon(icons::CROSS, at, 0.6, ("sign reversed", ""));
            shapes.text(&lines[0], Point::new(x, at.y), align, FONT, ("toned", ""));
        } else {
            shapes.rect(area, SMALL_CORNER + 1.0, ("plate", ""));
            shapes.lines_within(lines, area.width - 2.0 * GAP, area.middle(), FONT, ("toned", ""));
            // A note that covers other lifelines too is pinned to its own.
            let [left, right] = [note, group[group.len() - 1]].map(|note| self.columns.x(note.lane));
            let reach = (left - area.at.x).max(area.right() - right);
            for note in group.iter().filter(|_| reach > self.columns.spacing - PADDING) {
                shapes.circle(Point::new(self.columns.x(note.lane), area.at.y), PIN, ("solid", ""));
            }
        }
        let event = self.trace.event(note.when.events).filter(|_| note.is_event);
        let emphasis = event.map_or(Emphasis::Plain, |event| self.highlighter.event(note.when.events, event));
        let mut attributes = vec![("class", class!(tone_or_grey(note.tone), emphasis.class()))];
        attributes.extend(event.map(|_| ("data-note", note.when.events.to_string())));
        out.group(attributes, shapes);
    }

    fn band(&self, band: &Band) -> Painted {
        let room = self.columns.room();
        let font = if band.tone.is_some() { FONT } else { Font::Small };
        let (lines, words) =
            self.plate(&band.text, font, room.middle().x, f64::MAX, Point::new(PADDING, HAIR));
        let area = Rect { height: words.height, ..room.moved(Point::new(0.0, GAP)) };
        let mut shapes = Shapes::default();
        let ground = if band.tone.is_some() {
            "soft"
        } else if band.when.is_some() {
            "fold"
        } else {
            "ground"
        };
        shapes.rect(area, PADDING + 1.0, (ground, ""));
        let ink = if band.tone.is_some() { "toned" } else { "muted" };
        shapes.lines_within(&lines, area.width - 2.0 * PADDING, area.middle(), font, (ink, ""));
        let mut out = Painted { line: area.middle().y, height: area.bottom() + GAP, ..Painted::default() };
        out.shapes.group(vec![("class", tone_or_grey(band.tone).to_owned())], shapes);
        out
    }

    /// Draws the present tears between two heights.
    pub fn draw_tears(&self, out: &mut Shapes, top: f64, bottom: f64) {
        let teeth = ((bottom - top) / TOOTH.y / 2.0) as usize;
        for lane in self.tears {
            let x = self.columns.x(*lane) + self.columns.spacing / 2.0 - TOOTH.x;
            let [across, down] = [2.0 * TOOTH.x, TOOTH.y].map(px);
            let tooth = format!("l{across} {down}l-{across} {down}");
            out.path(format!("M{} {}{}", px(x), px(top), tooth.repeat(teeth)), ("rift", ""));
        }
    }
}

pub fn lifeline(out: &mut Shapes, x: f64, (top, bottom): (f64, f64), is_up: bool) {
    out.line(Point::new(x, top), Point::new(x, bottom), (if is_up { "life" } else { "life down" }, ""));
}

/// Writes a row's time in the margin, as near to the height `y` as the row allows.
pub fn time(out: &mut Shapes, text: &str, columns: Columns, y: f64, row_height: f64) {
    let half = Font::Small.height() / 2.0;
    let at = Point::new(columns.margin - HAIR, y.min(row_height - half).max(half));
    out.text_within(text, columns.margin - GAP, at, Align::End, Font::Small, ("muted", ""));
}
