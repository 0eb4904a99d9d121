//! Draws the parts of a card's body. The textual ones are here.

use super::size::{LOCK_SCALE, LOCK_WIDTH, PART_GAP, TAG_LINE};
use super::{CardContext, CardDrawing, cells, log, meters};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SMALL_CORNER, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Note, Part, Row, STOPWATCH, Tone, Votes};
use netsplit_text::{marked, t};

/// The least room for the name of a row, in px, so that the cells of short rows line up.
const NAME_WIDTH: f64 = 40.0;
/// The distance between the pieces of a row, and around the text of a tag.
const SPACER: f64 = 5.0;
/// The share of a row that its name keeps, however long the value is.
const NAME_SHARE: f64 = 1.0 / 3.0;
/// The most that a value in large type takes of its card's width.
const LARGE_SHARE: f64 = 0.6;
const DIVIDER_HEIGHT: f64 = 20.0;

/// Draws a part in `rect`. `earlier` is the same part a moment ago.
pub fn draw(card: &mut CardDrawing, part: &Part, earlier: Option<&Part>, rect: Rect, cx: CardContext) {
    if let Part::Log(entries) = part {
        return log::draw(card, entries, rect, cx);
    }
    // Each part has its own group, so that a change in one doesn't disturb the elements of the next.
    let mut shapes = Shapes::default();
    let out = &mut shapes;
    match part {
        Part::Log(_) => {}
        Part::Cells { cells, .. } => cells::flow(out, cells, rect),
        Part::Table(table) => super::table::draw(out, table, rect),
        Part::Document { stretches, .. } => super::document::draw(out, stretches, rect),
        Part::Row(now) => {
            let has_changed =
                matches!(earlier, Some(Part::Row(then)) if then.value != now.value && then.name == now.name);
            row(out, now, rect, has_changed);
        }
        Part::Value(value, tone) => {
            flash(out, rect, matches!(earlier, Some(Part::Value(then, _)) if then != value));
            let font =
                if Font::Large.width(value) <= rect.width * LARGE_SHARE { Font::Large } else { Font::Bold };
            out.text(
                &font.fitted(value, rect.width + PADDING),
                rect.middle(),
                Align::Middle,
                font,
                ink(*tone, ""),
            );
        }
        Part::Note(words) => note(out, words, rect.widened(GAP), false, cx.time),
        Part::Divider(name) if name.is_empty() => {}
        Part::Divider(name) => {
            let middle = rect.middle();
            let half = Point::new(rect.width / 2.0 + PADDING - HAIR, 0.0);
            let name = Font::SmallBold.fitted(name, rect.width - SPACE);
            out.line(middle - half, middle + half, ("mark", ""));
            out.rect(
                Rect::around(middle, Font::SmallBold.width(&name) + SPACE, DIVIDER_HEIGHT),
                DIVIDER_HEIGHT / 2.0,
                ("solid", "tone-good"),
            );
            out.text(&name, middle, Align::Middle, Font::SmallBold, ("reversed", ""));
        }
        Part::Tags { tags, .. } => drop(flow_tags(out, tags, rect, false, cx)),
        Part::Tally(votes) => card.tally = Some(tally(out, votes, rect, false).moved(card.body.at)),
        Part::Gauge(gauge) => meters::gauge(out, gauge, rect, cx.time),
        Part::ClockFace(dial) => super::clock_face::draw(out, dial.as_ref(), rect, cx.time),
        Part::Pieces(pieces) => meters::pieces(out, pieces, rect),
        Part::VectorClock { names, entries, changed } => {
            cells::clock_cells(out, names, entries, changed, rect.widened(3.0));
        }
    }
    card.contents.group(Vec::new(), shapes);
}

/// Draws the highlight behind a value. It is always there, so that it can fade.
fn flash(out: &mut Shapes, rect: Rect, is_on: bool) {
    out.rect(rect.widened(GAP), SMALL_CORNER, ("flash", if is_on { "on" } else { "" }));
}

fn row(out: &mut Shapes, row: &Row, rect: Rect, has_changed: bool) {
    let y = rect.middle().y;
    let mut left = rect.at.x;
    let mut right = rect.right();
    if row.is_large || row.is_locked {
        out.rect(
            rect.widened(HAIR),
            SMALL_CORNER + HAIR,
            (if row.is_locked { "locked" } else { "slot" }, ""),
        );
        left += SPACER;
        right -= SPACER;
    }
    flash(out, rect, has_changed);
    if row.is_locked {
        out.icon(
            icons::LOCK,
            Point::new(left + LOCK_WIDTH / 2.0, y),
            LOCK_SCALE,
            ("sign stroked", "tone-bad"),
        );
        left += LOCK_WIDTH + SPACER;
    }
    if !row.suffix.is_empty() {
        let suffix = Font::Small.fitted(&row.suffix, rect.width / 2.0);
        right -= out.text(&suffix, Point::new(right, y), Align::End, Font::Small, ("muted", "")) + SPACER;
    }
    let (name_font, value_font) =
        if row.is_large { (Font::Body, Font::Large) } else { (Font::Small, Font::Bold) };
    // The value matters more than its name, but the name keeps a third of the row, unless that shows no word.
    let share = (right - left) * NAME_SHARE;
    let kept = if share < NAME_WIDTH / 2.0 { 0.0 } else { name_font.width(&row.name).min(share) };
    let value = value_font.fitted(&row.value, right - left - kept - SPACER);
    right -= out.text(&value, Point::new(right, y), Align::End, value_font, ink(row.tone, "")) + SPACER;
    // A large value can stand alone, which looks better than the stump of a name.
    let is_squeezed = row.is_large && name_font.width(&row.name) > right - left;
    let name = if is_squeezed { String::new() } else { name_font.fitted(&row.name, right - left) };
    let style = if row.is_large || !row.cells.is_empty() { "" } else { "muted" };
    // A padlock or a single cell can stand in for the name.
    if !(row.name.is_empty() && (row.is_locked || row.cells.len() == 1)) {
        left += out.text(&name, Point::new(left, y), Align::Start, name_font, (style, "")).max(NAME_WIDTH)
            + SPACER;
    }
    if right - left >= cells::CELL_HEIGHT {
        let height = rect.height.min(cells::CELL_HEIGHT);
        cells::flow(out, &row.cells, Rect::new(left, y - height / 2.0, right - left, height));
    }
}

