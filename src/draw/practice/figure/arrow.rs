//! Arrows, straight or bent.

use super::Point;
use crate::draw::numbers::px;
use yew::prelude::*;

/// The length of an arrowhead, px.
const HEAD: f64 = 9.0;
/// How far the control point of a curve may be from the straight line, px, in order of preference.
const BENDS: [f64; 13] =
    [0.0, 16.0, -16.0, 32.0, -32.0, 48.0, -48.0, 64.0, -64.0, 80.0, -80.0, 100.0, -100.0];

/// A quadratic Bézier curve with a head.
#[derive(Clone, Copy)]
pub struct Arrow {
    from: Point,
    control: Point,
    to: Point,
}

fn distance(a: Point, b: Point) -> f64 {
    libm::hypot(b.0 - a.0, b.1 - a.1)
}

/// The point so many px from `from` towards `to`, and so many to the right of that.
fn offset(from: Point, to: Point, along: f64, across: f64) -> Point {
    let (dx, dy) = ((to.0 - from.0) / distance(from, to), (to.1 - from.1) / distance(from, to));
    (from.0 + along * dx - across * dy, from.1 + along * dy + across * dx)
}

impl Arrow {
    /// An arrow that stops `gap` px short of both points, and bends to its right by `bend` px.
    pub fn new(from: Point, to: Point, gap: f64, bend: f64) -> Self {
        let control = offset(from, to, distance(from, to) / 2.0, bend);
        Arrow { from: offset(from, control, gap, 0.0), control, to: offset(to, control, gap, 0.0) }
    }

    /// The straightest of the arrows with the highest score.
    pub fn best<Score: PartialOrd>(
        from: Point,
        to: Point,
        gap: f64,
        score: impl Fn(&Arrow) -> Score,
    ) -> Self {
        let [straight, bent @ ..] = BENDS.map(|bend| Arrow::new(from, to, gap, bend));
        bent.into_iter().fold(straight, |best, next| if score(&next) > score(&best) { next } else { best })
    }

    /// The distance to the nearest obstacle, px.
    pub fn clearance(&self, obstacles: &[Point]) -> f64 {
        let mix = |a: Point, b: Point, t: f64| (a.0 + t * (b.0 - a.0), a.1 + t * (b.1 - a.1));
        let at = |t: f64| mix(mix(self.from, self.control, t), mix(self.control, self.to, t), t);
        let points = (0..=40).map(|step| at(f64::from(step) / 40.0));
        points
            .flat_map(|point| obstacles.iter().map(move |obstacle| distance(point, *obstacle)))
            .fold(f64::MAX, f64::min)
    }

    pub fn view(&self, class: &'static str) -> Html {
        let text = |(x, y): Point| format!("{} {}", px(x), px(y));
        let behind_tip = |along, across| text(offset(self.to, self.control, along, across));
        html! {
            <g {class}>
                <path class="shaft" d={format!("M{}Q{} {}", text(self.from), text(self.control), behind_tip(HEAD - 1.0, 0.0))} />
                <path class="head" d={format!("M{}L{}L{}Z", text(self.to), behind_tip(HEAD, 4.0), behind_tip(HEAD, -4.0))} />
            </g>
        }
    }
}
