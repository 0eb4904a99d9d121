//! A node in outline: a disc with its role, its name, and its term, one value or a log of letters.

use super::{CardContext, CardDrawing, TimeoutRing, cell, edge_style, log, name_style, status, status_piece};
use crate::stage::layout::Spot;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR};
use crate::stage::primitives::shape::{Align, Shapes};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Card, Cell, CellState, Health, Part, Row};

const DIAMETER: f64 = 76.0;
/// The radius of the timeout's ring.
const RING: f64 = DIAMETER / 2.0 + GAP;
/// The radius of the plate behind a badge, which sits on the rim and so leaves the lines to the words.
const BADGE_RADIUS: f64 = 10.0;
/// The distance from the name to the lines above and below it.
const LINE: f64 = 17.0;
/// The width of the disc at those lines.
const LINE_WIDTH: f64 = 62.0;
/// The width and the height of a log's cell, and the most cells that fit.
const LETTER_WIDTH: f64 = 17.0;
const LETTER_HEIGHT: f64 = 19.0;
const LETTERS_MAX: usize = 4;
/// The share of a turn that a ring leaves free on each side of a badge.
const BADGE_OPENING: f64 = 0.05;

pub fn spot(middle: Point) -> Spot {
    let body = Rect::around(middle, DIAMETER, DIAMETER);
    Spot { room: body.inflated(GAP + HAIR), body, core: Rect::around(middle, 0.0, 0.0), is_shown: true }
}

pub fn draw(out: &mut CardDrawing, card: &Card, cx: CardContext) {
    let middle = out.outline().middle();
    let line = Point::new(0.0, LINE);
    out.corner = DIAMETER / 2.0;
    out.fill(name_style(card, cx), edge_style(card, cx));
    let rim = middle - Point::new(0.0, DIAMETER / 2.0 - HAIR);
    out.place_timeout(card, middle, RING);
    if out.badge(card, rim, cx) {
        out.timeout = out.timeout.map(|ring| TimeoutRing { opening: BADGE_OPENING, ..ring });
        out.ground.circle(rim, BADGE_RADIUS, ("body", ""));
        out.ground.circle(rim, BADGE_RADIUS, edge_style(card, cx));
    }
    let (role, term) = card.status.split_once(" · ").unwrap_or((&card.status, ""));
    let subject = &card.parts[card.subject()];
    // A log in the footer has one letter per cell, and takes the last line.
    let letters = if let Some(Part::Log(log)) = &card.footer { Some(&log.cells) } else { None };
    // A role alone goes below the name. An empty value keeps its line, so the role stays put when it is filled.
    let is_role_alone = term.is_empty() && subject.is_empty() && letters.is_none();
    let (name, font) =
        name_lines(&card.title, is_role_alone || role.is_empty() || !cx.is_titled_by_name(card), cx);
    // A second line takes the place of the role.
    let is_long = name.len() > 1;
    let middle = middle - Point::new(0.0, if is_role_alone && !is_long { GAP } else { 0.0 });
    out.contents.lines_within(
        &name,
        DIAMETER - HAIR,
        middle + line * if is_long { -0.5 } else { 0.0 },
        font,
        ("", ""),
    );

    let status = status(card, cx);
    let is_note_moot = cx.health == Health::Crashed && matches!(subject, [Part::Note(_)]);
    let below = match summary(subject).filter(|_| term.is_empty() && !is_note_moot) {
        Some(value) if !value.is_empty() => value,
        _ if is_role_alone || !term.is_empty() || status != card.status => {
            status_piece(&status, LINE_WIDTH).to_owned()
        }
        _ => String::new(),
    };
    let style = (if card.hue.is_some() { "" } else { "toned" }, "");
    let has_room = !is_role_alone && !is_long && Font::Small.width(role) <= LINE_WIDTH - GAP;
    if has_room && role != below && cx.health != Health::Crashed {
        out.contents.text(role, middle - line, Align::Middle, Font::Small, style);
    }
    let font = if Font::SmallBold.width(&below) <= LINE_WIDTH { Font::SmallBold } else { Font::Small };
    out.contents.text_within(&below, LINE_WIDTH, middle + line, Align::Middle, font, style);
    if let Some(cells) = letters {
        draw_letters(&mut out.contents, cells, middle + line + Point::new(0.0, HAIR), cx.name);
    }
}

