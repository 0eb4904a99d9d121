//! Draws a node as a small disc, so that many of them fit on a ring.

use super::{BADGE_SCALE, CardContext, CardDrawing};
use crate::stage::layout::Detail;
use crate::stage::primitives::geometry::Point;
use crate::stage::primitives::measures::{GAP, HAIR};
use crate::stage::primitives::shape::{Align, hue};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Card, Health};

/// The height of a disc, in px.
pub const HEIGHT: f64 = 36.0;
/// The widest disc that has round ends.
const ROUND_MAX: f64 = 54.0;
/// How far each of two lines is from the middle.
const HALF_LINE: f64 = 7.1;

pub fn draw(out: &mut CardDrawing, card: &Card, detail: Detail, cx: CardContext) {
    let outline = out.outline();
    // Round ends would touch two long lines of text.
    out.corner = outline.height / if outline.width > ROUND_MAX { 4.0 } else { 2.0 };
    let own = card.hue.filter(|_| cx.health != Health::Crashed);
    out.fill(own.map_or(("header", ""), |number| ("entry", hue(number))), ("edge", ""));
    let (name, below) = card.status.split_once(" · ").unwrap_or((&card.status, ""));
    // The smallest discs have room only for a number. That will do unless it could mean another node.
    let number = number_in(name);
    let is_shared = || cx.peers.iter().any(|peer| peer.title != name && number_in(&peer.title) == number);
    let is_small = outline.width <= ROUND_MAX;
    let room = outline.width - if is_small { HAIR } else { GAP };
    let fitted = if is_small {
        cx.fitted_name(name, Font::SmallBold, room)
    } else {
        cx.condensed_name(name, Font::SmallBold, room)
    };
    // In `checkout-eu-1`, the number alone would say nothing.
    let is_numbered = name.strip_suffix(number).is_some_and(|stem| stem.len() <= 1 || stem.ends_with(' '));
    let is_number_enough =
        is_small && fitted != name && is_numbered && number.parse::<u16>().is_ok() && !is_shared();
    let name =
        if is_number_enough && Font::SmallBold.width(number) <= room { number } else { fitted.as_str() };
    if detail < Detail::Speck {
        let has_two_lines =
            !below.is_empty() && detail < Detail::Dot && Font::Small.width(below) <= outline.width;
        let shift = Point::new(0.0, if has_two_lines { HALF_LINE } else { 0.0 });
        out.contents.text_within(
            name,
            room,
            outline.middle() - shift,
            Align::Middle,
            Font::SmallBold,
            ("", ""),
        );
        if has_two_lines {
            out.contents.text(below, outline.middle() + shift, Align::Middle, Font::Small, ("faint", ""));
        }
    }
    if cx.health != Health::Up || cx.is_unserved {
        out.icon(card, Point::new(outline.width - HAIR, 1.0), BADGE_SCALE, cx);
    }
}

fn number_in(name: &str) -> &str {
    name.trim_start_matches(|letter: char| !letter.is_ascii_digit())
}
