//! What arrows say, beside them, where it covers nothing. What finds no room is left out, but for what is wrong: that may
//! stand on a line. Beside what is wrong among many, nothing else says anything.

use super::Arrow;
use super::curve::STEPS;
use super::ring::{HEIGHT, Ring};

/// The width of a letter, px; of a bold one.
const LETTER: (f64, f64) = (6.3, 7.0);
/// Things among which everything may say what it is.
const FEW: usize = 6;
/// Half the height of a line, px.
const HALF: f64 = 7.5;
/// Where along an arrow a label may stand, the best first.
const PLACES: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/// How far from it, px; the sign says on which side.
const ROOM: [f64; 2] = [4.0, 14.0];

/// A label that has its place.
pub struct Label {
    /// What it says.
    pub text: String,
    /// Its middle, px.
    pub x: f64,
    /// Its middle, px.
    pub y: f64,
    /// Whether it is part of what is wrong.
    pub lit: bool,
}

/// A box by its middle and half its size.
type Area = (f64, f64, f64, f64);

fn meet(a: Area, b: Area) -> bool {
    (a.0 - b.0).abs() < a.2 + b.2 && (a.1 - b.1).abs() < a.3 + b.3
}

/// Finds a place for each, first for what is wrong.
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
            // Names and other labels must not be covered at all; a line can be read on.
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

/// The area of a label so far from an arrow, to its left or to its right.
fn beside(arrow: &Arrow<'_>, t: f64, room: f64, half: f64) -> Area {
    let aside = arrow.curve.towards(t).turned() * -room.signum();
    let at = arrow.curve.at(t) + aside * (aside.x.abs() * half + aside.y.abs() * HALF + room.abs());
    (at.x, at.y, half, HALF)
}
