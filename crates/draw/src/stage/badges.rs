//! Badges: short tags next to a node, some with a running stopwatch.

use super::geometry::{Point, Rect};
use super::labels::text_width;
use super::layout::{BADGE_ROW, BADGES_MAX, Layout, Spot};
use super::look::{NodeLook, tone_class, used};
use crate::class::class;
use crate::numbers::px;
use netsplit_sim::Badge;
use yew::prelude::*;

/// A sample of the widest stopwatch text, used for measuring.
const STOPWATCH: &str = " 340 ms";
/// The total padding to the left and right of a badge's text.
const PADDING: f64 = 10.0;

/// A badge with its position on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedBadge {
    /// The name of the node that the badge belongs to.
    pub name: String,
    pub badge: Badge,
    pub rect: Rect,
}

/// Places each node's badges in the area reserved for them or, if there is no such area, anywhere that is
/// free of obstacles. Badges that don't fit anywhere are omitted.
pub fn plates(layout: &Layout, looks: &[NodeLook]) -> Vec<PlacedBadge> {
    let mut placed: Vec<PlacedBadge> = Vec::new();
    for (spot, look) in layout.spots.iter().zip(looks).filter(|(_, look)| !look.badges.is_empty()) {
        let rows = |room: Rect| libm::floor(room.height / (BADGE_ROW * layout.unit) + 0.01) as usize;
        let badges = fitting(spot.badges.map_or(BADGES_MAX, rows), look);
        let rects = match spot.badges {
            Some(room) => kept(&room, spot, &badges, layout.unit),
            None => free(spot, &badges, layout, looks, &placed),
        };
        let plate = |(badge, rect)| PlacedBadge { name: look.name.clone(), badge, rect };
        placed.extend(badges.into_iter().zip(rects).map(plate));
    }
    placed
}

pub fn rects(plates: &[PlacedBadge]) -> Vec<Rect> {
    plates.iter().map(|plate| plate.rect).collect()
}

/// Returns the size of a badge, including the gap below it.
fn size(badge: &Badge, unit: f64) -> (f64, f64) {
    let watch = if badge.since.is_some() || badge.dial.is_some() { text_width(STOPWATCH, unit) } else { 0.0 };
    (text_width(&badge.text, unit) + watch + PADDING * unit, BADGE_ROW * unit)
}

/// Returns the badges that fit in `rows` rows. If they represent a log, the first badge shows how many
/// earlier entries are omitted.
fn fitting(rows: usize, look: &NodeLook) -> Vec<Badge> {
    let left_out = look.badges.len().saturating_sub(rows).min(look.spare);
    let mut badges: Vec<Badge> = look.badges.iter().skip(left_out).take(rows).cloned().collect();
    let before = look.untold.map_or(0, |untold| untold + left_out as u64);
    if let Some(first) = badges.first_mut().filter(|_| before > 0) {
        first.text = format!("+{before} · {}", first.text);
    }
    badges
}

/// Stacks badges in their reserved area, as close to the node as possible.
fn kept(room: &Rect, spot: &Spot, badges: &[Badge], unit: f64) -> Vec<Rect> {
    let row = BADGE_ROW * unit;
    let count = badges.len();
    let beside = room.at.x > spot.at.x || room.at.x + room.width < spot.at.x;
    let slack = room.height - count as f64 * row;
    let top = match (beside, spot.strip) {
        (true, None) => room.at.y + slack / 2.0,
        (false, _) if room.at.y < spot.at.y => room.at.y + slack,
        _ => room.at.y,
    };
    let place = |(i, badge): (usize, &Badge)| {
        let width = size(badge, unit).0.min(room.width);
        let x = match (beside, room.at.x < spot.at.x) {
            (false, _) => (spot.at.x - width / 2.0).min(room.at.x + room.width - width).max(room.at.x),
            (true, true) => room.at.x + room.width - width,
            (true, false) => room.at.x,
        };
        Rect::new(x, top + i as f64 * row, width, row - 2.0 * unit)
    };
    badges.iter().enumerate().map(place).collect()
}

/// Stacks badges in a free area below, above or beside the node.
fn free(
    spot: &Spot,
    badges: &[Badge],
    layout: &Layout,
    looks: &[NodeLook],
    placed: &[PlacedBadge],
) -> Vec<Rect> {
    let row = BADGE_ROW * layout.unit;
    let widest = badges.iter().map(|badge| size(badge, layout.unit).0).fold(0.0, f64::max);
    let height = badges.len() as f64 * row;
    let (across, down) = (spot.rim() + 4.0 + widest / 2.0, spot.rim() + 4.0 + height / 2.0);
    let ways = [(0.0, down), (0.0, -down), (across, 0.0), (-across, 0.0)];
    let blocks = ways.map(|(x, y)| Rect::around(spot.at + Point::new(x, y), widest, height));
    let is_free = |rect: &&Rect| {
        let clear = |(other, look): (&Spot, &NodeLook)| {
            !rect.meets_disc(other.at, other.rim())
                && !other.strip.is_some_and(|strip| rect.overlaps(&used(strip, look, layout)))
                && !other.badges.is_some_and(|room| rect.overlaps(&room))
        };
        rect.inside(layout.size)
            && layout.spots.iter().zip(looks).all(clear)
            && !placed.iter().any(|plate| rect.overlaps(&plate.rect))
    };
    let is_covered = |block: &&Rect| layout.covered().iter().any(|chips| block.overlaps(chips));
    let Some(block) = blocks.iter().filter(is_free).min_by_key(is_covered) else { return Vec::new() };
    let place = |(i, badge): (usize, &Badge)| {
        let width = size(badge, layout.unit).0;
        Rect::new(block.middle().x - width / 2.0, block.at.y + i as f64 * row, width, row - 2.0 * layout.unit)
    };
    badges.iter().enumerate().map(place).collect()
}

