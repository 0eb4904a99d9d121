//! A line of straight pieces with round bends between them.

use crate::numbers::px;
use crate::stage::primitives::geometry::{Point, length};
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

    /// Estimates the length, which lies between those of the chord and of the way through the corner.
    fn length(&self) -> f64 {
        (2.0 * self.0[0].distance(self.0[2]) + length(&self.0)) / 3.0
    }

    /// Returns the curve's parameter at a fraction of its length, as if its speed changed evenly from end to end.
    fn parameter(&self, share: f64) -> f64 {
        let [first, last] = [0, 2].map(|end| self.0[end].distance(self.0[1]));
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
}

impl Winding {
    /// Returns `None` if there are too many bends.
    pub fn new(start: Point, bends: &[Bend], end: Point) -> Option<Winding> {
        let mut winding = Winding { start, bends: [Bend::default(); BENDS_MAX], count: bends.len(), end };
        winding.bends.get_mut(..bends.len())?.copy_from_slice(bends);
        Some(winding)
    }

    fn bends(&self) -> &[Bend] {
        &self.bends[..self.count]
    }

    /// Returns the straight pieces and the bends in turn. The first and the last piece are straight.
    fn pieces(&self) -> impl Iterator<Item = Bend> {
        let starts = [self.start].into_iter().chain(self.bends().iter().map(|bend| bend.0[2]));
        starts.enumerate().flat_map(|(nth, start)| {
            let bend = self.bends().get(nth).copied();
            [Bend::straight(start, bend.map_or(self.end, |bend| bend.0[0]))].into_iter().chain(bend)
        })
    }

    pub fn length(&self) -> f64 {
        self.pieces().map(|piece| piece.length()).sum()
    }

    pub fn at(&self, share: f64) -> Point {
        let mut left = share * self.length();
        for piece in self.pieces() {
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
        let whole = self.length();
        let mut part =
            Winding { start: self.at(from), bends: [Bend::default(); BENDS_MAX], count: 0, end: self.at(to) };
        let mut passed = 0.0;
        for (nth, piece) in self.pieces().enumerate() {
            let length = piece.length();
            let [first, last] = [from, to].map(|share| ((share * whole - passed) / length).clamp(0.0, 1.0));
            if nth % 2 == 1 && first < last {
                let [first, last] = [first, last].map(|share| piece.parameter(share));
                let shares = [(first, first), (first, last), (last, last)];
                part.bends[part.count] = Bend(shares.map(|(from, to)| piece.blossom(from, to)));
                part.count += 1;
            }
            passed += length;
        }
        part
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
