//! Traces the border between sides that no straight line can separate. It runs through the gaps between cards.

use super::geometry::{Point, Rect, inside_polygon};
use netsplit_sim::SortedMap;

/// The cell size of the grid on which the border is traced, in px.
const GRID: f64 = 10.0;
/// How far from the cards a straightened border stays, where there is that much room, in px.
const CLEARANCE: f64 = 20.0;

/// Returns the lines that separate each side's cards from those of the other sides. A closed line ends with its
/// first point.
pub fn borders(sides: &[Vec<Rect>], field: Rect) -> Vec<Vec<Point>> {
    let mut lines = Vec::new();
    let cards = sides.concat();
    for (i, one) in sides.iter().enumerate() {
        for (j, other) in sides.iter().enumerate().skip(i + 1) {
            // In places, a third side might lie between these two.
            let thirds = || sides.iter().enumerate().filter(|(k, _)| *k != i && *k != j);
            let nearest = |at: &Point| {
                thirds()
                    .all(|(_, third)| distance(third, *at) >= distance(one, *at).min(distance(other, *at)))
            };
            for line in contour(field, |at| distance(one, at) - distance(other, at)) {
                lines.extend(runs(&line, nearest).iter().map(|run| pulled_taut(run, &cards)));
            }
        }
    }
    lines
}

/// Shortens a line like a string that is pulled at both ends. Each pass cuts the corners that the previous one,
/// going the other way, has left.
fn pulled_taut(line: &[Point], cards: &[Rect]) -> Vec<Point> {
    let pass = |line: Vec<Point>, _| {
        let steps = |piece: &[Point]| {
            let from = piece[1];
            let to = piece[0];
            let count = (piece[0].distance(piece[1]) / GRID) as u32 + 1;
            (0..count).map(move |nth| from.towards(to, f64::from(nth) / f64::from(count)))
        };
        let reversed: Vec<Point> = line.windows(2).rev().flat_map(steps).chain([line[0]]).collect();
        straightened(&reversed, cards)
    };
    (0..3).fold(line.to_vec(), pass)
}

/// Replaces stretches of a line with straight ones, wherever that leaves every card on its side and keeps about
/// as far from the cards as the line did.
fn straightened(line: &[Point], cards: &[Rect]) -> Vec<Point> {
    let can_skip = |stretch: &[Point]| {
        let from = stretch[0];
        let to = stretch[stretch.len() - 1];
        let least = stretch.iter().map(|at| 0.85 * distance(cards, *at)).fold(CLEARANCE, f64::min);
        let steps = (from.distance(to) / GRID) as u32 + 1;
        (0..=steps).all(|nth| distance(cards, from.towards(to, f64::from(nth) / f64::from(steps))) >= least)
            && !cards.iter().any(|card| inside_polygon(card.middle(), stretch))
    };
    let mut kept = vec![line[0]];
    let mut at = 0;
    while at + 1 < line.len() {
        at = (at + 2..line.len()).rev().step_by(2).find(|to| can_skip(&line[at..=*to])).unwrap_or(at + 1);
        kept.push(line[at]);
    }
    kept
}

/// Returns the distance from a point to the nearest of `cards`.
fn distance(cards: &[Rect], at: Point) -> f64 {
    cards.iter().map(|card| card.distance_to(at)).fold(1e6, f64::min)
}

/// Splits a line into runs of consecutive points that satisfy `wanted`. Each run is extended by one point at
/// both ends.
fn runs(line: &[Point], wanted: impl Fn(&Point) -> bool) -> Vec<Vec<Point>> {
    let wanted: Vec<bool> = line.iter().map(wanted).collect();
    let near = |i: usize| wanted[i.saturating_sub(1)..(i + 2).min(wanted.len())].contains(&true);
    let mut runs: Vec<Vec<Point>> = Vec::new();
    let mut open = false;
    for (i, point) in line.iter().enumerate() {
        let keep = near(i);
        match runs.last_mut().filter(|_| open && keep) {
            Some(run) => run.push(*point),
            None if keep => runs.push(vec![*point]),
            None => {}
        }
        open = keep;
    }
    runs.retain(|run| run.len() > 1);
    runs
}

/// Traces the zero contour of `value` over `field`, using marching squares.
fn contour(field: Rect, value: impl Fn(Point) -> f64) -> Vec<Vec<Point>> {
    let columns = (field.width / GRID).ceil() as usize;
    let rows = (field.height / GRID).ceil() as usize;
    let place = |x: usize, y: usize| {
        field.at + Point::new((x as f64 * GRID).min(field.width), (y as f64 * GRID).min(field.height))
    };
    let values: Vec<f64> = (0..=rows)
        .flat_map(|y| (0..=columns).map(move |x| (x, y)))
        .map(|(x, y)| value(place(x, y)))
        .collect();
    let at = |x: usize, y: usize| values[y * (columns + 1) + x];
    // A grid edge is identified by its top-left corner and by whether it is vertical.
    let mut joints: SortedMap<Edge, Joint> = SortedMap::default();
    let point = |(x, y, down): Edge| {
        let (x2, y2) = if down { (x, y + 1) } else { (x + 1, y) };
        let a = at(x, y);
        let b = at(x2, y2);
        place(x, y).towards(place(x2, y2), (a / (a - b)).clamp(0.0, 1.0))
    };
    for (x, y) in (0..rows).flat_map(|y| (0..columns).map(move |x| (x, y))) {
        let positive = [at(x, y), at(x + 1, y), at(x + 1, y + 1), at(x, y + 1)].map(|value| value > 0.0);
        let edges = [(x, y, false), (x + 1, y, true), (x, y + 1, false), (x, y, true)];
        let crossed: Vec<Edge> =
            (0..4).filter(|i| positive[*i] != positive[(i + 1) % 4]).map(|i| edges[i]).collect();
        for pair in crossed.chunks_exact(2) {
            for (one, other) in [(pair[0], pair[1]), (pair[1], pair[0])] {
                let joint = joints.get_or_insert_default(one);
                joint.at = point(one);
                joint.to.push(other);
            }
        }
    }
    chains(joints)
}

type Edge = (usize, usize, bool);

#[derive(Default)]
struct Joint {
    at: Point,
    to: Vec<Edge>,
}

/// Links joints into polylines: open lines first, then closed loops.
fn chains(mut joints: SortedMap<Edge, Joint>) -> Vec<Vec<Point>> {
    let mut lines = Vec::new();
    loop {
        let end = joints.iter().find(|(_, joint)| joint.to.len() == 1);
        let Some(start) = end.or_else(|| joints.iter().next()).map(|(edge, _)| *edge) else { return lines };
        let mut line = Vec::new();
        let mut next = Some(start);
        let mut first = None;
        while let Some(joint) = next.and_then(|edge| joints.remove(&edge)) {
            line.push(joint.at);
            first = first.or(Some(joint.at));
            next = joint.to.into_iter().find(|edge| joints.contains(edge));
            if next.is_none() && line.len() > 3 && joint.at.distance(line[0]) < 2.0 * GRID {
                line.extend(first);
            }
        }
        if line.len() > 1 {
            lines.push(line);
        }
    }
}
