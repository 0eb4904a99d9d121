//! Lays out a swarm in rows, with alternate rows offset by half a step. This fills the whole stage, and makes it
//! possible to find the node under a point by arithmetic alone. During a partition, each side has its own rows on
//! an island.

use crate::stage::content::sides::Sides;
use crate::stage::layout::{Island, LEGEND_HEIGHT};
use crate::stage::primitives::geometry::{Insets, Point, Rect, cheapest, crossing};
use crate::stage::primitives::measures::GAP;
use netsplit_sim::{NodeSet, sorted_indices};

/// The margin along the edges of the stage.
const EDGE: f64 = 8.0;
/// The row height of a regular hexagonal grid, as a fraction of the horizontal step.
const ROW: f64 = 0.866;
/// A node's radius as a fraction of the step, and the maximum radius in px.
const RADIUS_SHARE: f64 = 0.34;
const RADIUS_MAX: f64 = 13.0;
/// The width of a gutter between islands that stand beside each other, and above each other, in px.
const GUTTER_UPRIGHT: f64 = 56.0;
const GUTTER_LEVEL: f64 = 32.0;
/// The height of a heading with one line and with two, and the width below which it takes two, in px.
const HEADING_ONE_LINE: f64 = 22.0;
const HEADING_TWO_LINES: f64 = 36.0;
const NARROW: f64 = 250.0;
/// The share of the stage that the islands divide equally, so that a single node's island has room for its heading.
const EQUAL_SHARE: f64 = 0.4;

