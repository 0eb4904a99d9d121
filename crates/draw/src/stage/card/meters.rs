//! The parts that show a quantity: gauges, dials and pieces.

use crate::numbers::{number, px};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, hue};
use crate::stage::primitives::text::Font;
use netsplit_sim::{ClockDial, Gauge};

/// The duration of one turn of a dial's hand, in µs.
const TURN: f64 = 1_000_000.0;
/// An error of more than this share of a turn would look like one in the other direction.
const ERROR_MAX: f64 = 0.49;
/// The length of a dial's hand, as a share of its radius.
const HAND: f64 = 0.9;
const BAR_HEIGHT: f64 = 14.0;
/// The most that a gauge's label takes of its width.
const LABEL_SHARE: f64 = 0.7;
/// A piece that is narrower than this has no room for an outline.
const PIECE_MIN: f64 = 5.0;
/// The value of [`Gauge::filled`] for a full bar.
const FULL: f64 = 1000.0;

pub fn gauge(out: &mut Shapes, gauge: &Gauge, rect: Rect, time: f64) {
    let end = Point::new(rect.right(), rect.middle().y);
    let used =
        out.text_within(&gauge.label, rect.width * LABEL_SHARE, end, Align::End, Font::Small, ("muted", ""));
    let width = rect.width - if used > 0.0 { used + GAP + HAIR } else { 0.0 };
    let share = gauge.running.map_or(f64::from(gauge.filled) / FULL, |(from, to)| {
        (time - from as f64) / to.saturating_sub(from).max(1) as f64
    });
    let bar = Rect::new(rect.at.x, rect.middle().y - BAR_HEIGHT / 2.0, width, BAR_HEIGHT);
    out.rect(bar, SMALL_CORNER, ("slot", ""));
    let style = gauge.hue.map_or(("solid", ""), |number| ("cell", hue(number)));
    out.rect(Rect { width: width * share.clamp(0.0, 1.0), ..bar }, SMALL_CORNER, style);
}

/// Returns how far a clock is ahead of the true time, in µs.
pub fn clock_error(dial: &ClockDial, time: f64) -> i64 {
    dial.reading_at(time.max(0.0) as u64) - time.max(0.0) as i64
}

/// Draws a hand that turns once a second, with an arc from the true time to the hand.
pub fn hand(out: &mut Shapes, dial: &ClockDial, middle: Point, radius: f64, time: f64) {
    let truth = time / TURN;
    let off = (clock_error(dial, time) as f64 / TURN).clamp(-ERROR_MAX, ERROR_MAX);
    let at = |turns: f64, radius: f64| middle + Point::clockwise(turns) * radius;
    let pair = |point: Point| format!("{} {}", number(point.x, 2), number(point.y, 2));
    let from = pair(at(truth, radius));
    let to = pair(at(truth + off, radius));
    let size = px(radius);
    out.path(
        format!("M{}L{from}A{size} {size} 0 0 {} {to}Z", pair(middle), u8::from(off > 0.0)),
        ("error", ""),
    );
    out.line(middle, at(truth + off, radius * HAND), ("clock-hand", ""));
}

/// Draws a slot for each piece. If there is room, a piece looks like the numbered cell in which it travels.
pub fn pieces(out: &mut Shapes, pieces: &[bool], rect: Rect) {
    let step = rect.width / pieces.len().max(1) as f64;
    let width = step - (step / PIECE_MIN).min(HAIR);
    for (number, is_there) in (1_u32..).zip(pieces) {
        let piece = Rect::new(rect.at.x + step * f64::from(number - 1), rect.at.y, width, rect.height);
        let style = match () {
            () if !is_there => (Kind::EmptySlot, ""),
            () if width < PIECE_MIN => (Kind::Piece { is_hued: false }, ""),
            () => (Kind::Piece { is_hued: true }, hue(number.into())),
        };
        out.rect(piece, (width / GAP).min(SMALL_CORNER), style);
        if *is_there && Font::SmallBold.width(&pieces.len().to_string()) < width {
            out.text(&number.to_string(), piece.middle(), Align::Middle, Font::SmallBold, ("", ""));
        }
    }
}
