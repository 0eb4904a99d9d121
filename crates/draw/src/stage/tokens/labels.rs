//! Decides how much of each label shows. Where two meet, the later one fades instead of moving away.

use super::room::Placer;
use super::{Token, Wanted};
use crate::numbers::{number, within};
use crate::stage::geometry::Rect;
use crate::stage::shape::Shapes;

/// The distance over which a label fades, in px.
pub const FADE: f64 = 10.0;
/// The fraction of a flight over which a label fades.
pub const FADE_SHARE: f64 = 0.06;
/// Below this strength, words can't be read.
const FAINT: f64 = 0.25;

/// What a message shows beyond its mark: words, cells or a clock.
pub struct Label<'a> {
    pub wanted: &'a Wanted<'a>,
    pub place: Rect,
    pub shapes: Shapes,
    /// How much shows, from 0 to 1. From 0 down to -1, the label gradually gives up its place to others.
    pub strength: f64,
    /// Whether the label accompanies the message's mark or cells, instead of replacing the mark.
    pub is_beside: bool,
}

impl Label<'_> {
    pub fn covers(&self, area: Rect) -> bool {
        self.strength > 0.0 && self.place.overlaps(&area)
    }

    /// Faint words without a pill are only a smudge. In a still picture, nothing is half faded.
    pub fn opacity(&self, is_still: bool) -> f64 {
        match () {
            () if is_still => f64::from(self.strength > FAINT),
            () if self.is_beside && self.strength < FAINT => 0.0,
            () => self.strength,
        }
    }

    pub fn add_to(self, token: &mut Token) {
        if self.is_beside {
            token.bounds = token.bounds.union(self.place);
        } else {
            let mark = std::mem::take(&mut token.shapes);
            fade(&mut token.shapes, mark, 1.0 - self.strength);
            token.bounds = self.place;
        }
        fade(&mut token.shapes, self.shapes, self.strength);
    }
}

fn fade(out: &mut Shapes, mut shapes: Shapes, opacity: f64) {
    if opacity >= 1.0 {
        out.0.append(&mut shapes.0);
    } else if opacity > 0.0 {
        out.group(vec![("opacity", number(opacity, 2))], shapes);
    }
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
}
