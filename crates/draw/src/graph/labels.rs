//! Places each arrow's label where it covers nothing. A label that doesn't fit is dropped, unless its arrow
//! is highlighted, in which case the label may overlap a line. In a large graph with highlighted arrows, only
//! those arrows are labelled.

use super::Arrow;
use super::curve::STEPS;
use super::ring::{HEIGHT, Ring};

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

/// A positioned label.
pub struct Label {
    pub text: String,
    /// The x coordinate of the centre, in px.
    pub x: f64,
    /// The y coordinate of the centre, in px.
    pub y: f64,
    /// Whether the label belongs to a highlighted arrow.
    pub lit: bool,
}

/// A box, given by its centre, half-width and half-height.
type Area = (f64, f64, f64, f64);

fn meet(a: Area, b: Area) -> bool {
    (a.0 - b.0).abs() < a.2 + b.2 && (a.1 - b.1).abs() < a.3 + b.3
}

/// Positions the arrows' labels, starting with the highlighted arrows.
pub fn place(ring: &Ring, arrows: &[Arrow<'_>], width: f64) -> Vec<Label> {
    let things = ring.seats.iter().map(|seat| (seat.x, seat.y, seat.width / 2.0 + 4.0, HEIGHT / 2.0 + 4.0));
    let mut taken: Vec<Area> = things.collect();
    let steps = (0..=STEPS).map(|step| step as f64 / STEPS as f64);
    let lines: Vec<Area> = arrows
        .iter()
        .flat_map(|arrow| steps.clone().map(|t| arrow.curve.at(t)))
        .map(|at| (at.x, at.y, 1.5, 1.5))
        .collect();
    let mut labels = Vec::new();
    let quiet = ring.seats.len() > FEW && arrows.iter().any(|arrow| arrow.edge.lit);
    for lit in if quiet { &[true][..] } else { &[true, false] }.iter().copied() {
        for arrow in arrows.iter().filter(|arrow| arrow.edge.lit == lit) {
            let more = if lit { 0 } else { arrow.labels.len() - 1 };
            let more = if more > 0 { format!(" +{more}") } else { String::new() };
            let text = format!("{}{more}", arrow.edge.label);
            let half = text.chars().count() as f64 * if lit { LETTER.1 } else { LETTER.0 } / 2.0;
            let places = ROOM.iter().flat_map(|room| PLACES.map(|t| (t, *room)));
            let places =
                places.flat_map(|(t, room)| [1.0, -1.0].map(|side| beside(arrow, t, side * room, half)));
            let places = places.filter(|(x, y, ..)| {
                (half..=width - half).contains(x) && (HALF..=ring.height - HALF).contains(y)
            });
            // A label must never cover a name or another label, but a line is still easy to follow if it
            // passes under a label.
            let cost = |area: &Area| {
                let count = |taken: &[Area]| taken.iter().filter(|other| meet(*area, **other)).count();
                100 * count(&taken) + count(&lines)
            };
            let best = places
                .map(|area| (cost(&area), area))
                .reduce(|best, next| if next.0 < best.0 { next } else { best });
            let Some((_, area)) = best.filter(|(cost, _)| *cost == 0 || lit && *cost < 100) else { continue };
            taken.push(area);
            labels.push(Label { text, x: area.0, y: area.1, lit });
        }
    }
    labels
}

/// Returns the box of a label that is `room` px from an arrow. The sign of `room` selects the side.
fn beside(arrow: &Arrow<'_>, t: f64, room: f64, half: f64) -> Area {
    let aside = arrow.curve.towards(t).turned() * -room.signum();
    let at = arrow.curve.at(t) + aside * (aside.x.abs() * half + aside.y.abs() * HALF + room.abs());
    (at.x, at.y, half, HALF)
}
