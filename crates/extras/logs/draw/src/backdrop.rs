//! Draws what lies behind and around the events: the roles' tints, the ticks and the playhead.

use crate::scale::{BOTTOM, Lanes, TOP, Window};
use netsplit_draw::class::class;
use netsplit_draw::markup::{Element, Markup};
use netsplit_draw::numbers::px;
use netsplit_sim::{Glyph, GlyphShape, Health, Tone};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    Plain,
    Role(Tone),
    Crashed,
    Paused,
}

pub fn tint(glyph: Glyph, health: Health) -> Tint {
    match (health, glyph.shape) {
        (Health::Crashed, _) => Tint::Crashed,
        (Health::Paused, _) => Tint::Paused,
        (Health::Up, GlyphShape::Plain | GlyphShape::Square) => Tint::Plain,
        (Health::Up, _) => Tint::Role(glyph.tone),
    }
}

/// Draws a tinted stretch of the lane at `y`, using the [`patterns`] whose ids start with `id`.
pub fn tinted_stretch(tint: Tint, left: f64, right: f64, y: f64, height: f64, id: &str) -> Element {
    let class = tint_class(tint);
    let width = right - left;
    let edge = format!("M{} {}h{}", px(left), px(y), px(width));
    let band =
        Element::rect(left, y - height / 2.0, width, height).attribute("fill", format!("url(#{id}-{class})"));
    Element::new("g").class(class!("st-tint", class)).child(band).child(Element::path(edge))
}

fn tint_class(tint: Tint) -> &'static str {
    match tint {
        Tint::Plain => "plain",
        Tint::Role(tone) => tone_class(tone),
        Tint::Crashed => "crashed",
        Tint::Paused => "paused",
    }
}

fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Lead => "lead",
        Tone::Follow => "follow",
        Tone::Candidate => "cand",
        Tone::Client | Tone::Good => "client",
        Tone::Bad | Tone::Byzantine => "bad",
    }
}

/// Defines the fill patterns of the tints. Each role has its own hatching, so that colour is never the only
/// cue.
pub fn patterns(id: &str) -> Markup {
    let hatchings = [
        ("lead", "M0 6L6 0"),
        ("cand", "M0 0L6 6"),
        ("follow", "M0 3H6"),
        ("client", "M3 0V6"),
        ("bad", "M0 0L6 6M0 6L6 0"),
        ("crashed", "M0 0L6 6M0 6L6 0"),
        ("paused", "M1 0V6M4 0V6"),
    ];
    let pattern = |(class, path): (&'static str, &'static str)| {
        Element::new("pattern")
            .key(class.to_owned())
            .attribute("id", format!("{id}-{class}"))
            .attribute("width", "6")
            .attribute("height", "6")
            .attribute("patternUnits", "userSpaceOnUse")
            .class(class!("st-pattern", class))
            .child(Element::new("rect").attribute("width", "6").attribute("height", "6"))
            .child(Element::path(path))
    };
    hatchings.into_iter().map(pattern).collect()
}

/// Draws the `nth` tick of the time axis.
pub fn tick(nth: u64, x: f64, label: Option<String>, lanes: &Lanes) -> Element {
    let bottom = lanes.height() - BOTTOM;
    let line = Element::path(format!("M{} {}V{}", px(x), px(TOP), px(bottom + 4.0))).class("st-tick");
    let label = Element::text_at(x, bottom + 17.0).class("st-time").child(label);
    Element::new("g").key(nth.to_string()).child(line).child(label)
}

/// Draws the playhead as a line with a knob, if it is in the window.
pub fn playhead(x: f64, window: Window, lanes: &Lanes) -> Markup {
    if !(0.0..=window.width).contains(&x) {
        return Markup::default();
    }
    let height = lanes.height() - BOTTOM;
    Element::new("g")
        .attribute("transform", format!("translate({} 0)", px(x)))
        .class("st-playhead")
        .child(Element::path(format!("M0 6V{}", px(height + 4.0))))
        .child(Element::new("circle").attribute("cy", "6").attribute("r", "5"))
        .into()
}
