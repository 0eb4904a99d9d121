//! Finds room for the labels of messages. A label follows a track along its message's route, and waits where the
//! track is blocked. The track is chosen from the whole route, so it stays the same throughout the flight.

use super::history::{LabelHistory, Past};
use super::labels::{Label, Position};
use super::track::{Track, passage};
use super::{Limit, Wanted};
use crate::stage::messages::in_flight::{ARROWHEAD, Emphasis};
use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use crate::stage::primitives::measures::{GAP, HAIR};

/// A stage is narrow if it is less wide than this, in px.
const NARROW: f64 = 520.0;
/// How far a label can be from where it belongs, on a wide and on a narrow stage, in px. Any further, it would
/// seem to be another message.
const REACH: Limit<f64> = Limit { wide: 80.0, narrow: 56.0 };
/// The parts of a flight at which a track is judged.
const SAMPLES: [f64; 5] = [0.125, 0.25, 0.5, 0.75, 0.875];
/// A track is chosen only if it keeps its label this much nearer than [`REACH`], in px.
const REACH_MARGIN: f64 = 10.0;
/// After this part of its flight, a message gets no label, because too little time is left to read it.
const LATEST_START: f64 = 0.5;
/// At how many future instants two labels are checked for a collision.
const FORECASTS: u32 = 10;
/// The least gap between two labels, in px.
const CLEARANCE: f64 = 1.0;
/// Words at a corner of their mark are pulled this far towards it, so that they clearly belong to it.
const CORNER: f64 = 0.8;
/// The directions in which words can stand beside a mark, best first.
const SIDES: [(f64, f64); 8] = [
    (1.0, 0.0),
    (-1.0, 0.0),
    (0.0, -1.0),
    (0.0, 1.0),
    (CORNER, -1.0),
    (-CORNER, -1.0),
    (CORNER, 1.0),
    (-CORNER, 1.0),
];

/// Keeps track of the room that the labels of messages take.
pub struct Placer<'a> {
    pub stage: Rect,
    /// Cards and other solid things.
    pub solids: &'a [Rect],
    /// What no label covers: the solids, the text outside them and the lines of cuts.
    pub obstacles: Vec<Rect>,
    /// All text on the stage, apart from that of messages.
    pub texts: Vec<Rect>,
    /// Whether the reader of a lesson knows every word in a text.
    pub is_understood: &'a dyn Fn(&str) -> bool,
    /// The labels that have been placed so far.
    pub labels: Vec<Label<'a>>,
    /// Whether copies and minor messages stay marks: between lanes, whose arrows already group them, on a crowded
    /// stage, and for readers who prefer reduced motion.
    pub is_terse: bool,
    /// Whether the run is paused, so that labels only have to fit this instant.
    pub is_still: bool,
    /// Whether messages travel in channels, where the reader looks at their order.
    pub has_channels: bool,
    pub history: &'a LabelHistory,
    /// The time shown, in µs.
    pub time_us: f64,
}

impl<'a> Placer<'a> {
    /// Adds a label if it can show, and then returns its place. While the run plays, a label is decided once: it
    /// appears only if it is its turn and it will meet no other, and then it stays until its message arrives.
    pub(super) fn add(&mut self, label: Label<'a>, has_turn: bool) -> Option<Rect> {
        let wanted = label.wanted;
        let can_show = match self.past(wanted, label.is_beside) {
            _ if self.is_still || wanted.flight.held => has_turn && self.is_clear(&label),
            _ if wanted.is_chosen => true,
            Past::Shown => true,
            Past::Withdrawn => false,
            // Cells have to be seen to land, and labels that dodge find their own way.
            _ if wanted.slot.is_some() && !label.is_beside || wanted.dodges() => {
                has_turn && self.is_clear(&label)
            }
            Past::NeverShown
                if wanted.flight.emphasis != Emphasis::Subject && wanted.age() > LATEST_START =>
            {
                false
            }
            Past::NeverShown | Past::Unknown => has_turn && self.stays_clear(&label),
        };
        let place = can_show.then(|| label.place())?;
        self.labels.push(label);
        Some(place)
    }

    fn past(&self, wanted: &Wanted, is_beside: bool) -> Past {
        self.history.past(wanted.label_id(is_beside), self.time_us)
    }

    /// Returns whether a label has to stay, because the run is playing and the previous frame showed it.
    pub(super) fn keeps(&self, wanted: &Wanted, is_beside: bool) -> bool {
        !self.is_still && self.past(wanted, is_beside) == Past::Shown
    }

    pub(super) fn keeps_any(&self, wanted: &Wanted) -> bool {
        self.keeps(wanted, false) || self.keeps(wanted, true)
    }

