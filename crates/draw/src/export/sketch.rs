//! The stage as a few dots and lines: for a card as wide as a thumb.

use crate::numbers::px;
use crate::stage::links::{LinkLook, links};
use crate::stage::look::{Words, plan, tone_class};
use crate::stage::{geometry, in_flight};
use netsplit_core::player::Player;

/// What stays free along the edges, besides what every stage leaves.
const INSETS: (f64, f64) = (0.0, 0.0);
/// The radius of a dot; of one among many.
const DOT: f64 = 7.0;
const SMALL: f64 = 2.6;
/// So many are many.
const MANY: usize = 20;

/// The links as a path, and each node as its place, radius and tone, apart by `|`.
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