/// Returns the margins of a swarm's stage, with room for a legend if the run has sites.
pub fn with_legend(insets: Insets, has_sites: bool) -> Insets {
    Insets { bottom: insets.bottom + if has_sites { LEGEND_HEIGHT } else { 0.0 }, ..insets }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Grid {
    /// The rows of each island, or of the whole stage if there are no islands.
    blocks: Vec<Block>,
    islands: Vec<Island>,
    /// For each node, its block and its place in that block.
    places: Vec<(usize, usize)>,
}

impl Grid {
    /// Lays out `count` nodes on a stage of the given size. `insets` are the heights of the covered areas at
    /// the top and the bottom.
    pub fn new(count: usize, size: (f64, f64), insets: Insets) -> Self {
        let area = Rect::new(EDGE, insets.top, size.0 - 2.0 * EDGE, size.1 - insets.top - insets.bottom);
        Grid {
            blocks: vec![Block::new((0..count).collect(), area)],
            islands: Vec::new(),
            places: (0..count).map(|node| (0, node)).collect(),
        }
    }

    /// Moves the sides apart, in the direction in which they already lie apart. Every node has to be on a side.
    #[must_use]
    pub fn divided(mut self, sides: &Sides) -> Self {
        let middle = |side: &NodeSet| {
            side.iter().fold(Point::default(), |sum, node| sum + self.at(node.index()))
                * (1.0 / side.len() as f64)
        };
        let middles: Vec<Point> = sides.all.iter().map(middle).collect();
        let [first, second, ..] = middles[..] else { return self };
        let whole = self.blocks[0].area;
        let apart = second - first;
        // Sides that are mixed have no direction, and follow the shape of the stage.
        let is_row = whole.width > whole.height && apart.x.abs() + self.blocks[0].step.1 >= apart.y.abs();
        let (way, gutter) = if is_row {
            (Point::new(1.0, 0.0), GUTTER_UPRIGHT)
        } else {
            (Point::new(0.0, 1.0), GUTTER_LEVEL)
        };
        let count = middles.len() as f64;
        let room = (whole.size().dot(way) - gutter * (count - 1.0)).max(count);

        let mut at = whole.at;
        self.blocks.clear();
        for side in sorted_indices(middles.iter().map(|middle| middle.dot(way) as u64)) {
            let nodes: Vec<usize> = sides.all[side].iter().map(netsplit_sim::NodeId::index).collect();
            let share = nodes.len() as f64 / self.count() as f64;
            let length = room * (EQUAL_SHARE / count + (1.0 - EQUAL_SHARE) * share);
            let area = if is_row {
                Rect { at, width: length, ..whole }
            } else {
                Rect { at, height: length, ..whole }
            };
            let heading = Rect {
                height: if area.width < NARROW { HEADING_TWO_LINES } else { HEADING_ONE_LINE },
                ..area
            };
            let below = Rect::new(at.x, heading.bottom(), area.width, area.height - heading.height);
            for (place, node) in nodes.iter().enumerate() {
                self.places[*node] = (self.blocks.len(), place);
            }
            self.blocks.push(Block::new(nodes, below.inflated(-GAP)));
            self.islands.push(Island { side, area, heading });
            at = at + way * (length + gutter);
        }
        self
    }

    pub fn count(&self) -> usize {
        self.places.len()
    }

    pub fn islands(&self) -> &[Island] {
        &self.islands
    }

    pub fn at(&self, node: usize) -> Point {
        self.room(node).middle()
    }

    /// Returns every node's position, indexed by node.
    pub fn points(&self) -> Vec<Point> {
        (0..self.count()).map(|node| self.at(node)).collect()
    }

    pub fn radius(&self) -> f64 {
        self.blocks
            .iter()
            .map(|block| block.step.0.min(block.step.1 / ROW) * RADIUS_SHARE)
            .fold(RADIUS_MAX, f64::min)
    }

    /// Returns a node's grid cell. Adjacent cells touch but don't overlap.
    pub fn room(&self, node: usize) -> Rect {
        let (block, place) = self.places.get(node).copied().unwrap_or_default();
        let block = &self.blocks[block];
        Rect::around(block.at(place), block.step.0, block.step.1)
    }

    /// Returns the node nearest to `point`, if any is within one grid step.
    pub fn node_at(&self, point: Point) -> Option<usize> {
        let block = cheapest(&self.blocks, |block| Some(block.area.distance_to(point)))?;
        Some(block.nodes[block.place_at(point)?])
    }

    /// Returns the fraction of the way between two points at which the first gutter lies.
    pub fn gutter_between(&self, from: Point, to: Point) -> Option<f64> {
        let gutters = self.islands.windows(2).map(|pair| pair[0].gutter_line(&pair[1]));
        gutters.filter_map(|[start, end]| crossing(from, to, start, end)).reduce(f64::min)
    }

    /// Returns the node to move to when `key` is pressed on `node`, or `None` if `key` isn't a navigation
    /// key. The left and right arrows lead on from one island to the next.
    pub fn step(&self, node: usize, key: &str) -> Option<usize> {
        let (nth, place) = *self.places.get(node)?;
        let Block { nodes, columns, .. } = &self.blocks[nth];
        let to = match key {
            "ArrowRight" => nodes.get(place + 1).or_else(|| self.blocks.get(nth + 1)?.nodes.first()),
            "ArrowLeft" if place == 0 => nth.checked_sub(1).and_then(|nth| self.blocks[nth].nodes.last()),
            "ArrowLeft" => nodes.get(place - 1),
            "ArrowDown" => nodes.get(place + columns),
            "ArrowUp" => place.checked_sub(*columns).and_then(|place| nodes.get(place)),
            "Home" => self.blocks.first()?.nodes.first(),
            "End" => self.blocks.last()?.nodes.last(),
            _ => return None,
        };
        Some(to.copied().unwrap_or(node))
    }
}

/// Rows of nodes that fill an area.
#[derive(Clone, Debug, PartialEq)]
struct Block {
    area: Rect,
    nodes: Vec<usize>,
    columns: usize,
    /// The distance between nodes in a row, and the distance between rows.
    step: (f64, f64),
}

impl Block {
    fn new(nodes: Vec<usize>, area: Rect) -> Self {
        let count = nodes.len();
        let area = Rect { width: area.width.max(1.0), height: area.height.max(1.0), ..area };
        let step = |columns: usize| {
            let rows = count.div_ceil(columns).max(1);
            (area.width / (columns as f64 + 0.5), area.height / rows as f64)
        };
        let tight = |columns: usize| {
            let (across, down) = step(columns);
            across.min(down / ROW)
        };
        let columns = (1..=count.max(1)).max_by(|a, b| tight(*a).total_cmp(&tight(*b))).unwrap_or(1);
        Block { area, nodes, columns, step: step(columns) }
    }

    fn at(&self, place: usize) -> Point {
        let row = place / self.columns;
        let column = place % self.columns;
        let shift = if row.is_multiple_of(2) { 0.5 } else { 1.0 };
        let along = Point::new((column as f64 + shift) * self.step.0, (row as f64 + 0.5) * self.step.1);
        self.area.at + along
    }

    /// Returns the place nearest to `point`, if any is within one step.
    fn place_at(&self, point: Point) -> Option<usize> {
        let row = ((point.y - self.area.at.y) / self.step.1) as usize;
        let nearest = |row: usize| {
            let first = row * self.columns;
            let last =
                (first + self.columns).min(self.nodes.len()).checked_sub(1).filter(|last| *last >= first)?;
            let along = (point.x - self.at(first).x) / self.step.0;
            Some((first + libm::round(along.max(0.0)) as usize).min(last))
        };
        let rows = row.saturating_sub(1)..=row + 1;
        let far = |place: &usize| self.at(*place).distance(point);
        let place = rows.filter_map(nearest).min_by(|a, b| far(a).total_cmp(&far(b)))?;
        (far(&place) <= self.step.0.max(self.step.1)).then_some(place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::NodeId;

    const SIZES: [(f64, f64); 3] = [(843.0, 470.0), (640.0, 420.0), (390.0, 560.0)];

    fn grids() -> impl Iterator<Item = Grid> {
        let counts = [101, 128, 1_000, 4_321, 10_000];
        counts
            .into_iter()
            .flat_map(|count| SIZES.map(|size| Grid::new(count, size, Insets { top: 50.0, bottom: 8.0 })))
    }

    #[test]
    fn nodes_fill_the_stage_evenly_without_overlapping() {
        for grid in grids() {
            let points = grid.points();
            let Block { area, step, .. } = grid.blocks[0];
            let rim = |point: &Point| Rect::around(*point, 2.0 * grid.radius(), 2.0 * grid.radius());
            assert!(points.iter().all(|point| rim(point).inside((area.width + 16.0, 1e4))));
            assert!(points[1..].iter().all(|other| points[0].distance(*other) > 2.2 * grid.radius()));
            let low = points.iter().map(|point| point.y).fold(0.0, f64::max);
            let right = points.iter().map(|point| point.x).fold(0.0, f64::max);
            assert!(low > area.bottom() - 2.0 * step.1);
            assert!(right > area.width - 2.0 * step.0);
            // The grid should look even: the spacing within a row roughly matches the spacing between rows.
            let even = step.1 / ROW / step.0;
            assert!((0.7..1.5).contains(&even), "{} nodes: {even}", grid.count());
        }
    }

    #[test]
    fn the_node_under_a_point_is_the_nearest() {
        for grid in grids() {
            let points = grid.points();
            for i in 0..200 {
                let at = Point::new(f64::from(i * 37 % 380) + 5.0, 55.0 + f64::from(i * 53 % 360));
                let nearest = (0..grid.count())
                    .min_by(|a, b| points[*a].distance(at).total_cmp(&points[*b].distance(at)))
                    .unwrap();
                if let Some(node) = grid.node_at(at) {
                    assert!((points[node].distance(at) - points[nearest].distance(at)).abs() < 1e-9);
                } else {
                    assert!(points[nearest].distance(at) > grid.room(0).width);
                }
            }
            assert!((0..grid.count()).all(|node| grid.node_at(points[node]) == Some(node)));
            assert_eq!(grid.node_at(Point::new(-500.0, -500.0)), None);
        }
    }

    #[test]
    fn each_side_stands_on_its_island_with_a_gutter_between() {
        let splits: [fn(&NodeId) -> bool; 3] =
            [|node| node.0 == 7, |node| node.0 < 60, |node| node.0 % 2 == 0];
        for (whole, is_first) in grids().flat_map(|grid| splits.map(|split| (grid.clone(), split))) {
            let (first, second): (Vec<_>, Vec<_>) = (0..whole.count()).map(NodeId::from).partition(is_first);
            let ends = [first[0].index(), second[0].index()];
            let sides = Sides { all: vec![first.into(), second.into()], ..Sides::default() };
            let grid = whole.divided(&sides);
            assert!(grid.islands[0].area.gap_to(&grid.islands[1].area) >= 24.0);
            for island in grid.islands() {
                for node in sides.all[island.side].iter() {
                    let at = grid.at(node.index());
                    assert!(island.area.distance_to(at) == 0.0 && at.y > island.heading.bottom());
                    assert_eq!(grid.node_at(at), Some(node.index()));
                }
            }
            assert!(grid.gutter_between(grid.at(ends[0]), grid.at(ends[1])).is_some());
            let walk = std::iter::successors(grid.step(0, "Home"), |node| grid.step(*node, "ArrowRight"));
            assert_eq!(walk.take(grid.count()).map(NodeId::from).collect::<NodeSet>().len(), grid.count());
        }
    }

    #[test]
    fn arrow_keys_move_to_neighbours_and_stay_inside_the_grid() {
        let grid = Grid::new(1_000, SIZES[0], Insets { top: 50.0, bottom: 8.0 });
        let below = grid.step(3, "ArrowDown").unwrap();
        assert_eq!(grid.step(below, "ArrowUp"), Some(3));
        assert!(
            grid.at(below).y > grid.at(3).y && (grid.at(below).x - grid.at(3).x).abs() <= grid.room(0).width
        );
        assert_eq!([grid.step(0, "ArrowLeft"), grid.step(999, "ArrowRight")], [Some(0), Some(999)]);
        assert_eq!([grid.step(5, "Home"), grid.step(5, "End")], [Some(0), Some(999)]);
        assert_eq!(grid.step(5, "a"), None);
    }
}
