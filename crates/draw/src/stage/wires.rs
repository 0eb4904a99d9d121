//! The routes that messages might take, which notes and buttons keep off. They don't depend on the traffic, so
//! nothing moves while a run plays.

use super::geometry::{Point, Rect};
use super::layout::Layout;
use super::route::Route;
use netsplit_sim::NodeId;

/// With more cards than this, routes are everywhere.
const CARDS_MAX: usize = 16;

pub struct Wire {
    pub ends: [NodeId; 2],
    points: [Point; 5],
}

impl Wire {
    /// Returns the routes between all cards.
    pub fn all(layout: &Layout) -> Vec<Wire> {
        let mut wires = Vec::new();
        if layout.spots.len() > CARDS_MAX || layout.lanes().is_some() {
            return wires;
        }
        for a in (0..layout.spots.len()).map(NodeId::from) {
            for b in (0..a.0).map(NodeId) {
                let Some(route) = Route::between(layout, a.into(), b.into()) else { continue };
                wires.push(Wire {
                    ends: [a, b],
                    points: [0.0, 0.25, 0.5, 0.75, 1.0].map(|share| route.at(share)),
                });
            }
        }
        wires
    }

    pub fn runs_through(&self, area: Rect) -> bool {
        area.distance_to(self.points[0]) == 0.0 || area.is_crossed_by(&self.points)
    }
}
