//! A line of straight pieces with round bends between them.

use crate::numbers::px;
use crate::stage::primitives::geometry::Point;
use std::fmt::Write;

/// A reader couldn't follow a line with more bends than this.
const BENDS_MAX: usize = 4;
/// The number of straight pieces that stand in for a bend.
const PIECES: u32 = 8;

/// The control points of a quadratic Bézier curve: where it begins, the corner that it cuts, and where it ends.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Bend(pub [Point; 3]);

impl Bend {
    fn straight(from: Point, to: Point) -> Bend {
        Bend([from, from.towards(to, 0.5), to])
    }

    /// Returns the control point of the part between two fractions. If they are equal, it lies on the curve.
    fn blossom(&self, from: f64, to: f64) -> Point {
        let [start, corner, end] = self.0;
        start.towards(corner, from).towards(corner.towards(end, from), to)
    }

    /// Estimates the length, which lies between those of the straight way and of the way through the corner.
    fn length(&self) -> f64 {
        let [start, corner, end] = self.0;
        (2.0 * start.distance(end) + start.distance(corner) + corner.distance(end)) / 3.0
    }

    /// Returns the curve's parameter at a fraction of its length, as if its speed changed evenly from end to end.
    fn parameter(&self, share: f64) -> f64 {
        let [start, corner, end] = self.0;
        let first = start.distance(corner);
        let last = corner.distance(end);
        let speed = libm::sqrt(first * first + (last * last - first * first) * share);
        share * (first + last) / (first + speed).max(f64::EPSILON)
    }

    pub fn points(self) -> impl Iterator<Item = Point> {
        (0..=PIECES)
            .map(|nth| f64::from(nth) / f64::from(PIECES))
            .map(move |share| self.blossom(share, share))
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Winding {
    start: Point,
    /// Only the first `count` are used. An array keeps a route `Copy`.
    bends: [Bend; BENDS_MAX],
    count: usize,
    end: Point,
    length: f64,
}

impl Winding {
    /// Returns `None` if there are too many bends.
    pub fn new(start: Point, bends: &[Bend], end: Point) -> Option<Winding> {
        let mut all = [Bend::default(); BENDS_MAX];
        all.get_mut(..bends.len())?.copy_from_slice(bends);
        Some(Winding { start, bends: all, count: bends.len(), end, length: 0.0 }.measured())
    }

    fn measured(self) -> Winding {
        Winding { length: (0..=2 * self.count).map(|nth| self.piece(nth).length()).sum(), ..self }
    }

    fn bends(&self) -> &[Bend] {
        &self.bends[..self.count]
    }

    /// Straight pieces and bends take turns. The first and the last piece are straight.
    fn piece(&self, nth: usize) -> Bend {
        let bend = nth / 2;
        if nth % 2 == 1 {
            return self.bends[bend];
        }
        let start = if bend == 0 { self.start } else { self.bends[bend - 1].0[2] };
        Bend::straight(start, if bend == self.count { self.end } else { self.bends[bend].0[0] })
    }

    pub fn at(&self, share: f64) -> Point {
        let mut left = share * self.length;
        for nth in 0..=2 * self.count {
            let piece = self.piece(nth);
            let length = piece.length();
            if left < length {
                let parameter = piece.parameter(left.max(0.0) / length.max(f64::EPSILON));
                return piece.blossom(parameter, parameter);
            }
            left -= length;
        }
        self.end
    }

    /// Returns the part between two fractions of the way.
    #[must_use]
    pub fn part(&self, from: f64, to: f64) -> Winding {
        let mut part = Winding { start: self.at(from), count: 0, end: self.at(to), ..*self };
        let mut passed = 0.0;
        for nth in 0..=2 * self.count {
            let piece = self.piece(nth);
            let length = piece.length();
            let [first, last] =
                [from, to].map(|share| ((share * self.length - passed) / length).clamp(0.0, 1.0));
            if nth % 2 == 1 && first < last {
                let [first, last] = [first, last].map(|share| piece.parameter(share));
                let shares = [(first, first), (first, last), (last, last)];
                part.bends[part.count] = Bend(shares.map(|(from, to)| piece.blossom(from, to)));
                part.count += 1;
            }
            passed += length;
        }
        part.measured()
    }

    #[must_use]
    pub fn reversed(mut self) -> Winding {
        self.bends[..self.count].reverse();
        self.bends.iter_mut().for_each(|bend| bend.0.reverse());
        Winding { start: self.end, end: self.start, ..self }
    }

    #[must_use]
    pub fn moved(self, by: Point) -> Winding {
        let bends = self.bends.map(|bend| Bend(bend.0.map(|point| point + by)));
        Winding { start: self.start + by, bends, end: self.end + by, ..self }
    }

    pub fn points(&self) -> Vec<Point> {
        let bends = self.bends().iter().flat_map(|bend| bend.points());
        [self.start].into_iter().chain(bends).chain([self.end]).collect()
    }

    /// Formats the line as SVG path data. Its bends are cubic, like all other curves on the stage.
    pub fn path(&self) -> String {
        let pair = |point: Point| format!("{} {}", px(point.x), px(point.y));
        let mut path = format!("M{}", pair(self.start));
        for &Bend([start, corner, end]) in self.bends() {
            let [first, second] = [start, end].map(|point| pair(corner.towards(point, 1.0 / 3.0)));
            let _ = write!(path, "L{}C{first} {second} {}", pair(start), pair(end));
        }
        path + "L" + &pair(self.end)
    }
}
