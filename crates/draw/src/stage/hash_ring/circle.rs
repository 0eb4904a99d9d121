//! Where a position on the ring lies on the stage.

use super::Member;
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::Layout;
use crate::stage::places::{RingScale, round};

/// The ellipse is drawn as this many straight pieces.
const PIECES: usize = 180;
/// The gap between the nodes and a ring that lies inside them, px.
const GAP: f64 = 24.0;
/// No ellipse gets thinner than twice this, px.
const RADIUS_MIN: f64 = 12.0;

/// A position on the ring, in turns.
pub fn turn(position: u32) -> f64 {
    f64::from(position) / 4_294_967_296.0
}

/// The ring on the stage. It runs through the nodes if they have positions on it, and inside them otherwise.
///
/// A *share* is a part of its length, clockwise from the top. It can exceed 1, so that an arc can pass the top.
pub struct Circle {
    frame: Rect,
    /// Evenly spaced points, relative to the middle.
    outline: Vec<Point>,
    scale: RingScale,
    /// How far inside the ring something has to be to stay clear of nodes and arcs, px.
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
        let outline = round(&frame, -0.5, (0..=PIECES).map(|piece| piece as f64 / PIECES as f64));
        let outline = outline.into_iter().map(|point| point - frame.middle()).collect();
        Circle { frame, outline, scale: RingScale::new(&turns), clearance }
    }

    /// The share at which a position is drawn.
    pub fn share(&self, turn: f64) -> f64 {
        self.scale.share(turn)
    }

    /// The length of the ring, px.
    pub fn length(&self) -> f64 {
        self.outline[0].distance(self.outline[1]) * PIECES as f64
    }

    /// The point at a share, `inset` pixels inside the ring.
    pub fn point(&self, share: f64, inset: f64) -> Point {
        let along = (share - libm::floor(share)) * PIECES as f64;
        let piece = (along as usize).min(PIECES - 1);
        let on = self.outline[piece].towards(self.outline[piece + 1], along - piece as f64);
        let shrunk = |length: f64| (length / 2.0 - inset).max(RADIUS_MIN) / (length / 2.0);
        self.frame.middle() + Point::new(on.x * shrunk(self.frame.width), on.y * shrunk(self.frame.height))
    }

    /// Points along the ring from one share to a greater one.
    pub fn arc(&self, from: f64, to: f64) -> Vec<Point> {
        let pieces = ((to - from) * PIECES as f64 / 2.0) as usize + 1;
        (0..=pieces).map(|piece| self.point(from + (to - from) * piece as f64 / pieces as f64, 0.0)).collect()
    }
}
