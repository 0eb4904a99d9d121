//! Gives the lanes their places.

use crate::stage::primitives::geometry::Rect;
use crate::stage::primitives::measures::GAP;

/// The least and the greatest distance between two lanes, in px.
const LANE_MIN: f64 = 48.0;
const LANE_MAX: f64 = 240.0;
/// The width of the margin with the times, and the least distance between lanes that leaves room for it, in px.
const MARGIN: f64 = 58.0;
const LANE_BESIDE_MARGIN: f64 = 56.0;

/// Returns how many lanes fit into `width` px.
pub fn lanes_max(width: f64) -> usize {
    ((width / LANE_MIN) as usize).max(2)
}

/// Where the lanes are.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Columns {
    pub width: f64,
    /// The width of the margin with the times, which is 0 if there is no room for it.
    pub margin: f64,
    pub spacing: f64,
    first: f64,
}

impl Columns {
    pub fn new(lanes: usize, width: f64) -> Self {
        let lanes = lanes.max(1) as f64;
        let margin = if (width - MARGIN) / lanes >= LANE_BESIDE_MARGIN { MARGIN } else { 0.0 };
        let spacing = ((width - margin - GAP) / lanes).min(LANE_MAX);
        Columns {
            width,
            margin,
            spacing,
            first: f64::midpoint(margin, width) - spacing * (lanes - 1.0) / 2.0,
        }
    }

    pub fn x(&self, lane: usize) -> f64 {
        self.first + self.spacing * lane as f64
    }

    /// Returns the lane that is nearest to `x`, counting on beyond the last.
    pub fn lane_at(&self, x: f64) -> usize {
        libm::round((x - self.first) / self.spacing).max(0.0) as usize
    }

    /// Returns the room for words, which is as high as it needs to be.
    pub(super) fn room(&self) -> Rect {
        Rect::new(self.margin + GAP, 0.0, self.width - self.margin - 2.0 * GAP, 0.0)
    }
}
