//! Points, rectangles and lines on the stage, in CSS pixels.

use crate::numbers::{px, within};
use netsplit_sim::{float_sort_key, sorted_indices};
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

    /// The distance from the origin.
    pub fn length(self) -> f64 {
        libm::hypot(self.x, self.y)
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

    /// Returns the area of the intersection of two rectangles.
    pub fn shared(&self, other: &Rect) -> f64 {
        let overlap = |a: f64, b: f64, c: f64, d: f64| (b.min(d) - a.max(c)).max(0.0);
        overlap(self.at.x, self.at.x + self.width, other.at.x, other.at.x + other.width)
            * overlap(self.at.y, self.at.y + self.height, other.at.y, other.at.y + other.height)
    }

    /// Returns whether the rectangle intersects a disc.
    pub fn meets_disc(&self, middle: Point, radius: f64) -> bool {
        let x = within(middle.x, self.at.x, self.at.x + self.width);
        let y = within(middle.y, self.at.y, self.at.y + self.height);
        middle.distance(Point::new(x, y)) < radius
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
    let (one, two) = (b - a, d - c);
    let across = one.cross(two);
    if across.abs() < 1e-9 {
        return None;
    }
    let (share, other) = ((c - a).cross(two) / across, (c - a).cross(one) / across);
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

/// Returns the length of a polyline.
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

/// Returns the convex hull of `points`, in clockwise order on the screen.
pub fn hull(points: &[Point]) -> Vec<Point> {
    let by_height = sorted_indices(points.iter().map(|point| float_sort_key(point.y)));
    let across = sorted_indices(by_height.iter().map(|i| float_sort_key(points[*i].x)));
    let sorted: Vec<Point> = across.into_iter().map(|i| points[by_height[i]]).collect();
    if sorted.len() < 3 {
        return sorted;
    }
    let chain = |points: &mut dyn Iterator<Item = Point>| {
        let mut chain: Vec<Point> = Vec::new();
        for point in points {
            while let [.., a, b] = chain[..] {
                if (b - a).cross(point - b) > 0.0 {
                    break;
                }
                chain.pop();
            }
            chain.push(point);
        }
        chain.pop();
        chain
    };
    let mut whole = chain(&mut sorted.iter().copied());
    whole.extend(chain(&mut sorted.iter().rev().copied()));
    whole
}

/// Formats a polyline as SVG path data.
pub fn path(points: &[Point], closed: bool) -> String {
    use std::fmt::Write;
    let mut path = String::with_capacity(points.len() * 14);
    for (i, point) in points.iter().enumerate() {
        let _ = write!(path, "{}{} {}", if i == 0 { 'M' } else { 'L' }, px(point.x), px(point.y));
    }
    if closed {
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
        let (one, other) = (Rect::new(0.0, 0.0, 10.0, 10.0), Rect::new(6.0, 8.0, 10.0, 10.0));
        assert_eq!((one.shared(&other), one.overlaps(&other)), (8.0, true));
        assert_eq!(one.shared(&Rect::new(10.0, 0.0, 5.0, 5.0)), 0.0);
    }

    #[test]
    fn a_convex_hull_leaves_out_interior_points() {
        let points =
            [(0.0, 0.0), (4.0, 1.0), (10.0, 0.0), (5.0, 9.0), (5.0, 4.0)].map(|(x, y)| Point::new(x, y));
        let hull = hull(&points);
        assert_eq!(hull.len(), 3);
        assert!(!hull.contains(&points[1]) && !hull.contains(&points[4]));
    }

    #[test]
    fn measures_positions_and_distances_along_a_polyline() {
        let line = [Point::new(0.0, 0.0), Point::new(10.0, 0.0), Point::new(10.0, 10.0)];
        assert_eq!(point_at(&line, 15.0), Point::new(10.0, 5.0));
        assert!((length(&line) - 20.0).abs() < 1e-9);
        assert!((distance_to_segment(Point::new(3.0, 4.0), line[0], line[1]) - 4.0).abs() < 1e-9);
    }
}
