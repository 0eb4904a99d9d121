//! Draws the arcs of the ring that each node owns. A node has the same hue as its arcs and the keys that it
//! stores, so a key that has yet to move to its new owner stands out against the arc that it lies on.

use super::Taken;
use super::circle::Circle;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::{KeyState, Kind};
use crate::stage::primitives::measures::GAP;
use crate::stage::primitives::shape::{Align, Shapes, hue};
use crate::stage::primitives::text::Font;
use netsplit_sim::{HashRing, NodeId, Picture, StoredKey};

/// The width of the arcs, in px, as in `crates/draw/styles/figures.css`.
const BAND: f64 = 20.0;
/// The radius of a key's dot, in px.
const KEY: f64 = 4.5;
/// How far inwards the dots usually reach, in px.
pub const KEYS_DEPTH: f64 = BAND / 2.0 + 3.0 + 2.0 * KEY;
/// The maximum number of rows of dots.
const ROWS: u32 = 6;
/// The scale of the other keys while some are marked.
const UNMARKED: f64 = 0.7;
/// The scale of a key that is out of reach.
const UNREACHABLE: f64 = 1.25;
/// The least distance between the middles of two keys.
const KEYS_APART: f64 = 1.8 * KEY;

/// Draws the arcs, the points that bound them and the stored keys. Those of unavailable nodes are faded, unless
/// no other node has the key: then they are red.
pub fn draw(
    out: &mut Shapes,
    ring: &HashRing,
    picture: &Picture,
    is_unavailable: &dyn Fn(usize) -> bool,
    circle: &Circle,
    taken: &mut Taken,
) {
    let hue_of = |node: NodeId| hue(picture.cards.get(node.index()).and_then(|card| card.hue).unwrap_or(1));
    // A point's arc begins at the previous point, so the first arc wraps around the top of the ring.
    let mut from = ring.points.last().map_or(0.0, |(at, _)| circle.share_of(*at) - 1.0);
    let mut bands = vec![String::new(); picture.cards.len()];
    let mut ticks = String::new();
    let mut words = Shapes::default();
    for (at, owner) in &ring.points {
        let to = circle.share_of(*at);
        if let Some(band) = bands.get_mut(owner.index()) {
            *band += &path(&circle.arc(from, to), false);
        }
        // When the arcs are short, ticks across the band would hide its hues.
        if ring.points.len() as f64 * 6.0 < circle.length() {
            ticks += &path(&[circle.point(to, BAND / 2.0), circle.point(to, -BAND / 2.0)], false);
        }
        let label = ring.arc_labels.get(owner.index()).map_or("", String::as_str);
        let width = Font::SmallBold.width(label);
        let middle = circle.point(f64::midpoint(from, to), 0.0);
        let place = Rect::around(middle, width, Font::SmallBold.height());
        if (to - from) * circle.length() > width + GAP && taken.first_free([place].into_iter()).is_some() {
            words.text(label, middle, Align::Middle, Font::SmallBold, ("on-arc", hue_of(*owner)));
        }
        from = to;
    }
    let unavailable: Vec<bool> = (0..picture.cards.len()).map(is_unavailable).collect();
    let is_unreachable = |key: &StoredKey| {
        let mut replicas = ring.stored_keys.iter().filter(|other| other.position == key.position);
        unavailable[key.holder.index()] && replicas.all(|replica| unavailable[replica.holder.index()])
    };
    let mut faded = Shapes::default();
    for (owner, band) in bands.into_iter().enumerate().filter(|(_, band)| !band.is_empty()) {
        if ring.stored_keys.iter().any(|key| key.holder.index() == owner && is_unreachable(key)) {
            out.path(band, (Kind::Arc { is_unreachable: true }, ""));
        } else {
            let layer = if unavailable[owner] { &mut faded } else { &mut *out };
            layer.path(band, (Kind::Arc { is_unreachable: false }, hue_of(owner.into())));
        }
    }
    out.path(ticks, (Kind::RingPoints, ""));
    let mut dots: Vec<Point> = Vec::new();
    // The keys that stay recede behind those that move.
    let unmarked = if ring.stored_keys.iter().any(|key| key.is_marked) { UNMARKED * KEY } else { KEY };
    for key in &ring.stored_keys {
        // A dot that would be hidden by another, or by a node, moves further inwards.
        let place = |row: u32| {
            circle.point(circle.share_of(key.position), KEYS_DEPTH - KEY + 2.0 * KEY * f64::from(row))
        };
        let is_clear = |at: &Point| {
            dots.iter().all(|dot| dot.distance(*at) > KEYS_APART)
                && taken.0.iter().all(|area| area.distance_to(*at) > KEY - 2.0)
        };
        let at = (0..ROWS).map(place).find(is_clear).unwrap_or_else(|| place(0));
        dots.push(at);
        if is_unreachable(key) {
            out.circle(at, UNREACHABLE * KEY, (Kind::StoredKey(KeyState::Unreachable), ""));
            continue;
        }
        let (radius, state) =
            if key.is_marked { (KEY, KeyState::Marked) } else { (unmarked, KeyState::Plain) };
        let layer = if unavailable[key.holder.index()] { &mut faded } else { &mut *out };
        layer.circle(at, radius, (Kind::StoredKey(state), hue_of(key.holder)));
    }
    if unavailable.contains(&true) {
        out.group(vec![("opacity", "0.25".to_owned())], faded);
    }
    out.group(Vec::new(), words);
}
