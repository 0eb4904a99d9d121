//! Reads a lab's `composition.txt`, in which a grid of names states its picture for each [`Shape`] of stage.
//! The lab's own arrangements still say what there is, and what belongs to which group.

use super::LayoutRequest;
use super::ring::RingShape;
use super::tree::{Grid, Selection, Span, Tree, Variant, with_ring_shape};
use crate::stage::primitives::geometry::Point;
use netsplit_sim::{Axis, Figure, RingPlaces};
use std::ops::Range;

/// The room below a heading that stands above nothing but links, in px.
const GAP_SIZE: Point = Point::new(60.0, 16.0);

#[derive(Clone, Copy, PartialEq)]
pub enum Shape {
    Wide,
    Tall,
    /// A phone held sideways. A picture needs this only if it would lose its shape or its chart there.
    Low,
}

/// One picture, as it is written.
struct Composition<'a> {
    index: usize,
    shape: Shape,
    /// The direction in which links curve, and the figures that follow the cards.
    remarks: Vec<&'a str>,
    rows: Vec<Vec<&'a str>>,
}

/// Returns what a composition calls a figure. An empty note is only a gap, for which a grid has its dots.
pub fn figure_name(figure: &Figure) -> Option<&'static str> {
    Some(match figure {
        Figure::Note(note) if note.text.is_empty() => return None,
        Figure::Note(_) => "note",
        Figure::LogAxis { .. } => "axis",
        Figure::Bus => "bus",
        Figure::FingerTable(_) => "table",
        Figure::History(_) | Figure::CausalOrder { .. } | Figure::Sequence(_) => "lanes",
        Figure::Arrows(_) | Figure::Channels(_) => "arrows",
        Figure::Stairs { .. } => "stairs",
        _ => "chart",
    })
}

pub fn has_grid(text: &str, shape: Shape) -> bool {
    Composition::read_all(text).iter().any(|it| it.shape == shape)
}

impl Selection<'_> {
    /// Returns the lab's compositions of one shape that suit the picture, each with the index of an arrangement of the
    /// same cards.
    pub fn composed(&self, shape: Shape, liking: f64) -> Vec<(usize, Variant)> {
        let request = self.request;
        let mut all: Vec<(usize, Variant)> = Vec::new();
        for composition in Composition::read_all(request.composition).iter().filter(|it| it.shape == shape) {
            let grid = |(nth, arrangement)| {
                Some((nth, composition.grid(&self.tree(arrangement, usize::MAX)?, request)?))
            };
            let Some((nth, grid)) = request.arrangements.iter().enumerate().find_map(grid) else { continue };
            for (ring, _) in &RingShape::ALL[..RingShape::ELLIPSES] {
                let items =
                    grid.items.iter().map(|(it, span)| (with_ring_shape(it, Some(*ring)), span.clone()));
                let tree = Tree::Grid(Box::new(Grid { items: items.collect(), ..grid.clone() }));
                if all.last().is_none_or(|(_, last)| last.tree != tree) {
                    all.push((nth, Variant { tree, liking }));
                }
            }
        }
        all
    }
}

