//! Points, rectangles and lines on the stage.

use crate::numbers::px;
use std::ops::{Add, Mul, Sub};

/// A point or a vector.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// Increases to the right.
    pub x: f64,
    /// Increases downwards.
    pub y: f64,
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Self {
        Point { x, y }
    }

    /// Returns the direction of a clock's hand after this many turns.
    pub fn clockwise(turns: f64) -> Point {
        let (sin, cos) = libm::sincos(turns * std::f64::consts::TAU);
        Point::new(sin, -cos)
    }

    /// The distance from the origin.
    pub fn length(self) -> f64 {
        libm::sqrt(self.dot(self))
    }

    pub fn distance(self, other: Point) -> f64 {
        (self - other).length()
    }

    /// Returns the unit vector in the same direction, or one pointing right if `self` has zero length.
    #[must_use]
    pub fn unit(self) -> Point {
        let length = self.length();
        if length < 1e-9 { Point::new(1.0, 0.0) } else { self * (1.0 / length) }
    }

    /// Rotates the vector a quarter turn clockwise on the screen.
    #[must_use]
    pub fn turned(self) -> Point {
        Point::new(-self.y, self.x)
    }

    /// Interpolates linearly towards `other`, by the fraction `share`.
    #[must_use]
    pub fn towards(self, other: Point, share: f64) -> Point {
        self + (other - self) * share
    }

    /// Returns the smaller of each coordinate.
    #[must_use]
    pub fn min(self, other: Point) -> Point {
        Point::new(self.x.min(other.x), self.y.min(other.y))
    }

    /// Returns the larger of each coordinate.
    #[must_use]
    pub fn max(self, other: Point) -> Point {
        Point::new(self.x.max(other.x), self.y.max(other.y))
    }

    pub fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }

    /// Returns the z component of the cross product, which is positive when `other` is clockwise from `self`
    /// on the screen.
    pub fn cross(self, other: Point) -> f64 {
        self.x * other.y - self.y * other.x
    }
}

impl Add for Point {
    type Output = Point;
    fn add(self, other: Point) -> Point {
        Point::new(self.x + other.x, self.y + other.y)
    }
}

impl Sub for Point {
    type Output = Point;
    fn sub(self, other: Point) -> Point {
        Point::new(self.x - other.x, self.y - other.y)
    }
}

impl Mul<f64> for Point {
    type Output = Point;
    fn mul(self, factor: f64) -> Point {
        Point::new(self.x * factor, self.y * factor)
    }
}

/// The margins at the top and the bottom of a stage, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Insets {
    pub top: f64,
    pub bottom: f64,
}

impl Insets {
    pub const fn both(margin: f64) -> Self {
        Insets { top: margin, bottom: margin }
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The top-left corner.
    pub at: Point,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// Creates a rectangle with its top-left corner at `x`, `y`.
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Rect { at: Point::new(x, y), width, height }
    }

    /// Creates a rectangle centred on `middle`.
    pub fn around(middle: Point, width: f64, height: f64) -> Self {
        Rect::new(middle.x - width / 2.0, middle.y - height / 2.0, width, height)
    }

    pub fn size(&self) -> Point {
        Point::new(self.width, self.height)
    }

    pub fn middle(&self) -> Point {
        self.at + Point::new(self.width / 2.0, self.height / 2.0)
    }

