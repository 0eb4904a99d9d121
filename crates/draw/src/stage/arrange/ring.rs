//! Rings of cards: the smallest ellipse on which they don't touch, and their places on it.

use crate::stage::layout::ring_scale::RingScale;
use crate::stage::layout::{Detail, Extent};
use crate::stage::primitives::geometry::{Point, Rect, length, point_at};
use netsplit_sim::RingPlaces;
use std::sync::OnceLock;

/// The number of straight segments that approximate an ellipse.
const STEPS: usize = 120;
/// Cards up to this width, in px, stand close together, so that they still form a ring on a phone.
const SMALL_CARD: f64 = 56.0;

/// A ring with more cards than this is crowded.
const CROWD: usize = 20;
/// How far a circle is stretched to fill its island, which gives messages room between the cards.
const ISLAND_STRETCH_MAX: f64 = 1.4;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum RingShape {
    /// An ellipse with this ratio of width to height.
    Ellipse(f64),
    /// Down the right side and up the left, for a phone.
    TwoColumns,
    /// Along the top and back along the bottom, for a low stage.
    TwoRows,
}

impl RingShape {
    /// The shapes to try, and how much each is liked.
    pub const ALL: [(RingShape, f64); 6] = [
        (RingShape::Ellipse(1.5), 1.0),
        (RingShape::Ellipse(2.2), 0.99),
        (RingShape::Ellipse(1.0), 0.99),
        (RingShape::Ellipse(0.6), 0.98),
        (RingShape::TwoColumns, 0.75),
        (RingShape::TwoRows, 0.6),
    ];

    /// How many of those are ellipses.
    pub const ELLIPSES: usize = 4;

    /// Returns the places of `count` cards, each within -1 to 1 on both axes.
    fn places(self, count: usize) -> Vec<Point> {
        let spread =
            |nth: usize, of: usize| if of < 2 { 0.0 } else { 2.0 * nth as f64 / (of - 1) as f64 - 1.0 };
        match self {
            _ if count == 1 => vec![Point::default()],
            RingShape::Ellipse(aspect) if count == 2 && aspect >= 1.0 => RingShape::TwoColumns.places(2),
            // A few cards look most regular at equal angles, but many need equal distances.
            RingShape::Ellipse(aspect) => match SMALL_CIRCLES.get(count) {
                Some(circle) => circle.get_or_init(|| evenly_spaced(count, 1.0)).clone(),
                None => evenly_spaced(count, aspect),
            },
            RingShape::TwoColumns => {
                let rows = count.div_ceil(2);
                let odd = count % 2;
                let place = |nth: usize| match nth {
                    0 => Point::new(odd as f64 - 1.0, spread(0, rows)),
                    _ if nth <= count / 2 => Point::new(1.0, spread(nth - 1 + odd, rows)),
                    _ => Point::new(-1.0, spread(count - nth, rows)),
                };
                (0..count).map(place).collect()
            }
            RingShape::TwoRows => {
                let top = count.div_ceil(2);
                let inset = if count % 2 == 1 && count > 3 { 1.0 - 1.0 / (top - 1) as f64 } else { 1.0 };
                let place = |nth: usize| match nth.checked_sub(top) {
                    None => Point::new(spread(nth, top), -1.0),
                    Some(nth) => Point::new(-spread(nth, count - top) * inset, 1.0),
                };
                (0..count).map(place).collect()
            }
        }
    }
}

/// The places of up to eight cards on a circle, by their number. A layout asks for the same ones hundreds of times.
static SMALL_CIRCLES: [OnceLock<Vec<Point>>; 9] = [const { OnceLock::new() }; 9];

/// Returns places on the unit circle that are equally far apart once it is stretched to `aspect`.
fn evenly_spaced(count: usize, aspect: f64) -> Vec<Point> {
    let shares = (0..count).map(|nth| nth as f64 / count as f64);
    let points = on_ellipse(&Rect::around(Point::default(), 2.0 * aspect, 2.0), shares);
    points.into_iter().map(|point| Point::new(point.x / aspect, point.y)).collect()
}

/// A ring whose cards and shape are known, but not yet its room.
pub struct Ring {
    /// Each card's place on an ellipse with radii of 1.
    places: Vec<Point>,
    /// The size of the largest card.
    card: Point,
    /// The smallest radii at which no two cards touch.
    radii: Point,
    is_circle: bool,
    /// The greatest ratio of a circle's radii.
    stretch_max: f64,
}

