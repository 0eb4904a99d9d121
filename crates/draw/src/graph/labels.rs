//! Places each arrow's label where it covers nothing. A label that doesn't fit is dropped, unless its arrow
//! is highlighted, in which case the label may overlap a line. In a large graph with highlighted arrows, only
//! those arrows are labelled.

use super::Arrow;
use super::curve::STEPS;
use super::ring::Ring;
use crate::stage::geometry::{Point, Rect};

/// The widths of a regular character and a bold character, in px.
const LETTER: (f64, f64) = (6.3, 7.0);
/// In a graph with at most this many nodes, every arrow can have a label.
const FEW: usize = 6;
/// Half the height of a line of text, in px.
const HALF: f64 = 7.5;
/// Candidate positions for a label along its arrow, in order of preference.
const PLACES: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/// Candidate distances between a label and its arrow, in px. Each is tried on both sides.
const ROOM: [f64; 2] = [4.0, 14.0];

pub struct Label {
    pub text: String,
    pub middle: Point,
    /// Whether the label belongs to a highlighted arrow.
    pub lit: bool,
}

/// Positions the arrows' labels, starting with the highlighted arrows.
pub fn place(ring: &Ring, arrows: &[Arrow<'_>], width: f64) -> Vec<Label> {
    let mut taken: Vec<Rect> = ring.vertices.iter().map(|vertex| vertex.body().inflated(4.0)).collect();
    let steps = (0..=STEPS).map(|step| step as f64 / STEPS as f64);
    let lines: Vec<Rect> = arrows
        .iter()
        .flat_map(|arrow| steps.clone().map(|t| arrow.curve.at(t)))
        .map(|at| Rect::around(at, 3.0, 3.0))
        .collect();
    let mut labels = Vec::new();
    let quiet = ring.vertices.len() > FEW && arrows.iter().any(|arrow| arrow.edge.lit);
    for lit in if quiet { &[true][..] } else { &[true, false] }.iter().copied() {
        for arrow in arrows.iter().filter(|arrow| arrow.edge.lit == lit) {
            let more = if lit { 0 } else { arrow.labels.len() - 1 };
            let more = if more > 0 { format!(" +{more}") } else { String::new() };
            let text = format!("{}{more}", arrow.edge.label);
            let half = text.chars().count() as f64 * if lit { LETTER.1 } else { LETTER.0 } / 2.0;
            let places = ROOM.iter().flat_map(|room| PLACES.map(|t| (t, *room)));
            let places =
                places.flat_map(|(t, room)| [1.0, -1.0].map(|side| beside(arrow, t, side * room, half)));
            let places = places.filter(|Point { x, y }| {
                (half..=width - half).contains(x) && (HALF..=ring.height - HALF).contains(y)
            });
            let area = |middle: Point| Rect::around(middle, 2.0 * half, 2.0 * HALF);
            // A label must never cover a name or another label, but a line is still easy to follow if it
            // passes under a label.
            let cost = |area: Rect| {
                let count = |taken: &[Rect]| taken.iter().filter(|other| area.overlaps(other)).count();
                100 * count(&taken) + count(&lines)
            };
            let best = places.map(|at| (cost(area(at)), at)).min_by_key(|(cost, _)| *cost);
            let Some((_, at)) = best.filter(|(cost, _)| *cost == 0 || lit && *cost < 100) else { continue };
            taken.push(area(at));
            labels.push(Label { text, middle: at, lit });
        }
    }
    labels
}

/// Returns the middle of a label that is `room` px from an arrow. The sign of `room` selects the side.
fn beside(arrow: &Arrow<'_>, t: f64, room: f64, half: f64) -> Point {
    let aside = arrow.curve.towards(t).turned() * -room.signum();
    arrow.curve.at(t) + aside * (aside.x.abs() * half + aside.y.abs() * HALF + room.abs())
}
