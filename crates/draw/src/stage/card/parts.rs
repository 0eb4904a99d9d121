//! Draws the parts of a card's body. The textual ones are here.

use super::size::{LOCK_SCALE, LOCK_WIDTH, PART_GAP, ROW, TAG_LINE};
use super::{CardContext, CardDrawing, Tally, cells, log, meters};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SMALL_CORNER, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, Style, ink, tone_or_grey};
use crate::stage::primitives::text::{CONDENSED, Font, is_whole};
use netsplit_sim::{Note, Part, Row, STOPWATCH};
use netsplit_text::{marked, t, tn};

/// The least room for the name of a row, in px, so that the cells of short rows line up.
const NAME_WIDTH: f64 = 40.0;
/// The distance between the pieces of a row, and around the text of a tag.
const SPACER: f64 = 5.0;
/// The share of a row that its name keeps, however long the value is.
const NAME_SHARE: f64 = 1.0 / 3.0;
/// The most that a value in large type takes of its card's width.
const LARGE_SHARE: f64 = 0.6;
const DIVIDER_HEIGHT: f64 = 20.0;
/// The width of the tag that counts those which don't fit.
const COUNT_TAG: f64 = 24.0;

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
        Part::Value(value, tone, _) => {
            flash(out, rect, matches!(earlier, Some(Part::Value(then, ..)) if then != value));
            draw_value(out, value, ink(*tone, ""), rect);
        }
        Part::Note(words) => note(out, words, rect.widened(GAP), false, cx.time),
        Part::Divider(name, _) if name.is_empty() => {}
        Part::Divider(name, _) => {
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
        Part::Tally(votes) => {
            let tally = Tally::new(votes, rect.width + GAP);
            tally.draw(out, Point::new(rect.at.x, rect.middle().y), cx.peers, false);
            card.tally = Some(Rect { width: tally.width, ..rect }.moved(card.body.at));
        }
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
    out.rect(rect.widened(GAP), SMALL_CORNER, (Kind::Ornament("flash"), if is_on { "on" } else { "" }));
}

/// Draws a value in the largest type that fits, or else in two lines. Of a list, such as `x = 5, y = 2`, it draws as many
/// items as fit and counts the rest.
fn draw_value(out: &mut Shapes, value: &str, style: Style, rect: Rect) {
    let room = rect.width + PADDING;
    if Font::Bold.width(value) <= room {
        let font =
            if Font::Large.width(value) <= rect.width * LARGE_SHARE { Font::Large } else { Font::Bold };
        out.text(value, rect.middle(), Align::Middle, font, style);
        return;
    }
    let font = Font::SmallBold;
    // A key stays on the line of its value.
    let value = value.replace(" = ", "\u{a0}=\u{a0}");
    let items: Vec<&str> = value.split(", ").collect();
    let mut lines = Vec::new();
    for shown in (1..=items.len()).rev() {
        let rest = if shown < items.len() {
            t!("+{count} more", count = items.len() - shown)
        } else {
            String::new()
        };
        let text = format!("{} {rest}", items[..shown].join(", "));
        let text = text.trim_end();
        lines = if rect.height > ROW {
            font.two_condensed_lines(text, room)
        } else {
            vec![font.fitted(text, room / CONDENSED)]
        };
        if is_whole(&lines, text) {
            break;
        }
    }
    out.lines_within(&lines, room, rect.middle(), font, style);
}

fn row(out: &mut Shapes, row: &Row, rect: Rect, has_changed: bool) {
    let y = rect.middle().y;
    let mut left = rect.at.x;
    let mut right = rect.right();
    if row.is_large || row.is_locked {
        out.rect(rect.widened(HAIR), SMALL_CORNER + HAIR, (Kind::RowPlate { is_locked: row.is_locked }, ""));
        left += SPACER;
        right -= SPACER;
    }
    flash(out, rect, has_changed);
    if row.is_locked {
        out.icon(
            icons::LOCK,
            Point::new(left + LOCK_WIDTH / 2.0, y),
            LOCK_SCALE,
            (Kind::Padlock, "tone-bad"),
        );
        left += LOCK_WIDTH + SPACER;
    }
    if !row.suffix.is_empty() {
        right -= out.text_within(
            &row.suffix,
            rect.width / 2.0,
            Point::new(right, y),
            Align::End,
            Font::Small,
            ("muted", ""),
        ) + SPACER;
    }
    let (name_font, value_font) =
        if row.is_large { (Font::Body, Font::Large) } else { (Font::Small, Font::Bold) };
    // The value matters more than its name, but the name keeps a third of the row, unless that shows no word.
    let share = (right - left) * NAME_SHARE;
    let name_width = name_font.width(&row.name);
    let value_width = value_font.width(&row.value);
    let kept = if share < NAME_WIDTH / 2.0 { 0.0 } else { (name_width * CONDENSED).min(share) };
    let room = right - left - SPACER;
    // If they don't both fit, they are condensed alike.
    let stretch = (room / (name_width + value_width).max(1.0)).max(CONDENSED);
    let value_room = (value_width * stretch).min(room - kept);
    right -= out.text_within(
        &row.value,
        value_room,
        Point::new(right, y),
        Align::End,
        value_font,
        ink(row.tone, ""),
    ) + SPACER;
    // A large value can stand alone, which looks better than the stump of a name.
    let is_squeezed = row.is_large && name_width * CONDENSED > right - left + cells::ROUNDING;
    // So can a single cell, which would otherwise be cut short.
    let least = name_width + SPACER + cells::line_width(&row.cells) * CONDENSED + GAP;
    let hides_cell = row.cells.len() == 1 && row.value.is_empty() && least > right - left;
    let name = if is_squeezed || hides_cell { "" } else { row.name.as_str() };
    let style = if row.is_large || !row.cells.is_empty() { "" } else { "muted" };
    // A padlock or a single cell can stand in for the name.
    if !(name.is_empty() && (row.is_locked || row.cells.len() == 1)) {
        left += out
            .text_within(name, right - left, Point::new(left, y), Align::Start, name_font, (style, ""))
            .max(NAME_WIDTH)
            + SPACER;
    }
    let height = rect.height.min(cells::CELL_HEIGHT);
    row_cells(out, row, Rect::new(left, y - height / 2.0, right - left, height));
}

