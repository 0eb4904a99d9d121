//! The ways to arrange some of a picture: the lab's own arrangements, without what is left out, wrapped in
//! several ways and with rings of several shapes.

use super::ring::{RingShape, even_places, places_of_shown};
use super::{FigureRole, LayoutRequest};
use crate::stage::layout::Detail;
use crate::stage::primitives::geometry::Point;
use netsplit_sim::{Axis, Block, CardId, RingPlaces, Spacing};
use std::ops::Range;

/// The longest that a line of cards can be before it wraps, and how much each limit is liked.
const WRAPS: [(usize, f64); 7] =
    [(usize::MAX, 1.0), (10, 0.8), (6, 0.79), (4, 0.78), (3, 0.77), (2, 0.76), (1, 0.6)];
/// How much less each of a lab's arrangements is liked than the one before.
const ORDER_PENALTY: f64 = 0.16;
/// How much plain rows of cards are liked, which say nothing about who talks to whom.
const GRID_LIKING: f64 = 0.55;
const GRID_COLUMNS_MAX: usize = 8;
/// How much one column is liked instead of a ring, for low cards whose logs then line up.
const ALIGNED_LOGS_LIKING: f64 = 1.6;
const STACK_LIKING: f64 = 0.7;

/// The choices that apply to all cards of a layout.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    pub detail: Detail,
    /// The factor on each card's preferred width.
    pub widen: f64,
    pub has_charts: bool,
    /// Whether a phone saves height: people have their bubbles beside them, and lines are too low for a finger.
    pub is_low: bool,
}

/// A [`Block`] in which every choice has been made.
#[derive(Clone, Debug, PartialEq)]
pub enum Tree {
    Card(CardId),
    Figure(u16),
    /// Room of this size, which keeps a column in line with the same column of another island.
    Space(Point),
    Line(Axis, Spacing, Vec<Tree>),
    Group(u16, Box<Tree>),
    Ring {
        cards: Vec<CardId>,
        places: RingPlaces,
        shape: RingShape,
        figure: Option<u16>,
    },
    Grid(Box<Grid>),
    /// The sides of a partition in the order in which they follow each other, each with its index.
    Islands(Axis, Vec<(usize, Tree)>),
}

impl Tree {
    pub fn cards(&self) -> Vec<CardId> {
        match self {
            Tree::Card(card) => vec![*card],
            Tree::Figure(_) | Tree::Space(_) => Vec::new(),
            Tree::Line(_, _, trees) => trees.iter().flat_map(Tree::cards).collect(),
            Tree::Group(_, inner) => inner.cards(),
            Tree::Ring { cards, .. } => cards.clone(),
            Tree::Grid(grid) => grid.items.iter().flat_map(|(tree, _)| tree.cards()).collect(),
            Tree::Islands(_, islands) => islands.iter().flat_map(|(_, tree)| tree.cards()).collect(),
        }
    }

    /// Returns whether a group or a drawn ring holds some of the cards together.
    pub fn has_group(&self) -> bool {
        match self {
            Tree::Line(_, _, trees) => trees.iter().any(Tree::has_group),
            _ => matches!(self, Tree::Group(..) | Tree::Ring { figure: Some(_), .. }),
        }
    }
}

/// The columns and the rows that something covers.
pub type Span = [Range<usize>; 2];

/// A composition whose names have been looked up.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grid {
    /// The composition's place in its file.
    pub index: usize,
    pub tracks: Span,
    /// The cards, figures and rings.
    pub items: Vec<(Tree, Span)>,
    /// Each group's index in the picture, its items and their span. Inner groups come first.
    pub groups: Vec<(u16, Range<usize>, Span)>,
    /// The figures that take no room.
    pub followers: Vec<u16>,
    pub flow: Option<Axis>,
}

/// One way to arrange something, and how much it is liked.
#[derive(Clone, Debug)]
pub struct Variant {
    pub tree: Tree,
    pub liking: f64,
}

/// What stays of an arrangement.
#[derive(Clone, Copy)]
pub struct Selection<'a> {
    pub request: &'a LayoutRequest,
    pub options: Options,
    pub keeps_card: &'a dyn Fn(CardId) -> bool,
    pub keeps_figure: &'a dyn Fn(u16) -> bool,
    /// Whether a group with these contents keeps its outline and label.
    pub keeps_group: &'a dyn Fn(u16, &Block) -> bool,
    /// Returns the room that is kept free for a block of which nothing stays, in a line along this axis.
    pub space_for: &'a dyn Fn(Axis, &Block) -> Option<Point>,
}

