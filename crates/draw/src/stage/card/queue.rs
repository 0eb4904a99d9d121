//! The lane in which requests wait in front of a card.

use super::parts::duration;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR};
use crate::stage::primitives::shape::{Align, Shapes};
use crate::stage::primitives::text::Font;
use netsplit_sim::Queue;
use netsplit_text::t;

/// The distance between two requests, in px.
const STEP: f64 = 14.0;
const BARS: u8 = 4;
/// The length from which a queue says how long it is.
const LONG: usize = 3;
const RADIUS: f64 = 6.5;
/// The distance from the middle of the lane to its sides, and to the words beyond them.
const SIDE: f64 = 11.0;
const WORDS: f64 = 20.0;
/// The share of the longest acceptable wait after which a request is amber.
const LATE: f64 = 0.5;

/// Draws the queue in `room`, with the oldest request next to the card. A low queue has no room for words.
pub fn draw(out: &mut Shapes, queue: &Queue, room: Rect, is_low: bool, time: f64) {
    let mut lane = Shapes::default();
    let y = room.middle().y;
    let count = queue.arrivals.len();
    lane.rect(Rect::around(room.middle(), room.width, 2.0 * SIDE), HAIR, (Kind::Queue, ""));
    // With the bars between its first places, even an empty lane looks like a textbook's queue.
    for nth in 1..=BARS {
        let x = room.right() - HAIR - STEP * f64::from(nth);
        if x > room.at.x + GAP {
            lane.line(Point::new(x, y - SIDE), Point::new(x, y + SIDE), (Kind::Queue, ""));
        }
    }
    let lateness = |arrival: u64| (time - arrival as f64) / queue.too_long.max(1) as f64;
    let is_overdue = |arrival| lateness(arrival) >= 1.0;
    let tone = |arrival| match lateness(arrival) {
        1.0.. => "tone-bad",
        LATE.. => "tone-wait",
        _ => "tone-follow",
    };
    // A long queue closes up, so that it still shows its whole range of waiting times.
    let shown = count.min((room.width / GAP) as usize);
    let step = ((room.width - STEP - HAIR) / shown.saturating_sub(1).max(1) as f64).min(STEP);
    for nth in (0..shown).rev() {
        let at = Point::new(room.right() - STEP / 2.0 - HAIR - step * nth as f64, y);
        lane.circle(at, RADIUS, (Kind::QueuedRequest, tone(queue.arrivals[nth * count / shown])));
    }
    if let Some(oldest) = queue.arrivals.first().filter(|_| count >= LONG && !is_low) {
        let waiting = t!("{count} waiting", count);
        let time = duration(time - *oldest as f64);
        let long = t!("{waiting}, oldest {time}", waiting, time);
        let text = if Font::SmallBold.width(&long) <= room.width - GAP { long } else { waiting };
        let style = if is_overdue(*oldest) { ("toned", "tone-bad") } else { ("muted", "") };
        lane.text(&text, Point::new(room.right() - GAP, y - WORDS), Align::End, Font::SmallBold, style);
    }
    let late = queue.arrivals.iter().filter(|arrival| is_overdue(**arrival)).count();
    let stretch = step * (late * shown / count.max(1)) as f64;
    if !is_low && stretch >= Font::SmallBold.width(t!("overdue")) {
        let at = Point::new(room.right() - GAP - stretch / 2.0, y + WORDS);
        lane.text(t!("overdue"), at, Align::Middle, Font::SmallBold, ("toned", "tone-bad"));
    }
    out.group(Vec::new(), lane);
}
