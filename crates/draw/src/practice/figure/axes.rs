//! Lanes along a time axis. Time runs to the right where there is room, and downwards on a phone.

use super::Point;

/// Room for the names of the lanes, px.
const NAMES: f64 = 44.0;

/// Where lanes and times are drawn.
pub struct Axes {
    pub is_vertical: bool,
    /// From one unit of time to the next, px.
    pub step: f64,
    /// From one lane to the next, px.
    pub pitch: f64,
    /// Room before the first lane, px.
    pub margin: f64,
    pub lanes: usize,
    /// How many units of time there is room for.
    pub length: f64,
}

impl Axes {
    /// How large a step can be if `length` of them are to fit across `width`.
    pub fn widest_step(width: f64, length: f64) -> f64 {
        (width - NAMES) / length
    }

    /// The point at a time, so many px from the middle of a lane.
    pub fn point(&self, time: f64, lane: usize, aside: f64) -> Point {
        self.turned((NAMES + time * self.step, self.margin + (lane as f64 + 0.5) * self.pitch + aside))
    }

    /// Where the name of a lane stands.
    pub fn name_point(&self, lane: usize) -> Point {
        self.point(-0.55 * NAMES / self.step, lane, 0.0)
    }

    pub fn size(&self) -> Point {
        self.turned((NAMES + self.length * self.step, self.margin + self.lanes as f64 * self.pitch))
    }

    /// The time at a point, which is given as fractions of the size.
    pub fn time_at(&self, point: Point) -> f64 {
        (self.turned(point).0 * self.turned(self.size()).0 - NAMES) / self.step
    }

    /// From along and across the lanes to x and y, or back.
    pub fn turned(&self, (a, b): Point) -> Point {
        if self.is_vertical { (b, a) } else { (a, b) }
    }
}
