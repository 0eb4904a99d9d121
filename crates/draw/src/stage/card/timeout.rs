//! The ring that shows how much of a timeout is left.

use crate::numbers::px;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::shape::Shapes;

/// The share of a turn that a ring leaves free on each side of the top. An arc that ends where it starts isn't drawn.
const OPENING: f64 = 0.0025;
/// A ring with a larger radius than this is drawn with a bolder line, in px.
const SMALL_RADIUS_MAX: f64 = 12.0;

/// Where a card's timeout is drawn, relative to the card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeoutRing {
    pub middle: Point,
    pub radius: f64,
    /// The share of a turn that stays free on each side of the top.
    pub opening: f64,
}

impl TimeoutRing {
    pub fn new(middle: Point, radius: f64) -> Self {
        TimeoutRing { middle, radius, opening: OPENING }
    }

    fn is_small(self) -> bool {
        self.radius <= SMALL_RADIUS_MAX
    }

    /// Returns where a reader points at the ring. A large one surrounds other marks, so that is only its top.
    pub fn handle(self) -> Rect {
        let whole = Rect::around(self.middle, 2.0 * self.radius, 2.0 * self.radius);
        Rect { height: whole.height.min(2.0 * SMALL_RADIUS_MAX), ..whole }
    }

    /// Draws the ring clockwise from the top, for the share that is `left`. `origin` is the corner of its card.
    pub fn draw(self, out: &mut Shapes, origin: Point, left: f64, tone: &'static str) {
        let middle = origin + self.middle;
        let turn = left * (1.0 - 2.0 * self.opening);
        let start = middle + Point::clockwise(self.opening) * self.radius;
        let end = middle + Point::clockwise(self.opening + turn) * self.radius;
        let radius = px(self.radius);
        let is_long = u8::from(2.0 * turn > 1.0);
        let arc = format!(
            "M{} {}A{radius} {radius} 0 {is_long} 1 {} {}",
            px(start.x),
            px(start.y),
            px(end.x),
            px(end.y)
        );
        if self.is_small() {
            out.circle(middle, self.radius, ("countdown thin ample", tone));
        }
        out.path(arc, (if self.is_small() { "countdown thin" } else { "countdown" }, tone));
    }
}
