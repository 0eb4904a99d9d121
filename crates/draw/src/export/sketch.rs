//! A thumbnail of the stage for cards, reduced to a few dots and lines.

use crate::numbers::px;
use crate::stage::links::{LinkLook, links};
use crate::stage::look::{Words, plan, tone_class};
use crate::stage::{geometry, in_flight};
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
    let layout = plan(&frame, size, false, INSETS, Words::None).arrange();
    let spots = &layout.spots;
    let line = |link: &LinkLook| geometry::path(&[spots[link.a.index()].at, spots[link.b.index()].at], false);
    let mut out: String =
        links(player, &in_flight::LinkTraffic::default(), std::iter::empty()).iter().map(line).collect();
    let dot = if spots.len() < MANY { DOT } else { SMALL };
    for (node, spot) in frame.nodes.iter().zip(spots) {
        let radius = spot.radius.min(dot);
        out +=
            &format!("|{} {} {} {}", px(spot.at.x), px(spot.at.y), px(radius), tone_class(node.glyph.tone));
    }
    out
}
