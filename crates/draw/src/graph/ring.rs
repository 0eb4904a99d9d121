//! Chooses the nodes to show and places them on a ring. Highlighted nodes are spread out in order, so that a
//! cycle goes around the ring once.

use crate::stage::geometry::{Point, Rect};
use netsplit_sim::DependencyGraph;

const SHOWN: usize = 12;
/// The height of a node, in px.
pub const HEIGHT: f64 = 26.0;
/// The width of a character in a node's name, in px.
const LETTER: f64 = 7.4;
/// The maximum number of characters shown in a name.
const LETTERS: usize = 12;
/// The margin around the ring, in px.
const MARGIN: f64 = 6.0;

/// A node's position and size on the ring.
pub struct Vertex {
    /// The node's index in the graph.
    pub node: u16,
    pub middle: Point,
    /// The width, in px.
    pub width: f64,
}

impl Vertex {
    pub fn body(&self) -> Rect {
        Rect::around(self.middle, self.width, HEIGHT)
    }
}

/// The layout of the visible nodes.
pub struct Ring {
    /// The nodes, in clockwise order.
    pub vertices: Vec<Vertex>,
    /// The total height, in px.
    pub height: f64,
}

impl Ring {
    /// Lays out a graph on a ring `width` px wide.
    pub fn of(graph: &DependencyGraph, width: f64) -> Self {
        let shown = shown(graph);
        let count = shown.len();
        let height = match count {
            0 | 1 => 60.0,
            2 => 130.0,
            3 | 4 => 230.0,
            5..=8 => 320.0,
            _ => 400.0,
        };
        let wide = |node: u16| {
            (short(&graph.nodes[usize::from(node)].0).chars().count() as f64 * LETTER + 16.0).max(40.0)
        };
        let widest = shown.iter().map(|node| wide(*node)).fold(0.0, f64::max);
        let radius = match count {
            1 => (0.0, 0.0),
            // Two nodes sit side by side, leaving room above and below for the arrows' labels.
            2 => (width / 2.0 - widest / 2.0 - MARGIN, 0.0),
            _ => ((width - widest) / 2.0 - MARGIN, (height - HEIGHT) / 2.0 - MARGIN),
        };
        // With an odd number of nodes, one sits at the top. With an even number, two sit there side by side.
        let turn = std::f64::consts::TAU / count.max(1) as f64;
        let first = -std::f64::consts::FRAC_PI_2 - if count.is_multiple_of(2) { turn / 2.0 } else { 0.0 };
        let vertex = |(place, node): (usize, u16)| {
            let (sin, cos) = libm::sincos(first + place as f64 * turn);
            let middle = Point::new(width / 2.0 + radius.0 * cos, height / 2.0 + radius.1 * sin);
            Vertex { node, middle, width: wide(node) }
        };
        Ring { vertices: shown.into_iter().enumerate().map(vertex).collect(), height }
    }

    /// Returns a node's position, or `None` if it isn't shown.
    pub fn vertex(&self, node: u16) -> Option<&Vertex> {
        self.vertices.iter().find(|vertex| vertex.node == node)
    }
}

/// Truncates a long name with an ellipsis.
pub fn short(name: &str) -> String {
    if name.chars().count() <= LETTERS {
        return name.to_owned();
    }
    name.chars().take(LETTERS - 1).chain(['…']).collect()
}

/// Chooses the nodes to show: those on the highlighted cycle, in order, and then their neighbours. If nothing
/// is highlighted, the newest nodes are chosen.
fn shown(graph: &DependencyGraph) -> Vec<u16> {
    let mut shown: Vec<u16> = Vec::new();
    let lit = |from: Option<u16>| {
        graph.edges.iter().find(|edge| edge.lit && from.is_none_or(|from| edge.ends.0 == from))
    };
    let mut next = lit(None);
    while let Some(edge) = next.filter(|edge| !shown.contains(&edge.ends.0) && shown.len() < SHOWN) {
        shown.push(edge.ends.0);
        next = lit(Some(edge.ends.1));
    }
    let wrong = shown.clone();
    let touching = graph.edges.iter().filter_map(|edge| match edge.ends {
        (from, to) if wrong.contains(&from) => Some(to),
        (from, to) if wrong.contains(&to) => Some(from),
        _ => None,
    });
    let all = 0..graph.nodes.len() as u16;
    let rest: Vec<u16> = match () {
        () if graph.nodes.len() <= SHOWN => all.collect(),
        () if wrong.is_empty() => all.rev().take(SHOWN).rev().collect(),
        () => touching.collect(),
    };
    for node in rest {
        if shown.len() < SHOWN && !shown.contains(&node) {
            shown.push(node);
        }
    }
    spread(&wrong, &shown[wrong.len()..])
}

/// Spaces the nodes in `first` evenly, and fills the gaps with `others`.
fn spread(first: &[u16], others: &[u16]) -> Vec<u16> {
    let count = first.len() + others.len();
    let mut others = others.iter();
    let mut all = Vec::new();
    for (place, node) in first.iter().enumerate() {
        all.extend(others.by_ref().take((place * count).div_ceil(first.len()) - all.len()));
        all.push(*node);
    }
    all.extend(others);
    all
}
