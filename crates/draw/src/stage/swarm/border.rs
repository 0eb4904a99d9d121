//! The border of a cut in a swarm. It consists of the edges between neighbouring grid cells whose nodes are
//! on different sides.

use super::grid::Grid;
use crate::stage::geometry::{Point, Rect};
use netsplit_sim::Cut;

/// Half the length of an edge, as a fraction of the distance between the two neighbours.
const HALF: f64 = 0.3;
/// The number of bisection steps used to find where a message is blocked. The result is accurate to 1/128 of
/// the message's path.
const HALVINGS: u32 = 7;
/// The size of the button that heals a cut.
const PILL: (f64, f64) = (60.0, 26.0);

/// Returns the side of the cut that each node is on, or `None` for nodes that the cut doesn't involve.
pub fn sides(cut: &Cut, nodes: usize) -> Vec<Option<u8>> {
    let mut sides = vec![None; nodes];
    for (side, members) in cut.sides.iter().enumerate() {
        for node in members.iter() {
            if let Some(place) = sides.get_mut(node.index()) {
                *place = Some(side as u8);
            }
        }
    }
    sides
}

/// Returns the line segments that make up the border.
pub fn border(grid: &Grid, sides: &[Option<u8>]) -> Vec<(Point, Point)> {
    let apart = |(a, b): &(usize, usize)| match (sides[*a], sides[*b]) {
        (Some(a), Some(b)) => a != b,
        _ => false,
    };
    let pairs = (0..grid.count().min(sides.len())).flat_map(|a| grid.neighbours(a).map(move |b| (a, b)));
    let edge = |(a, b): (usize, usize)| {
        let from = grid.at(a);
        let to = grid.at(b);
        let middle = from.towards(to, 0.5);
        let across = (to - from).turned() * HALF;
        (middle - across, middle + across)
    };
    pairs.filter(apart).map(edge).collect()
}

/// Returns the fraction of its path that a message covers before it leaves its sender's side.
pub fn crossing(grid: &Grid, cut: &Cut, (from, to): (Point, Point)) -> Option<f64> {
    let side = |at: Point| {
        let node = netsplit_sim::NodeId::from(grid.node_at(at)?);
        cut.sides.iter().position(|side| side.contains(node))
    };
    let own = side(from)?;
    let left = |share: f64| side(from.towards(to, share)).is_some_and(|other| other != own);
    let mut low = 0.0;
    let mut high = 1.0;
    if !left(high) {
        return None;
    }
    // If the path crosses several borders, any of them will do.
    for _ in 0..HALVINGS {
        let middle = f64::midpoint(low, high);
        if left(middle) { high = middle } else { low = middle }
    }
    Some(high)
}

/// Places a cut's button at the lowest point of its border, keeping the button inside `room`.
pub fn pill(edges: &[(Point, Point)], room: &Rect, unit: f64) -> Rect {
    let low = edges.iter().map(|edge| edge.0).max_by(|a, b| a.y.total_cmp(&b.y)).unwrap_or(room.middle());
    Rect::around(low, PILL.0 * unit, PILL.1 * unit).pushed_into(room, 8.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::{NodeId, NodeSet};

    fn split(from: u16, nodes: u16) -> Cut {
        let set = |nodes: std::ops::Range<u16>| nodes.map(NodeId).collect::<NodeSet>();
        Cut { id: 1, sides: vec![set(0..from), set(from..nodes)], one_way: false }
    }

    #[test]
    fn a_border_lies_between_its_sides() {
        let grid = Grid::new(1_000, (843.0, 470.0), (50.0, 8.0));
        let cut = split(500, 1_000);
        let sides = sides(&cut, 1_000);
        let edges = border(&grid, &sides);
        assert!(!edges.is_empty() && edges.len() < 120, "{}", edges.len());
        let above = grid.at(499).y;
        let below = grid.at(500).y;
        let step = grid.room(0).height;
        assert!(edges.iter().all(|(a, b)| a.y.min(b.y) > above - step && a.y.max(b.y) < below + step));
        assert!(border(&grid, &vec![None; 1_000]).is_empty());
    }

    #[test]
    fn a_message_is_stopped_where_the_side_changes() {
        let grid = Grid::new(1_000, (843.0, 470.0), (50.0, 8.0));
        let cut = split(500, 1_000);
        let way = (grid.at(10), grid.at(990));
        let share = crossing(&grid, &cut, way).unwrap();
        assert!((0.4..0.6).contains(&share), "{share}");
        assert_eq!(crossing(&grid, &cut, (grid.at(10), grid.at(20))), None);
    }

    #[test]
    fn the_button_is_on_the_stage() {
        let room = Rect::new(0.0, 50.0, 390.0, 400.0);
        let edge = (Point::new(380.0, 447.0), Point::new(384.0, 449.0));
        let pill = pill(&[edge], &room, 1.0);
        assert!(pill.at.x + pill.width <= 390.0 && pill.at.y + pill.height <= 450.0);
    }
}