    /// Returns whether two rectangles overlap. Touching edges don't count.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.at.x < other.at.x + other.width
            && other.at.x < self.at.x + self.width
            && self.at.y < other.at.y + other.height
            && other.at.y < self.at.y + self.height
    }

    pub fn overlaps_any(&self, others: &[Rect]) -> bool {
        others.iter().any(|other| self.overlaps(other))
    }

    /// Returns the wider of the horizontal and the vertical gap to another rectangle. It is negative if they overlap.
    pub fn gap_to(&self, other: &Rect) -> f64 {
        let across = (other.at.x - self.right()).max(self.at.x - other.right());
        across.max(other.at.y - self.bottom()).max(self.at.y - other.bottom())
    }

    pub fn gap_to_any(&self, others: &[Rect]) -> f64 {
        others.iter().map(|other| self.gap_to(other)).fold(f64::MAX, f64::min)
    }

    /// Returns the area of the intersection of two rectangles.
    pub fn shared(&self, other: &Rect) -> f64 {
        let overlap = |a: f64, b: f64, c: f64, d: f64| (b.min(d) - a.max(c)).max(0.0);
        overlap(self.at.x, self.at.x + self.width, other.at.x, other.at.x + other.width)
            * overlap(self.at.y, self.at.y + self.height, other.at.y, other.at.y + other.height)
    }

    pub fn right(&self) -> f64 {
        self.at.x + self.width
    }

    pub fn bottom(&self) -> f64 {
        self.at.y + self.height
    }

    #[must_use]
    pub fn moved(&self, by: Point) -> Rect {
        Rect { at: self.at + by, ..*self }
    }

    /// Multiplies the position and the size by `factor`.
    #[must_use]
    pub fn scaled(&self, factor: f64) -> Rect {
        Rect { at: self.at * factor, width: self.width * factor, height: self.height * factor }
    }

    /// Moves every side outwards by `by`.
    #[must_use]
    pub fn inflated(&self, by: f64) -> Rect {
        Rect::around(self.middle(), self.width + 2.0 * by, self.height + 2.0 * by)
    }

    /// Moves the left and the right side outwards by `by`.
    #[must_use]
    pub fn widened(&self, by: f64) -> Rect {
        Rect::around(self.middle(), self.width + 2.0 * by, self.height)
    }

    /// Returns the smallest rectangle that contains both.
    #[must_use]
    pub fn union(self, other: Rect) -> Rect {
        let at = self.at.min(other.at);
        Rect {
            at,
            width: self.right().max(other.right()) - at.x,
            height: self.bottom().max(other.bottom()) - at.y,
        }
    }

    /// Interpolates linearly towards `other`, by the fraction `share`.
    #[must_use]
    pub fn towards(&self, other: &Rect, share: f64) -> Rect {
        let size = Point::new(self.width, self.height).towards(Point::new(other.width, other.height), share);
        Rect { at: self.at.towards(other.at, share), width: size.x, height: size.y }
    }

    /// Returns the corners, clockwise from the top left.
    pub fn corners(&self) -> [Point; 4] {
        let right = self.right();
        let bottom = self.bottom();
        [self.at, Point::new(right, self.at.y), Point::new(right, bottom), Point::new(self.at.x, bottom)]
    }

    /// Returns the distance to a point, which is 0 if the point is inside.
    pub fn distance_to(&self, point: Point) -> f64 {
        let nearest =
            Point::new(point.x.max(self.at.x).min(self.right()), point.y.max(self.at.y).min(self.bottom()));
        point.distance(nearest)
    }

    /// Returns the fractions of the way from `a` to `b` at which it crosses the outline.
    pub fn crossings(&self, a: Point, b: Point) -> impl Iterator<Item = f64> {
        let corners = self.corners();
        (0..4).filter_map(move |nth| crossing(a, b, corners[nth], corners[(nth + 1) % 4]))
    }

    pub fn is_crossed_by(&self, line: &[Point]) -> bool {
        line.windows(2).any(|piece| self.crossings(piece[0], piece[1]).next().is_some())
    }

    /// Returns where a ray from a point inside the rectangle leaves it.
    pub fn exit(&self, from: Point, way: Point) -> Point {
        let reach = |at: f64, way: f64, low: f64, high: f64| {
            if way.abs() < 1e-9 { f64::MAX } else { (if way > 0.0 { high } else { low } - at) / way }
        };
        let across = reach(from.x, way.x, self.at.x, self.right());
        from + way * across.min(reach(from.y, way.y, self.at.y, self.bottom())).clamp(0.0, 1e6)
    }

    /// Returns whether the rectangle lies entirely within a stage of the given size.
    pub fn inside(&self, (width, height): (f64, f64)) -> bool {
        self.at.x >= 0.0
            && self.at.y >= 0.0
            && self.at.x + self.width <= width
            && self.at.y + self.height <= height
    }

    /// Returns the rectangle moved inside a stage of the given size, at least `margin` from the edges.
    #[must_use]
    pub fn pushed_inside(&self, (width, height): (f64, f64), margin: f64) -> Rect {
        self.pushed_into(&Rect::new(0.0, 0.0, width, height), margin)
    }

    /// Returns the rectangle moved inside `room`, at least `margin` from the edges.
    #[must_use]
    pub fn pushed_into(&self, room: &Rect, margin: f64) -> Rect {
        let x = self.at.x.min(room.at.x + room.width - margin - self.width).max(room.at.x + margin);
        let y = self.at.y.min(room.at.y + room.height - margin - self.height).max(room.at.y + margin);
        Rect::new(x, y, self.width, self.height)
    }
}

