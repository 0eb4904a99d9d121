//! Finds the line to show for a cut. It is the line that the reader drew, if that still separates the sides.
//! Otherwise it is the straight line with the most room, or a box around one side, or failing that a line
//! through the gaps between cards. Between lanes, it is always straight.

use super::contour::borders;
use super::cut::{DrawnCut, Stroke};
use super::fence;
use super::gaps::interrupted;
use super::geometry::{Point, Rect, crossing, length, point_at};
use super::lane_cuts::Bands;
use super::layout::{Layout, Spot};
use super::route::Route;
use netsplit_engine::player::CutStroke;
use netsplit_sim::{Cut, NodeSet};

/// The distance between the corners of a torn line, and the most that each lies to one side, in px.
const TOOTH: (f64, f64) = (52.0, 6.0);
/// The number of directions in which a straight line is tried.
const DIRECTIONS: u32 = 60;

/// The geometry of a cut.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    pub cut: Cut,
    /// Whether the cut affects only a single link.
    pub single: bool,
    /// The polylines that separate the sides.
    pub lines: Vec<Vec<Point>>,
    /// If one line divides the stage in two: the polygon on one side of it, and that side's index.
    pub region: Option<(Vec<Point>, usize)>,
    /// The bodies of the cards on each side.
    pub sides: Vec<Vec<Rect>>,
}

impl CutLine {
    /// Lays out a cut. `strokes` are the lines that the reader has drawn, newest first.
    pub fn new(cut: &Cut, layout: &Layout, nodes: usize, strokes: &[CutStroke]) -> Self {
        let cards = |outline: fn(&Spot) -> Rect| -> Vec<Vec<Rect>> {
            let of = |side: &NodeSet| side.iter().filter_map(|node| layout.spot(node)).map(outline).collect();
            cut.sides.iter().map(of).collect()
        };
        let sides = cards(|spot| spot.port);
        let single = nodes > 2 && cut.sides.len() == 2 && cut.sides.iter().all(|side| side.len() == 1);
        let mut line = CutLine { cut: cut.clone(), single, lines: Vec::new(), region: None, sides };
        if line.sides.iter().filter(|side| !side.is_empty()).count() < 2 {
            return line;
        }
        let rooms = cards(|spot| spot.room);
        let regions = with_groups(&rooms, layout);
        let charts = charts(layout);
        // Cards that aren't nodes are on neither side, but a line shouldn't run through them either.
        let props = layout.shown().filter(|(card, _)| card.index() >= nodes).map(|(_, spot)| spot.body);
        let all: Vec<Rect> = props.chain(charts.iter().copied()).collect();
        let (around_charts, charts) = match boxed(&rooms, &all, layout) {
            None => (boxed(&rooms, &charts, layout), charts),
            lines => (lines, all),
        };
        let is_best = |(drawn, _): &(DrawnCut, usize)| {
            around_charts.is_none() || interrupted(&drawn.line, &charts).is_none()
        };
        let straight =
            || [&regions, &rooms].into_iter().find_map(|sides| line.straight(sides, layout)).filter(is_best);
        if single {
            let ends: Vec<_> = cut.sides.iter().flat_map(NodeSet::iter).collect();
            line.lines
                .extend(Route::between(layout, ends[0].into(), ends[1].into()).map(|route| tick(&route)));
        } else if let Some(bands) = Bands::of(layout, nodes) {
            line.lines = bands.borders(&cut.sides);
            line.region = (cut.sides.len() == 2).then(|| (bands.region(&cut.sides[0]), 0));
        } else if let Some((drawn, side)) = line.drawn(layout, strokes).or_else(straight) {
            let mut points = drawn.line;
            points.extend(points.first().copied().filter(|_| drawn.closed));
            (line.lines, line.region) = (vec![points], Some((drawn.region, side)));
        } else {
            let lines = around_charts.or_else(|| boxed(&rooms, &[], layout));
            let lines = lines.unwrap_or_else(|| borders(&rooms, layout.size));
            let joined = fence::joined(&lines, layout.bounds()).filter(|_| rooms.len() == 2);
            line.lines = joined.map_or(lines, |one| vec![one]).iter().map(|it| fence::rounded(it)).collect();
            if let [only] = &line.lines[..] {
                line.region = line
                    .divide(&Stroke::through(only.clone()), layout)
                    .map(|(drawn, side)| (drawn.region, side));
            }
        }
        line
    }

    /// Divides the stage along a stroke. If that separates the two sides, also returns the side in the region.
    fn divide(&self, stroke: &Stroke, layout: &Layout) -> Option<(DrawnCut, usize)> {
        let [first, second] = &self.sides[..] else { return None };
        let middles: Vec<Point> = first.iter().chain(second).map(Rect::middle).collect();
        let drawn = stroke.divide(layout.size, &middles)?;
        let is_inside = |nth: usize| drawn.sides[0].contains(nth.into());
        let side = usize::from(!is_inside(0));
        (0..middles.len())
            .all(|nth| is_inside(nth) == (is_inside(0) == (nth < first.len())))
            .then_some((drawn, side))
    }