/// Returns a note's text at `time`, with its stopwatch filled in.
fn note_text(note: &Note, time: f64) -> String {
    let reading = match (note.since, note.until) {
        (None, None) => return note.text.clone(),
        (_, Some(until)) if time >= until as f64 && !note.text.contains(STOPWATCH) => {
            return t!("expired").to_owned();
        }
        (_, Some(until)) if time >= until as f64 => t!("ended").to_owned(),
        (Some(since), _) => duration(time - since as f64),
        (None, Some(until)) => t!("{time} left", time = duration(until as f64 - time)),
    };
    note.text.replace(STOPWATCH, &reading)
}

/// Formats a duration in µs with about three digits.
pub fn duration(micros: f64) -> String {
    match micros.max(0.0) as u64 / 1_000 {
        ms @ 0..1_000 => format!("{ms} ms"),
        ms @ 1_000..100_000 => format!("{} s", marked(format!("{}.{}", ms / 1_000, ms % 1_000 / 100))),
        ms => format!("{} s", ms / 1_000),
    }
}

/// Returns a note's lines and font, for a space that is `width` px wide.
fn note_lines(note: &Note, width: f64, time: f64) -> (Vec<String>, Font) {
    let font = if note.tone.is_some() { Font::SmallBold } else { Font::Small };
    let text = note_text(note, time);
    (if note.has_two_lines { font.two_lines(&text, width) } else { vec![font.fitted(&text, width)] }, font)
}

/// Draws a note in the middle of `rect`. Outside a card, it needs a halo against the lines behind it.
pub fn note(out: &mut Shapes, note: &Note, rect: Rect, has_halo: bool, time: f64) {
    let (lines, font) = note_lines(note, rect.width, time);
    let kind = match (note.tone, has_halo) {
        (Some(_), false) => "toned",
        (None, false) => "muted",
        (Some(_), true) => "toned halo",
        (None, true) => "muted halo",
    };
    out.lines(&lines, rect.middle(), font, (kind, ink(note.tone, "").1));
}

/// Writes a tally on the left of `rect`, or in its middle, in colour once it is decided. Returns the area that it covers.
pub fn tally(out: &mut Shapes, votes: &Votes, rect: Rect, is_centred: bool) -> Rect {
    let tone = votes.outcome().map(|is_won| if is_won { Tone::Good } else { Tone::Bad });
    // A lesson takes away a label whose terms it hasn't introduced yet.
    let numbers = t!("{yes} of {voters}", yes = votes.yes, voters = votes.voters);
    let text = if votes.label.is_empty() { numbers } else { votes.label.clone() };
    let font = if tone.is_some() { Font::SmallBold } else { Font::Small };
    let width = (font.width(&text) + 1.0).min(rect.width + GAP);
    let used =
        if is_centred { Rect::around(rect.middle(), width, rect.height) } else { Rect { width, ..rect } };
    note(out, &Note { tone, ..Note::new(text) }, used, is_centred, 0.0);
    used
}

/// Draws tags in lines, as many as fit in `rect`. Returns their outlines.
pub fn flow_tags(
    out: &mut Shapes,
    tags: &[Note],
    rect: Rect,
    is_centred: bool,
    cx: CardContext,
) -> Vec<Rect> {
    const HEIGHT: f64 = TAG_LINE - HAIR;
    let time = cx.time;
    let mut lines: Vec<Vec<(String, f64, &Note)>> = Vec::new();
    let length = |line: &[(String, f64, &Note)]| {
        line.iter().map(|(_, width, _)| width + PART_GAP).sum::<f64>() - PART_GAP
    };
    let has_room = |lines: usize| (lines + 1) as f64 * TAG_LINE <= rect.height + HAIR + cells::ROUNDING;
    for tag in tags {
        let mut texts = Font::Small.two_lines(&note_text(tag, time), rect.width);
        if !has_room(lines.len() + 1) {
            texts = vec![Font::Small.fitted(&note_text(tag, time), rect.width)];
        }
        for text in texts {
            let width = (Font::Small.width(&text) + 2.0 * SPACER).min(rect.width + GAP);
            let can_wrap = has_room(lines.len());
            match lines.last_mut().filter(|line| length(line) + PART_GAP + width <= rect.width + GAP) {
                Some(line) => line.push((text, width, tag)),
                None if can_wrap => lines.push(vec![(text, width, tag)]),
                None => {}
            }
        }
    }
    let mut plates = Vec::new();
    for (nth, line) in lines.iter().enumerate() {
        let mut x = if is_centred { rect.middle().x - length(line) / 2.0 } else { rect.at.x };
        for (text, width, tag) in line {
            let plate = Rect::new(x, rect.at.y + nth as f64 * TAG_LINE, *width, HEIGHT);
            out.rect(plate, SMALL_CORNER, ("soft", tone_or_grey(tag.tone)));
            out.text(text, plate.middle(), Align::Middle, Font::Small, ("", ""));
            plates.push(plate);
            x += width + PART_GAP;
        }
    }
    plates
}