impl<'a> Selection<'a> {
    pub fn everything(request: &'a LayoutRequest, options: Options) -> Self {
        Selection {
            request,
            options,
            keeps_card: &|_| true,
            keeps_figure: &|_| true,
            keeps_group: &|_, _| true,
            space_for: &|_, _| None,
        }
    }

    /// Returns the variants of all the lab's arrangements, each with the index of its arrangement.
    pub fn variants(&self) -> Vec<(usize, Variant)> {
        let mut all = Vec::new();
        for (nth, arrangement) in self.request.arrangements.iter().enumerate() {
            for Variant { tree, liking } in self.variants_of(arrangement) {
                all.push((nth, Variant { tree, liking: liking / (1.0 + ORDER_PENALTY * nth as f64) }));
            }
        }
        all
    }

    pub fn variants_of(&self, arrangement: &Block) -> Vec<Variant> {
        let mut all = Vec::new();
        let mut previous = None;
        for (wrap, wrap_liking) in WRAPS {
            let Some(tree) = self.tree(arrangement, wrap) else { continue };
            if previous.as_ref() == Some(&tree) {
                continue;
            }
            for (shape, liking) in self.ring_shapes(&tree) {
                all.push(Variant { tree: with_ring_shape(&tree, shape), liking: wrap_liking * liking });
            }
            previous = Some(tree);
        }
        all
    }

    /// Returns the shapes that the tree's free ring can take. `None` is a single column.
    fn ring_shapes(&self, tree: &Tree) -> Vec<(Option<RingShape>, f64)> {
        let Some(cards) = free_ring(tree) else { return vec![(Some(RingShape::ALL[0].0), 1.0)] };
        let mut shapes = RingShape::ALL.map(|(shape, liking)| (Some(shape), liking)).to_vec();
        // A figure might follow the ellipse.
        if self.options.detail == Detail::Line && self.request.figures.is_empty() {
            let has_logs = cards.iter().all(|card| self.request.cards[card.index()].has_log());
            shapes.push((None, if has_logs { ALIGNED_LOGS_LIKING } else { STACK_LIKING }));
        }
        shapes
    }

    fn shows(&self, card: CardId) -> bool {
        let request = self.request;
        let is_hidden = request.hidden.iter().any(|node| node.0 == card.0);
        card.index() < request.cards.len() && !is_hidden && (self.keeps_card)(card)
    }

    /// Removes what doesn't stay or is empty, and wraps lines of more than `wrap` cards. Returns `None` if nothing is
    /// left.
    pub fn tree(&self, block: &Block, wrap: usize) -> Option<Tree> {
        match block {
            Block::Card(card) => self.shows(*card).then_some(Tree::Card(*card)),
            Block::Figure(figure) => {
                let size = self.request.figures.get(usize::from(*figure))?;
                let has_room =
                    self.options.detail.shows_figures() && (self.options.has_charts || !size.is_chart);
                let is_shown = has_room && (self.keeps_figure)(*figure);
                is_shown.then_some(Tree::Figure(*figure))
            }
            Block::Group(group, inner) => {
                if !(self.keeps_group)(*group, inner) {
                    return self.tree(inner, wrap);
                }
                // An outline around free room would seem to have lost something.
                let tree = Selection { space_for: &|_, _| None, ..*self }.tree(inner, wrap)?;
                Some(Tree::Group(*group, Box::new(tree)))
            }
            Block::Ring { cards, places, figure } => {
                let is_split = !self.request.islands.is_empty();
                let shown = cards.iter().map(|card| self.shows(*card));
                let figure = figure.filter(|figure| (self.keeps_figure)(*figure));
                let places = match figure {
                    _ if !is_split => places_of_shown(places, shown),
                    _ if self.request.is_on_phone() => RingPlaces::Free,
                    // The ring that is drawn on an island has gaps where the other sides' cards were, except on a phone.
                    Some(_) => places_of_shown(&even_places(cards.len()), shown),
                    None => RingPlaces::Free,
                };
                let cards: Vec<_> = cards.iter().copied().filter(|card| self.shows(*card)).collect();
                (!cards.is_empty()).then_some(Tree::Ring {
                    cards,
                    places,
                    shape: RingShape::ALL[0].0,
                    figure,
                })
            }
            Block::Line(axis, spacing, blocks) => self.line(*axis, *spacing, blocks, wrap),
        }
    }

