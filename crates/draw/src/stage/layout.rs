//! The positions of everything on the stage.

use super::geometry::{Point, Rect};

/// How the nodes' cells are displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellDisplay {
    /// As a strip of cells.
    Cells,
    /// As a text summary.
    Summary,
    /// Not at all, for lack of space. The selected node still shows a text summary.
    Hidden,
}

/// The position and size of one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// The centre of the node.
    pub at: Point,
    pub radius: f64,
    /// The bounds of the node's strip of cells.
    pub strip: Option<Rect>,
    /// The area reserved for the node's badges.
    pub badges: Option<Rect>,
    /// Whether the caption is drawn above the node.
    pub caption_above: bool,
}

/// The positions of everything on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The size of the stage, in CSS pixels.
    pub size: (f64, f64),
    /// The nodes' positions, indexed by node ID.
    pub spots: Vec<Spot>,
    /// The bounding box of the ellipse on which the nodes are arranged.
    pub ellipse: Rect,
    pub strips: CellDisplay,
    /// The text scale: normally 1, and larger in presenter mode.
    pub unit: f64,
    /// The height of the area covered by the page's controls at the bottom.
    pub floor: f64,
    /// The height of the area covered by the page's controls at the top.
    pub ceiling: f64,
}

/// Returns the width of the countdown ring around a node of the given radius.
pub fn halo(radius: f64) -> f64 {
    (radius * 0.25).clamp(2.5, 9.0)
}

/// The size of a cell, including the gap after it.
pub const CELL: (f64, f64) = (25.0, 22.0);
/// The maximum number of cells in a strip, including the cell that shows the overflow count.
pub const CELLS_MAX: usize = 6;

/// On a stage shorter than this, the topmost node sits between the page's chips, and captions are placed
/// wherever they fit.
pub const LOW: f64 = 360.0;

/// The maximum number of badges shown for a node.
pub const BADGES_MAX: usize = 3;
/// The height of a badge, including the gap below it.
pub const BADGE_ROW: f64 = 19.0;

/// If the top inset is at least this many CSS pixels, the page has chips along the top.
const CHIPS: f64 = 40.0;
/// The size of the legend's chip in the bottom-left corner, including its margin. It is wide enough for the
/// chip's label in every language.
const KEY: (f64, f64) = (108.0, 46.0);

impl Layout {
    /// Returns the areas hidden by the page's chips and controls, where text would be unreadable. On a short
    /// stage, the gap between the chips stays free.
    pub fn covered(&self) -> [Rect; 2] {
        let (width, height) = self.size;
        if self.ceiling < CHIPS {
            return [Rect::new(0.0, 0.0, 0.0, 0.0); 2];
        }
        if height < LOW {
            return [0.0, width - KEY.0].map(|x| Rect::new(x, 0.0, KEY.0, CHIPS));
        }
        let key = if self.floor < CHIPS { KEY } else { (width, self.floor - 8.0) };
        [Rect::new(0.0, 0.0, width, self.ceiling - 8.0), Rect::new(0.0, height - key.1, key.0, key.1)]
    }

    /// Returns whether everything fits on the stage without overlapping.
    pub fn is_clear(&self) -> bool {
        let spots = self.spots.iter().enumerate();
        spots.clone().all(|(i, spot)| {
            let disc = Rect::around(spot.at, 2.0 * spot.rim(), 2.0 * spot.rim());
            let others = spots.clone().filter(|(j, _)| i != *j);
            disc.inside(self.size)
                && spot.beside().all(|rect| rect.inside(self.size))
                && others.clone().all(|(_, other)| spot.is_clear_of(other))
        })
    }

    /// Returns a copy of the layout with the dragged nodes moved by `offsets`.
    #[must_use]
    pub fn moved(&self, offsets: &netsplit_sim::SortedMap<usize, Point>) -> Layout {
        let mut moved = self.clone();
        for (node, offset) in offsets {
            let Some(spot) = moved.spots.get_mut(*node) else { continue };
            let room = spot.rim();
            let to = spot.at + *offset;
            let to = Rect::around(to, 2.0 * room, 2.0 * room).pushed_inside(self.size, 2.0).middle();
            let by = to - spot.at;
            spot.at = to;
            let size = self.size;
            let shift = |rect: Rect| Rect { at: rect.at + by, ..rect }.pushed_inside(size, 2.0);
            spot.strip = spot.strip.map(shift);
            spot.badges = spot.badges.map(shift);
            spot.caption_above = to.y > 60.0 && (spot.caption_above || to.y > size.1 - 60.0);
        }
        moved
    }

    /// Interpolates between two layouts, as `share` goes from 0 to 1.
    #[must_use]
    pub fn between(from: &Layout, to: &Layout, share: f64) -> Layout {
        let spot = |(from, to): (&Spot, &Spot)| {
            // A node that was hidden appears at its new position and grows there instead of moving.
            let start = if from.radius > 0.0 { from.at } else { to.at };
            let at = start.towards(to.at, share);
            let by = at - to.at;
            let shift = |rect: Rect| Rect { at: rect.at + by, ..rect };
            let radius = from.radius + (to.radius - from.radius) * share;
            Spot { at, radius, strip: to.strip.map(shift), badges: to.badges.map(shift), ..*to }
        };
        Layout { spots: from.spots.iter().zip(&to.spots).map(spot).collect(), ..to.clone() }
    }

    /// Returns the nearest node whose disc, enlarged by `slack`, contains `point`.
    pub fn node_at(&self, point: Point, slack: f64) -> Option<usize> {
        let on = |spot: &Spot| spot.radius > 0.0 && spot.at.distance(point) <= spot.radius + slack;
        let found = self.spots.iter().enumerate().filter(|(_, spot)| on(spot));
        found.min_by(|a, b| a.1.at.distance(point).total_cmp(&b.1.at.distance(point))).map(|(node, _)| node)
    }
}

impl Spot {
    /// Returns the node's radius including the countdown ring.
    pub fn rim(&self) -> f64 {
        self.radius + halo(self.radius)
    }

    /// Returns the areas next to the node that hold its cells and badges.
    pub fn beside(&self) -> impl Iterator<Item = Rect> {
        self.strip.into_iter().chain(self.badges)
    }

    fn is_clear_of(&self, other: &Spot) -> bool {
        let apart = self.at.distance(other.at) >= self.rim() + other.rim();
        let clear = |rect: Rect| {
            !rect.meets_disc(other.at, other.rim()) && other.beside().all(|other| !rect.overlaps(&other))
        };
        apart && self.beside().all(clear)
    }
}
