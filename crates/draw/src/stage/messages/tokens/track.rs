//! The track of a label: where it can be while it follows its message, without covering anything.

use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use crate::stage::route::Route;

/// A shorter stretch, as a fraction of the route, is only a rounding error between two obstacles.
const STRETCH_MIN: f64 = 1e-4;

/// Two fractions of a way, the lower one first.
type Stretch = (f64, f64);

pub struct Track {
    /// The route, as points at evenly spaced fractions of it.
    points: Vec<Point>,
    /// The label's area, relative to a point of the route.
    area: Rect,
    /// All that the label sweeps over.
    bounds: Rect,
    free: Vec<Stretch>,
}

impl Track {
    /// Returns a track that is free up to the fraction `last_share` of the route.
    pub fn new(route: &Route, last_share: f64, area: Rect) -> Self {
        let points = match *route {
            Route::Straight(from, to) => vec![from, to],
            _ => Route::shares().map(|share| route.at(share)).collect(),
        };
        let bounds = points.iter().fold(area.moved(points[0]), |all, at| all.union(area.moved(*at)));
        Track { points, area, bounds, free: vec![(0.0, last_share)] }
    }

    /// Returns the label's place at a fraction of the route.
    pub fn at(&self, share: f64) -> Rect {
        let pieces = self.points.len() - 1;
        let reached = share * pieces as f64;
        let nth = (reached as usize).min(pieces - 1);
        self.area.moved(self.points[nth].towards(self.points[nth + 1], reached - nth as f64))
    }

    pub fn is_free(&self, share: f64) -> bool {
        self.free.iter().any(|(from, to)| (*from..=*to).contains(&share))
    }

    /// Returns, for each free stretch, the place in it that is nearest to a fraction of the route.
    pub fn places_near(&self, share: f64) -> impl Iterator<Item = Rect> {
        self.free.iter().map(move |(from, to)| self.at(share.max(*from).min(*to)))
    }

    /// Closes the stretches on which the label would overlap an obstacle.
    pub fn avoid(&mut self, obstacle: Rect) {
        if self.free.is_empty() || !obstacle.overlaps(&self.bounds) {
            return;
        }
        // The label overlaps the obstacle exactly while the route is inside this larger area.
        let width = obstacle.width + self.area.width;
        let height = obstacle.height + self.area.height;
        let closed = Rect::around(obstacle.middle() - self.area.middle(), width, height);
        let pieces = self.points.len() - 1;
        for nth in 0..pieces {
            if let Some((enters, leaves)) = passage(self.points[nth], self.points[nth + 1], closed) {
                let share = |part: f64| (nth as f64 + part) / pieces as f64;
                self.close((share(enters), share(leaves)));
            }
        }
    }

    /// Closes all but the longest free stretch, so that a moving label never jumps over an obstacle.
    pub fn keep_longest_stretch(&mut self) {
        self.free = cheapest(self.free.iter().copied(), |(from, to)| Some(from - to)).into_iter().collect();
    }

    fn close(&mut self, (start, end): Stretch) {
        for nth in 0..self.free.len() {
            let (from, to) = self.free[nth];
            if from < end && start < to {
                self.free[nth].1 = start;
                self.free.push((end, to));
            }
        }
        self.free.retain(|(from, to)| to - from > STRETCH_MIN);
    }
}

/// Returns the part of the way from `from` to `to` that lies inside an area (Liang and Barsky's algorithm).
pub fn passage(from: Point, to: Point, area: Rect) -> Option<Stretch> {
    let between = |start: f64, end: f64, low: f64, high: f64| {
        if start == end {
            return (low < start && start < high).then_some((0.0, 1.0));
        }
        let first = (low - start) / (end - start);
        let second = (high - start) / (end - start);
        Some((first.min(second), first.max(second)))
    };
    let across = between(from.x, to.x, area.at.x, area.right())?;
    let down = between(from.y, to.y, area.at.y, area.bottom())?;
    let enters = across.0.max(down.0).max(0.0);
    let leaves = across.1.min(down.1).min(1.0);
    (enters < leaves).then_some((enters, leaves))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_waits_on_either_side_of_an_obstacle() {
        let route = Route::Straight(Point::new(0.0, 0.0), Point::new(100.0, 0.0));
        let mut track = Track::new(&route, 1.0, Rect::around(Point::default(), 20.0, 10.0));
        track.avoid(Rect::new(40.0, 0.0, 10.0, 50.0));
        track.avoid(Rect::new(0.0, 6.0, 100.0, 50.0));
        let places: Vec<f64> = track.places_near(0.5).map(|place| place.middle().x.round()).collect();
        assert_eq!(places, [30.0, 60.0]);
        assert!(track.is_free(0.2) && !track.is_free(0.5));
        track.keep_longest_stretch();
        assert!(!track.is_free(0.2) && track.is_free(0.8));
    }
}
