//! Finds where a cut is drawn: in the gutters between islands, along straight lines between cards that can't move,
//! or as a mark on each link that it blocks.

use super::between_lanes::Bands;
use crate::stage::content::sides::{Sides, side_in};
use crate::stage::layout::Layout;
use crate::stage::layout::tear::Border;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::PADDING;
use crate::stage::route::Route;
use netsplit_sim::{Cut, NodeId, NodeSet};

/// With more blocked links than this, only the first are marked.
const MARKED_MAX: usize = 24;
/// They are sought among this many nodes of each side, because a swarm has millions of links.
const SEARCHED_MAX: usize = 100;
/// The corners of the zigzag across a link, as distances across it and along it, in px.
const TICK: [(f64, f64); 4] = [(-13.0, 3.0), (2.0, 4.0), (-2.0, -4.0), (13.0, -3.0)];
/// The places along a link at which its zigzag can stand, best first.
const TICK_PLACES: [f64; 5] = [0.5, 0.35, 0.65, 0.2, 0.8];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CutForm {
    /// A zigzag between two islands, or straight through a ring.
    Gutters,
    /// Straight lines between cards that stay in their places. There is none if no straight line divides the sides.
    Borders,
    Links,
}

/// The geometry of a cut.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    pub cut: Cut,
    pub form: CutForm,
    /// The polylines at which messages stop.
    pub lines: Vec<Vec<Point>>,
    /// The links that are marked, in the order of `lines`.
    pub links: Vec<Route>,
}

impl CutLine {
    /// Lays out a cut among the first `nodes` cards.
    pub fn new(cut: &Cut, sides: &Sides, layout: &Layout, nodes: usize) -> Self {
        if !sides.cuts.contains(&cut.id) {
            let links = blocked_links(cut, layout);
            let lines = links.iter().map(|link| tick(link, layout)).collect();
            return CutLine { cut: cut.clone(), form: CutForm::Links, lines, links };
        }
        if let Some(tear) = &layout.tear {
            let lines = vec![tear.line().to_vec()];
            return CutLine { cut: cut.clone(), form: CutForm::Gutters, lines, links: Vec::new() };
        }
        if layout.islands.is_empty() {
            return CutLine::borders(cut, layout, nodes);
        }
        let separates = |a: usize, b: usize| {
            let [a, b] = [a, b].map(|side| sides.all[side].iter().find(|node| side_in(cut, *node).is_some()));
            a.zip(b).is_some_and(|(a, b)| cut.blocks(a, b) || cut.blocks(b, a))
        };
        let pairs = layout.islands.windows(2).filter(|pair| separates(pair[0].side, pair[1].side));
        let lines = pairs.map(|pair| pair[0].gutter_line(&pair[1]).to_vec()).collect();
        CutLine { cut: cut.clone(), form: CutForm::Gutters, lines, links: Vec::new() }
    }

    /// Lays out a cut between cards that stay in their places.
    pub fn borders(cut: &Cut, layout: &Layout, nodes: usize) -> Self {
        let lines = match (Bands::of(layout, nodes), &cut.sides[..]) {
            (Some(bands), sides) => bands.borders(sides),
            (None, [first, second]) => straight([first, second], layout).into_iter().collect(),
            (None, _) => Vec::new(),
        };
        CutLine { cut: cut.clone(), form: CutForm::Borders, lines, links: Vec::new() }
    }

    /// Returns whether the sides alternate, so that their borders would suggest more sides than there are.
    pub fn is_scattered(&self) -> bool {
        self.form == CutForm::Borders && self.lines.len() >= self.cut.sides.len()
    }

    pub fn runs_through(&self, area: Rect) -> bool {
        self.lines.iter().any(|line| area.is_crossed_by(line))
    }

    /// Returns the fraction of its way at which a route first crosses the cut.
    pub fn crossing(&self, route: &Route) -> Option<f64> {
        self.lines.iter().filter_map(|line| route.crossing(line)).min_by(f64::total_cmp)
    }
}

fn blocked_links(cut: &Cut, layout: &Layout) -> Vec<Route> {
    let nodes: Vec<NodeId> = cut.sides.iter().flat_map(|side| side.iter().take(SEARCHED_MAX)).collect();
    let pairs = nodes.iter().enumerate().flat_map(|(nth, a)| nodes[nth + 1..].iter().map(|b| (*a, *b)));
    let island = |node: NodeId| layout.island_of(node.into());
    let half = |node: NodeId| Some(layout.tear?.border.side_of(layout.spot(node)?.middle()));
    let is_across_gutter = |a, b| half(a) != half(b) || island(a).zip(island(b)).is_some_and(|(a, b)| a != b);
    let blocked = pairs.filter(|(a, b)| cut.blocks(*a, *b) && !is_across_gutter(*a, *b));
    blocked.filter_map(|(a, b)| Route::between(layout, a.into(), b.into())).take(MARKED_MAX).collect()
}

/// Returns a short zigzag across a link, where no card hides it.
fn tick(route: &Route, layout: &Layout) -> Vec<Point> {
    let is_open = |share: &f64| layout.shown().all(|(_, it)| it.body.distance_to(route.at(*share)) > PADDING);
    let share = TICK_PLACES.into_iter().find(is_open).unwrap_or(TICK_PLACES[0]);
    let along = route.direction_at(share);
    TICK.into_iter().map(|(side, way)| route.at(share) + along.turned() * side + along * way).collect()
}

/// Returns the straight line that has the most room between two sides, if there is one.
fn straight(sides: [&NodeSet; 2], layout: &Layout) -> Option<Vec<Point>> {
    let rooms = |side: &NodeSet| side.iter().filter_map(|node| Some(layout.spot(node)?.room)).collect();
    let sides: [Vec<Rect>; 2] = sides.map(rooms);
    // Charts belong to neither side, so the line ends where the cards do.
    let field = sides.iter().flatten().copied().reduce(Rect::union)?;
    Some(Border::between(&sides)?.ends(&field).to_vec())
}
