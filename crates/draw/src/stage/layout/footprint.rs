//! What a card covers at one instant, which is where its links end.

use crate::stage::primitives::geometry::{Point, Rect};

/// One piece of a card, such as its box, its bubble or its name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Solid {
    pub area: Rect,
    /// The radius of its corners, in px.
    pub corner: f64,
}

impl Solid {
    /// Returns the distance from the outline to a point, which isn't positive if the point is inside.
    pub fn distance_to(&self, point: Point) -> f64 {
        let corner = self.corner.min(self.area.width.min(self.area.height) / 2.0);
        self.area.inflated(-corner).distance_to(point) - corner
    }
}
