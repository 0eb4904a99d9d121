//! What a link has to go around, and how far from it the link keeps.

use crate::stage::primitives::geometry::{Point, Rect};

/// How far a link keeps from a room and from a heading when it goes around them, if there is space, in px.
pub const WIDE_BERTH: f64 = 18.0;
pub const HEADING_BERTH: f64 = 6.0;
/// How close a link can come where it runs straight or cuts a corner, in px.
const NEAR_BERTH: f64 = 5.0;
/// The least berth, which closes any gap that is less than twice as wide, in px.
const BERTH_MIN: f64 = 1.6;
/// The share of a gap that each of its sides takes. The rest is the way through it.
const GAP_SHARE: f64 = 0.45;
/// A line along an outline doesn't count as inside it, whatever the rounding.
const ROUNDING: f64 = 0.01;

#[derive(Clone, Copy)]
pub struct Obstacle {
    /// The area that no link enters.
    pub near: Rect,
    /// The area at whose corners a link turns.
    pub wide: Rect,
    /// How much nearer than it would like a link has to pass each of those corners, in px.
    pub squeeze: [f64; 4],
}

impl Obstacle {
    /// Gives `area` as much of its `berth` on each side as leaves a way past the `others` and the edge of `bounds`.
    pub fn new(area: Rect, berth: f64, others: impl Iterator<Item = Rect>, bounds: Rect) -> Self {
        // Sides are numbered clockwise from the left, so that corner `n` lies between the sides `n` and `n + 1`.
        let mut gaps = [
            area.at.x - bounds.at.x,
            area.at.y - bounds.at.y,
            bounds.right() - area.right(),
            bounds.bottom() - area.bottom(),
        ];
        for other in others {
            let apart = [
                area.at.x - other.right(),
                area.at.y - other.bottom(),
                other.at.x - area.right(),
                other.at.y - area.bottom(),
            ];
            let side = (0..4).max_by(|a, b| apart[*a].total_cmp(&apart[*b])).unwrap_or(0);
            gaps[side] = gaps[side].min(apart[side]);
        }
        let sides = gaps.map(|gap| (gap * GAP_SHARE).clamp(BERTH_MIN, berth));
        let grown = |[left, top, right, bottom]: [f64; 4]| {
            Rect::new(
                area.at.x - left,
                area.at.y - top,
                area.width + left + right,
                area.height + top + bottom,
            )
        };
        Obstacle {
            near: grown(sides.map(|side| (side / 2.0).clamp(BERTH_MIN, NEAR_BERTH))),
            wide: grown(sides),
            squeeze: std::array::from_fn(|nth| berth - sides[nth].min(sides[(nth + 1) % 4])),
        }
    }
}

/// Returns whether a segment runs through the inside of an area.
pub fn enters(area: &Rect, from: Point, to: Point) -> bool {
    let half = area.size() * 0.5 - Point::new(ROUNDING, ROUNDING);
    let way = (to - from) * 0.5;
    let offset = from + way - area.middle();
    // Two convex shapes are apart exactly if they are apart along the normal of one of their sides.
    offset.x.abs() < half.x + way.x.abs()
        && offset.y.abs() < half.y + way.y.abs()
        && way.cross(offset).abs() <= half.x * way.y.abs() + half.y * way.x.abs()
}