pub fn distance_to_segment(point: Point, from: Point, to: Point) -> f64 {
    let way = to - from;
    let along = (point - from).x * way.x + (point - from).y * way.y;
    let share = (along / (way.x * way.x + way.y * way.y).max(1e-9)).clamp(0.0, 1.0);
    point.distance(from.towards(to, share))
}

/// Returns where the segment from `a` to `b` crosses the segment from `c` to `d`, as a fraction of the first
/// segment's length.
pub fn crossing(a: Point, b: Point, c: Point, d: Point) -> Option<f64> {
    let one = b - a;
    let two = d - c;
    let across = one.cross(two);
    if across.abs() < 1e-9 {
        return None;
    }
    let share = (c - a).cross(two) / across;
    let other = (c - a).cross(one) / across;
    ((0.0..=1.0).contains(&share) && (0.0..=1.0).contains(&other)).then_some(share)
}

/// Returns whether a point is inside a polygon, by the even-odd rule.
pub fn inside_polygon(point: Point, polygon: &[Point]) -> bool {
    let mut inside = false;
    let mut previous = polygon.last().copied().unwrap_or_default();
    for &corner in polygon {
        if (corner.y > point.y) != (previous.y > point.y) {
            let x = corner.x + (point.y - corner.y) / (previous.y - corner.y) * (previous.x - corner.x);
            inside ^= point.x < x;
        }
        previous = corner;
    }
    inside
}

