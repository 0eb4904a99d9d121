//! Straight lines between the sides of a partition, for cards that stay in their places.

use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use crate::stage::primitives::measures::{HAIR, PADDING};

/// The number of directions in which a line is tried.
const DIRECTIONS: u32 = 120;

/// A straight line between two sets of cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Border {
    /// A point on the line, between the cards.
    pub at: Point,
    /// The unit vector that points from the first side to the second.
    pub across: Point,
    /// The distance from the line to the nearest card on either side, in px.
    pub clearance: f64,
}

impl Border {
    /// Returns the line that has the most room between two sides, if there is one.
    pub fn between([first, second]: &[Vec<Rect>; 2]) -> Option<Border> {
        let a = first.first()?.middle();
        let b = second.first()?.middle();
        let border = |nth: u32| {
            let across = Point::clockwise(f64::from(nth) / f64::from(DIRECTIONS));
            let through_a = Border { at: a, across, clearance: 0.0 };
            let low = -through_a.depth(first, 0);
            let high = through_a.depth(second, 1);
            let at = a.towards(b, f64::midpoint(low, high) / (b - a).dot(across));
            Border { at, across, clearance: (high - low) / 2.0 }
        };
        cheapest((0..DIRECTIONS).map(border), |it| (2.0 * it.clearance >= HAIR).then_some(-it.clearance))
    }

    /// Returns the unit vector that points from the line into a side.
    pub fn towards(&self, side: usize) -> Point {
        self.across * if side == 0 { -1.0 } else { 1.0 }
    }

    /// Returns how far all of the `areas` lie inside a side. It is negative if one reaches across the line.
    pub fn depth(&self, areas: &[Rect], side: usize) -> f64 {
        let mut least = f64::MAX;
        for corner in areas.iter().flat_map(Rect::corners) {
            least = least.min((corner - self.at).dot(self.towards(side)));
        }
        least
    }

    pub fn side_of(&self, point: Point) -> usize {
        usize::from((point - self.at).dot(self.across) > 0.0)
    }

    /// Returns the points at which the line leaves `area`.
    pub fn ends(&self, area: &Rect) -> [Point; 2] {
        [1.0, -1.0].map(|sign| area.exit(self.at, self.across.turned() * sign))
    }
}

/// A partition that runs straight through the picture, in place of islands.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tear {
    pub border: Border,
    /// The part of the stage that the two sides share.
    pub area: Rect,
    /// The room for each side's heading, in a corner of the area.
    pub headings: [Rect; 2],
}

impl Tear {
    /// The least distance between a tear and a card, in px.
    const CLEARANCE_MIN: f64 = 6.0;
    /// The room for a heading of two lines, and its least distance from the tear, which has a button at its end.
    const HEADING: Point = Point::new(176.0, 40.0);
    const HEADING_CLEARANCE: f64 = 3.0 * PADDING;

    /// Returns the tear between the cards of two sides, if `area` has room for it and for their headings.
    pub fn new(sides: &[Vec<Rect>; 2], area: Rect) -> Option<Tear> {
        let border = Border::between(sides).filter(|it| it.clearance >= Self::CLEARANCE_MIN)?;
        let heading = |side: usize| {
            let place =
                |corner| Rect::around(corner, Self::HEADING.x, Self::HEADING.y).pushed_into(&area, 0.0);
            area.corners().into_iter().map(place).find(|place| {
                border.depth(&[*place], side) >= Self::HEADING_CLEARANCE && !place.overlaps_any(&sides[side])
            })
        };
        Some(Tear { border, area, headings: [heading(0)?, heading(1)?] })
    }

    /// Returns the ends of the tear: first the upper one, or the left one if it is nearly level.
    pub fn line(&self) -> [Point; 2] {
        let [a, b] = self.border.ends(&self.area);
        if (b - a).dot(Point::new(1.0, 4.0)) > 0.0 { [a, b] } else { [b, a] }
    }

    /// Pushes a card that has been dragged away from `home` back to its own side.
    pub fn confine(&self, card: Rect, home: Point) -> Rect {
        let side = self.border.side_of(home);
        let missing = Self::CLEARANCE_MIN - self.border.depth(&[card], side);
        card.moved(self.border.towards(side) * missing.max(0.0))
    }
}