    fn drawn(&self, layout: &Layout, strokes: &[CutStroke]) -> Option<(DrawnCut, usize)> {
        let point = |(x, y): &(f64, f64)| Point::new(x * layout.size.0, y * layout.size.1);
        strokes
            .iter()
            .find_map(|stroke| self.divide(&Stroke::through(stroke.iter().map(point).collect()), layout))
    }

    /// Returns the straight line that keeps furthest from both sides, slightly torn, if any line misses them.
    fn straight(&self, sides: &[Vec<Rect>], layout: &Layout) -> Option<(DrawnCut, usize)> {
        let [first, second] = sides else { return None };
        let attempt = |nth: u32| {
            let (sin, cos) = libm::sincos(f64::from(nth) / f64::from(DIRECTIONS) * std::f64::consts::TAU);
            let across = Point::new(cos, sin);
            let reach = |cards: &[Rect], sign: f64| {
                cards
                    .iter()
                    .flat_map(Rect::corners)
                    .map(|corner| corner.dot(across) * sign)
                    .fold(f64::MIN, f64::max)
            };
            let (low, high) = (reach(first, 1.0), -reach(second, -1.0));
            (high - low, across, f64::midpoint(low, high))
        };
        let (gap, across, offset) = (0..DIRECTIONS).map(attempt).max_by(|a, b| a.0.total_cmp(&b.0))?;
        if gap < 2.0 {
            return None;
        }
        let (stage, middle) = (layout.bounds(), first[0].middle().towards(second[0].middle(), 0.5));
        let nearest = middle + across * (offset - middle.dot(across));
        let on_stage = Rect::around(nearest, 0.0, 0.0).pushed_into(&stage, 0.0).at;
        let ends = [1.0, -1.0].map(|sign| stage.exit(on_stage, across.turned() * sign));
        self.divide(&Stroke::through(torn(&ends, TOOTH.1.min(gap / 4.0))), layout)
    }

    /// Returns whether the cut lies between two points.
    pub fn crosses(&self, a: Point, b: Point) -> bool {
        let mut pieces = self.lines.iter().flat_map(|line| line.windows(2));
        pieces.any(|piece| crossing(a, b, piece[0], piece[1]).is_some())
    }

    pub fn runs_through(&self, area: Rect) -> bool {
        let corners = area.corners();
        (0..4).any(|nth| self.crosses(corners[nth], corners[(nth + 1) % 4]))
    }

    /// Returns the fraction of its way at which a route first crosses the cut.
    pub fn crossing(&self, route: &Route) -> Option<f64> {
        Route::shares().zip(Route::shares().skip(1)).find_map(|(from, to)| {
            let (a, b) = (route.at(from), route.at(to));
            let pieces = self.lines.iter().flat_map(|line| line.windows(2));
            let first =
                pieces.filter_map(|piece| crossing(a, b, piece[0], piece[1])).min_by(f64::total_cmp)?;
            Some(from + (to - from) * first)
        })
    }
}

/// Returns the large figures that stand apart from the cards. A cut through one would seem to be part of it.
fn charts(layout: &Layout) -> Vec<Rect> {
    let is_chart = |area: &Rect| {
        area.width.min(area.height) > 60.0 && !layout.shown().any(|(_, spot)| spot.room.overlaps(area))
    };
    layout.figures.iter().flatten().copied().filter(is_chart).collect()
}

/// Returns a box around one of two sides that leaves out the other side and the `charts`, if there is one.
fn boxed(sides: &[Vec<Rect>], charts: &[Rect], layout: &Layout) -> Option<Vec<Vec<Point>>> {
    let [first, second] = sides else { return None };
    let around =
        |inside: &[Rect], others: &[Rect]| fence::around(inside, &[others, charts].concat(), layout.bounds());
    around(first, second).or_else(|| around(second, first))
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

/// Returns a short zigzag across the middle of a link.
fn tick(route: &Route) -> Vec<Point> {
    let along = (route.at(0.55) - route.at(0.45)).unit();
    let corners = [(-13.0, 3.0), (2.0, 4.0), (-2.0, -4.0), (13.0, -3.0)];
    corners.into_iter().map(|(side, way)| route.at(0.5) + along.turned() * side + along * way).collect()
}

/// Turns a straight line into a gentle zigzag whose corners lie `aside` px to either side.
fn torn(line: &[Point; 2], aside: f64) -> Vec<Point> {
    let (whole, across) = (length(line), (line[1] - line[0]).unit().turned());
    let teeth = ((whole / TOOTH.0) as usize).max(2);
    let corner = |nth: usize| {
        let side = if nth == 0 || nth == teeth { 0.0 } else { [1.0, -0.8, 0.6, -1.0][nth % 4] };
        point_at(line, whole * nth as f64 / teeth as f64) + across * (aside * side)
    };
    (0..=teeth).map(corner).collect()
}
