//! Writes what a message is: on a pill, or beside its mark.

use super::labels::{FADE_SHARE, Label};
use super::room::{AIR, Placer, Track};
use super::{LABELS_MAX, Wanted, mark};
use crate::stage::geometry::{Point, Rect};
use crate::stage::shape::{Align, Shapes, Style};
use crate::stage::text::Font;
use netsplit_sim::{DeliveryStatus, LossReason, MessageRole, PayloadContent};
use netsplit_text::t;

const PILL_HEIGHT: f64 = 20.0;
/// The distances from a mark at which its words can stand, best first, in px.
const GAPS: [f64; 4] = [7.0, 24.0, 44.0, 64.0];
/// The most kinds of minor message that are named.
const ASIDES_MAX: f64 = 2.0;
/// The widest that the name of a minor message can be, in px.
const ASIDE_WIDTH: f64 = 110.0;
pub const TONED: Style = ("toned halo", "");
pub const MUTED: Style = ("muted halo", "");

impl<'a> Placer<'a> {
    /// Names a message in the best way that its route has room for.
    pub(super) fn name(&mut self, wanted: &'a Wanted, mark: Rect, most: f64) {
        let indent = if wanted.flight.has_own_line { 0.0 } else { 12.0 };
        let size = (Font::SmallBold.width(wanted.name()) + 15.0 + indent, PILL_HEIGHT);
        let tracks = [AIR, 0.0].map(|air| Track::on_route(size, air));
        match tracks.into_iter().find(|track| self.serves(wanted, *track)) {
            Some(track) => {
                if let Some((place, strength)) = self.follow(wanted, track) {
                    let shapes = pill(wanted, place, indent);
                    self.add(Label { wanted, place, shapes, strength, is_beside: false }, most);
                }
            }
            // Words beside a queue would not show its order.
            None if wanted.flight.has_own_line && wanted.flight.held => {}
            None => {
                let turn = self.vacancies(1.0, &|label| wanted.is_like(label.wanted));
                self.beside(wanted, mark, (wanted.name(), TONED), most.min(turn));
            }
        }
    }

    /// Puts words next to a mark. A line joins the two while they are apart.
    pub(super) fn beside(&mut self, wanted: &'a Wanted, mark: Rect, (text, style): (&str, Style), most: f64) {
        // A named mark lies above cards and labels, where it would hide their text.
        let others = self
            .labels
            .iter()
            .filter(|it| it.strength > 0.0 && it.wanted.flight.number != wanted.flight.number);
        let gap = others.map(|label| mark.gap_to(&label.place)).fold(mark.gap_to_any(&self.texts), f64::min);
        let most = most.min(1.0 + gap / GAPS[0]);
        if most <= 0.0 {
            return;
        }
        let font = if style == MUTED { Font::Small } else { Font::SmallBold };
        let size = (font.width(text), font.height());
        let gaps = if self.is_terse || style == MUTED { &GAPS[..1] } else { &GAPS };
        let track = gaps.iter().find_map(|gap| self.side(wanted, mark.inflated(*gap), size));
        let Some((place, mut strength)) = track.and_then(|track| self.follow(wanted, track)) else { return };
        let mut shapes = Shapes::default();
        let excess = place.gap_to(&mark) / GAPS[0] - 2.0;
        if style == MUTED {
            // Grey words aren't worth a line.
            strength = strength.min(1.0 - excess / 2.0);
        } else if excess > 0.0 {
            let from = mark.middle();
            let to = place.middle();
            let way = (to - from).unit();
            shapes.line(mark.exit(from, way), place.inflated(1.0).exit(to, way * -1.0), ("callout", ""));
        }
        shapes.text(text, (place.middle(), Align::Middle), font, style);
        self.add(Label { wanted, place, shapes, strength, is_beside: true }, most);
    }

    /// Names one minor message of each kind in grey, unless the stage is busy. The name fades in and out, because
    /// such messages come and go all the time.
    pub(super) fn aside(&mut self, wanted: &'a Wanted, mark: Rect) {
        let flight = wanted.flight;
        if self.is_terse || wanted.is_fleeting || flight.dim || flight.last_share < 1.0 {
            return;
        }
        let most = (flight.message_dot.share / FADE_SHARE)
            .min(wanted.time_left())
            .min(self.vacancies(1.0, &|label| label.wanted.flight.face.kind == flight.face.kind))
            .min(self.vacancies(ASIDES_MAX, &|label| label.wanted.is_minor()))
            .min(self.vacancies(self.limit(LABELS_MAX) - 1.0, &|_| true));
        let is_brief =
            wanted.content != PayloadContent::Dot && Font::Small.width(wanted.name()) <= ASIDE_WIDTH;
        self.beside(
            wanted,
            mark,
            (if is_brief { wanted.name() } else { flight.face.kind.text() }, MUTED),
            most,
        );
    }
}

/// Draws a pill. It bears the message's mark, which makes it the key to copies that are only marks.
fn pill(wanted: &Wanted, place: Rect, indent: f64) -> Shapes {
    let flight = wanted.flight;
    let mut out = Shapes::default();
    // Among a figure's outlined labels, a request stands out by being filled.
    let is_filled = flight.has_own_line && flight.face.form == MessageRole::Request;
    let (ground, ink) = if is_filled { ("solid", "reversed") } else { ("outlined", "toned") };
    out.rect(place, PILL_HEIGHT / 2.0, (ground, ""));
    if !flight.has_own_line {
        mark(&mut out, flight.face.form, place.at + Point::new(10.5, PILL_HEIGHT / 2.0), 5.5);
    }
    let middle = place.middle() + Point::new(indent / 2.0, 0.0);
    out.text(wanted.name(), (middle, Align::Middle), Font::SmallBold, (ink, ""));
    out
}

/// Says why a message is lost. A cut or a crash stops every message alike, so there the name doesn't matter.
pub fn loss_words(wanted: &Wanted) -> String {
    let label = wanted.name();
    match wanted.flight.fate {
        DeliveryStatus::Lost(LossReason::Cut) => t!("message blocked").to_owned(),
        DeliveryStatus::Lost(LossReason::Dead) => t!("receiver down").to_owned(),
        DeliveryStatus::Lost(LossReason::Dropped) => t!("{label} · dropped", label),
        _ if is_type_name(label) => t!("message lost").to_owned(),
        _ => t!("{label} · lost", label),
    }
}

/// Returns whether a label is code, such as `ClientReply`, rather than words.
fn is_type_name(label: &str) -> bool {
    label.as_bytes().windows(2).any(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase())
}
