//! Maps positions on the ring to points on the stage.

use super::Member;
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::{Layout, RingScale, on_ellipse};

/// The number of straight segments that approximate the ellipse.
const PIECES: usize = 180;
/// The gap between the ring and the nodes when the nodes surround it, in px.
const GAP: f64 = 14.0;
/// The minimum radius of the ellipse along either axis, in px.
const RADIUS_MIN: f64 = 12.0;

/// Converts a position on the ring to a fraction of a turn.
pub fn turn(position: u32) -> f64 {
    f64::from(position) / 4_294_967_296.0
}

/// The ring as drawn on the stage. It passes through the nodes if they have ring positions. Otherwise the
/// nodes surround it.
///
/// A *share* is a fraction of the ring's length, measured clockwise from the top. A share can exceed 1, so
/// that an arc can wrap around the top.
pub struct Circle {
    frame: Rect,
    /// Evenly spaced points on the ring, relative to its centre.
    outline: Vec<Point>,
    scale: RingScale,
    /// The distance inwards from the ring that an element needs in order to clear the nodes and arcs, in px.
    pub clearance: f64,
}

impl Circle {
    pub fn new(members: &[Member], layout: &Layout) -> Self {
        let shown = members.iter().filter(|member| member.is_shown());
        let turns: Vec<f64> = shown.filter_map(|member| member.turn).collect();
        let rim = members.iter().map(|member| member.spot.rim()).fold(0.0, f64::max);
        let (inset, clearance) = if turns.is_empty() { (rim + GAP, GAP) } else { (0.0, rim) };
        let side = |length: f64| (length - 2.0 * inset).max(2.0 * RADIUS_MIN);
        let frame =
            Rect::around(layout.ellipse.middle(), side(layout.ellipse.width), side(layout.ellipse.height));
        let outline = on_ellipse(&frame, (0..=PIECES).map(|piece| piece as f64 / PIECES as f64));
        let outline = outline.into_iter().map(|point| point - frame.middle()).collect();
        Circle { frame, outline, scale: RingScale::new(&turns), clearance }
    }

    /// Returns the fraction of the ring's length at which the position `turn` is drawn.
    pub fn share(&self, turn: f64) -> f64 {
        self.scale.share(turn)
    }

    /// Returns the circumference of the ring, in px.
    pub fn length(&self) -> f64 {
        self.outline[0].distance(self.outline[1]) * PIECES as f64
    }

    /// Returns the point that lies at `share` along the ring, moved inwards by `inset` pixels.
    pub fn point(&self, share: f64, inset: f64) -> Point {
        let along = (share - libm::floor(share)) * PIECES as f64;
        let piece = (along as usize).min(PIECES - 1);
        let on = self.outline[piece].towards(self.outline[piece + 1], along - piece as f64);
        let shrunk = |length: f64| (length / 2.0 - inset).max(RADIUS_MIN) / (length / 2.0);
        self.frame.middle() + Point::new(on.x * shrunk(self.frame.width), on.y * shrunk(self.frame.height))
    }

    /// Returns points along the ring between the shares `from` and `to`. `to` must be the larger of the two.
    pub fn arc(&self, from: f64, to: f64) -> Vec<Point> {
        let pieces = ((to - from) * PIECES as f64 / 2.0) as usize + 1;
        (0..=pieces).map(|piece| self.point(from + (to - from) * piece as f64 / pieces as f64, 0.0)).collect()
    }
}
