//! The rings that a lesson draws around groups of nodes. The background is darker where two rings overlap.

use super::geometry::{Point, Rect};
use super::labels::{TEXT_HEIGHT, text_width};
use super::layout::{Layout, Spot};
use crate::class::class;
use crate::numbers::px;
use netsplit_sim::NodeId;
use yew::prelude::*;

/// A group of nodes, with a short label that says what they have in common.
pub type Ring = (Vec<NodeId>, String);

/// The padding between a ring and its nodes, and the extra padding for each subsequent ring, in px.
const OFF: (f64, f64) = (8.0, 5.0);

/// Draws the rings, which must be layered beneath everything else.
pub fn rings(rings: &[Ring], layout: &Layout) -> Html {
    html! { <g class="rings">{ for rings.iter().enumerate().map(|(i, (nodes, word))| ring(i, nodes, word, layout)) }</g> }
}

fn ring(i: usize, nodes: &[NodeId], word: &str, layout: &Layout) -> Html {
    let spots = || nodes.iter().filter_map(|node| layout.spots.get(node.index()));
    let rim = spots().map(Spot::rim).fold(0.0, f64::max) + OFF.0 + OFF.1 * i as f64;
    let points: Vec<Point> = spots().map(|spot| spot.at).collect();
    let Some((first, rest)) = points.split_first() else { return Html::default() };
    // A stroke wider than the nodes, with round caps, forms an outline around them.
    let to = |point: &Point| format!("L{} {}", px(point.x), px(point.y));
    let way: String = rest.iter().map(to).collect();
    let closed = if rest.len() > 1 { "Z" } else { "h0" };
    let path = format!("M{} {}{way}{closed}", px(first.x), px(first.y));
    let at = word_at(&points, rim, word, layout);
    html! {
        <g class={class!("ring", format!("side-{i}"))}>
            <path d={path} stroke-width={px(2.0 * rim)} />
            <text x={px(at.x)} y={px(at.y + 4.0 * layout.unit)}>{ word }</text>
        </g>
    }
}

/// Returns the position of a ring's label. The label goes outside the ring, on the side away from the centre
/// of the stage. If that position is covered by a node, the label goes on the ring instead.
fn word_at(points: &[Point], rim: f64, word: &str, layout: &Layout) -> Point {
    let sum = points.iter().fold(Point::new(0.0, 0.0), |sum, point| sum + *point);
    let middle = sum * (1.0 / points.len() as f64);
    let out = middle - Point::new(layout.size.0 / 2.0, layout.size.1 / 2.0);
    let (width, height) = (text_width(word, layout.unit), TEXT_HEIGHT * layout.unit);
    let away = rim + if out.x.abs() > out.y.abs() { width / 2.0 } else { height } + 6.0;
    let at = Rect::around(middle + out.unit() * away, width, height).pushed_inside(layout.size, 6.0).middle();
    let covers = |spot: &Spot| {
        let gap = spot.at - at;
        gap.x.abs() < spot.rim() + width / 2.0 && gap.y.abs() < spot.rim() + height / 2.0
    };
    match points {
        // The line between two nodes often crosses another ring, so put the label beside the second node.
        [_, b] if layout.spots.iter().any(covers) => {
            let inwards = if b.x > layout.size.0 / 2.0 + rim { -1.0 } else { 1.0 };
            *b + Point::new(inwards * (rim + width / 2.0 + 6.0), 0.0)
        }
        [a, b, ..] if layout.spots.iter().any(covers) => (*a + *b) * 0.5,
        _ => at,
    }
}
