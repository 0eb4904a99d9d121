//! Finds room for the words of messages: on their routes, or beside their marks.

use crate::numbers::within;
use crate::stage::cut_line::CutLine;
use crate::stage::geometry::{Point, Rect};
use crate::stage::in_flight::{ARROWHEAD, Flight};
use crate::stage::route::Route;
use netsplit_sim::sorted_indices;

/// A stage is narrow if it is less wide than this, in px.
const NARROW: f64 = 520.0;
/// The room that a message's words keep from other text and from cards, in px.
const AIR: f64 = 4.0;

/// How particular a message is about its place on its route.
#[derive(Clone, Copy, PartialEq)]
pub enum Fit {
    /// It keeps away from the cards and from its arrowhead.
    Roomy,
    /// Like `Roomy`, but it doesn't dodge other messages, which would make a crowd of copies jump about.
    Copy,
    /// It can touch a card.
    Tight,
}

/// Keeps track of the room that messages and their words take.
pub struct Placer<'a> {
    pub stage: Rect,
    /// Cards and other solid things, which no words cover.
    pub solids: &'a [Rect],
    pub cuts: &'a [CutLine],
    /// All text on the stage, apart from that of messages.
    pub texts: Vec<Rect>,
    /// The words and cells of the messages that have been placed so far.
    pub placed: Vec<Rect>,
    /// The places of the notable messages, which words beside another message keep clear of.
    pub dots: Vec<Rect>,
    /// Whether copies and minor messages stay marks: between lanes, whose arrows already group them, and for
    /// readers who prefer reduced motion.
    pub is_terse: bool,
}

impl Placer<'_> {
    /// Picks the limit for a wide or for a narrow stage.
    pub(super) fn limit(&self, (wide, narrow): (usize, usize)) -> usize {
        if self.is_narrow() { narrow } else { wide }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.stage.width < NARROW
    }

    pub(super) fn is_clear_of_cards(&self, rect: &Rect) -> bool {
        rect.shared(&self.stage) >= rect.width * rect.height - 1e-6 && !rect.overlaps_any(self.solids)
    }

    pub(super) fn is_clear_of_text(&self, rect: &Rect) -> bool {
        !rect.overlaps_any(&self.placed) && !rect.overlaps_any(&self.texts)
    }

    /// Returns the free place on a message's route that is nearest to the message.
    pub(super) fn on_route(&self, flight: &Flight, (width, height): (f64, f64), fit: Fit) -> Option<Rect> {
        let (dot, tip) = (flight.message_dot, flight.route.at(1.0));
        let place = |share: f64| Rect::around(flight.route.at(share), width, height);
        // Far from its dot, a pill would seem to be another message, unless its line says which one it is.
        let reach = if flight.has_own_line { 70.0 } else { within(0.7 * width, 26.0, 70.0) };
        let is_free = |share: f64| {
            let (rect, airy) = (place(share), place(share).inflated(AIR));
            rect.distance_to(dot.at) < reach
                && self.is_clear_of_cards(if fit == Fit::Tight { &rect } else { &airy })
                && (fit == Fit::Tight || rect.distance_to(tip) > ARROWHEAD)
                && (fit == Fit::Copy || !airy.overlaps_any(&self.placed))
                && !airy.overlaps_any(&self.texts)
                && !self.cuts.iter().any(|line| line.crosses(dot.at, rect.middle()))
        };
        nearest_share(dot.share, &is_free)
            .map(place)
            .filter(|rect| !rect.inflated(2.0).overlaps_any(&self.placed))
    }

    /// Like [`Placer::on_route`], but settles for a tight place.
    pub(super) fn anywhere_on_route(&self, flight: &Flight, size: (f64, f64)) -> Option<Rect> {
        self.on_route(flight, size, Fit::Roomy).or_else(|| self.on_route(flight, size, Fit::Tight))
    }

    /// Returns a free place that is `gap` px from a mark.
    pub(super) fn near(
        &self,
        flight: &Flight,
        mark: Rect,
        (width, height): (f64, f64),
        gap: f64,
    ) -> Option<Rect> {
        const WAYS: [(f64, f64); 8] = [
            (1.0, 0.0),
            (-1.0, 0.0),
            (0.0, -1.0),
            (0.0, 1.0),
            (0.8, -1.0),
            (-0.8, -1.0),
            (0.8, 1.0),
            (-0.8, 1.0),
        ];
        let (x, y) = (f64::midpoint(mark.width, width) + gap, f64::midpoint(mark.height, height) + gap);
        let place =
            |way: (f64, f64)| Rect::around(mark.middle() + Point::new(way.0 * x, way.1 * y), width, height);
        let is_free = |place: &Rect| {
            self.is_clear_of_cards(&place.inflated(2.0))
                && self.is_clear_of_text(&place.inflated(AIR))
                && !place.overlaps_any(&self.dots)
        };
        // Words beyond a cut would suggest that the message got through. A cross lies on the cut itself.
        let is_cut_off = |place: &Rect| {
            let start = mark.middle() + (place.middle() - mark.middle()).unit() * 3.0;
            self.cuts.iter().any(|line| line.runs_through(*place) || line.crosses(start, place.middle()))
                || self.solids.iter().any(|card| card.crossings(start, place.middle()).next().is_some())
        };
        // Words take the side that is free for most of the flight, so that they seldom have to change sides.
        let obstacles = |way| {
            let later = [0.15, 0.3, 0.5, 0.7, 0.85]
                .map(|share| place(way).moved(flight.route.at(share) - mark.middle()));
            later.iter().filter(|place| !self.is_clear_of_cards(&place.inflated(2.0))).count() as u64
        };
        // The name of a routine message would rather disappear than hop.
        let sides = if flight.face.routine { 1 } else { WAYS.len() };
        sorted_indices(WAYS.into_iter().map(obstacles))
            .into_iter()
            .take(sides)
            .map(|nth| place(WAYS[nth]))
            .find(|place| is_free(place) && !is_cut_off(place))
    }
}

/// Returns the free fraction of a route that is nearest to `now`. Bisection finds the very edge of the free
/// stretch, so that a pill comes to rest there without a jump.
fn nearest_share(now: f64, is_free: &dyn Fn(f64) -> bool) -> Option<f64> {
    if is_free(now) {
        return Some(now);
    }
    let nearest = |a: &f64, b: &f64| (a - now).abs().total_cmp(&(b - now).abs());
    let (mut free, mut taken) = (Route::shares().filter(|share| is_free(*share)).min_by(nearest)?, now);
    for _ in 0..9 {
        let middle = f64::midpoint(free, taken);
        if is_free(middle) { free = middle } else { taken = middle }
    }
    Some(free)
}
