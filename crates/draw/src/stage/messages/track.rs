//! The places that a message's label can claim: riding on its route, or standing on it or beside it.

use super::in_flight::{ARROWHEAD, Flight};
use crate::stage::primitives::geometry::{Point, Rect, length};
use crate::stage::primitives::measures::{GAP, HAIR, MARK, PADDING};
use crate::stage::space::{Claim, Space, Sweep};

/// The number of pieces in which a route is claimed, and the most places along it that are tried.
const PIECES: u32 = 24;
/// How far a label that stands in for its message can be from it, in px. Any further, it would seem to be another.
const REACH: f64 = 48.0;
/// How far apart the places around a route are, in px, and in how many rings they lie.
const RING_STEP: f64 = 6.0;
const RINGS: u32 = 26;
/// The least share of its way that a riding label covers, or its message would hardly seem to move.
const RIDE_MIN: f64 = 0.3;

/// Where a label is throughout a flight. It follows the route from the share `first` to `last`, and waits at both.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Track {
    first: f64,
    last: f64,
    /// From the route to the label's middle.
    offset: Point,
    /// Whether the label takes the place of the message's dot.
    pub is_message: bool,
    /// Whether a line joins the label to the route.
    pub has_leader: bool,
}

impl Track {
    /// Returns the longest ride that is free and leaves the arrowhead in view, if it is long enough.
    pub fn riding(flight: &Flight, size: Point, space: &Space) -> Option<Track> {
        let whole = Track {
            first: 0.0,
            last: flight.last_share,
            offset: Point::default(),
            is_message: true,
            has_leader: false,
        };
        let head = arrowhead(flight);
        let mut start = 0;
        let mut best = 0..0;
        for (nth, piece) in (0..).zip(whole.path(flight, size)) {
            if piece.area.overlaps(&head)
                || !space.is_free(Sweep { area: piece.area.inflated(HAIR), ..piece })
            {
                start = nth + 1;
            } else if nth + 1 - start > best.end - best.start {
                best = start..nth + 1;
            }
        }
        let ride = Track { first: share(flight, best.start), last: share(flight, best.end), ..whole };
        let is_near = |end: f64| ride.place(flight, size, end).distance_to(flight.route.at(end)) < REACH;
        let is_long = ride.last - ride.first >= RIDE_MIN * whole.last;
        (is_long && is_near(0.0) && is_near(whole.last)).then_some(ride)
    }

    /// Returns the places of one row, starting at the share `near`. Row 0 is the route itself, row 1 lets a dot
    /// pass on it, and the others are further out. A label with `is_message` stays within reach of a moving message.
    pub fn standing(
        flight: &Flight,
        size: Point,
        near: f64,
        row: u32,
        is_message: bool,
    ) -> impl Iterator<Item = Track> {
        let step = (GAP / length(&flight.route.points())).max(1.0 / f64::from(PIECES));
        // A cross stays where its message was lost.
        let steps = if flight.message_dot.gone { 0 } else { (1.0 / step) as u32 };
        let shares =
            (1..=steps).flat_map(move |nth| [1.0, -1.0].map(|way| near + way * step * f64::from(nth)));
        let shares =
            [near].into_iter().chain(shares.filter(|share| (0.0..=flight.last_share).contains(share)));
        let sides = if row == 0 { &[0.0][..] } else { &[-1.0, 1.0] };
        let tracks = shares.flat_map(move |share| {
            let normal = flight.route.direction_at(share).turned();
            let half = f64::midpoint(normal.x.abs() * size.x, normal.y.abs() * size.y);
            let distance = half + MARK / 2.0 + GAP + PADDING * (f64::from(row) - 1.0);
            sides.iter().map(move |side| Track::fixed(flight, share, normal * (side * distance), is_message))
        });
        let head = arrowhead(flight);
        tracks.filter(move |track| {
            let place = track.place(flight, size, 0.0);
            !is_message
                || !place.overlaps(&head) && (flight.held || place.distance_to(flight.message_dot.at) < REACH)
        })
    }

    /// Returns the places around the share `near`, from the nearest outwards.
    pub fn around(flight: &Flight, size: Point, near: f64, is_message: bool) -> impl Iterator<Item = Track> {
        let tracks = (1..=RINGS).flat_map(move |ring| {
            let count = 6 * ring;
            let offset = move |nth| {
                Point::clockwise(f64::from(nth) / f64::from(count)) * (RING_STEP * f64::from(ring))
            };
            (0..count).map(move |nth| Track::fixed(flight, near, offset(nth), is_message))
        });
        let head = arrowhead(flight);
        tracks.filter(move |track| !track.place(flight, size, 0.0).overlaps(&head))
    }

    fn fixed(flight: &Flight, share: f64, offset: Point, is_message: bool) -> Track {
        Track { first: share, last: share, offset, is_message, has_leader: !flight.message_dot.gone }
    }

    /// Returns where a standing label's leader leaves the route, and the label's middle.
    pub fn ends(&self, flight: &Flight) -> [Point; 2] {
        let start = flight.route.at(self.first);
        [start, start + self.offset]
    }

    fn place(&self, flight: &Flight, size: Point, share: f64) -> Rect {
        Rect::around(flight.route.at(share.clamp(self.first, self.last)) + self.offset, size.x, size.y)
    }

    fn path(&self, flight: &Flight, size: Point) -> impl Iterator<Item = Sweep> {
        let (sent, stops) = flight.span_us;
        let time = move |nth| sent + (stops - sent) * f64::from(nth) / f64::from(PIECES);
        let place = move |nth| self.place(flight, size, share(flight, nth));
        (0..PIECES).map(move |nth| Sweep {
            area: place(nth).union(place(nth + 1)),
            from: time(nth),
            until: time(nth + 1),
        })
    }

    /// Claims the label's place at the time `now`, in µs, and the rest of its path.
    pub fn claim(&self, flight: &Flight, size: Point, now: f64, space: &mut Space) -> Option<Claim> {
        let (sent, stops) = flight.span_us;
        let area = self.place(flight, size, flight.last_share * (now - sent) / (stops - sent).max(1.0));
        if self.first == self.last {
            return space.claim([area]);
        }
        let rest = self.path(flight, size).filter(|piece| piece.until >= now);
        space.claim_path(&[Sweep { area, from: now, until: now }].into_iter().chain(rest).collect::<Vec<_>>())
    }

    pub fn has_room(&self, flight: &Flight, size: Point, space: &Space) -> bool {
        space.is_free(self.place(flight, size, 0.0).inflated(HAIR))
    }

    pub fn is_leader_open(&self, flight: &Flight, size: Point, space: &Space) -> bool {
        self.leader(flight, size).is_none_or(|[from, to]| space.is_open(from, to))
    }

    /// Returns the line that joins a label beside the route to it.
    pub fn leader(&self, flight: &Flight, size: Point) -> Option<[Point; 2]> {
        let [start, middle] = self.ends(flight);
        let place = self.place(flight, size, 0.0);
        (self.has_leader && place.distance_to(start) > 0.0)
            .then(|| [start, place.exit(middle, (start - middle).unit())])
    }
}

fn arrowhead(flight: &Flight) -> Rect {
    Rect::around(flight.route.at(1.0), ARROWHEAD, ARROWHEAD).inflated(GAP)
}

/// Returns the share of its route that a message has covered after this many pieces.
fn share(flight: &Flight, pieces: u32) -> f64 {
    flight.last_share * f64::from(pieces) / f64::from(PIECES)
}
