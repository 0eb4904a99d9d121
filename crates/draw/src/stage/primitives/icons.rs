//! The symbols on cards, as paths around the origin that fit within 16 × 16 px.

use super::geometry::{Point, Rect};
use netsplit_sim::Icon;

pub const CROSS: &str = "M-5 -5L5 5M5 -5L-5 5";
pub const PAUSE: &str = "M-3 -5.5V5.5M3 -5.5V5.5";
pub const STALLED_DISK: &str =
    "M-6 -4a6 2.5 0 0 1 12 0a6 2.5 0 0 1 -12 0V4a6 2.5 0 0 0 12 0V-4M-7.5 7.5L7.5 -7.5";
pub const MASK: &str = "M-8 -4Q0 -7.5 8 -4Q8 5.5 3.3 4Q0 1.3 -3.3 4Q-8 5.5 -8 -4ZM-5 -1h2.5M2.5 -1H5";
pub const HOURGLASS: &str = "M-3.5 -4.5H3.5L-3.5 4.5H3.5Z";
pub const LOCK: &str = "M-5 -1H5V6.5H-5ZM-3 -1V-3.5a3 3 0 0 1 6 0V-1";
pub const TICK: &str = "M-5.5 0.5L-2 4L5.5 -4";
/// A head and shoulders, 34 px high.
pub const PERSON: &str = "M-8.5 -8.5a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0M-15 17a15 14 0 0 1 30 0Z";
/// The bounds of that head and of those shoulders.
pub const PERSON_PARTS: [Rect; 2] = [
    Rect { at: Point::new(-8.5, -17.0), width: 17.0, height: 17.0 },
    Rect { at: Point::new(-15.0, 3.0), width: 30.0, height: 14.0 },
];

/// Returns an icon's path, and whether it is filled rather than stroked.
pub fn outline(icon: Icon) -> Option<(&'static str, bool)> {
    let stroked = match icon {
        Icon::None => return None,
        Icon::Crown => return Some(("M-7.5 -5l3.8 4L0 -7l3.7 6l3.8 -4L6 6H-6z", true)),
        Icon::Star => return Some(("M0 -7.5L2.3 -2.3L7.5 0L2.3 2.3L0 7.5L-2.3 2.3L-7.5 0L-2.3 -2.3Z", true)),
        Icon::Server => "M-6 -6H6V-1H-6ZM-6 1.5H6V6.5H-6ZM-3.5 -3.5h.5M-3.5 4h.5",
        Icon::Database => "M-5.5 -4a5.5 2.5 0 1 0 11 0a5.5 2.5 0 1 0 -11 0V4a5.5 2.5 0 0 0 11 0V-4",
        Icon::Person => "M-3.3 -3.5a3.3 3.3 0 1 0 6.6 0a3.3 3.3 0 1 0 -6.6 0M-6 7a6 5.5 0 0 1 12 0Z",
        Icon::Laptop => "M-5.5 -5H5.5V2.5H-5.5ZM-7.5 5.5H7.5",
        Icon::Phone => "M-4 -7H4V7H-4ZM-.5 4.5h1",
        Icon::Cross => CROSS,
        Icon::Hand => "M-4.5 1V-4.5M-1.7 0V-6.5M1.1 0V-6.5M3.9 1V-4.5M-4.5 1q0 6 4.2 6t4.2 -5l2.8 -3",
        Icon::Tick => TICK,
        Icon::Bank => "M-6.5 -2.5L0 -6.5L6.5 -2.5ZM-4.5 0V4M0 0V4M4.5 0V4M-6.5 6.5H6.5",
        Icon::Gear => {
            "M-4.3 0a4.3 4.3 0 1 0 8.6 0a4.3 4.3 0 1 0 -8.6 0M0 0h.1M0 -7V-4.5M0 7V4.5M-7 0H-4.5\
             M7 0H4.5M-5 -5l1.8 1.8M5 5l-1.8 -1.8M5 -5l-1.8 1.8M-5 5l1.8 -1.8"
        }
        Icon::Pickaxe => "M-6 6.5L3.5 -3.5M-4 -6Q5.5 -7.5 6.5 3.5",
        Icon::Fork => "M-7 0H7M-2 0Q0 -5.5 7 -5.5M-2 0Q0 5.5 7 5.5",
        Icon::Document => "M-5 -7H2L5 -4V7H-5ZM-2 0H2M-2 3.5H2",
        Icon::Clock => "M-6.5 0a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0M0 -3.5V0L2.5 2",
        Icon::Eye => "M-7.5 0Q0 -9 7.5 0Q0 9 -7.5 0ZM-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0 -3 0",
        Icon::Flag => "M-5 7V-6.5H6L3 -3L6 .5H-5",
    };
    Some((stroked, false))
}
