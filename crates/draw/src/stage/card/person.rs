//! Clients, drawn as people with a speech bubble.

use super::size::{BUBBLE, PERSON, shown_parts};
use super::{CardContext, CardDrawing};
use crate::numbers::px;
use crate::stage::geometry::{Point, Rect};
use crate::stage::icons;
use crate::stage::layout::Detail;
use crate::stage::shape::{Align, hue};
use crate::stage::text::Font;
use netsplit_sim::{Bubble, Card, CardForm, Health};

/// The height of a bubble's tail, in px.
const TAIL: f64 = 7.0;

/// Draws a person. `room` is all the room that the card has, relative to its body.
pub fn draw(out: &mut CardDrawing, card: &Card, room: Rect, detail: Detail, cx: CardContext) {
    out.is_person = true;
    let outline = out.outline();
    let middle = Point::new(outline.middle().x, 18.5);
    out.ground.rect(outline, out.corner, ("hit", ""));
    if card.form == CardForm::Crowd {
        for side in [-14.0, 14.0] {
            out.ground.icon(icons::PERSON, middle + Point::new(side, -3.0), 0.82, ("person", ""));
        }
    }
    out.ground.icon(
        icons::PERSON,
        middle,
        1.0,
        card.hue.map_or(("person", ""), |number| ("person hued", hue(number))),
    );
    if cx.health != Health::Up || cx.fault.is_some() {
        out.icon(card, middle + Point::new(19.0, -11.0), 0.9, cx);
    }
    out.contents.text(
        &card.title,
        (Point::new(middle.x, PERSON.1 - 8.0), Align::Middle),
        Font::Bold,
        ("halo", ""),
    );
    let below = Rect::new(room.at.x, PERSON.1 + 2.0, room.width, 0.0);
    out.parts(card, shown_parts(card, detail), below, detail, cx);
    out.footer(card, room, detail, cx);
    if let Some(words) = card
        .bubble
        .as_ref()
        .filter(|words| detail <= Detail::Compact && cx.health != Health::Crashed && !words.text.is_empty())
    {
        bubble(out, words, Rect { height: BUBBLE, ..room });
    }
}

fn bubble(out: &mut CardDrawing, bubble: &Bubble, room: Rect) {
    let font = if bubble.is_bad { Font::SmallBold } else { Font::Small };
    let lines = font.two_lines(&bubble.text, room.width - 10.0);
    let width = (lines.iter().map(|line| font.width(line)).fold(16.0, f64::max) + 20.0).min(room.width);
    let height = font.height() * lines.len() as f64 + 8.0;
    let rect = Rect::new(room.middle().x - width / 2.0, room.bottom() - TAIL - height, width, height);
    let (kind, ink) =
        if bubble.is_bad { ("bubble bad", ("toned", "tone-bad")) } else { ("bubble", ("", "")) };
    out.contents.rect(rect, 11.5, (kind, ""));
    // The tail starts just inside the bubble, and hides that piece of its outline.
    let tail = format!("M{} {}l5 6.5l5 -6.5", px(rect.middle().x - 5.0), px(rect.bottom() - 0.7));
    out.contents.path(tail, (kind, ""));
    out.contents.lines(&lines, rect.middle(), font, ink);
    out.attachments.push(rect.moved(out.body.at));
}
