//! Finds the line to show for a cut. It is the line that the reader drew, if that still separates the sides.
//! Otherwise it is a tidy one. Between lanes, it is always straight.

use super::cut::{DrawnCut, Stroke};
use super::geometry::{Point, Rect, crossing};
use super::lane_cuts::Bands;
use super::layout::{Layout, Spot};
use super::route::Route;
use super::tidy_cut;
use netsplit_engine::moment::CutStroke;
use netsplit_sim::{Cut, NodeSet};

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
        if single {
            let ends: Vec<_> = cut.sides.iter().flat_map(NodeSet::iter).collect();
            line.lines
                .extend(Route::between(layout, ends[0].into(), ends[1].into()).map(|route| tick(&route)));
        } else if let Some(bands) = Bands::of(layout, nodes) {
            line.lines = bands.borders(&cut.sides);
            line.region = (cut.sides.len() == 2).then(|| (bands.region(&cut.sides[0]), 0));
        } else if let Some((drawn, side)) = line.drawn(layout, strokes) {
            let mut points = drawn.line;
            points.extend(points.first().copied().filter(|_| drawn.closed));
            line.lines = vec![points];
            line.region = Some((drawn.region, side));
        } else {
            line.lines = tidy_cut::between(&cards(|spot| spot.room), layout, nodes);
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

    /// Returns whether the cut lies between two points.
    pub fn crosses(&self, a: Point, b: Point) -> bool {
        let mut pieces = self.lines.iter().flat_map(|line| line.windows(2));
        pieces.any(|piece| crossing(a, b, piece[0], piece[1]).is_some())
    }

    pub fn runs_through(&self, area: Rect) -> bool {
        self.lines.iter().any(|line| area.is_crossed_by(line))
    }

    /// Returns the fraction of its way at which a route first crosses the cut.
    pub fn crossing(&self, route: &Route) -> Option<f64> {
        Route::shares().zip(Route::shares().skip(1)).find_map(|(from, to)| {
            let a = route.at(from);
            let b = route.at(to);
            let pieces = self.lines.iter().flat_map(|line| line.windows(2));
            let first =
                pieces.filter_map(|piece| crossing(a, b, piece[0], piece[1])).min_by(f64::total_cmp)?;
            Some(from + (to - from) * first)
        })
    }
}

/// Returns a short zigzag across the middle of a link.
fn tick(route: &Route) -> Vec<Point> {
    let along = (route.at(0.55) - route.at(0.45)).unit();
    let corners = [(-13.0, 3.0), (2.0, 4.0), (-2.0, -4.0), (13.0, -3.0)];
    corners.into_iter().map(|(side, way)| route.at(0.5) + along.turned() * side + along * way).collect()
}
