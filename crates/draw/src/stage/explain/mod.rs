//! Explains whatever the reader points at: what the mark is, and what it says now.
//!
//! A frame pays nothing for this. `marks` reads a finished [`Drawing`] back, and the other modules recognise each
//! shape by its layer and its [`Kind`]. A shape that none of them recognises fails `tests/labs/explanations.rs`.
//!
//! A sentence here has to be true in every lab that draws the mark. What a row or a cell stands for comes from the
//! lab's legend, and what a term means from its glossary.

mod cards;
mod figures;
mod lanes;
mod marks;
mod messages;
mod network;
mod parts;
mod sites;
mod words;

use super::card::fitted_layout;
use super::drawing::{Drawing, Stage};
use super::layout::Layout;
use super::primitives::geometry::{Point, Rect, cheapest};
use super::primitives::kind::Kind;
use super::primitives::measures::{GAP, PADDING, SPACE};
use super::swarm::grid::Grid;
use marks::{Layer, Mark};
use netsplit_engine::words::{Glossary, Legend};
use netsplit_sim::{CardId, NodeId};
use words::Context;
pub use words::Words;

/// A mark that is wider and higher than this is a background, in px. Its tooltip stands on it, beside the pointer.
const BACKGROUND: f64 = 160.0;
/// A tooltip keeps off the whole card that its mark is on, unless the card is higher than this, in px.
const LOW_CARD: f64 = 120.0;

/// A mark's explanation, and where the mark is.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub words: Words,
    pub area: Rect,
    /// The straight pieces of a mark that is a line.
    pub line: Vec<[Point; 2]>,
    layer: Layer,
    kind: Kind,
    /// What the tooltip stands next to, best first.
    anchors: [Rect; 2],
}

impl Explanation {
    /// Returns the place for a tooltip of this size on a stage of that size, all in CSS pixels. It keeps off the mark.
    pub fn place(&self, size: Point, stage: (f64, f64), layout: &Layout) -> Rect {
        const WAYS: [(f64, f64); 8] = [
            (0.0, -1.0),
            (0.0, 1.0),
            (1.0, 0.0),
            (-1.0, 0.0),
            (1.0, -1.0),
            (-1.0, -1.0),
            (1.0, 1.0),
            (-1.0, 1.0),
        ];
        let anchors = self.anchors.map(|anchor| layout.on_screen(&anchor));
        let beside = |anchor: Rect| {
            let reach = (anchor.size() + size) * 0.5 + Point::new(PADDING, PADDING);
            let middles = WAYS.map(|(x, y)| anchor.middle() + Point::new(x * reach.x, y * reach.y));
            middles.map(|middle| Rect::around(middle, size.x, size.y).pushed_inside(stage, GAP))
        };
        let on_screen = |at: Point| at * layout.scale + layout.origin;
        // Without the margin, covering a mark that is as thin as a line would cost nothing.
        let mark = anchors[1].inflated(GAP);
        let cost = |place: &Rect| {
            let is_on_line = self.line.iter().any(|piece| place.is_crossed_by(&piece.map(on_screen)));
            let crossing = if is_on_line { size.x * size.y } else { 0.0 };
            Some(1_000.0 * place.shared(&mark) + crossing + place.shared(&anchors[0]))
        };
        cheapest(anchors.into_iter().flat_map(beside), cost).unwrap_or_default()
    }
}

/// All the marks on a stage at one instant. Words are made only for those that somebody asks about.
pub struct Marks<'a> {
    stage: Stage<'a>,
    layout: Layout,
    glossary: Glossary,
    legend: Legend,
    all: Vec<Mark<'a>>,
}

impl<'a> Marks<'a> {
    pub fn of_cards(stage: &Stage<'a>, drawing: &'a Drawing, glossary: Glossary, legend: Legend) -> Self {
        let layout = fitted_layout(stage.layout, stage.picture);
        Marks { stage: *stage, layout, glossary, legend, all: marks::of_cards(stage, drawing) }
    }

    pub fn of_swarm(stage: &Stage<'a>, grid: &Grid, glossary: Glossary) -> Self {
        Marks {
            stage: *stage,
            layout: stage.layout.clone(),
            glossary,
            legend: &[],
            all: marks::of_swarm(stage, grid),
        }
    }

