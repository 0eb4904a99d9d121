//! Writes what a message is: on a pill, or beside its mark.

use super::room::{Fit, Placer};
use super::{Token, Wanted, mark};
use crate::numbers::number;
use crate::stage::geometry::Point;
use crate::stage::in_flight::Flight;
use crate::stage::shape::{Align, Shapes, Style};
use crate::stage::text::Font;
use netsplit_sim::{DeliveryStatus, LossReason, MessageRole, PayloadContent};
use netsplit_text::t;

const PILL_HEIGHT: f64 = 20.0;
/// The distance from a mark to the words beside it, and those at which a line has to join the two, in px.
const GAPS: (f64, [f64; 3]) = (7.0, [24.0, 44.0, 64.0]);
/// The widest that the name of a minor message can be, in px.
const ASIDE_WIDTH: f64 = 110.0;
pub const TONED: Style = ("toned halo", "");
pub const MUTED: Style = ("muted halo", "");

impl Placer<'_> {
    /// Names a message in the best way that there is room for. Returns whether there was any.
    pub(super) fn name(&mut self, token: &mut Token, wanted: &Wanted) -> bool {
        self.pill(token, wanted, Fit::Roomy)
            || !wanted.flight.has_own_line
                && self.is_in_view(token)
                && self.beside(token, wanted.flight, wanted.name(), TONED)
            || self.pill(token, wanted, Fit::Tight)
            || self.label(token, wanted.flight, wanted.name(), TONED)
    }

    fn is_in_view(&self, token: &Token) -> bool {
        self.is_clear_of_text(&token.bounds.inflated(-3.0))
    }

    /// Shows a message as a pill. It bears the message's mark, which makes it the key to copies that are only marks.
    pub(super) fn pill(&mut self, token: &mut Token, wanted: &Wanted, fit: Fit) -> bool {
        let (flight, text) = (wanted.flight, wanted.name());
        let indent = if flight.has_own_line { 0.0 } else { 12.0 };
        let size = (Font::SmallBold.width(text) + 15.0 + indent, PILL_HEIGHT);
        let Some(pill) = self.on_route(flight, size, fit) else { return false };
        // Among a figure's outlined labels, a request stands out by being filled.
        let is_filled = flight.has_own_line && flight.face.form == MessageRole::Request;
        let (ground, ink) = if is_filled { ("solid", "reversed") } else { ("outlined", "toned") };
        *token = Token { bounds: pill, shapes: Shapes::default() };
        token.shapes.rect(pill, PILL_HEIGHT / 2.0, (ground, ""));
        if !flight.has_own_line {
            mark(&mut token.shapes, flight.face.form, pill.at + Point::new(10.5, PILL_HEIGHT / 2.0), 5.5);
        }
        let middle = pill.middle() + Point::new(indent / 2.0, 0.0);
        token.shapes.text(text, (middle, Align::Middle), Font::SmallBold, (ink, ""));
        self.placed.push(pill);
        true
    }

    /// Puts words next to a token. Returns whether there was room.
    pub(super) fn beside(&mut self, token: &mut Token, flight: &Flight, text: &str, style: Style) -> bool {
        self.write(token, flight, text, style, GAPS.0)
    }

    /// Puts words next to a mark, or else further away at the end of a line. Returns whether there was room.
    pub(super) fn label(&mut self, token: &mut Token, flight: &Flight, text: &str, style: Style) -> bool {
        self.is_in_view(token)
            && (self.beside(token, flight, text, style)
                || !self.is_terse
                    && GAPS.1.into_iter().any(|gap| self.write(token, flight, text, style, gap)))
    }

    fn write(&mut self, token: &mut Token, flight: &Flight, text: &str, style: Style, gap: f64) -> bool {
        let font = if style == MUTED { Font::Small } else { Font::SmallBold };
        let Some(place) = self.near(flight, token.bounds, (font.width(text), font.height()), gap) else {
            return false;
        };
        if gap > GAPS.0 {
            let (from, to) = (token.bounds.middle(), place.middle());
            let way = (to - from).unit();
            token.shapes.line(
                token.bounds.exit(from, way),
                place.inflated(1.0).exit(to, way * -1.0),
                ("callout", ""),
            );
        } else {
            token.bounds = token.bounds.union(place);
        }
        token.shapes.text(text, (place.middle(), Align::Middle), font, style);
        self.placed.push(place);
        true
    }

    /// Names a minor message in grey. The name fades in and out, because such messages come and go all the time.
    pub(super) fn aside(&mut self, token: &mut Token, wanted: &Wanted) {
        let (flight, share) = (wanted.flight, wanted.flight.message_dot.share);
        let is_brief =
            wanted.content != PayloadContent::Dot && Font::Small.width(wanted.name()) <= ASIDE_WIDTH;
        let text = if is_brief { wanted.name() } else { flight.face.kind.text() };
        let mut words = Token { bounds: token.bounds, shapes: Shapes::default() };
        if self.is_in_view(token) && self.beside(&mut words, wanted.flight, text, MUTED) {
            let opacity = (share.min(1.0 - share) * 8.0).min(1.0);
            token.shapes.group(vec![("opacity", number(opacity, 2))], words.shapes);
            token.bounds = words.bounds;
        }
    }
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
