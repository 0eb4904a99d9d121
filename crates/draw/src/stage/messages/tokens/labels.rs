//! The label of a message, and where it is going.

use super::track::Track;
use super::{Token, Wanted};
use crate::stage::primitives::geometry::{Rect, cheapest};
use crate::stage::primitives::shape::Shapes;

/// Where a label is.
pub struct Position {
    pub place: Rect,
    /// The track that it follows. Without one, it keeps its distance from its message.
    pub track: Option<Track>,
}

impl From<Rect> for Position {
    fn from(place: Rect) -> Self {
        Position { place, track: None }
    }
}

/// What a message shows beyond its mark: words, cells or a clock.
pub struct Label<'a> {
    pub wanted: &'a Wanted<'a>,
    pub position: Position,
    pub shapes: Shapes,
    /// Whether the label accompanies the message's mark or cells, instead of replacing the mark.
    pub is_beside: bool,
}

impl Label<'_> {
    pub fn place(&self) -> Rect {
        self.position.place
    }

    pub fn belongs_to(&self, message: &Wanted) -> bool {
        self.wanted.flight.number == message.flight.number
    }

    /// Returns where the label will be when this fraction of its message's remaining flight has passed.
    pub fn place_after(&self, part_of_rest: f64) -> Rect {
        let flight = self.wanted.flight;
        let share = self.wanted.share_after(flight.progress + (1.0 - flight.progress) * part_of_rest);
        let unhindered =
            self.place().moved(flight.route.at(share) - flight.route.at(flight.message_dot.share));
        let Some(track) = &self.position.track else { return unhindered };
        let ideal = track.at(share).at;
        cheapest(track.places_near(share), |place| Some(place.at.distance(ideal))).unwrap_or(unhindered)
    }

    pub fn add_to(mut self, token: &mut Token) {
        if self.is_beside {
            token.bounds = token.bounds.union(self.place());
            token.shapes.0.append(&mut self.shapes.0);
        } else {
            *token = Token { bounds: self.place(), shapes: self.shapes };
        }
    }
}