impl<'a> Composition<'a> {
    fn read_all(text: &'a str) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with("//")) {
            if let Some((shape, remarks)) = line.split_once(':') {
                let remarks = remarks.split_whitespace().collect();
                let shape = match shape {
                    "tall" => Shape::Tall,
                    "low" => Shape::Low,
                    _ => Shape::Wide,
                };
                all.push(Composition { index: all.len(), shape, remarks, rows: Vec::new() });
            } else if let Some(last) = all.last_mut() {
                last.rows.push(line.split_whitespace().collect());
            }
        }
        all
    }

    /// Returns the grid for the contents of `tree`, if they are the ones that the composition names.
    fn grid(&self, tree: &Tree, request: &LayoutRequest) -> Option<Grid> {
        let direction = |word: &&str| match *word {
            "right" => Some(Axis::Row),
            "down" => Some(Axis::Column),
            _ => None,
        };
        let mut grid =
            Grid { index: self.index, flow: self.remarks.iter().find_map(direction), ..Grid::default() };
        self.add(tree, request, &mut grid)?;

        let spans = || grid.items.iter().map(|(_, span)| span.clone());
        let is_absent = |(name, at): &(&str, Span)| *name != "." && !spans().any(|span| overlap(&span, at));
        let absent: Vec<&str> = self.cells().filter(is_absent).map(|(name, _)| name).collect();
        // What is absent leaves no margin.
        grid.tracks = if absent.is_empty() { hull(self.cells().map(|(_, at)| at)) } else { hull(spans()) }?;
        let has_all_items = absent.iter().all(|name| name.ends_with('?'));
        let has_all_followers = grid.followers.len() + usize::from(grid.flow.is_some()) == self.remarks.len();
        // Other settings can give the same cards other groups.
        let is_exclusive = |(_, members, area): &(u16, Range<usize>, Span)| {
            (0..).zip(&grid.items).all(|(nth, (_, span))| members.contains(&nth) || !overlap(span, area))
        };
        (has_all_items && has_all_followers && grid.groups.iter().all(is_exclusive)).then_some(grid)
    }

    fn cells(&self) -> impl Iterator<Item = (&'a str, Span)> {
        let rows = self.rows.iter().enumerate();
        rows.flat_map(|(y, row)| row.iter().enumerate().map(move |(x, name)| (*name, [x..x + 1, y..y + 1])))
    }

    fn span(&self, wanted: &str) -> Option<Span> {
        hull(self.cells().filter(|(name, _)| name.trim_end_matches('?') == wanted).map(|(_, at)| at))
    }

    /// Adds the contents of a tree to the grid, or returns `None` if some of them have no place.
    fn add(&self, tree: &Tree, request: &LayoutRequest, grid: &mut Grid) -> Option<()> {
        let span = match tree {
            Tree::Card(card) => match request.names.get(card.index()) {
                Some(name) => self.span(name),
                None => self.span(&format!("card{}", card.index() - request.names.len() + 1)),
            },
            Tree::Figure(figure) => {
                let name = request.figures[usize::from(*figure)].name;
                if name.is_none() || grid.followers.contains(figure) {
                    return Some(());
                }
                if self.remarks.contains(&name?) {
                    grid.followers.push(*figure);
                    return Some(());
                }
                self.span(name?)
            }
            Tree::Ring { cards, places: RingPlaces::Free, figure, .. } if self.span("ring").is_none() => {
                let parts = cards.iter().map(|card| Tree::Card(*card));
                return parts.chain(figure.map(Tree::Figure)).try_for_each(|it| self.add(&it, request, grid));
            }
            Tree::Ring { .. } => self.span("ring"),
            Tree::Line(_, _, trees) => return trees.iter().try_for_each(|it| self.add(it, request, grid)),
            Tree::Group(group, inner) => {
                let first = grid.items.len();
                self.add(inner, request, grid)?;
                if first == grid.items.len() {
                    // This is a heading above a gap.
                    grid.items.push((Tree::Space(GAP_SIZE), self.span("gap")?));
                }
                let span = hull(grid.items[first..].iter().map(|(_, span)| span.clone()))?;
                grid.groups.push((*group, first..grid.items.len(), span));
                return Some(());
            }
            Tree::Space(_) | Tree::Islands(..) | Tree::Grid(_) => None,
        };
        grid.items.push((tree.clone(), span?));
        Some(())
    }
}

fn hull(spans: impl Iterator<Item = Span>) -> Option<Span> {
    spans.reduce(|a, b| [0, 1].map(|axis| a[axis].start.min(b[axis].start)..a[axis].end.max(b[axis].end)))
}

fn overlap(a: &Span, b: &Span) -> bool {
    a.iter().zip(b).all(|(a, b)| a.start < b.end && b.start < a.end)
}
