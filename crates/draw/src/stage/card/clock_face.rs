//! A large clock face, with the clock's error in words underneath.

use super::meters;
use crate::stage::geometry::{Point, Rect};
use crate::stage::shape::{Align, Shapes};
use crate::stage::text::Font;
use netsplit_sim::ClockDial;
use netsplit_text::{shown, t};

/// The height of the words under the face, in px.
const WORDS: f64 = 18.0;

/// Draws the face. A stopped clock has no hand.
pub fn draw(out: &mut Shapes, dial: Option<&ClockDial>, rect: Rect, time: f64) {
    let radius = (rect.height - WORDS) / 2.0 - 1.0;
    let middle = Point::new(rect.middle().x, rect.at.y + radius + 1.0);
    out.circle(middle, radius, ("hollow", ""));
    for hour in 0..12 {
        let way = Point::clockwise(f64::from(hour) / 12.0);
        let (length, class) = if hour % 3 == 0 { (5.0, "threshold") } else { (4.0, "rule") };
        out.line(middle + way * (radius - length), middle + way * (radius - 1.0), (class, ""));
    }
    let Some(dial) = dial else { return };
    let error = meters::hand(out, dial, (middle, radius), time);
    out.circle(middle, 2.0, ("clock-hand", ""));
    let ms = (error.unsigned_abs() + 500) / 1_000;
    let amount = if ms < 1_000 { format!("{ms} ms") } else { format!("{} s", shown(ms as f64 / 1e3, 1)) };
    let words = if ms == 0 {
        t!("exact").to_owned()
    } else if error > 0 {
        t!("{amount} ahead", amount)
    } else {
        t!("{amount} behind", amount)
    };
    let at = (Point::new(middle.x, rect.bottom() - WORDS / 2.0 + 2.0), Align::Middle);
    out.text(&Font::Bold.fitted(&words, rect.width + 12.0), at, Font::Bold, ("", ""));
}
