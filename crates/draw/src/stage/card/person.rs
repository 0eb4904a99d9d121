//! Clients, drawn as people with a speech bubble.

use super::line_size::{SMALL_FIGURE, SMALL_MIDDLE, SMALL_SCALE, name_font};
use super::size::{BUBBLE, FIGURE_MIDDLE, PERSON_HEIGHT, is_low_person, shown_parts};
use super::{CardContext, CardDrawing, ICON_SCALE, bubble, clock_room};
use crate::stage::layout::Detail;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, hue};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Bubble, Card, CardForm, Health};

/// Where the right one of the two others in a crowd stands, and their scale.
const COMPANION: Point = Point::new(14.0, -3.0);
const COMPANION_SCALE: f64 = 0.82;
/// Where the sign of a crash or a fault is, from the middle of the figure.
const SIGN: Point = Point::new(19.0, -9.0);
/// Where the hourglass of a small figure is.
const SMALL_SIGN: Point = Point::new(9.0, -7.0);
/// The radius of a timeout's ring, which is opposite that sign.
const RING: f64 = 6.0;

/// Draws a person. `room` is all the room that the card has, relative to its body.
pub fn draw(out: &mut CardDrawing, card: &Card, room: Rect, detail: Detail, cx: CardContext) {
    let outline = out.outline();
    let clock = clock_room::below_person(card.clock_entries, room.width, detail);
    out.clock = Rect::new(room.at.x, outline.height, room.width, clock).widened(GAP);
    let is_low = is_low_person(outline, detail);
    if is_low {
        draw_small(out, card, Rect::new(outline.width, 0.0, room.width - outline.width, outline.height), cx);
    } else {
        draw_large(out, card, cx);
    }
    let below = Rect::new(room.at.x, outline.height + clock + HAIR, room.width, 0.0);
    out.parts(card, shown_parts(card, detail), below.widened(-GAP), detail, cx);
    out.footer(card, room, detail, cx);
    if let Some(words) = spoken(card, cx).filter(|_| detail < Detail::Header && !is_low) {
        bubble::draw_above(out, words, Rect { height: BUBBLE, ..room });
    }
}

fn draw_large(out: &mut CardDrawing, card: &Card, cx: CardContext) {
    let middle = Point::new(out.outline().middle().x, FIGURE_MIDDLE);
    figure(out, card, middle, 1.0, cx);
    out.place_timeout(card, middle + Point::new(-SIGN.x, SIGN.y), RING);
    if cx.health != Health::Up || cx.fault.is_some() || cx.is_unserved {
        out.icon(card, middle + SIGN, ICON_SCALE, cx);
    }
    let name = Point::new(middle.x, PERSON_HEIGHT - PADDING);
    out.contents.text(&card.title, name, Align::Middle, Font::Bold, ("halo", ""));
}

/// Draws a person for a line, with the bubble in `beside`.
pub fn draw_small(out: &mut CardDrawing, card: &Card, beside: Rect, cx: CardContext) {
    let middle = Point::new(SMALL_MIDDLE, beside.middle().y);
    figure(out, card, middle, SMALL_SCALE, cx);
    if cx.health != Health::Up || cx.fault.is_some() {
        out.badge(card, middle, cx);
    } else if cx.is_unserved {
        out.icon(card, middle + SMALL_SIGN, SMALL_SCALE * ICON_SCALE, cx);
    }
    out.contents.text(
        &card.title,
        Point::new(SMALL_FIGURE, middle.y),
        Align::Start,
        name_font(card),
        ("halo", ""),
    );
    if let Some(words) = spoken(card, cx).filter(|_| !card.is_silent) {
        bubble::draw_beside(out, words, beside);
    }
}

fn figure(out: &mut CardDrawing, card: &Card, middle: Point, scale: f64, cx: CardContext) {
    out.is_person = true;
    // Unlike a server's colour, a person's doesn't stand for a role.
    if cx.is_unserved {
        out.tone = "tone-bad";
    }
    out.ground.rect(out.outline(), out.corner, ("hit", ""));
    if card.form == CardForm::Crowd {
        for side in [-COMPANION.x, COMPANION.x] {
            let at = middle + Point::new(side, COMPANION.y) * (scale * scale);
            out.ground.icon(icons::PERSON, at, COMPANION_SCALE * scale, ("person", ""));
        }
    }
    let style = card.hue.map_or(("person", ""), |number| ("person hued", hue(number)));
    out.ground.icon(icons::PERSON, middle, scale, style);
}

fn spoken<'a>(card: &'a Card, cx: CardContext) -> Option<&'a Bubble> {
    card.bubble.as_ref().filter(|words| cx.health != Health::Crashed && !words.text.is_empty())
}
