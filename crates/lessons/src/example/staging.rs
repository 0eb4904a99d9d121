//! Turns what an example's text says about its picture into the stage's terms, and the author's gestures into text.

use netsplit_draw::stage::arrange::{LayoutRequest, Viewport, with_sites};
use netsplit_draw::stage::content::look::{Canvas, CardOffset, Highlights};
use netsplit_draw::stage::content::picture::{staged, with_clocks};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_draw::stage::static_figure::INSETS;
use netsplit_engine::player::Player;
use netsplit_lesson_format::{CardMove, Staging};
use netsplit_sim::{Input, NodeId, NodeSet, float_sort_key, sorted_indices};
use std::rc::Rc;

/// Returns how the stage looks before any step has changed it.
pub fn highlights(staging: &Staging) -> Highlights {
    let offset = |it: &CardMove| CardOffset {
        node: it.node.clone(),
        by: Point::new(f64::from(it.right), f64::from(it.down)),
        is_split: it.is_split,
    };
    let canvas = Canvas { size: size(staging), offsets: staging.moves.iter().map(offset).collect() };
    Highlights {
        canvas: Some(Rc::new(canvas)),
        is_outline: staging.is_outline,
        vector_clocks: staging.has_vector_clocks,
        ..Highlights::default()
    }
}

fn size(staging: &Staging) -> (f64, f64) {
    (f64::from(staging.size.0), f64::from(staging.size.1))
}

/// Arranges the picture. `step` says what the step on the stage hides.
fn layout(staging: &Staging, step: &Highlights, player: &Player) -> Layout {
    let light = Highlights { canvas: highlights(staging).canvas, ..step.clone() };
    let moment = player.moment();
    let picture = with_sites(with_clocks(staged(&moment), &moment, &light), &moment);
    let viewport = Viewport { size: size(staging), insets: INSETS, big: false };
    LayoutRequest::of(&moment, &picture, viewport, &light).arrange()
}

/// Records that a card has been dropped with its middle at `to`.
pub fn move_card(staging: &mut Staging, step: &Highlights, player: &Player, node: NodeId, to: Point) {
    let unmoved = layout(&Staging { moves: Vec::new(), ..staging.clone() }, step, player);
    let Some(spot) = unmoved.spot(node) else { return };
    let Some(name) = player.node_names().get(node.index()) else { return };
    let is_split = !unmoved.islands.is_empty() || unmoved.tear.is_some();
    let by = to - spot.middle();
    staging.moves.retain(|old| old.node != *name || old.is_split != is_split);
    staging.moves.push(CardMove { node: name.clone(), right: by.x as i16, down: by.y as i16, is_split });
}

/// An example shows a cut's sides in the order in which it lists them. This sorts them by where their cards stand, so
/// that the sides don't pass each other when the author splits the network.
pub fn sort_sides(staging: &Staging, step: &Highlights, player: &Player, input: &mut Input) {
    /// On a wide stage, sides that aren't clearly above each other end up next to each other.
    const READING_DIRECTION: Point = Point::new(1.0, 0.25);
    let Input::Cut { sides, one_way: false } = input else { return };
    let before = layout(staging, step, player);
    let place = |side: &NodeSet| {
        let spots = side.iter().filter_map(|node| before.spot(node));
        let places: Vec<f64> = spots.map(|spot| spot.middle().dot(READING_DIRECTION)).collect();
        float_sort_key(places.iter().sum::<f64>() / places.len().max(1) as f64)
    };
    let order = sorted_indices(sides.iter().map(place));
    *sides = order.into_iter().map(|side| sides[side].clone()).collect();
}
