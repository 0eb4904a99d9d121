//! Draws labelled regions: a picture's groups, and the sets of nodes that a lesson points out.

use super::arrows::claim_words;
use crate::stage::content::look::NodeRing;
use crate::stage::layout::{GROUP_LABEL_HEIGHT, GROUP_PADDING, Layout};
use crate::stage::primitives::geometry::{Point, Rect, nearest_place, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{HAIR, LARGE_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, ink, side_class, tone_class};
use crate::stage::primitives::text::Font;
use crate::stage::space::Space;
use netsplit_sim::{Axis, Group, NodeId, NodeSet};

/// The distance from a region's left edge to its heading, in px.
const INSET: f64 = 11.0;

/// Returns the width of a region whose heading has the same margin on both sides, in px.
pub fn heading_width(group: &Group) -> f64 {
    Font::SmallBold.width(&group.label) + 2.0 * INSET
}

pub fn draw(out: &mut Shapes, groups: &[Group], layout: &Layout) {
    for &(index, rect) in &layout.groups {
        let Some(group) = groups.get(usize::from(index)) else { continue };
        // A cramped island drops its regions, and one that only the other island kept would misstate who belongs.
        if group.members.as_ref().is_some_and(|members| !has_room_for(members, index, layout)) {
            // The backdrop starts with one shape for each of the layout's groups.
            out.group(Vec::new(), Shapes::default());
            continue;
        }
        let mut patches =
            group.members.as_ref().map_or_else(|| vec![rect], |members| patches(members, rect, layout));
        let mut shapes = Shapes::default();
        if let Some(first) = patches.first_mut() {
            let missing = heading_width(group).min(rect.width) - first.width;
            *first = first.widened(missing.max(0.0) / 2.0);
        }
        if let Some(first) = patches.first() {
            let island = layout.islands.iter().find(|island| island.area.overlaps(&rect));
            // A region around the islands would hide them.
            let is_around = island.is_some_and(|island| rect.at.y < island.area.at.y);
            let plain = if island.is_some() { "on-island" } else { "" };
            let style =
                (Kind::Region { is_toned: group.tone.is_some() }, group.tone.map_or(plain, tone_class));
            for patch in patches.iter().filter(|_| !group.is_heading && !is_around) {
                shapes.rect(*patch, LARGE_CORNER, style);
            }
            label(&mut shapes, group, *first, layout);
        }
        out.group(Vec::new(), shapes);
    }
}

/// Returns whether every member on the stage lies in a region of the group with this index.
fn has_room_for(members: &NodeSet, index: u16, layout: &Layout) -> bool {
    let is_inside =
        |body: &Rect| layout.groups.iter().any(|(group, rect)| *group == index && rect.overlaps(body));
    layout.shown().all(|(card, spot)| !members.contains(NodeId(card.0)) || is_inside(&spot.body))
}

fn label(out: &mut Shapes, group: &Group, rect: Rect, layout: &Layout) {
    let inset = if group.is_heading { GROUP_PADDING } else { INSET };
    let text = Font::SmallBold.fitted(&group.label, rect.width - inset - 4.0);
    let mut at = rect.at + Point::new(inset, GROUP_LABEL_HEIGHT / 2.0 + 0.5);
    let width = Font::SmallBold.width(&text);
    // A ring's heading stands above its top card, where a tear between two cards misses it.
    if group.is_heading
        && layout.figures.iter().any(|(_, area)| *area == layout.ellipse && area.overlaps(&rect))
    {
        at.x = rect.middle().x - width / 2.0;
    }
    // Lines that flow downwards reach a card in the middle of its top edge, so the label steps aside.
    let mut inside = layout.shown().map(|(_, spot)| spot.port).filter(|port| rect.overlaps(port));
    if let Some(first) = inside.next().filter(|_| layout.flow == Some(Axis::Column))
        && at.x + width + 6.0 > first.middle().x
        && width + 24.0 < first.width
        && inside.next().is_some_and(|second| second.at.x > first.right())
    {
        at.x = (first.right() + 4.0 - width / 2.0).min(layout.size.0 - width - HAIR);
    }
    out.text(&text, at, Align::Start, Font::SmallBold, ink(group.tone, "muted"));
}

/// Returns rectangles that cover the members among the cards in `rect`, and no other card.
fn patches(members: &NodeSet, rect: Rect, layout: &Layout) -> Vec<Rect> {
    let inside = layout.shown().filter(|(_, spot)| rect.overlaps(&spot.body));
    let others: Vec<Rect> = inside
        .clone()
        .filter(|(card, _)| !members.contains(NodeId(card.0)))
        .map(|(_, spot)| spot.body)
        .collect();
    let mut patches: Vec<Rect> = Vec::new();
    for (_, spot) in inside.filter(|(card, _)| members.contains(NodeId(card.0))) {
        let can_grow = |patch: &&mut Rect| !patch.union(spot.room).overlaps_any(&others);
        match patches.last_mut().filter(can_grow) {
            Some(patch) => *patch = patch.union(spot.room),
            None => patches.push(spot.room),
        }
    }
    let side = GROUP_PADDING;
    let top = GROUP_LABEL_HEIGHT;
    let padded = |(nth, patch): (usize, Rect)| {
        let above = if nth == 0 { top } else { side };
        Rect::new(
            patch.at.x - side,
            patch.at.y - above,
            patch.width + 2.0 * side,
            patch.height + above + side,
        )
    };
    patches.into_iter().enumerate().map(padded).collect()
}

/// Draws a band around and between the nodes of each ring. The colours mix where two rings share a node.
pub fn rings(out: &mut Shapes, space: &mut Space, rings: &[NodeRing], layout: &Layout) {
    for (nth, (nodes, label)) in rings.iter().enumerate() {
        let bodies: Vec<Rect> =
            nodes.iter().filter_map(|node| layout.spot(*node)).map(|spot| spot.body).collect();
        let Some(last) = bodies.last() else { continue };
        let mut band = Shapes::default();
        let middles: Vec<Point> = bodies.iter().map(Rect::middle).collect();
        band.path(path(&middles, middles.len() > 2), (Kind::NodeRing, ""));
        for body in &bodies {
            band.rect(body.inflated(7.0 + 5.0 * nth as f64), 14.0, (Kind::NodeRing, ""));
        }
        out.group(vec![("class", format!("ring {}", side_class(nth)))], band);
        let near = if let [a, b, ..] = middles[..] { a.towards(b, 0.5) } else { last.middle() };
        let size = (Font::SmallBold.width(label) + 2.0 * HAIR, 16.0);
        let place = nearest_place(size, near, &layout.bounds(), |place| space.is_free(place.inflated(HAIR)));
        claim_words(space, std::slice::from_ref(label), place, Font::SmallBold, ("sided", side_class(nth)));
    }
}
