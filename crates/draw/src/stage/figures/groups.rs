//! Draws labelled regions: a picture's groups, and the sets of nodes that a lesson points out.

use super::arrows::claim_words;
use crate::stage::content::look::NodeRing;
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect, nearest_place, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{HAIR, LARGE_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, ink, side_class, tone_class};
use crate::stage::primitives::text::Font;
use crate::stage::regions::Region;
use crate::stage::space::Space;
use netsplit_sim::Group;

/// Adds one shape for each of the layout's groups.
pub fn draw(out: &mut Shapes, groups: &[Group], layout: &Layout) {
    for &(index, rect) in &layout.groups {
        let Some(group) = groups.get(usize::from(index)) else { continue };
        let mut shapes = Shapes::default();
        if let Some(Region { patches, words, heading }) = Region::new(group, index, rect, layout) {
            let island = layout.islands.iter().find(|island| island.area.overlaps(&rect));
            // A region around the islands would hide them.
            let is_around = island.is_some_and(|island| rect.at.y < island.area.at.y);
            let plain = if island.is_some() { "on-island" } else { "" };
            let style =
                (Kind::Region { is_toned: group.tone.is_some() }, group.tone.map_or(plain, tone_class));
            for patch in patches.iter().filter(|_| !group.is_heading && !is_around) {
                shapes.rect(*patch, LARGE_CORNER, style);
            }
            let at = Point::new(heading.at.x, heading.middle().y);
            shapes.text_within(
                words,
                heading.width,
                at,
                Align::Start,
                Font::SmallBold,
                ink(group.tone, "muted"),
            );
        }
        out.group(Vec::new(), shapes);
    }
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