/// Draws the cells between a row's name and its value. Beside a total, some of its terms would be taken for all, so
/// they are only counted unless they all fit.
fn row_cells(out: &mut Shapes, row: &Row, rect: Rect) {
    let count = row.cells.len() as u64;
    let can_show_some = row.value.is_empty() && rect.width >= 2.0 * cells::CELL_HEIGHT;
    if count < 2 || can_show_some || cells::line_width(&row.cells) <= rect.width + cells::ROUNDING {
        return cells::flow(out, &row.cells, rect);
    }
    let items = tn!(count, "{n} item", "{n} items");
    let text = if Font::Small.width(&items) * CONDENSED <= rect.width { items } else { format!("{count}×") };
    let at = Point::new(rect.at.x, rect.middle().y);
    out.text_within(&text, rect.width + SPACER, at, Align::Start, Font::Small, ("muted", ""));
}

/// Returns a note's text at `time`, with its stopwatch filled in.
pub fn note_text(note: &Note, time: f64) -> String {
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

/// Draws a note in the middle of `rect`. Outside a card, it needs a halo against the lines behind it.
pub fn note(out: &mut Shapes, note: &Note, rect: Rect, has_halo: bool, time: f64) {
    let font = if note.tone.is_some() { Font::SmallBold } else { Font::Small };
    let text = note_text(note, time);
    let lines = if note.has_two_lines { font.two_condensed_lines(&text, rect.width) } else { vec![text] };
    let kind = match (note.tone, has_halo) {
        (Some(_), false) => "toned",
        (None, false) => "muted",
        (Some(_), true) => "toned halo",
        (None, true) => "muted halo",
    };
    out.lines_within(&lines, rect.width, rect.middle(), font, (kind, ink(note.tone, "").1));
}

/// Draws tags in lines, as many as fit in `rect`, and counts the rest. Returns their outlines.
pub fn flow_tags(
    out: &mut Shapes,
    tags: &[Note],
    rect: Rect,
    is_centred: bool,
    cx: CardContext,
) -> Vec<Rect> {
    const HEIGHT: f64 = TAG_LINE - HAIR;
    let time = cx.time;
    let plain = Note::default();
    let mut lines: Vec<Vec<(String, f64, &Note)>> = Vec::new();
    let length = |line: &[(String, f64, &Note)]| {
        line.iter().map(|(_, width, _)| width + PART_GAP).sum::<f64>() - PART_GAP
    };
    let has_room = |lines: usize| (lines + 1) as f64 * TAG_LINE <= rect.height + HAIR + cells::ROUNDING;
    let mut hidden = 0;
    for tag in tags {
        let text = note_text(tag, time);
        let texts = if has_room(lines.len() + 1) {
            Font::Small.two_condensed_lines(&text, rect.width)
        } else {
            vec![text]
        };
        for text in texts {
            let width = (Font::Small.width(&text) + 2.0 * SPACER).min(rect.width + GAP);
            let can_wrap = has_room(lines.len());
            match lines.last_mut().filter(|line| length(line) + PART_GAP + width <= rect.width + GAP) {
                Some(line) => line.push((text, width, tag)),
                None if can_wrap => lines.push(vec![(text, width, tag)]),
                None => hidden += 1,
            }
        }
    }
    if let Some(line) = lines.last_mut().filter(|_| hidden > 0) {
        let room = rect.width + GAP - PART_GAP - COUNT_TAG;
        while line.len() > 1 && length(line) > room {
            line.pop();
            hidden += 1;
        }
        line[0].1 = line[0].1.min(room);
        line.push((format!("+{hidden}"), COUNT_TAG, &plain));
    }
    let mut plates = Vec::new();
    for (nth, line) in lines.iter().enumerate() {
        let mut x = if is_centred { rect.middle().x - length(line) / 2.0 } else { rect.at.x };
        for (text, width, tag) in line {
            let plate = Rect::new(x, rect.at.y + nth as f64 * TAG_LINE, *width, HEIGHT);
            out.rect(plate, SMALL_CORNER, (Kind::Tag, tone_or_grey(tag.tone)));
            out.text_within(text, width - GAP, plate.middle(), Align::Middle, Font::Small, ("", ""));
            plates.push(plate);
            x += width + PART_GAP;
        }
    }
    plates
}
