//! Chooses the line for a cut that the reader hasn't drawn: the tidiest of some straight lines and boxes, or
//! failing those a line through the gaps between cards.

use super::contour::borders;
use super::fence;
use super::geometry::{Point, Rect, cheapest, crossing, length};
use super::layout::Layout;

/// The number of directions in which a straight line is tried.
const DIRECTIONS: u32 = 60;

type Lines = Vec<Vec<Point>>;

/// Returns the lines that separate `sides`, which hold the rooms of the first `nodes` cards.
pub fn between(sides: &[Vec<Rect>], layout: &Layout, nodes: usize) -> Lines {
    let field = field(layout);
    // Cards that aren't nodes are on neither side, but a line shouldn't run through them either.
    let props = layout.shown().filter(|(card, _)| card.index() >= nodes).map(|(_, spot)| spot.body);
    let obstacles: Vec<Rect> = props.chain(charts(layout).filter(|chart| chart.overlaps(&field))).collect();
    let mut options: Vec<Lines> = Vec::new();
    for sides in [&with_groups(sides, layout), sides] {
        let [first, second] = sides else { continue };
        options.extend(straight(first, second, field));
        for (inside, others) in [(first, second), (second, first)] {
            options.extend(fence::around(inside, &[&others[..], &obstacles].concat(), field));
            options.extend(fence::around(inside, others, field));
        }
    }
    let best = cheapest(options, |lines| Some(untidiness(lines, sides, &obstacles, layout)));
    let lines = best.unwrap_or_else(|| borders(sides, field));
    let joined = fence::joined(&lines, field).filter(|_| sides.len() == 2);
    joined.map_or(lines, |one| vec![one]).iter().map(|line| fence::rounded(line)).collect()
}

/// Returns the part of the stage that cuts divide. It leaves out the charts beside the cards, which are on no side.
pub fn field(layout: &Layout) -> Rect {
    let cards = layout.shown().map(|(_, spot)| spot.room).reduce(Rect::union).unwrap_or_default();
    let [mut near, _, mut far, _] = layout.bounds().corners();
    for chart in charts(layout).map(|chart| chart.inflated(3.0)) {
        match () {
            () if chart.at.x >= cards.right() => far.x = far.x.min(chart.at.x),
            () if chart.at.y >= cards.bottom() => far.y = far.y.min(chart.at.y),
            () if chart.right() <= cards.at.x => near.x = near.x.max(chart.right()),
            () if chart.bottom() <= cards.at.y => near.y = near.y.max(chart.bottom()),
            () => {}
        }
    }
    Rect::new(near.x, near.y, far.x - near.x, far.y - near.y)
}

/// Returns the large figures that stand apart from the cards. A cut through one would seem to be part of it.
fn charts(layout: &Layout) -> impl Iterator<Item = Rect> {
    layout.figures.iter().flatten().copied().filter(|area| {
        area.width.min(area.height) > 60.0 && !layout.shown().any(|(_, spot)| spot.room.overlaps(area))
    })
}

/// Weighs the faults of some lines, each as the length of line that it is worth to avoid it, in px.
fn untidiness(lines: &Lines, sides: &[Vec<Rect>], obstacles: &[Rect], layout: &Layout) -> f64 {
    let pieces = || lines.iter().flat_map(|line| line.windows(2));
    let hits = |area: &Rect| lines.iter().any(|line| area.is_crossed_by(line));
    let grazes = |air| sides.iter().flatten().any(|card| hits(&card.inflated(air)));
    let parts =
        |a: &Rect, b: &Rect| pieces().any(|it| crossing(a.middle(), b.middle(), it[0], it[1]).is_some());
    let parts_a_side = sides.iter().any(|side| side.iter().any(|a| side.iter().any(|b| parts(a, b))));
    let is_slanted = pieces().any(|it| (it[0].x - it[1].x).abs().min((it[0].y - it[1].y).abs()) > 1.0);
    let faults = [
        (lines.len() > 1, 6_000.0),
        (obstacles.iter().any(hits), 4_000.0),
        (is_slanted, 1_400.0),
        (parts_a_side, 800.0),
        (layout.groups.iter().flatten().any(hits), 600.0),
        (grazes(3.0), 800.0),
        (grazes(7.0), 500.0),
        (grazes(14.0), 500.0),
        (grazes(24.0), 400.0),
    ];
    let shape: f64 = pieces().map(|piece| 400.0 + length(piece)).sum();
    shape + faults.iter().filter(|fault| fault.0).map(|fault| fault.1).sum::<f64>()
}

/// Returns straight lines between two sides: level and upright ones, and the one with the most room.
fn straight(first: &[Rect], second: &[Rect], field: Rect) -> Vec<Lines> {
    let gap = |nth: u32| {
        let across = Point::clockwise(f64::from(nth) / f64::from(DIRECTIONS));
        let reach = |cards: &[Rect], sign: f64| {
            cards.iter().flat_map(Rect::corners).map(|at| at.dot(across) * sign).fold(f64::MIN, f64::max)
        };
        (across, reach(first, 1.0), -reach(second, -1.0))
    };
    let line = |((across, low, high), share): ((Point, f64, f64), f64)| {
        let a = first.first()?.middle();
        let b = second.first()?.middle();
        let at = a.towards(b, (low + (high - low) * share - a.dot(across)) / (b - a).dot(across));
        (high - low >= 2.0)
            .then(|| vec![[1.0, -1.0].map(|sign| field.exit(at, across.turned() * sign)).to_vec()])
    };
    let square = (0..4).flat_map(|nth| [0.5, 0.2, 0.8].map(|share| (gap(nth * DIRECTIONS / 4), share)));
    let widest = cheapest((0..DIRECTIONS).map(gap), |(_, low, high)| Some(low - high));
    square.chain(widest.map(|gap| (gap, 0.5))).filter_map(line).collect()
}

/// Adds to each side the groups that no other side has a card in, so that a cut between two data centres runs
/// between their boxes.
fn with_groups(sides: &[Vec<Rect>], layout: &Layout) -> Vec<Vec<Rect>> {
    let mut regions = sides.to_vec();
    for group in layout.groups.iter().flatten() {
        let mut inside = (0..sides.len()).filter(|side| sides[*side].iter().any(|card| group.overlaps(card)));
        if let (Some(side), None) = (inside.next(), inside.next()) {
            regions[side].push(*group);
        }
    }
    regions
}
