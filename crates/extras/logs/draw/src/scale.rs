//! The geometry of the space-time diagram, which maps times to x coordinates and lanes to y coordinates.

use netsplit_sim::{NodeId, SortedSet};

/// The margin above the first lane, in px. It holds the labels of faults.
pub const TOP: f64 = 20.0;
/// The margin below the last lane, in px. It holds the ticks and the buttons.
pub const BOTTOM: f64 = 30.0;

/// The visible part of the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// The earliest time in view, in µs.
    pub left: f64,
    /// Pixels per µs.
    pub scale: f64,
    /// The width, in px.
    pub width: f64,
}

impl Window {
    /// Converts a time to a distance from the left edge, in px.
    pub fn x(&self, time: f64) -> f64 {
        (time - self.left) * self.scale
    }

    /// Converts a distance from the left edge, in px, to a time.
    pub fn time(&self, x: f64) -> f64 {
        self.left + x / self.scale
    }
}

/// The vertical layout of the visible lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Lanes {
    rows: Vec<Option<u16>>,
    count: u16,
    /// The distance between adjacent lanes, in px.
    pub gap: f64,
}

impl Lanes {
    /// Lays out lanes for all nodes except those in `hidden`.
    pub fn new(nodes: usize, hidden: &SortedSet<u16>, gap: f64) -> Self {
        let mut count = 0;
        let row = |node: u16| {
            (!hidden.contains(&node)).then(|| {
                count += 1;
                count - 1
            })
        };
        let rows = (0..nodes as u16).map(row).collect();
        Lanes { rows, count, gap }
    }

    /// Returns the y coordinate of a node's lane, or `None` if the lane is hidden.
    pub fn y(&self, node: NodeId) -> Option<f64> {
        let row = (*self.rows.get(node.index())?)?;
        Some(TOP + (f64::from(row) + 0.5) * self.gap)
    }

    /// Returns the total height of the diagram, in px.
    pub fn height(&self) -> f64 {
        TOP + f64::from(self.count) * self.gap + BOTTOM
    }

    /// Iterates over the visible nodes and their y coordinates.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, f64)> + '_ {
        (0..self.rows.len()).map(NodeId::from).filter_map(|node| Some((node, self.y(node)?)))
    }
}

/// Returns the width needed for the longest name, in px.
pub fn gutter(names: &[String]) -> f64 {
    let letters = names.iter().map(|name| name.chars().count()).max().unwrap_or(2);
    (letters as f64 * 7.5 + 24.0).clamp(40.0, 110.0)
}
