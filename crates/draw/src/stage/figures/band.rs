//! The band that joins the cards of a ring. Each island has a faint one, with gaps for the other sides' cards.

use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::shape::Shapes;
use netsplit_sim::{NodeId, NodeSet};
use std::f64::consts::TAU;

pub fn draw(out: &mut Shapes, highlighted: &NodeSet, ellipse: Rect, layout: &Layout) {
    let middle = ellipse.middle();
    let radii = ellipse.size() * 0.5;
    let angle = |card| {
        let way = layout.spot(card).map_or(middle, |spot| spot.room.middle()) - middle;
        libm::atan2(way.x / radii.x.max(1.0), -way.y / radii.y.max(1.0))
    };
    // A card with nothing to show shrinks to its header, so the band runs through the headers.
    let heights = layout.ring.iter().filter_map(|card| layout.spot(*card)).map(|spot| spot.room.height);
    let rise = heights.reduce(f64::min).map_or(0.0, |height| (height / 2.0 - 18.0).max(0.0));
    let middle = middle - Point::new(0.0, rise);
    if !layout.islands.is_empty() {
        let circle: Vec<Point> = (0..=72)
            .map(|step| Point::clockwise(f64::from(step) / 72.0))
            .map(|way| middle + Point::new(way.x * radii.x, way.y * radii.y))
            .collect();
        out.path(path(&circle, false), (Kind::Band { is_broken: true }, ""));
        return;
    }
    // With no card at its bottom, the ellipse can reach below the stage.
    let depth = radii.y.min(layout.size.1 - 10.0 - middle.y);
    for (from, to) in layout.ring.iter().zip(layout.ring.iter().cycle().skip(1)) {
        let start = angle(*from);
        let end = angle(*to);
        let span = if end > start { end - start } else { end - start + TAU };
        let point = |step: u32| {
            let (sin, cos) = libm::sincos(start + span * f64::from(step) / 24.0);
            middle + Point::new(radii.x * sin, -cos * if cos < 0.0 { depth } else { radii.y })
        };
        let is_on = [from, to].iter().all(|card| highlighted.contains(NodeId(card.0)));
        out.path(
            path(&(0..=24).map(point).collect::<Vec<_>>(), false),
            (Kind::Band { is_broken: false }, if is_on { "on" } else { "" }),
        );
    }
}
