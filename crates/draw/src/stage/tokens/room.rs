//! Finds room for the labels of messages. A label follows a track along its message's route, and waits where the
//! track is blocked. The track is chosen from the whole route, so it stays the same throughout the flight.

use super::Wanted;
use super::labels::{FADE, FADE_SHARE, Label};
use crate::numbers::within;
use crate::stage::cut_line::CutLine;
use crate::stage::geometry::{Point, Rect};
use crate::stage::in_flight::ARROWHEAD;
use crate::stage::route::Route;

/// A stage is narrow if it is less wide than this, in px.
pub const NARROW: f64 = 520.0;
/// The room that a label keeps from other text and from cards, in px.
pub const AIR: f64 = 4.0;
/// How far a label can be from where it belongs, on a wide and on a narrow stage, in px. Any further, it would
/// seem to be another message.
const REACH: (f64, f64) = (80.0, 56.0);

/// A label's area relative to a point of its route, and the room that it keeps around itself.
#[derive(Clone, Copy)]
pub struct Track {
    area: Rect,
    air: f64,
}

impl Track {
    pub fn on_route((width, height): (f64, f64), air: f64) -> Self {
        Track { area: Rect::around(Point::default(), width, height), air }
    }

    fn at(&self, wanted: &Wanted, share: f64) -> Rect {
        self.area.moved(wanted.flight.route.at(share))
    }
}

/// Keeps track of the room that the labels of messages take.
pub struct Placer<'a> {
    pub stage: Rect,
    /// Cards and other solid things, which no words cover.
    pub solids: &'a [Rect],
    pub cuts: &'a [CutLine],
    /// All text on the stage, apart from that of messages.
    pub texts: Vec<Rect>,
    /// The labels that have been placed so far.
    pub labels: Vec<Label<'a>>,
    /// Whether copies and minor messages stay marks: between lanes, whose arrows already group them, and for
    /// readers who prefer reduced motion.
    pub is_terse: bool,
    /// Whether the run is paused, so that a label would stay half faded.
    pub is_still: bool,
}

impl<'a> Placer<'a> {
    /// Adds a label, no stronger than `most` or than the earlier labels allow. Returns its place and strength.
    pub(super) fn add(&mut self, mut label: Label<'a>, most: f64) -> (Rect, f64) {
        label.strength = label.strength.min(most).min(1.0);
        for earlier in &mut self.labels {
            let gap = earlier.place.gap_to(&label.place);
            let is_own = earlier.wanted.flight.number == label.wanted.flight.number;
            let clearance = if is_own || label.wanted.dodges() { gap } else { (gap + 1.0) / FADE };
            // A message that is about to arrive hands over its place, or the next label would appear abruptly.
            if label.wanted.succeeds(earlier.wanted) {
                let hold = (earlier.wanted.time_left() - 1.0).max(clearance).max(1.0 - 2.0 * label.strength);
                earlier.strength = earlier.strength.min(hold);
            }
            label.strength = label.strength.min(clearance.max(-earlier.strength));
        }
        let shown = (label.place, label.strength);
        self.labels.push(label);
        shown
    }

    /// Returns how many more labels of some sort can show, out of `most`. Those that are leaving count in part.
    pub(super) fn vacancies(&self, most: f64, counts: &dyn Fn(&Label) -> bool) -> f64 {
        let weight = |label: &Label| {
            // A grey name that is hidden for a moment keeps its turn, or it would hop to another message.
            let claim = if label.wanted.is_minor() && label.is_beside {
                label.wanted.flight.message_dot.share / FADE_SHARE
            } else {
                label.strength
            };
            within(claim.min(label.wanted.time_left()), 0.0, 1.0)
        };
        most - self.labels.iter().filter(|label| counts(label)).map(weight).sum::<f64>()
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.stage.width < NARROW
    }