    /// Explains the mark at a point, or a small one within `reach` px of it, unless there is nothing to add to what it says.
    pub fn at(&self, point: Point, reach: f64) -> Option<Explanation> {
        let is_on_card = self.all.iter().any(|mark| mark.kind == Kind::Card && mark.distance(point) == 0.0);
        let visible = self.all.iter().rev().filter(|mark| !is_on_card || mark.layer.is_above_ground());
        let mark = cheapest(visible, |mark| mark.cost(point, reach))?;
        self.explain(mark, Some(point)).filter(|found| !found.words.is_only_title())
    }

    /// Explains the mark that was explained a frame ago, unless it has gone.
    pub fn again(&self, earlier: &Explanation) -> Option<Explanation> {
        let cost = |mark: &&Mark| {
            let distance = mark.area.middle().distance(earlier.area.middle());
            let is_near = distance < SPACE || matches!(mark.layer, Layer::Message(_));
            (mark.layer == earlier.layer && mark.is_like(earlier.kind) && is_near)
                .then(|| distance + mark.area.size().distance(earlier.area.size()))
        };
        let now = self.explain(cheapest(&self.all, cost)?, Some(earlier.anchors[1].middle()))?;
        (!now.words.is_only_title() || earlier.words.is_only_title()).then_some(now)
    }

    /// Explains a node's marks, starting with the node itself, and then all that belong to no node.
    pub fn tour(&self, node: Option<NodeId>) -> Vec<Explanation> {
        let nodes = self.stage.moment.frame.nodes.len();
        let own = self.all.iter().filter(|mark| Some(mark.layer) == node.map(|it| Layer::Card(it.into())));
        let is_of_node =
            |mark: &Mark| matches!(mark.layer, Layer::Card(CardId(card)) if usize::from(card) < nodes);
        let mut tour: Vec<Explanation> = Vec::new();
        for mark in own.chain(self.all.iter().rev().filter(|mark| !is_of_node(mark))) {
            // The node itself is always the first stop, because its tooltip tells the reader how to go on.
            let is_first = tour.is_empty() && mark.kind == Kind::Card;
            let next = self.explain(mark, None).filter(|next| is_first || !next.words.is_only_title());
            tour.extend(next.filter(|next| tour.iter().all(|known| known.words != next.words)));
        }
        tour
    }

    /// Returns each mark's explanation, or else a description of the mark that has none.
    pub fn explain_all(&self) -> impl Iterator<Item = Result<Explanation, String>> {
        let describe = |mark: &Mark| format!("`{:?}` in {:?}", mark.kind, mark.layer);
        self.all.iter().map(move |mark| self.explain(mark, None).ok_or_else(|| describe(mark)))
    }

    fn explain(&self, mark: &Mark, pointer: Option<Point>) -> Option<Explanation> {
        let stage = Stage { layout: &self.layout, ..self.stage };
        let cx = Context { stage, glossary: self.glossary, legend: self.legend, marks: &self.all };
        let words = match mark.layer {
            _ if mark.attribute("data-clock-of").is_some() => parts::added_clock(mark, &cx),
            _ if let Some(words) = sites::explain(mark, &cx) => Some(words),
            Layer::Card(card) => cards::explain(card, mark, &cx),
            Layer::Message(number) => messages::explain(number, mark, &cx),
            Layer::Swarm => Some(messages::in_swarm(mark)),
            Layer::Group(group) => figures::group(group, &cx),
            Layer::Figure(figure) => figures::explain(figure, mark, &cx).or_else(|| network::cut(mark, &cx)),
            Layer::Network => network::cut(mark, &cx).or_else(|| network::link(mark, &cx)),
        }?;
        let is_vast = !mark.line.is_empty() || mark.area.width.min(mark.area.height) > BACKGROUND;
        let middle =
            mark.line.get(mark.line.len() / 2).map_or(mark.area.middle(), |[a, b]| a.towards(*b, 0.5));
        let near = if is_vast { Rect::around(pointer.unwrap_or(middle), SPACE, SPACE) } else { mark.area };
        let card = self.all.iter().find(|other| other.layer == mark.layer && other.kind == Kind::Card);
        let whole =
            card.filter(|card| card.area.height < LOW_CARD).map_or(near, |card| card.area.union(near));
        Some(Explanation {
            words,
            area: mark.area,
            line: mark.line.clone(),
            layer: mark.layer,
            kind: mark.kind,
            anchors: [whole, near],
        })
    }
}
