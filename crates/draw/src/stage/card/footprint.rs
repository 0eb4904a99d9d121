//! Reads from a card's shapes what it covers, so that a link can end at whichever part it meets first.

use super::CardDrawing;
use crate::stage::layout::Layout;
use crate::stage::layout::footprint::Solid;
use crate::stage::primitives::geometry::Rect;
use crate::stage::primitives::icons::{PERSON, PERSON_PARTS};
use crate::stage::primitives::measures::HAIR;
use crate::stage::primitives::shape::Shape;

/// Returns a copy of `layout` that knows what its `cards` cover.
pub fn with_footprints(layout: &Layout, cards: &[Option<CardDrawing>]) -> Layout {
    let footprints = cards.iter().map(|card| card.as_ref().map_or_default(CardDrawing::footprint));
    Layout { footprints: footprints.collect(), ..layout.clone() }
}

impl CardDrawing {
    /// Returns the pieces that the card covers on the stage.
    fn footprint(&self) -> Vec<Solid> {
        let mut solids = Vec::new();
        if self.is_person {
            // The first shape is only there to be clicked.
            add(&mut solids, &self.ground.0[1..]);
        } else {
            solids.push(Solid { area: self.outline(), corner: self.corner });
        }
        if self.is_person || self.room.size() != self.body.size() {
            add(&mut solids, &self.contents.0);
        }
        let is_inside = |it: &Solid| !self.is_person && it.area.inside((self.body.width, self.body.height));
        let kept = solids.iter().enumerate().filter(|(nth, solid)| *nth == 0 || !is_inside(solid));
        kept.map(|(_, solid)| Solid { area: solid.area.moved(self.body.at), ..*solid }).collect()
    }
}

fn add(solids: &mut Vec<Solid>, shapes: &[Shape]) {
    for shape in shapes {
        match *shape {
            Shape::Group(_, ref shapes) => add(solids, shapes),
            Shape::Rect(area, corner, _) => solids.push(Solid { area, corner }),
            Shape::Circle(at, corner, _) => {
                solids.push(Solid { area: Rect::around(at, 2.0 * corner, 2.0 * corner), corner });
            }
            Shape::Text(ref text) => solids.push(Solid { area: text.bounds().widened(HAIR), corner: 0.0 }),
            Shape::Icon(PERSON, at, scale, _) => {
                let part = |area: Rect| Solid { area: area.scaled(scale).moved(at), corner: f64::MAX };
                solids.extend(PERSON_PARTS.map(part));
            }
            _ => {}
        }
    }
}