    fn is_free(&self, wanted: &Wanted, track: Track, share: f64) -> bool {
        let route = &wanted.flight.route;
        let at = wanted.flight.route.at(share);
        let place = track.area.moved(at);
        let way = track.area.middle();
        let airy = place.inflated(track.air);
        // Words beyond a cut would suggest that the message got through. A cross lies on the cut itself.
        let is_cut_off = || {
            let start = at + way.unit() * 3.0;
            let span = place.union(Rect::around(at, 0.0, 0.0));
            self.cuts.iter().any(|line| line.runs_through(place) || line.crosses(start, place.middle()))
                || self.solids.iter().any(|card| {
                    card.overlaps(&span) && card.crossings(start, place.middle()).next().is_some()
                })
        };
        airy.inside((self.stage.width, self.stage.height))
            && !airy.overlaps_any(self.solids)
            && (track.air < AIR || place.distance_to(route.at(1.0)) > ARROWHEAD)
            && !place.inflated(AIR).overlaps_any(&self.texts)
            && !(wanted.dodges() && self.labels.iter().any(|label| label.covers(place.inflated(AIR))))
            && !(wanted.flight.last_share < 1.0 && self.cuts.iter().any(|line| line.runs_through(airy)))
            && (way == Point::default() || !is_cut_off())
    }

    /// Returns the free fraction of a track that is nearest to `now` on the way to `end`. Bisection finds the very
    /// edge of the free stretch, so that a label comes to rest there without a jump.
    fn next_free(&self, wanted: &Wanted, track: Track, now: f64, end: f64) -> Option<f64> {
        let shares = Route::shares().map(|share| if end < now { 1.0 - share } else { share });
        let mut ahead = shares.filter(|share| (share - now) * (end - share) >= 0.0);
        let mut free = ahead.find(|share| self.is_free(wanted, track, *share))?;
        let mut taken = now;
        for _ in 0..8 {
            let middle = f64::midpoint(free, taken);
            if self.is_free(wanted, track, middle) { free = middle } else { taken = middle }
        }
        Some(free)
    }

    /// Returns the free place on a track that is nearest to the message, and the label's strength there.
    pub(super) fn follow(&self, wanted: &Wanted, track: Track) -> Option<(Rect, f64)> {
        let now = wanted.flight.message_dot.share;
        let ideal = track.at(wanted, now);
        if self.is_free(wanted, track, now) {
            return Some((ideal, 1.0));
        }
        let [behind, ahead] = [0.0, wanted.flight.last_share].map(|end| {
            let place = self.next_free(wanted, track, now, end).map(|share| track.at(wanted, share));
            (place, place.map_or(f64::MAX, |place| place.at.distance(ideal.at)))
        });
        let place = if behind.1 < ahead.1 { behind.0 } else { ahead.0 }?;
        let slack = self.limit(REACH) - place.distance_to(ideal.middle());
        // To pass an obstacle, the label fades out on one side and in on the other.
        let strength = slack.min((behind.1 - ahead.1).abs() / 3.0) / FADE;
        (slack > 0.0).then_some((place, if wanted.dodges() { 1.0 } else { strength }))
    }

    /// Returns whether a track has a free place within reach of the start, the middle and the end of a flight.
    pub(super) fn serves(&self, wanted: &Wanted, track: Track) -> bool {
        let flight = wanted.flight;
        [0.1, 0.5, 0.9].into_iter().all(|part| {
            let exact = wanted.share_after(part);
            let at = flight.route.at(exact);
            [exact].into_iter().chain(Route::shares().filter(|share| *share <= flight.last_share)).any(
                |share| {
                    track.at(wanted, share).distance_to(at) < self.limit(REACH) - FADE
                        && self.is_free(wanted, track, share)
                },
            )
        })
    }

    /// Like [`Placer::follow`], on the route itself. The label touches cards only if it has to.
    pub(super) fn on_route(&self, wanted: &Wanted, size: (f64, f64)) -> Option<(Rect, f64)> {
        let roomy = Track::on_route(size, AIR);
        self.follow(wanted, if self.serves(wanted, roomy) { roomy } else { Track::on_route(size, 0.0) })
    }

    /// Returns the track that touches `mark` and is free for most of the flight, if any is ever free.
    pub(super) fn side(&self, wanted: &Wanted, mark: Rect, (width, height): (f64, f64)) -> Option<Track> {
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
        let shares = [0.125, 0.25, 0.5, 0.75, 0.875].map(|part| wanted.share_after(part));
        let x = f64::midpoint(mark.width, width);
        let y = f64::midpoint(mark.height, height);
        let mut best = (0, None);
        for way in WAYS {
            let track =
                Track { area: Rect::around(Point::new(way.0 * x, way.1 * y), width, height), air: 2.0 };
            let free = shares.iter().filter(|share| self.is_free(wanted, track, **share)).count();
            if free + 1 >= shares.len() {
                return Some(track);
            } else if free > best.0 {
                best = (free, Some(track));
            }
        }
        best.1
    }
}
