//! Where the bar of what is selected stands: beside it, where it covers nothing.

use super::geometry::{Point, Rect};
use std::rc::Rc;

/// How far from the edges of its room a bar stays.
const MARGIN: f64 = 6.0;
/// How far apart the places are that are tried where all beside what is selected are taken.
const STEP: f64 = 8.0;

/// Where a bar belongs.
#[derive(Clone, Debug, PartialEq)]
pub struct Anchor {
    /// What it stands beside.
    pub at: Point,
    /// How far from there it starts.
    pub gap: f64,
    /// The part of the stage that is free for it.
    pub room: Rect,
    /// What it is not to cover.
    pub walls: Rc<Vec<Rect>>,
}

impl Anchor {
    /// Where a bar of this size covers nothing, as near as can be; where there is no room for that, beside its anchor where
    /// it covers least.
    pub fn place(&self, width: f64, height: f64) -> Rect {
        let near = self.near(width, height);
        let best = near.into_iter().min_by(|a, b| self.cost(a).total_cmp(&self.cost(b)));
        let best = best.expect("there are places beside it");
        if self.cost(&best) == 0.0 { best } else { self.free(width, height).unwrap_or(best) }
    }

    /// The places right beside it.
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

    /// The nearest place in the whole room where it covers nothing, if there is one.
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
            // Of places that are as near, the one that is more in its middle.
            across * across + down * down + (rect.middle().x - self.at.x).abs() / 100.0
        };
        places.filter(|rect| self.cost(rect) == 0.0).min_by(|a, b| far(a).total_cmp(&far(b)))
    }

    /// How much a bar covers. To cover what it belongs to is worse than to cover something else.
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

    /// A node's bar, closed and with its further actions, px.
    const BARS: [(f64, f64); 2] = [(270.0, 42.0), (344.0, 110.0)];

    /// What stands on the stage of a lab at this size, and where its nodes are, with their rims.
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
    fn a_bar_covers_nothing_where_there_is_room() {
        for lab in labs::all() {
            let mut player = Player::new(Setup::new(lab, Vec::new(), 42)).expect("the lab as it is");
            player.seek_time(900 * MS);
            if player.frame().is_swarm() || player.node_names().len() > 9 {
                continue;
            }
            let (walls, spots, room) = stage(&player, (843.0, 540.0));
            let walls = Rc::new(walls);
            // Nodes that stand around a hash ring leave no gap for the large bar.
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
    fn where_all_is_taken_it_stands_beside_its_own() {
        let room = Rect::new(0.0, 0.0, 200.0, 200.0);
        let walls = Rc::new(vec![room]);
        let anchor = Anchor { at: Point::new(100.0, 100.0), gap: 20.0, room, walls };
        let place = anchor.place(100.0, 30.0);
        assert_eq!(place.shared(&Rect::around(anchor.at, 34.0, 34.0)), 0.0);
        assert!(place.inside((200.0, 200.0)));
    }
}