impl Ring {
    pub fn new(
        card: Point,
        count: usize,
        places: &RingPlaces,
        shape: RingShape,
        detail: Detail,
        is_on_island: bool,
        is_on_phone: bool,
    ) -> Self {
        let unit = Rect::around(Point::default(), 2.0, 2.0);
        let (points, is_circle) = match places {
            RingPlaces::Free => (shape.places(count), false),
            RingPlaces::At(turns) => {
                let turns: Vec<f64> = turns.iter().map(|turn| f64::from(*turn) / 1000.0).collect();
                let scale = RingScale::new(&turns);
                (on_ellipse(&unit, turns.iter().map(|turn| scale.share(*turn))), true)
            }
        };
        let gap = match detail {
            _ if is_circle && is_on_island => Point::new(20.0, 12.0),
            Detail::Full | Detail::Compact | Detail::Outline if !is_circle && card.x > SMALL_CARD => {
                Point::new(if is_on_phone { 20.0 } else { 26.0 }, 6.0)
            }
            Detail::Line if !is_circle => Point::new(20.0, 4.0),
            Detail::Line | Detail::Speck => Point::new(1.0, 1.0),
            _ if is_on_phone => Point::new(2.0, 2.0),
            _ => Point::new(5.0, 4.0),
        };
        let need = card + gap;
        let aspect = match shape {
            _ if is_circle => 1.0,
            RingShape::Ellipse(aspect) => aspect,
            RingShape::TwoColumns => need.x / need.y / (count.div_ceil(2).max(2) - 1) as f64,
            RingShape::TwoRows => need.x / need.y * (count.div_ceil(2).max(2) - 1) as f64,
        };
        // A circle has something drawn inside it, except on an island.
        let least = match detail {
            _ if !is_circle => 0.0,
            _ if is_on_island => 0.6 * card.x,
            Detail::Full => 150.0,
            Detail::Line => 84.0,
            _ => 100.0,
        };
        // Two cards are apart as soon as they are apart on either axis. Dots are round, so they can stand
        // closer on a diagonal, which lets a crowded ring keep its names on a phone.
        let is_crowded = detail == Detail::Dot && count > CROWD || detail == Detail::Line && is_circle;
        let apart = |a: Point, b: Point| {
            let x = need.x / aspect / (a.x - b.x).abs();
            let y = need.y / (a.y - b.y).abs();
            if is_crowded { 1.0 / Point::new(1.0 / x, 1.0 / y).length() } else { x.min(y) }
        };
        let pairs =
            points.iter().enumerate().flat_map(|(nth, a)| points[..nth].iter().map(|b| apart(*a, *b)));
        // Specks may touch, because a circle that doesn't fit on a phone would be cut off.
        let most = if is_circle && detail == Detail::Speck { 150.0 } else { f64::MAX };
        let radius = pairs.fold(least, f64::max).min(most);
        let stretch_max = if is_on_island { ISLAND_STRETCH_MAX } else { 1.0 };
        Ring { places: points, card, radii: Point::new(radius * aspect, radius), is_circle, stretch_max }
    }

    /// Returns the bounds of the places. A circle is always shown whole.
    fn span(&self) -> Rect {
        let corner =
            |pick: fn(Point, Point) -> Point| self.places.iter().copied().reduce(pick).unwrap_or_default();
        let (low, high) = if self.is_circle {
            (Point::new(-1.0, -1.0), Point::new(1.0, 1.0))
        } else {
            (corner(Point::min), corner(Point::max))
        };
        Rect::new(low.x, low.y, high.x - low.x, high.y - low.y)
    }

    pub fn extent(&self) -> Extent {
        let span = self.span();
        let size = |radii: Point| Point::new(span.width * radii.x, span.height * radii.y) + self.card;
        let most = if self.is_circle {
            Point::new(320.0, 320.0)
        } else {
            Point::new(if self.places.len() > 3 { 380.0 } else { 250.0 }, 190.0)
        };
        Extent { min: size(self.radii), max: size(most.max(self.radii * 1.5)) }
    }

    /// Returns the ellipse that fills `rect`, and the middle of each card on it.
    pub fn place(&self, rect: Rect) -> (Rect, Vec<Point>) {
        let span = self.span();
        // The ellipse through cards in a straight line is as thick as they are.
        let radius =
            |room: f64, card: f64, span: f64| if span < 1e-6 { card / 2.0 } else { (room - card) / span };
        let x = radius(rect.width, self.card.x, span.width);
        let y = radius(rect.height, self.card.y, span.height);
        let (x, y) =
            if self.is_circle { (x.min(y * self.stretch_max), y.min(x * self.stretch_max)) } else { (x, y) };
        let stretched = |point: Point| Point::new(point.x * x, point.y * y);
        let middle = rect.middle() - stretched(span.middle());
        (
            Rect::around(middle, 2.0 * x, 2.0 * y),
            self.places.iter().map(|at| middle + stretched(*at)).collect(),
        )
    }
}

pub fn even_places(count: usize) -> RingPlaces {
    RingPlaces::At((0..count).map(|nth| (1_000 * nth / count) as u16).collect())
}

/// Keeps the places of only those cards that are shown.
pub fn places_of_shown(places: &RingPlaces, shown: impl Iterator<Item = bool>) -> RingPlaces {
    match places {
        RingPlaces::At(turns) => RingPlaces::At(
            turns.iter().zip(shown).filter(|(_, is_shown)| *is_shown).map(|(turn, _)| *turn).collect(),
        ),
        RingPlaces::Free => RingPlaces::Free,
    }
}

/// Returns points on the ellipse inscribed in `frame`, one for each fraction of its length, clockwise from the
/// top.
fn on_ellipse(frame: &Rect, shares: impl Iterator<Item = f64>) -> Vec<Point> {
    let on = |step: usize| {
        let (sin, cos) = libm::sincos(step as f64 / STEPS as f64 * std::f64::consts::TAU);
        Point::new(frame.width / 2.0 * sin, -frame.height / 2.0 * cos)
    };
    let outline: Vec<Point> = (0..=STEPS).map(on).collect();
    // A layout tries hundreds of rings, so the pieces are measured once and not for each card.
    let pieces: Vec<f64> = outline.windows(2).map(length).collect();
    let whole: f64 = pieces.iter().sum();
    let point = |share: f64| {
        let mut step = 0;
        let mut left = whole * (share - libm::floor(share));
        while step < STEPS && left > pieces[step] {
            left -= pieces[step];
            step += 1;
        }
        frame.middle() + point_at(&outline[step..], left)
    };
    shares.map(point).collect()
}
