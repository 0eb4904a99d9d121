//! A node in outline: a disc with its role, its name, and its term or one value.

use super::{CardContext, CardDrawing, edge_style, name_style, status, status_piece};
use crate::numbers::px;
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::Spot;
use crate::stage::measures::{GAP, HAIR};
use crate::stage::shape::Align;
use crate::stage::text::Font;
use netsplit_sim::{Card, Cell, Part};

const DIAMETER: f64 = 76.0;
/// The radius of the timeout's ring.
const RING: f64 = DIAMETER / 2.0 + GAP;
/// The distance from the name to the lines above and below it.
const LINE: f64 = 17.0;
/// The width of the disc at those lines.
const LINE_WIDTH: f64 = 62.0;
/// Lines end at a rectangle. One that is this much smaller than the disc is close to its edge in every direction.
const PORT_INSET: f64 = 6.0;
/// An arc that ends where it starts isn't drawn, so a full ring stops short.
const TURN_MAX: f64 = 0.995;

pub fn spot(middle: Point) -> Spot {
    let body = Rect::around(middle, DIAMETER, DIAMETER);
    Spot { room: body.inflated(GAP + HAIR), body, port: body.inflated(-PORT_INSET), is_shown: true }
}

pub fn draw(out: &mut CardDrawing, card: &Card, cx: CardContext) {
    let middle = out.outline().middle();
    let line = Point::new(0.0, LINE);
    out.corner = DIAMETER / 2.0;
    out.fill(name_style(card, cx), edge_style(card, cx));
    let has_badge = out.badge(card, middle - line - Point::new(0.0, GAP), cx);
    let (name, font) = name_lines(&card.title);
    // A second line takes the place of the role, or of the value if there is a badge.
    let is_long = name.len() > 1;
    let shift = (name.len() - 1) as f64 * if has_badge { 0.5 } else { -0.5 };
    out.contents.lines(&name, middle + line * shift, font, ("", ""));
    if is_long && has_badge {
        return;
    }

    let style = (if card.hue.is_some() { "" } else { "toned" }, "");
    let (role, term) = card.status.split_once(" · ").unwrap_or((&card.status, ""));
    let shows_role = !has_badge && !is_long && Font::Small.width(role) <= LINE_WIDTH - GAP;
    if shows_role {
        out.contents.text(role, (middle - line, Align::Middle), Font::Small, style);
    }
    let status = status(card, cx);
    let value = card.parts[card.subject()].first().and_then(value).filter(|_| term.is_empty());
    let below = match value {
        Some(value) if !value.is_empty() => value,
        _ if has_badge || !term.is_empty() => status_piece(&status, LINE_WIDTH).to_owned(),
        _ => String::new(),
    };
    if !shows_role || below != role {
        let font = if Font::SmallBold.width(&below) <= LINE_WIDTH { Font::SmallBold } else { Font::Small };
        out.contents.text(&font.fitted(&below, LINE_WIDTH), (middle + line, Align::Middle), font, style);
    }
}

/// Returns a name in the largest font that fits, or else in two lines, or else shortened.
fn name_lines(title: &str) -> (Vec<String>, Font) {
    let fonts = [(Font::Name, GAP), (Font::SmallBold, HAIR), (Font::Small, HAIR)];
    if let Some((font, _)) = fonts.into_iter().find(|(font, margin)| font.width(title) <= DIAMETER - margin) {
        return (vec![title.to_owned()], font);
    }
    let font = Font::SmallBold;
    let lines = font.two_lines(title, LINE_WIDTH);
    (if lines.len() > 1 { lines } else { vec![fitted_name(title, font)] }, font)
}

/// Shortens a name but keeps its number, which tells the nodes apart.
fn fitted_name(title: &str, font: Font) -> String {
    let end = title.rfind(' ').filter(|space| title.len() - space <= 3).unwrap_or(title.len());
    let (words, number) = title.split_at(end);
    format!("{}{number}", font.fitted(words, DIAMETER - HAIR - font.width(number)))
}

/// Returns the one value that best stands for a part.
fn value(part: &Part) -> Option<String> {
    let text = |cell: &Cell| cell.text.clone();
    let if_it_fits = |text: String| (Font::SmallBold.width(&text) <= LINE_WIDTH).then_some(text);
    match part {
        Part::Value(value, _) => Some(value.clone()),
        Part::Row(row) if row.value.is_empty() => row.cells.first().map(text),
        Part::Row(row) => if_it_fits(format!("{} {}", row.name, row.value)).or(Some(row.value.clone())),
        Part::Log(log) => log.cells.last().map(text),
        Part::Cells { cells, .. } | Part::Document { stretches: cells, .. } => cells.first().map(text),
        Part::Note(note) if note.since.or(note.until).is_none() => if_it_fits(note.text.clone()),
        _ => None,
    }
}

/// Returns the path of a ring around a disc, which runs clockwise from the top for the share that is `left`.
pub fn timeout_ring(middle: Point, left: f64) -> String {
    let end = middle + Point::clockwise(left.min(TURN_MAX)) * RING;
    let radius = px(RING);
    let is_long = u8::from(2.0 * left > 1.0);
    format!(
        "M{} {}A{radius} {radius} 0 {is_long} 1 {} {}",
        px(middle.x),
        px(middle.y - RING),
        px(end.x),
        px(end.y)
    )
}