/// Draws a log as a row around `middle`. An ellipsis stands for the oldest cells if there are too many.
fn draw_letters(out: &mut Shapes, cells: &[Cell], middle: Point, name: &str) {
    let shown = &cells[cells.len().saturating_sub(LETTERS_MAX)..];
    let mut at = middle - Point::new(LETTER_WIDTH * (shown.len() as f64 - 1.0) / 2.0, 0.0);
    for (nth, one) in shown.iter().enumerate() {
        let is_ellipsis = nth == 0 && shown.len() < cells.len();
        let mut shapes = Shapes::default();
        cell(&mut shapes, one, Rect::around(at, LETTER_WIDTH - 1.0, LETTER_HEIGHT), false);
        shapes.text(if is_ellipsis { "…" } else { &one.text }, at, Align::Middle, Font::SmallBold, ("", ""));
        out.group(log::attributes(one, one.index.unwrap_or_default(), name), shapes);
        at.x += LETTER_WIDTH;
    }
}

/// Returns a name in the largest font that fits, or else in two lines, or else condensed.
fn name_lines(title: &str, can_wrap: bool, cx: CardContext) -> (Vec<String>, Font) {
    let fonts = [(Font::Name, GAP), (Font::SmallBold, HAIR), (Font::Small, HAIR)];
    if let Some((font, _)) = fonts.into_iter().find(|(font, margin)| font.width(title) <= DIAMETER - margin) {
        return (vec![title.to_owned()], font);
    }
    let font = Font::SmallBold;
    let lines = font.two_lines(title, LINE_WIDTH);
    let is_wrapped = can_wrap && lines.get(1).is_some_and(|second| !second.ends_with('…'));
    (if is_wrapped { lines } else { vec![cx.condensed_name(title, font, DIAMETER - HAIR)] }, font)
}

/// Returns one line about a card's subject, or nothing if so few words would mislead.
fn summary(subject: &[Part]) -> Option<String> {
    let mut main_facts =
        subject.iter().filter(|part| matches!(part, Part::Row(row) if row.is_large && !row.value.is_empty()));
    match (subject, main_facts.next(), main_facts.next()) {
        ([part], ..) | (_, Some(part), None) => fact(part, true),
        _ => listed(&mut subject.iter().filter(|part| !part.is_blank()).map(|part| fact(part, false))),
    }
}

fn fits(text: &str) -> bool {
    Font::Small.width(text) <= LINE_WIDTH
}

/// Joins as many whole items as fit. An ellipsis keeps the reader from taking some of them for all.
fn listed(items: &mut dyn Iterator<Item = Option<String>>) -> Option<String> {
    let mut line = items.next()??;
    let mut shortened = None;
    for item in items {
        let unfinished = format!("{line}…");
        if fits(&unfinished) {
            shortened = Some(unfinished);
        }
        match item.map(|item| format!("{line}, {item}")) {
            Some(longer) if fits(&longer) => line = longer,
            _ => return shortened,
        }
    }
    Some(line)
}

/// Lists the cells that a node really has. A note can reverse what its cell says, and has no room here.
fn held(cells: &[Cell]) -> Option<String> {
    let solid = || cells.iter().filter(|cell| cell.state == CellState::Solid);
    if solid().any(|cell| cell.note.is_some()) {
        return None;
    }
    // In `A–E: B=2`, the name of what is held matters more than its contents.
    listed(&mut solid().map(|cell| cell.text.split(": ").next().map(str::to_owned)))
}

fn fact(part: &Part, is_alone: bool) -> Option<String> {
    match part {
        Part::Value(value, ..) => Some(value.clone()),
        Part::Row(row) => row_fact(row, is_alone),
        Part::Log(log) => {
            // The line above a cell can say that it is another node's.
            let last = log.cells.last().filter(|cell| cell.above.is_empty())?;
            match last.state {
                CellState::Solid => Some(last.text.clone()),
                CellState::Pending => Some(format!("({})", last.text)),
                CellState::Lost | CellState::Missing => None,
            }
        }
        Part::Cells { cells, .. } => held(cells),
        Part::Document { stretches, .. } => {
            let kept = stretches.iter().filter(|cell| cell.state != CellState::Lost);
            Some(kept.map(|cell| cell.text.as_str()).collect())
        }
        Part::Note(note) if note.since.or(note.until).is_none() && fits(&note.text) => {
            Some(note.text.clone())
        }
        _ => None,
    }
}

/// Data can do without the row's name. A verdict can't: `suspected` would seem to describe the node itself.
fn row_fact(row: &Row, is_alone: bool) -> Option<String> {
    let value = if row.value.is_empty() { held(&row.cells)? } else { row.value.clone() };
    let named = if row.name.is_empty() { value.clone() } else { format!("{} {value}", row.name) };
    if fits(&named) {
        return Some(named);
    }
    // A long name, such as `recorded in banks`, limits what its number means.
    let is_number = row.tone.is_none() && fits(&row.name) && value.bytes().any(|byte| byte.is_ascii_digit());
    (is_alone && (row.is_large || row.value.is_empty() || is_number)).then_some(value)
}
