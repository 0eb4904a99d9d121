//! Lanes along a time axis. Time runs from left to right if there is room, and from top to bottom on a phone.

use super::Point;

/// The space reserved for lane names, in px.
const NAMES: f64 = 44.0;

/// Maps lanes and times to points in the figure.
pub struct Axes {
    pub is_vertical: bool,
    /// The length of one unit of time, in px.
    pub step: f64,
    /// The distance between adjacent lanes, in px.
    pub pitch: f64,
    /// The space before the first lane, in px.
    pub margin: f64,
    pub lanes: usize,
    /// The length of the time axis, in units of time.
    pub length: f64,
}

impl Axes {
    /// Returns the largest step at which `length` steps fit within `width`.
    pub fn widest_step(width: f64, length: f64) -> f64 {
        (width - NAMES) / length
    }

    /// Returns the point for `time` on `lane`, offset by `aside` px from the middle of the lane.
    pub fn point(&self, time: f64, lane: usize, aside: f64) -> Point {
        self.turned((NAMES + time * self.step, self.margin + (lane as f64 + 0.5) * self.pitch + aside))
    }

    /// Returns the position of a lane's name.
    pub fn name_point(&self, lane: usize) -> Point {
        self.point(-0.55 * NAMES / self.step, lane, 0.0)
    }

    pub fn size(&self) -> Point {
        self.turned((NAMES + self.length * self.step, self.margin + self.lanes as f64 * self.pitch))
    }

    /// Returns the time at `point`, whose coordinates are fractions of the figure's size.
    pub fn time_at(&self, point: Point) -> f64 {
        (self.turned(point).0 * self.turned(self.size()).0 - NAMES) / self.step
    }

    /// Converts coordinates along and across the lanes to x and y, or vice versa.
    pub fn turned(&self, (a, b): Point) -> Point {
        if self.is_vertical { (b, a) } else { (a, b) }
    }
}