    /// Returns the first of `blocks` if it is only a heading over a gap, and the block that it leads to stays.
    fn leading_heading(&self, blocks: &[Block]) -> Option<Tree> {
        let [block @ Block::Group(_, inner), next, ..] = blocks else { return None };
        let Block::Figure(figure) = **inner else { return None };
        let is_gap = self.request.figures.get(usize::from(figure))?.role == FigureRole::Dropped;
        if !is_gap || !self.request.keeps_groups || self.tree(next, usize::MAX).is_none() {
            return None;
        }
        Selection::everything(self.request, self.options).tree(block, usize::MAX)
    }

    fn line(&self, axis: Axis, spacing: Spacing, blocks: &[Block], wrap: usize) -> Option<Tree> {
        let mut trees = Vec::new();
        for (nth, block) in blocks.iter().enumerate() {
            let tree = self.tree(block, wrap).or_else(|| self.leading_heading(&blocks[nth..]));
            trees.extend(tree.or_else(|| (self.space_for)(axis, block).map(Tree::Space)));
        }
        // The numbers above some logs mean nothing without those logs.
        let stands_alone = |tree: &Tree| match tree {
            Tree::Space(_) => false,
            Tree::Figure(figure) => !self.request.figures[usize::from(*figure)].is_log_axis,
            _ => true,
        };
        trees.iter().any(stands_alone).then(|| wrapped(axis, spacing, trees, wrap))
    }
}

/// Returns the cards of a tree in plain rows, which is the last resort before they lose detail.
pub fn grids(tree: &Tree) -> Vec<Variant> {
    let cards = tree.cards();
    let row = |cards: &[CardId]| {
        Tree::Line(Axis::Row, Spacing::Open, cards.iter().copied().map(Tree::Card).collect())
    };
    let grid = |columns: usize| Variant {
        tree: Tree::Line(Axis::Column, Spacing::Tight, cards.chunks(columns).map(row).collect()),
        liking: GRID_LIKING,
    };
    (1..=cards.len().min(GRID_COLUMNS_MAX)).map(grid).collect()
}

/// Breaks a line of more than `wrap` cards, or of that many groups, into lines of equal length.
fn wrapped(axis: Axis, spacing: Spacing, trees: Vec<Tree>, wrap: usize) -> Tree {
    let are_cards = trees.iter().all(|tree| matches!(tree, Tree::Card(_)));
    let are_alike = spacing == Spacing::Tight && trees.iter().all(|tree| matches!(tree, Tree::Group(..)));
    if trees.len() <= wrap || !(are_cards || are_alike) {
        return Tree::Line(axis, spacing, trees);
    }
    let length = trees.len().div_ceil(trees.len().div_ceil(wrap));
    let lines = trees.chunks(length).map(|line| Tree::Line(axis, spacing, line.to_vec()));
    Tree::Line(axis.other(), spacing, lines.collect())
}

/// Returns the cards on a ring that can take any shape, if the tree has such a ring.
fn free_ring(tree: &Tree) -> Option<&[CardId]> {
    match tree {
        Tree::Ring { cards, places: RingPlaces::Free, .. } => Some(cards),
        Tree::Line(_, _, trees) => trees.iter().find_map(free_ring),
        Tree::Group(_, inner) => free_ring(inner),
        _ => None,
    }
}

pub fn with_ring_shape(tree: &Tree, shape: Option<RingShape>) -> Tree {
    match (tree, shape) {
        (Tree::Ring { cards, places: RingPlaces::Free, figure, .. }, Some(shape)) => {
            Tree::Ring { cards: cards.clone(), places: RingPlaces::Free, shape, figure: *figure }
        }
        (Tree::Ring { cards, places: RingPlaces::Free, .. }, None) => {
            let by_id = (0..=cards.iter().map(|card| card.0).max().unwrap_or(0)).map(CardId);
            let column = by_id.filter(|card| cards.contains(card)).map(Tree::Card);
            Tree::Line(Axis::Column, Spacing::Tight, column.collect())
        }
        (Tree::Line(axis, spacing, trees), _) => {
            Tree::Line(*axis, *spacing, trees.iter().map(|tree| with_ring_shape(tree, shape)).collect())
        }
        (Tree::Group(group, inner), _) => Tree::Group(*group, Box::new(with_ring_shape(inner, shape))),
        _ => tree.clone(),
    }
}
