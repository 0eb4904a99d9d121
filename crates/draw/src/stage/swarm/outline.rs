//! The outlines of a swarm's nodes and messages, shared by the canvas and by figures.

use super::marks::{Dot, SwarmNodeLook};
use crate::numbers::px;
use crate::stage::primitives::geometry::Point;
use netsplit_sim::{GlyphShape, Health, MessageRole};

/// The radius of a Byzantine node's ring, relative to the node's radius.
pub const HALO: f64 = 1.25;

/// A drawing target for outlines.
pub trait Pen {
    fn circle(&mut self, at: Point, radius: f64);
    fn line(&mut self, points: &[Point], close: bool);
}

impl Pen for String {
    fn circle(&mut self, at: Point, radius: f64) {
        let r = px(radius);
        let d = px(2.0 * radius);
        *self += &format!("M{} {}a{r} {r} 0 1 0 {d} 0a{r} {r} 0 1 0 -{d} 0z", px(at.x - radius), px(at.y));
    }

    fn line(&mut self, points: &[Point], close: bool) {
        for (i, point) in points.iter().enumerate() {
            *self += &format!("{}{} {}", if i == 0 { 'M' } else { 'L' }, px(point.x), px(point.y));
        }
        if close {
            self.push('z');
        }
    }
}

/// Returns the stroke width of a node's outline.
pub fn stroke(radius: f64) -> f64 {
    (radius * 0.3).clamp(0.8, 2.2)
}

/// Returns the size of a message, given the radius of the nodes.
pub fn dot(radius: f64) -> f64 {
    (radius * 0.55).clamp(1.3, 5.0)
}

/// Returns whether a node is filled with its strong colour.
pub fn is_solid(face: SwarmNodeLook) -> bool {
    face.health == Health::Up && !matches!(face.shape, GlyphShape::Plain | GlyphShape::Square)
}

/// Draws a node's outline. Each health state and each family of roles has its own shape, so that colour is
/// not the only cue.
pub fn outline(pen: &mut dyn Pen, face: SwarmNodeLook, at: Point, radius: f64) {
    let r = radius * 0.8;
    let mut lines = |all: &[&[(f64, f64)]], close| lines(pen, at, all, close);
    match (face.health, face.shape) {
        (Health::Crashed, _) => lines(&[&[(-r, -r), (r, r)], &[(r, -r), (-r, r)]], false),
        (Health::Paused, _) => {
            lines(&[&[(-0.4 * r, -r), (-0.4 * r, r)], &[(0.4 * r, -r), (0.4 * r, r)]], false);
        }
        // Both are circles, but `Plain` is hollow and `Tick` is filled.
        (Health::Up, GlyphShape::Plain | GlyphShape::Tick) => pen.circle(at, r),
        (Health::Up, GlyphShape::Square) => lines(&[&[(-r, -r), (r, -r), (r, r), (-r, r)]], true),
        (Health::Up, GlyphShape::Star) => {
            let far = 1.15 * radius;
            let near = 0.42 * radius;
            let corners = [
                (0.0, -far),
                (near, -near),
                (far, 0.0),
                (near, near),
                (0.0, far),
                (-near, near),
                (-far, 0.0),
                (-near, -near),
            ];
            lines(&[&corners], true);
        }
        (Health::Up, GlyphShape::Crown) => {
            let d = 1.1 * radius;
            lines(&[&[(0.0, -d), (d, 0.8 * d), (-d, 0.8 * d)]], true);
        }
        (Health::Up, GlyphShape::Hand) => {
            let d = 1.1 * radius;
            lines(&[&[(0.0, d), (d, -0.8 * d), (-d, -0.8 * d)]], true);
        }
    }
}

/// Draws a message: a dot for a request, a diamond for a reply or rejection, and a cross once the message is
/// lost.
pub fn sign(pen: &mut dyn Pen, dot: Dot, at: Point, size: f64) {
    match dot.form {
        _ if dot.gone => {
            lines(pen, at, &[&[(-size, -size), (size, size)], &[(size, -size), (-size, size)]], false);
        }
        MessageRole::Request => pen.circle(at, size),
        MessageRole::Reply | MessageRole::Rejection => {
            let d = size * 1.2;
            lines(pen, at, &[&[(-d, 0.0), (0.0, -d), (d, 0.0), (0.0, d)]], true);
        }
    }
}

fn lines(pen: &mut dyn Pen, at: Point, all: &[&[(f64, f64)]], close: bool) {
    for line in all {
        let points: Vec<Point> = line.iter().map(|(x, y)| at + Point::new(*x, *y)).collect();
        pen.line(&points, close);
    }
}
