//! Positions the action bar next to the selection so that the bar doesn't cover anything.

use super::geometry::{Point, Rect};
use std::rc::Rc;

/// The minimum distance between a bar and the edges of the available area.
const MARGIN: f64 = 6.0;
/// The spacing of the grid that is searched when every position next to the selection is taken.
const STEP: f64 = 8.0;

/// The constraints on a bar's position.
#[derive(Clone, Debug, PartialEq)]
pub struct Anchor {
    /// The position of the selected item.
    pub at: Point,
    /// The distance from `at` to the near edge of the bar.
    pub gap: f64,
    /// The part of the stage that is available for the bar.
    pub room: Rect,
    /// The obstacles that the bar should not cover.
    pub walls: Rc<Vec<Rect>>,
}

impl Anchor {
    /// Returns the nearest position at which a bar of this size doesn't cover anything. If there is none,
    /// returns the position next to the anchor where the bar covers the smallest area.
    pub fn place(&self, width: f64, height: f64) -> Rect {
        let near = self.near(width, height);
        let best = near.into_iter().min_by(|a, b| self.cost(a).total_cmp(&self.cost(b)));
        let best = best.expect("there are places beside it");
        if self.cost(&best) == 0.0 { best } else { self.free(width, height).unwrap_or(best) }
    }

    /// Returns the candidate positions right next to the anchor.
    fn near(&self, width: f64, height: f64) -> [Rect; 8] {
        let (across, down) = (self.gap + width / 2.0, self.gap + height / 2.0);
        let half = width / 2.0 - 20.0;
        let ways = [
            (0.0, down),
            (0.0, -down),
            (half, down),
            (-half, down),
            (half, -down),
            (-half, -down),
            (across, 0.0),
            (-across, 0.0),
        ];
        let around = |(x, y)| Rect::around(self.at + Point::new(x, y), width, height);
        ways.map(|way| around(way).pushed_into(&self.room, MARGIN))
    }

    /// Searches the whole available area for the nearest position at which the bar covers nothing.
    fn free(&self, width: f64, height: f64) -> Option<Rect> {
        let steps = |room: f64, own: f64| {
            let last = ((room - own - 2.0 * MARGIN) / STEP).max(-1.0);
            (0..=last as i64).take_while(move |_| last >= 0.0).map(|i| MARGIN + i as f64 * STEP)
        };
        let columns = || steps(self.room.width, width);
        let places = steps(self.room.height, height).flat_map(|y| columns().map(move |x| Point::new(x, y)));
        let places = places.map(|place| Rect { at: self.room.at + place, width, height });
        let far = |rect: &Rect| {
            let nearest = |at: f64, from: f64, length: f64| (from - at).max(at - from - length).max(0.0);
            let across = nearest(self.at.x, rect.at.x, rect.width);
            let down = nearest(self.at.y, rect.at.y, rect.height);
            // Break ties in favour of the position that is better centred on the anchor.
            across * across + down * down + (rect.middle().x - self.at.x).abs() / 100.0
        };
        places.filter(|rect| self.cost(rect) == 0.0).min_by(|a, b| far(a).total_cmp(&far(b)))
    }

    /// Returns the area that a bar would cover. Covering the selected item is penalised more than covering
    /// anything else.
    fn cost(&self, rect: &Rect) -> f64 {
        let own = Rect::around(self.at, 2.0 * self.gap - 6.0, 2.0 * self.gap - 6.0);
        self.walls.iter().map(|wall| rect.shared(wall)).sum::<f64>() + 10.0 * rect.shared(&own)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::badges::{plates, rects};
    use crate::stage::look::{NodeLook, Words, captions, obstacles, plan};
    use netsplit_core::labs;
    use netsplit_core::player::{Player, Setup};
    use netsplit_sim::MS;

    /// The sizes of a node's action bar, collapsed and expanded, in px.
    const BARS: [(f64, f64); 2] = [(270.0, 42.0), (344.0, 110.0)];

    /// Lays out a lab's stage at `size`. Returns the obstacles, the centre and radius of each node, and the
    /// area available for a bar.
    fn stage(player: &Player, size: (f64, f64)) -> (Vec<Rect>, Vec<(Point, f64)>, Rect) {
        let frame = player.frame();
        let layout = plan(&frame, size, false, (50.0, 8.0), Words::All).arrange();
        let looks: Vec<NodeLook> =
            frame.nodes.iter().map(|node| NodeLook::of(node, player.node_names())).collect();
        let tags = rects(&plates(&layout, &looks));
        let captions = captions(&layout, &looks, &tags, None);
        let walls = obstacles(&layout, &looks, &tags, &captions);
        let spots = layout.spots.iter().map(|spot| (spot.at, spot.rim())).collect();
        (walls, spots, Rect::new(0.0, 44.0, size.0, size.1 - 44.0))
    }

    #[test]
    fn the_action_bar_overlaps_nothing_when_there_is_room() {
        for lab in labs::all() {
            let mut player = Player::new(Setup::new(lab, Vec::new(), 42)).expect("the lab as it is");
            player.seek_time(900 * MS);
            if player.frame().is_swarm() || player.node_names().len() > 9 {
                continue;
            }
            let (walls, spots, room) = stage(&player, (843.0, 540.0));
            let walls = Rc::new(walls);
            // Nodes arranged around a hash ring leave no gap for the large bar.
            let has_ring = player.frame().nodes.iter().any(|node| node.view.hash_ring.is_some());
            let sizes = if has_ring { &BARS[..1] } else { &BARS[..] };
            for (at, rim) in spots {
                let anchor = Anchor { at, gap: rim + 12.0, room, walls: walls.clone() };
                for (width, height) in sizes.iter().copied() {
                    let place = anchor.place(width, height);
                    let covered = walls.iter().filter(|wall| place.shared(wall) > 0.0).count();
                    assert_eq!(covered, 0, "{}, the node at {at:?}: {place:?}", lab.about.id);
                }
            }
        }
    }

    #[test]
    fn on_a_full_stage_the_action_bar_still_avoids_its_own_node() {
        let room = Rect::new(0.0, 0.0, 200.0, 200.0);
        let walls = Rc::new(vec![room]);
        let anchor = Anchor { at: Point::new(100.0, 100.0), gap: 20.0, room, walls };
        let place = anchor.place(100.0, 30.0);
        assert_eq!(place.shared(&Rect::around(anchor.at, 34.0, 34.0)), 0.0);
        assert!(place.inside((200.0, 200.0)));
    }
}
