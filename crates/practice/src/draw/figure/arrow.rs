//! Straight and curved arrows.

use super::Point;
use netsplit_draw::numbers::px;
use yew::prelude::*;

/// The length of an arrowhead, in px.
const HEAD: f64 = 9.0;
/// The candidate distances between a curve's control points and the straight line, in px, in order of
/// preference.
const BENDS: [f64; 5] = [12.0, 24.0, 36.0, 50.0, 66.0];
/// The directions in which the two control points are offset, giving either a bow to one side or an S-curve.
const SHAPES: [(f64, f64); 4] = [(1.0, 1.0), (-1.0, -1.0), (1.5, -1.5), (-1.5, 1.5)];

/// A cubic Bézier curve with an arrowhead.
#[derive(Clone, Copy)]
pub struct Arrow([Point; 4]);

fn distance(a: Point, b: Point) -> f64 {
    libm::hypot(b.0 - a.0, b.1 - a.1)
}

/// Returns the point `along` px from `from` towards `to`, and `across` px to the right of that line.
fn offset(from: Point, to: Point, along: f64, across: f64) -> Point {
    let (dx, dy) = ((to.0 - from.0) / distance(from, to), (to.1 - from.1) / distance(from, to));
    (from.0 + along * dx - across * dy, from.1 + along * dy + across * dx)
}

impl Arrow {
    /// Creates an arrow that stops `gap` px short of both points. `bends` gives how far each half bends to
    /// the right, in px.
    pub fn new(from: Point, to: Point, gap: f64, bends: (f64, f64)) -> Self {
        let third = distance(from, to) / 3.0;
        let (first, second) = (offset(from, to, third, bends.0), offset(from, to, 2.0 * third, bends.1));
        Arrow([offset(from, first, gap, 0.0), first, second, offset(to, second, gap, 0.0)])
    }

    /// Returns the straightest arrow that stays `room` px away from every obstacle. If there is none, returns
    /// the arrow with the most clearance, giving priority to the first list of obstacles.
    pub fn around(from: Point, to: Point, gap: f64, obstacles: [&[Point]; 2], room: f64) -> Self {
        let score = |arrow: &Arrow| obstacles.map(|points| arrow.clearance(points).min(room));
        let mut best = Arrow::new(from, to, gap, (0.0, 0.0));
        let mut highest = score(&best);
        for bends in
            BENDS.into_iter().flat_map(|bend| SHAPES.map(|(first, second)| (first * bend, second * bend)))
        {
            if highest == [room; 2] {
                break;
            }
            let arrow = Arrow::new(from, to, gap, bends);
            if score(&arrow) > highest {
                (best, highest) = (arrow, score(&arrow));
            }
        }
        best
    }

    /// Returns the distance from the curve to the nearest obstacle, in px.
    pub fn clearance(&self, obstacles: &[Point]) -> f64 {
        let at = |t: f64| {
            let mix = |a: Point, b: Point| (a.0 + t * (b.0 - a.0), a.1 + t * (b.1 - a.1));
            let [a, b, c] = [0, 1, 2].map(|index| mix(self.0[index], self.0[index + 1]));
            mix(mix(a, b), mix(b, c))
        };
        let points = (0..=40).map(|step| at(f64::from(step) / 40.0));
        points
            .flat_map(|point| obstacles.iter().map(move |obstacle| distance(point, *obstacle)))
            .fold(f64::MAX, f64::min)
    }

    pub fn view(&self, class: &'static str) -> Html {
        let [from, first, second, to] = self.0;
        let text = |(x, y): Point| format!("{} {}", px(x), px(y));
        let behind_tip = |along, across| text(offset(to, second, along, across));
        let shaft =
            format!("M{}C{} {} {}", text(from), text(first), text(second), behind_tip(HEAD - 1.0, 0.0));
        html! {
            <g {class}>
                <path class="shaft" d={shaft} />
                <path class="head" d={format!("M{}L{}L{}Z", text(to), behind_tip(HEAD, 4.0), behind_tip(HEAD, -4.0))} />
            </g>
        }
    }
}