pub fn length(points: &[Point]) -> f64 {
    points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

/// Returns the point that lies a distance of `at` pixels along a polyline.
pub fn point_at(points: &[Point], at: f64) -> Point {
    let mut left = at;
    for pair in points.windows(2) {
        let piece = pair[0].distance(pair[1]);
        if left <= piece && piece > 0.0 {
            return pair[0].towards(pair[1], left / piece);
        }
        left -= piece;
    }
    points.last().copied().unwrap_or_default()
}

/// Returns the part of a polygon that lies within `bounds`, by Sutherland and Hodgman's algorithm.
pub fn clipped(polygon: &[Point], bounds: &Rect) -> Vec<Point> {
    let corners = bounds.corners();
    let clip = |polygon: Vec<Point>, side: usize| {
        let start = corners[side];
        let way = corners[(side + 1) % 4] - corners[side];
        let depth = |point: Point| way.cross(point - start);
        let mut kept = Vec::new();
        for (a, b) in polygon.iter().zip(polygon.iter().cycle().skip(1)) {
            kept.extend((depth(*a) >= 0.0).then_some(*a));
            if (depth(*a) >= 0.0) != (depth(*b) >= 0.0) {
                kept.push(a.towards(*b, depth(*a) / (depth(*a) - depth(*b))));
            }
        }
        kept
    };
    (0..4).fold(polygon.to_vec(), clip)
}

/// Returns the allowed place for a rectangle of this size that is nearest to `near`. The places that are
/// tried lie on a grid over `bounds`.
pub fn nearest_place(
    size: (f64, f64),
    near: Point,
    bounds: &Rect,
    is_allowed: impl Fn(&Rect) -> bool,
) -> Option<Rect> {
    const STEP: f64 = 10.0;
    let steps = |room: f64, own: f64| {
        (0..libm::ceil((room - own) / STEP).max(0.0) as u32).map(|nth| f64::from(nth) * STEP)
    };
    let row = |y| steps(bounds.width, size.0).map(move |x| Rect::new(x, y, size.0, size.1).moved(bounds.at));
    let mut best: Option<(f64, Rect)> = None;
    for place in steps(bounds.height, size.1).flat_map(row) {
        let distance = place.middle().distance(near);
        if best.is_none_or(|(least, _)| distance < least) && is_allowed(&place) {
            best = Some((distance, place));
        }
    }
    best.map(|(_, place)| place)
}

/// Returns the first option with the least cost, give or take rounding errors. One without a cost is ruled out.
pub fn cheapest<T>(options: impl IntoIterator<Item = T>, cost: impl Fn(&T) -> Option<f64>) -> Option<T> {
    let mut least = f64::MAX;
    let mut best = None;
    for option in options {
        if let Some(cost) = cost(&option).filter(|cost| *cost < least - 1e-6) {
            least = cost;
            best = Some(option);
        }
    }
    best
}

/// Formats a polyline as SVG path data.
pub fn path(points: &[Point], closed: bool) -> String {
    use std::fmt::Write;
    let mut path = String::with_capacity(points.len() * 14);
    for (i, point) in points.iter().enumerate() {
        let _ = write!(path, "{}{} {}", if i == 0 { 'M' } else { 'L' }, px(point.x), px(point.y));
    }
    if closed && !points.is_empty() {
        path.push('Z');
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_points_in_polygons_and_crossing_segments() {
        let square = [(0.0, 0.0), (10.0, 0.0), (10.0, 10.0), (0.0, 10.0)].map(|(x, y)| Point::new(x, y));
        assert!(inside_polygon(Point::new(5.0, 5.0), &square));
        assert!(!inside_polygon(Point::new(15.0, 5.0), &square));
        let share = crossing(square[0], square[1], Point::new(2.5, -5.0), Point::new(2.5, 5.0));
        assert_eq!(share, Some(0.25));
        assert_eq!(crossing(square[0], square[1], square[3], square[2]), None, "parallel");
    }

    #[test]
    fn computes_the_overlap_of_two_rectangles() {
        let one = Rect::new(0.0, 0.0, 10.0, 10.0);
        let other = Rect::new(6.0, 8.0, 10.0, 10.0);
        assert_eq!((one.shared(&other), one.overlaps(&other)), (8.0, true));
        assert_eq!(one.shared(&Rect::new(10.0, 0.0, 5.0, 5.0)), 0.0);
    }

    #[test]
    fn a_clipped_polygon_keeps_what_lies_within_the_bounds() {
        let triangle = [(-10.0, 5.0), (5.0, 5.0), (5.0, 50.0)].map(|(x, y)| Point::new(x, y));
        let kept = clipped(&triangle, &Rect::new(0.0, 0.0, 10.0, 10.0));
        assert!(
            kept.iter().all(|point| Rect::new(0.0, 5.0, 5.0, 5.0).distance_to(*point) < 1e-9),
            "{kept:?}"
        );
        assert!(inside_polygon(Point::new(1.0, 9.0), &kept));
    }

    #[test]
    fn measures_positions_and_distances_along_a_polyline() {
        let line = [Point::new(0.0, 0.0), Point::new(10.0, 0.0), Point::new(10.0, 10.0)];
        assert_eq!(point_at(&line, 15.0), Point::new(10.0, 5.0));
        assert!((length(&line) - 20.0).abs() < 1e-9);
        assert!((distance_to_segment(Point::new(3.0, 4.0), line[0], line[1]) - 4.0).abs() < 1e-9);
        assert!((distance_to_segment(Point::new(5.0, 3.0), line[0], line[1]) - 3.0).abs() < 1e-9);
        assert!((distance_to_segment(Point::new(13.0, 4.0), line[0], line[1]) - 5.0).abs() < 1e-9);
        assert!((distance_to_segment(Point::new(3.0, 4.0), line[0], line[0]) - 5.0).abs() < 1e-9);
    }
}
