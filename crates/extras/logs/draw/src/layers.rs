//! Stacks the layers of the diagram.

use crate::backdrop::patterns;
use crate::scale::{Lanes, Window};
use netsplit_draw::markup::{Element, Markup};
use netsplit_draw::numbers::{px, translate};

/// The contents of a diagram, from back to front.
pub struct Layers {
    /// The lanes and their names. All other layers start to the right of the names.
    pub lanes: Markup,
    pub ticks: Markup,
    /// Tints, messages and events.
    pub run: Markup,
    pub marks: Markup,
    pub cursors: Markup,
}

impl Layers {
    /// Returns the contents of an `<svg>`, whose ids start with `id`. `gutter` is the room for names, in px.
    pub fn markup(self, id: &str, gutter: f64, window: Window, lanes: &Lanes) -> Markup {
        let outline = Element::rect(0.0, -2.0, window.width, lanes.height() + 2.0);
        let clip = Element::new("clipPath").attribute("id", format!("{id}-plot")).child(outline);
        let plot = Element::new("g").attribute("clip-path", format!("url(#{id}-plot)")).children([
            self.run,
            self.marks,
            self.cursors,
        ]);
        Markup::List(vec![
            Element::new("defs").child(patterns(id)).child(clip).into(),
            self.lanes,
            Element::new("g")
                .attribute("transform", translate(gutter, 0.0))
                .child(self.ticks)
                .child(plot)
                .into(),
        ])
    }
}

pub fn lane_line(y: f64, left: f64, right: f64) -> Element {
    Element::path(format!("M{} {}H{}", px(left), px(y), px(right))).class("st-lane")
}
