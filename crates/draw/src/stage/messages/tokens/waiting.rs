//! Gives every message that waits for the reader a place of its own, so that any of them can be picked.

use super::labels::{Label, Position};
use super::room::Placer;
use super::words::TONED;
use super::{Token, Wanted, bare};
use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use crate::stage::primitives::measures::{HAIR, PADDING};
use crate::stage::primitives::shape::Align;
use crate::stage::primitives::text::Font;

/// The number of places along a route that are tried.
const STOPS: u32 = 24;
/// How far from its route a label and a mark can wait, in steps of [`PADDING`].
const LABEL_ROWS: u32 = 7;
const MARK_ROWS: u32 = 24;
/// Finding room for more marks than this would slow every frame.
const MARKS_MAX: usize = 120;

impl Placer<'_> {
    /// Returns a place next to the route, for a waiting message whose label has no room on it.
    pub(super) fn next_to_route(&self, wanted: &Wanted, (width, height): (f64, f64)) -> Option<Position> {
        if !wanted.is_waiting {
            return None;
        }
        self.free_place(wanted, Point::new(width, height), LABEL_ROWS, &self.taken()).map(Position::from)
    }

    /// Moves the marks of waiting messages out from under cards, labels and each other.
    pub(super) fn spread_marks(&mut self, wanted: &[Wanted], tokens: &mut [Token]) {
        if !wanted.iter().any(|one| one.is_waiting) {
            return;
        }
        let mut taken = self.taken();
        for (one, token) in wanted.iter().zip(tokens).filter(|(one, _)| one.is_waiting).take(MARKS_MAX) {
            if self.labels.iter().any(|label| label.belongs_to(one) && !label.is_beside) {
                continue;
            }
            if token.bounds.overlaps_any(&taken)
                && let Some(place) = self.free_place(one, token.bounds.size(), MARK_ROWS, &taken)
            {
                *token = bare(one, place.middle());
                // Words that stayed behind would seem to be about another message.
                self.labels.retain(|label| !label.belongs_to(one));
            }
            taken.push(token.bounds);
        }
    }

    /// Names a mark for as long as the reader points at it. The area that can be clicked stays the same.
    pub(super) fn name_in_place(&self, wanted: &Wanted, token: &mut Token) {
        let font = Font::SmallBold;
        let size = Point::new(font.width(wanted.name()), font.height());
        let mut taken = self.taken();
        taken.push(token.bounds);
        let Some(place) = self.free_place(wanted, size, MARK_ROWS, &taken) else { return };
        let mark = token.bounds.middle();
        token.shapes.line(mark, place.exit(place.middle(), (mark - place.middle()).unit()), ("callout", ""));
        token.shapes.text(wanted.name(), place.middle(), Align::Middle, font, TONED);
    }

    fn taken(&self) -> Vec<Rect> {
        let mut taken = self.obstacles.clone();
        taken.extend(self.labels.iter().map(Label::place));
        taken
    }

    /// Returns the free place that is nearest to the route, and then to the message.
    fn free_place(&self, wanted: &Wanted, size: Point, rows: u32, taken: &[Rect]) -> Option<Rect> {
        let flight = wanted.flight;
        let cost = |place: &Rect| {
            let airy = place.inflated(HAIR);
            let is_free = airy.inside((self.stage.width, self.stage.height)) && !airy.overlaps_any(taken);
            is_free.then(|| place.middle().distance(flight.message_dot.at))
        };
        (0..=rows).find_map(|row| {
            let place = |nth: u32| {
                let share = flight.last_share * f64::from(nth / 2) / f64::from(STOPS);
                let step = if nth.is_multiple_of(2) { PADDING } else { -PADDING };
                let aside = flight.route.direction_at(share).turned() * (step * f64::from(row));
                Rect::around(flight.route.at(share) + aside, size.x, size.y)
            };
            cheapest((2..2 * STOPS).map(place), cost)
        })
    }
}
