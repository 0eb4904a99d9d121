//! The one owner of the stage's free space.
//!
//! The cards, the headings and the figures' own text reserve their areas first. Every other text is a label, and can
//! only be drawn with a [`Claim`]. Labels are opaque and lie above all lines and dots, so those pass beneath them.

use super::primitives::geometry::{Point, Rect};
use super::primitives::measures::{HAIR, PADDING, SPACE};
use super::primitives::shape::{Shapes, Text};

/// The least gap between a label and anything else, in px.
const CLEARANCE: f64 = 1.0;

/// An area during a span of time, in µs. The path of a moving label is a list of these.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sweep {
    pub area: Rect,
    pub from: f64,
    pub until: f64,
}

impl From<Rect> for Sweep {
    fn from(area: Rect) -> Self {
        Sweep { area, from: f64::MIN, until: f64::MAX }
    }
}

/// The right to draw in an area. Only a [`Space`] grants one.
#[derive(Debug)]
pub struct Claim(Rect);

impl Claim {
    pub fn area(&self) -> Rect {
        self.0
    }
}

#[derive(Debug, Default)]
pub struct Space {
    size: (f64, f64),
    /// All that is reserved or claimed.
    taken: Vec<Sweep>,
    solids: Vec<Rect>,
    words: Vec<Rect>,
    labels: Shapes,
}

impl Space {
    pub fn new(size: (f64, f64)) -> Self {
        Space { size, ..Space::default() }
    }

    /// Reserves the areas of things such as cards and buttons.
    pub fn reserve(&mut self, areas: impl IntoIterator<Item = Rect>) {
        for area in areas {
            self.solids.push(area);
            self.taken.push(area.into());
        }
    }

    /// Reserves the areas of text that has no ground to shield it from lines and dots.
    pub fn reserve_words(&mut self, areas: impl IntoIterator<Item = Rect>) {
        for area in areas {
            self.words.push(area.widened(1.0));
            self.taken.push(area.inflated(HAIR).widened(HAIR).into());
        }
    }

    pub fn reserve_words_in(&mut self, shapes: &Shapes) {
        self.reserve_words(shapes.texts().into_iter().map(Text::bounds));
    }

    /// Reserves a line and the signs on it. A slanted line takes several areas, or it would take far too much.
    pub fn reserve_line(&mut self, from: Point, to: Point) {
        let slant = (to.x - from.x).abs().min((to.y - from.y).abs());
        let pieces = (slant / SPACE) as u32 + 1;
        let around =
            |nth| Rect::around(from.towards(to, f64::from(nth) / f64::from(pieces)), PADDING, PADDING);
        self.taken.extend((0..pieces).map(|nth| Sweep::from(around(nth).union(around(nth + 1)))));
    }

    pub fn solids(&self) -> &[Rect] {
        &self.solids
    }

    pub fn words(&self) -> &[Rect] {
        &self.words
    }

    pub fn is_free(&self, wanted: impl Into<Sweep>) -> bool {
        let Sweep { area, from, until } = wanted.into();
        let area = area.inflated(CLEARANCE);
        let meets = |other: &Sweep| other.area.overlaps(&area) && other.from <= until && from <= other.until;
        area.inside(self.size) && !self.taken.iter().any(meets)
    }

    /// Returns whether a straight line passes nothing that stands still.
    pub fn is_open(&self, from: Point, to: Point) -> bool {
        let bounds = Rect::around(from, HAIR, HAIR).union(Rect::around(to, HAIR, HAIR));
        let mut near = self.taken.iter().filter(|it| it.until == f64::MAX && it.area.overlaps(&bounds));
        near.all(|it| it.area.distance_to(from) > 0.0 && !it.area.is_crossed_by(&[from, to]))
    }

    /// Claims the first of `places` that is free.
    pub fn claim(&mut self, places: impl IntoIterator<Item = Rect>) -> Option<Claim> {
        places.into_iter().find_map(|place| self.claim_path(&[place.into()]))
    }

    /// Claims all of a path, or nothing. It begins with the label's present place.
    pub fn claim_path(&mut self, path: &[Sweep]) -> Option<Claim> {
        let present = path.first().filter(|_| path.iter().all(|sweep| self.is_free(*sweep)))?;
        self.taken.extend(path);
        Some(Claim(present.area))
    }

    /// Claims an area whatever is there. Like a tooltip, this is only for what the reader has just asked to see.
    pub fn pop_up(&mut self, area: Rect) -> Claim {
        self.taken.push(area.into());
        Claim(area)
    }

    /// Draws a label. Its text has to stay inside the area that `draw` is given.
    #[expect(clippy::needless_pass_by_value, reason = "a claim is good for one label")]
    pub fn draw(&mut self, claim: Claim, draw: impl FnOnce(&mut Shapes, Rect)) {
        let mut shapes = Shapes::default();
        draw(&mut shapes, claim.0);
        let is_inside =
            |text: &&Text| text.bounds().corners().iter().all(|at| claim.0.distance_to(*at) < HAIR);
        debug_assert!(shapes.texts().iter().all(is_inside), "{shapes:?} leaves {claim:?}");
        self.labels.0.append(&mut shapes.0);
    }

    /// Gathers the labels that `draw` adds in a group with these attributes.
    pub fn group(&mut self, attributes: Vec<(&'static str, String)>, draw: impl FnOnce(&mut Space)) {
        let earlier = std::mem::take(&mut self.labels);
        draw(self);
        let added = std::mem::replace(&mut self.labels, earlier);
        if !added.0.is_empty() {
            self.labels.group(attributes, added);
        }
    }

    pub fn take_labels(&mut self) -> Shapes {
        std::mem::take(&mut self.labels)
    }
}