/// Draws the badges as they appear at `time`, in µs.
pub fn badges(plates: &[PlacedBadge], unit: f64, time: f64) -> Html {
    let plate = |(i, plate): (usize, &PlacedBadge)| {
        let rect = plate.rect;
        let (x, y) = (rect.middle().x, rect.at.y + rect.height - 4.5 * unit);
        html! {
            <g key={i} class={class!("badge", tone_class(plate.badge.tone))} data-badge={plate.name.clone()}>
                <rect x={px(rect.at.x)} y={px(rect.at.y)} width={px(rect.width)} height={px(rect.height)} rx={px(5.0 * unit)} />
                <text x={px(x)} y={px(y)} text-anchor="middle">{ plate.badge.text_at(time.max(0.0) as u64) }</text>
            </g>
        }
    };
    html! { <g class="badges">{ for plates.iter().enumerate().map(plate) }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::look::{Words, plan};
    use netsplit_sim::{Frame, Glyph, GlyphShape, Health, NodeFrame, NodeId, NodeView, StagePosition, Tone};

    fn node(id: u16, cells: bool, badges: usize) -> NodeFrame {
        let mut view = NodeView::default();
        for text in ["A 100 €", "lock A", "in doubt"].into_iter().take(badges) {
            view.add_stopwatch_badge(text, Tone::Bad, 0);
        }
        view.cells_summary = if cells { "len 3 · commit 2".to_owned() } else { String::new() };
        NodeFrame {
            id: NodeId(id),
            kind: "bank",
            place: StagePosition::Ring,
            health: Health::Up,
            fault: None,
            glyph: Glyph {
                role: netsplit_sim::label!("bank"),
                shape: GlyphShape::Plain,
                tone: Tone::Follow,
                epoch: None,
            },
            countdown: None,
            skew: (0, 0),
            view,
        }
    }

    #[test]
    fn a_stopwatch_badge_shows_the_elapsed_time() {
        let badge =
            Badge { text: "lock A".to_owned(), tone: Tone::Bad, since: Some(2_000), until: None, dial: None };
        let said = [0, 342_900, 3_442_000, 400_002_000].map(|time| badge.text_at(time));
        assert_eq!(said, ["lock A 0 ms", "lock A 340 ms", "lock A 3.4 s", "lock A 400 s"]);
        let ends = Badge { until: Some(500_000), ..badge.clone() };
        assert_eq!([499_999, 500_000].map(|time| ends.text_at(time)), ["lock A 497 ms", "lock A ended"]);
        assert_eq!(Badge { since: None, ..badge }.text_at(5_000_000), "lock A");
    }

    #[test]
    fn older_badges_are_dropped_when_there_is_no_room() {
        let shown = |spare, untold| {
            let look = NodeLook { spare, untold, ..NodeLook::of(&node(0, false, 3), &[]) };
            fitting(2, &look).iter().map(|badge| badge.text.clone()).collect::<Vec<_>>()
        };
        assert_eq!([shown(0, None), shown(1, None)], [["A 100 €", "lock A"], ["lock A", "in doubt"]]);
        assert_eq!(shown(1, Some(2)), ["+3 · lock A", "in doubt"]);
    }

    /// Two badges fit above or below a node, and three fit beside it.
    #[test]
    fn badges_overlap_no_node_cell_or_other_badge() {
        for (size, insets) in
            [((843.0, 560.0), (50.0, 8.0)), ((640.0, 420.0), (8.0, 8.0)), ((390.0, 560.0), (50.0, 54.0))]
        {
            for (nodes, cells) in [(3, false), (3, true), (5, false), (8, true)] {
                let nodes: Vec<_> = (0..nodes).map(|id| node(id, cells, 3)).collect();
                let each = if size.0 < 700.0 {
                    1
                } else if nodes.len() < 8 {
                    3
                } else {
                    2
                };
                let least = nodes.len() * each;
                let frame = Frame { nodes, badges: true, ..Frame::default() };
                let layout = plan(&frame, size, false, insets, Words::All).arrange();
                let looks: Vec<NodeLook> = frame.nodes.iter().map(|node| NodeLook::of(node, &[])).collect();
                let shown = rects(&plates(&layout, &looks));
                assert!(shown.len() >= least, "{size:?}, {}: {} badges", looks.len(), shown.len());
                for (i, rect) in shown.iter().enumerate() {
                    assert!(rect.inside(size), "{size:?}: {rect:?}");
                    assert!(shown[..i].iter().all(|other| !rect.overlaps(other)), "{size:?}: {rect:?}");
                    for (spot, look) in layout.spots.iter().zip(&looks) {
                        assert!(!rect.meets_disc(spot.at, spot.rim()), "{size:?}: {rect:?}");
                        let cells = spot.strip.map(|strip| used(strip, look, &layout));
                        assert!(cells.is_none_or(|cells| !rect.overlaps(&cells)), "{size:?}: {rect:?}");
                    }
                }
            }
        }
    }
}
