//! Tidy borders for sides that no straight line can separate.

use super::geometry::{Point, Rect, clipped, length};

/// The radius of a border's corners, in px.
const RADIUS: f64 = 14.0;
/// How far a border that follows the stage's edge stays from it, in px.
const INSET: f64 = 3.0;

/// Returns the level and upright lines around the cards `inside`, if a box can hold them and none of the others.
/// Each side of the box lies halfway to the next card, or is left open if there is none.
pub fn around(inside: &[Rect], others: &[Rect], stage: Rect) -> Option<Vec<Vec<Point>>> {
    let hull = inside.iter().copied().reduce(Rect::union)?;
    let air =
        [26.0, 12.0, 6.0, 3.0, 1.5].into_iter().find(|air| !hull.inflated(2.0 * air).overlaps_any(others))?;
    // Growing the wrong way first can drive the box between the others, which would seem to separate them too.
    let [upright, level] =
        [Point::new(0.0, 1.0), Point::new(1.0, 0.0)].map(|first| grown(hull, air, first, others, stage));
    let total =
        |lines: &[Vec<Point>]| lines.iter().map(|line| length(line)).sum::<f64>() * lines.len() as f64;
    let upright = upright?;
    let level = level?;
    Some(if total(&level) < total(&upright) { level } else { upright })
}

fn grown(hull: Rect, air: f64, first: Point, others: &[Rect], stage: Rect) -> Option<Vec<Vec<Point>>> {
    let mut fence = hull.inflated(air);
    for way in [first * -1.0, first, first.turned(), first.turned() * -1.0] {
        let open = fence.union(fence.moved(way * (stage.width + stage.height)));
        let ahead = others.iter().filter(|card| card.inflated(air - 0.1).overlaps(&open));
        let edge = fence.exit(fence.middle(), way);
        let gap = ahead.map(|card| (card.exit(card.middle(), way * -1.0) - edge).dot(way)).reduce(f64::min);
        fence = gap.map_or(open, |gap| fence.union(fence.moved(way * ((gap - air) / 2.0))));
    }
    let mut outline = clipped(&fence.corners(), &stage);
    let opening = outline.windows(2).position(|ends| share_an_edge(ends[0], ends[1], stage));
    outline.rotate_left(opening.unwrap_or_default());
    outline.push(*outline.first()?);
    let lines = outline.chunk_by(|a, b| !share_an_edge(*a, *b, stage));
    Some(lines.filter(|line| line.len() > 1).map(<[Point]>::to_vec).collect())
}

fn share_an_edge(a: Point, b: Point, stage: Rect) -> bool {
    stage.inflated(-0.01).distance_to(a.towards(b, 0.5)) > 0.0
}

/// Joins two lines along an edge of the stage that both end on, because apart they would look like two cuts.
pub fn joined(lines: &[Vec<Point>], stage: Rect) -> Option<Vec<Point>> {
    let [first, second] = lines else { return None };
    let both_ways = |line: &[Point]| [line.to_vec(), line.iter().rev().copied().collect()];
    let joint = first.len() - 1;
    let gap = |line: &Vec<Point>| line[joint].distance(line[joint + 1]);
    let mut line = both_ways(first)
        .iter()
        .flat_map(|first| both_ways(second).map(|second| [&first[..], &second].concat()))
        .filter(|line| share_an_edge(line[joint], line[joint + 1], stage))
        .min_by(|a, b| gap(a).total_cmp(&gap(b)))?;
    for end in &mut line[joint..=joint + 1] {
        *end = Rect::around(*end, 0.0, 0.0).pushed_into(&stage, INSET).at;
    }
    Some(line)
}

/// Rounds the corners of a line. A closed line stays closed.
pub fn rounded(line: &[Point]) -> Vec<Point> {
    let line = match line {
        [first, rest @ ..] if rest.last() == Some(first) => {
            let start = [first.towards(rest[0], 0.5)];
            [&start, rest, &start].concat()
        }
        _ => line.to_vec(),
    };
    let bend = |three: &[Point]| {
        let corner = three[1];
        let [from, to] =
            [three[0], three[2]].map(|end| corner.towards(end, (RADIUS / corner.distance(end)).min(0.5)));
        [0.0, 0.25, 0.5, 0.75, 1.0]
            .map(|share| from.towards(corner, share).towards(corner.towards(to, share), share))
    };
    line.first()
        .copied()
        .into_iter()
        .chain(line.windows(3).flat_map(bend))
        .chain(line.last().copied())
        .collect()
}