    /// Iterates over the labels that a new one has to keep away from. The subject's can pass over the others.
    fn rivals(&self, label: &Label) -> impl Iterator<Item = &Label<'a>> {
        let can_pass = !self.is_still && label.wanted.flight.emphasis == Emphasis::Subject;
        self.labels.iter().filter(move |other| !can_pass || other.wanted.flight.emphasis == Emphasis::Subject)
    }

    fn is_clear(&self, label: &Label) -> bool {
        self.rivals(label).all(|other| other.place().gap_to(&label.place()) > CLEARANCE)
    }

    fn stays_clear(&self, label: &Label) -> bool {
        let mut others = self.rivals(label).filter(|other| !other.belongs_to(label.wanted));
        self.is_clear(label) && !others.any(|other| self.will_meet(label, other))
    }

    fn will_meet(&self, one: &Label, other: &Label) -> bool {
        let [rest, others_rest] =
            [one, other].map(|it| (it.wanted.flight.due as f64 - self.time_us).max(1.0));
        (1..=FORECASTS).any(|nth| {
            let ahead = rest.min(others_rest) * f64::from(nth) / f64::from(FORECASTS);
            one.place_after(ahead / rest).gap_to(&other.place_after(ahead / others_rest)) <= CLEARANCE
        })
    }

    /// Returns whether fewer than `most` labels of some sort are shown.
    pub(super) fn has_vacancy(&self, most: usize, counts: &dyn Fn(&Label) -> bool) -> bool {
        self.labels.iter().filter(|label| counts(label)).count() < most
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.stage.width < NARROW
    }

    /// Returns the track of a label that keeps `air` px from everything. `area` is relative to its message.
    fn track(&self, wanted: &Wanted, area: Rect, air: f64) -> Track {
        let mut track = Track::new(&wanted.flight.route, wanted.flight.last_share, area);
        let Rect { width, height, .. } = self.stage;
        // The bands above and below also cover the corners.
        let band = Rect::around(self.stage.middle(), 3.0 * width, height);
        let outside = [
            self.stage.moved(Point::new(-width, 0.0)),
            self.stage.moved(Point::new(width, 0.0)),
            band.moved(Point::new(0.0, -height)),
            band.moved(Point::new(0.0, height)),
        ];
        for obstacle in self.obstacles.iter().chain(&outside) {
            track.avoid(obstacle.inflated(air));
        }
        if wanted.dodges() {
            self.avoid_labels(&mut track);
        } else if !self.is_still {
            track.keep_longest_stretch();
        }
        track
    }

    fn avoid_labels(&self, track: &mut Track) {
        for label in &self.labels {
            track.avoid(label.place().inflated(GAP));
        }
    }

    /// Returns the free place on a track that is nearest to the message, unless that is out of reach.
    pub(super) fn follow(&self, wanted: &Wanted, mut track: Track) -> Option<Position> {
        // A still picture has no later frame in which a label could appear.
        if self.is_still {
            self.avoid_labels(&mut track);
        }
        let now = wanted.flight.message_dot.share;
        let ideal = track.at(now);
        let nearest = cheapest(track.places_near(now), |place| Some(place.at.distance(ideal.at)));
        let place = nearest.filter(|place| place.distance_to(ideal.middle()) < self.limit(REACH));
        // A card or a bubble can grow into the track of a label that is already shown.
        let place = place.or_else(|| self.keeps_any(wanted).then_some(ideal))?;
        Some(Position { place, track: Some(track) })
    }

    /// Returns whether a track has a free place within reach throughout the flight.
    pub(super) fn serves(&self, wanted: &Wanted, track: &Track) -> bool {
        SAMPLES.into_iter().map(|part| wanted.share_after(part)).all(|share| {
            let at = wanted.flight.route.at(share);
            track.places_near(share).any(|place| place.distance_to(at) < self.limit(REACH) - REACH_MARGIN)
        })
    }

    /// Returns the track of a label on the route itself. It touches cards and its arrowhead only if it has to.
    pub(super) fn route_track(&self, wanted: &Wanted, (width, height): (f64, f64)) -> Track {
        let area = Rect::around(Point::default(), width, height);
        let mut roomy = self.track(wanted, area, GAP);
        roomy.avoid(Rect::around(wanted.flight.route.at(1.0), 0.0, 0.0).inflated(ARROWHEAD));
        if self.serves(wanted, &roomy) { roomy } else { self.track(wanted, area, 0.0) }
    }

    /// Like [`Placer::follow`], on the route itself.
    pub(super) fn on_route(&self, wanted: &Wanted, size: (f64, f64)) -> Option<Position> {
        self.follow(wanted, self.route_track(wanted, size)).or_else(|| self.next_to_route(wanted, size))
    }

    /// Returns the track that touches `mark` and is free for most of the flight, if any is ever free. A place where
    /// the message's own line runs through the words counts only half.
    pub(super) fn side(&self, wanted: &Wanted, mark: Rect, (width, height): (f64, f64)) -> Option<Track> {
        let mut best = None;
        let mut most = 0;
        for (x, y) in SIDES {
            let offset =
                Point::new(x * f64::midpoint(mark.width, width), y * f64::midpoint(mark.height, height));
            let area = Rect::around(offset, width, height);
            let track = self.track(wanted, area, HAIR);
            let points = |share: f64| {
                let along = wanted.flight.route.direction_at(share) * (offset.length() + width);
                let is_open = track.is_free(share) && !self.is_cut_off(track.at(share), offset);
                let is_struck = passage(along * -1.0, along, area).is_some();
                usize::from(is_open) + usize::from(is_open && !is_struck)
            };
            let score: usize = SAMPLES.into_iter().map(|part| points(wanted.share_after(part))).sum();
            if score >= 2 * (SAMPLES.len() - 1) {
                return Some(track);
            } else if score > most {
                most = score;
                best = Some(track);
            }
        }
        best
    }

    /// Returns whether something lies between words and their mark. Words beyond a cut would suggest that the
    /// message got through.
    fn is_cut_off(&self, place: Rect, offset: Point) -> bool {
        // A cross lies on the cut itself.
        let start = place.middle() - offset + offset.unit() * GAP;
        self.obstacles.iter().any(|obstacle| passage(start, place.middle(), *obstacle).is_some())
    }
}
