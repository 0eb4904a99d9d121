//! A thumbnail of the stage for cards, reduced to a few dots and lines.

use crate::numbers::px;
use crate::stage::geometry;
use crate::stage::layout::{LayoutRequest, Viewport};
use crate::stage::look::Highlights;
use crate::stage::picture::staged;
use crate::stage::shape::tone_class;
use netsplit_core::player::Player;

/// The margins added to those that every stage has.
const INSETS: (f64, f64) = (0.0, 0.0);
/// The radius of a node's dot. `SMALL` is used when there are many nodes.
const DOT: f64 = 7.0;
const SMALL: f64 = 2.6;
/// The number of nodes at which the dots become small.
const MANY: usize = 20;

/// Encodes the thumbnail as fields separated by `|`: a path for the links, then each node's position, radius
/// and tone.
pub fn sketch(player: &Player, size: (f64, f64)) -> String {
    let frame = player.frame();
    let picture = staged(player, &Highlights::default());
    let layout = LayoutRequest::new(&picture, Viewport { size, insets: INSETS, big: false }, &[]).arrange();
    let spots = &layout.spots;
    let line = |link: &netsplit_sim::Link| {
        geometry::path(&[spots[link.ends.0.index()].middle(), spots[link.ends.1.index()].middle()], false)
    };
    let mut out: String = picture.links.iter().map(line).collect();
    let dot = if spots.len() < MANY { DOT } else { SMALL };
    for (node, spot) in frame.nodes.iter().zip(spots) {
        let radius = dot;
        out += &format!(
            "|{} {} {} {}",
            px(spot.middle().x),
            px(spot.middle().y),
            px(radius),
            tone_class(node.glyph.tone)
        );
    }
    out
}
