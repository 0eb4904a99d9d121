//! Finds where the groups' regions and headings are, and with that everything but the cards that links go around.

use super::layout::{GROUP_LABEL_HEIGHT, GROUP_PADDING, Layout};
use super::primitives::geometry::{Point, Rect};
use super::primitives::measures::{GAP, HAIR};
use super::primitives::text::{CONDENSED, Font};
use netsplit_sim::{Figure, Group, NodeId, NodeSet, Picture};
use netsplit_text::t;

/// The distance from a region's side to its heading, in px.
pub const INSET: f64 = 11.0;

/// Returns the width of a region whose heading has the same margin on both sides, in px.
pub fn heading_width(group: &Group) -> f64 {
    Font::SmallBold.width(&group.label) + 2.0 * INSET
}

/// A group as it is drawn in one of its places.
pub struct Region<'a> {
    pub patches: Vec<Rect>,
    /// The heading, or as much of it as makes sense and fits.
    pub words: &'a str,
    /// The area of those words, which are condensed to its width.
    pub heading: Rect,
}

impl<'a> Region<'a> {
    /// Returns the region of the group with this index, whose place in the layout is `rect`.
    pub fn new(group: &'a Group, index: u16, rect: Rect, layout: &Layout) -> Option<Self> {
        let mut patches = match &group.members {
            // A cramped island drops its regions, and one that only the other island kept would misstate who belongs.
            Some(members) if !has_room_for(members, index, layout) => return None,
            Some(members) => patches(members, rect, layout),
            None => vec![rect],
        };
        let is_covered = |patch: &Rect| {
            let heading = Rect { height: GROUP_LABEL_HEIGHT - GAP, ..*patch }.inflated(-GAP);
            layout.shown().any(|(_, spot)| spot.room.overlaps(&heading))
        };
        // Close below a card that isn't a member, the heading moves to the top of the group, like a map's key.
        if group.members.is_some() && is_covered(patches.first()?) {
            patches[0].at.y += GROUP_LABEL_HEIGHT - GAP;
            patches[0].height -= GROUP_LABEL_HEIGHT - GAP;
            let width = heading_width(group).min(rect.width);
            patches.insert(0, Rect::new(rect.at.x, rect.at.y, width, GROUP_LABEL_HEIGHT - GAP - HAIR));
        }
        let first = patches.first_mut()?;
        *first = first.widened((heading_width(group).min(rect.width) - first.width).max(0.0) / 2.0);
        let room = first.width - 2.0 * GAP;
        let words = clauses_within(&group.label, room);
        let width = Font::SmallBold.width(words).min(room);
        let is_above_ring = layout.figures.iter().any(|(_, it)| *it == layout.ellipse && it.overlaps(first));
        let centred = (first.width - width) / 2.0;
        let inset = match () {
            // A ring's heading stands above its top card, where a tear between two cards misses it.
            () if group.is_heading && is_above_ring => centred,
            () if group.is_heading => centred.min(GROUP_PADDING),
            () => centred.min(INSET),
        };
        let height = Font::SmallBold.height();
        let at = first.at + Point::new(inset, (GROUP_LABEL_HEIGHT.min(first.height) + 1.0 - height) / 2.0);
        Some(Region { patches, words, heading: Rect { at, width, height } })
    }
}

/// Drops clauses from the end of a heading until it fits in `room` px once it is condensed. Half a clause would
/// mean something else, or nothing.
fn clauses_within(heading: &str, room: f64) -> &str {
    let ends = heading.rmatch_indices([':', ',', '·', '(']).map(|(at, _)| at);
    let mut starts = [heading.len()].into_iter().chain(ends).map(|end| heading[..end].trim_end());
    starts.find(|start| Font::SmallBold.width(start) * CONDENSED <= room).unwrap_or_default()
}

/// Returns the areas of the headings, and of the figures that stand apart from the cards.
pub fn obstacles(layout: &Layout, picture: &Picture) -> Vec<Rect> {
    let mut all = Vec::new();
    for &(index, rect) in &layout.groups {
        let Some(group) = picture.groups.get(usize::from(index)) else { continue };
        if picture.first_site_group.is_some_and(|first| index >= first) {
            all.extend(site_heading(group, rect));
        } else {
            all.extend(Region::new(group, index, rect, layout).map(|region| region.heading.inflated(HAIR)));
        }
    }
    for &(index, rect) in &layout.figures {
        all.extend(match picture.figures.get(usize::from(index)) {
            Some(Figure::Note(note)) if note.text.is_empty() => None,
            Some(Figure::Note(note)) => {
                let width = Font::SmallBold.width(&note.text).min(rect.width);
                Some(Rect::around(rect.middle(), width, rect.height))
            }
            Some(Figure::Band { .. } | Figure::Arrows(_) | Figure::Channels(_) | Figure::Stairs { .. }) => {
                None
            }
            _ => Some(rect).filter(|rect| layout.shown().all(|(_, spot)| !spot.body.overlaps(rect))),
        });
    }
    all.retain(|area| area.width > 2.0 * HAIR && *area != layout.ellipse);
    all
}

/// Returns the room for a site's name on the left, and for the remark on the right, which comes and goes.
fn site_heading(group: &Group, outline: Rect) -> [Rect; 2] {
    let room = Rect { height: GROUP_LABEL_HEIGHT, ..outline }.inflated(-HAIR).widened(GAP - INSET);
    let name = Font::Name.width(&group.label).min(room.width);
    let remark =
        (Font::Small.width(&t!("{count} of {all} servers", count = 9, all = 9)) + GAP).min(room.width);
    [Rect { width: name, ..room }, Rect::new(room.right() - remark, room.at.y, remark, room.height)]
}

/// Returns whether every member on the stage lies in a region of the group with this index.
fn has_room_for(members: &NodeSet, index: u16, layout: &Layout) -> bool {
    let is_inside =
        |body: &Rect| layout.groups.iter().any(|(group, rect)| *group == index && rect.overlaps(body));
    layout.shown().all(|(card, spot)| !members.contains(NodeId(card.0)) || is_inside(&spot.body))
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
