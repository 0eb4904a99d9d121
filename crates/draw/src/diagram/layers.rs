//! Puts the diagram together. The page, an exported figure and a run from a file each fill in the same layers.

use super::backdrop::patterns;
use super::scale::{LABEL, Lanes, Window};
use crate::markup::{Element, Markup};
use crate::numbers::{px, translate};

/// The contents of a diagram, from back to front. A figure's layers are [`Markup`]. The page uses its own
/// nodes instead, so that it can keep the layers that haven't changed.
#[derive(Default)]
pub struct Layers<Layer> {
    /// The lanes and their names. All other layers start to the right of the names.
    pub lanes: Layer,
    /// How far the ticks, the run and the marks have scrolled, in px.
    pub shift: f64,
    pub ticks: Layer,
    /// Whether the labels of ticks are cut off at the window's edges.
    pub clips_ticks: bool,
    /// Tints, messages and events.
    pub run: Layer,
    /// Where the run is cut off, in px, if it isn't known to its end.
    pub edge: Option<f64>,
    pub marks: Layer,
    /// The playhead and the selection.
    pub cursors: Layer,
    /// Words that can reach beyond the window.
    pub captions: Layer,
}

impl Layers<Markup> {
    /// Does what [`Layers::assemble`] does, for layers that are plain markup.
    pub fn markup(self, id: &str, gutter: f64, window: Window, lanes: &Lanes) -> Markup {
        self.assemble(id, gutter, window, lanes, |element, layers| element.children(layers).into())
    }
}

impl<Layer: FromIterator<Layer>> Layers<Layer> {
    /// Returns the contents of an `<svg>`, whose ids start with `id`. `gutter` is the room for names, in px, and
    /// `wrap` puts layers into an element.
    pub fn assemble(
        self,
        id: &str,
        gutter: f64,
        window: Window,
        lanes: &Lanes,
        wrap: fn(Element, Vec<Layer>) -> Layer,
    ) -> Layer {
        let clip = |name: &str, is_on: bool| {
            let group = Element::new("g");
            if is_on { group.attribute("clip-path", format!("url(#{id}-{name})")) } else { group }
        };
        let shifted = |x: f64| Element::new("g").attribute("transform", translate(x, 0.0));
        let scrolled = |layer: Layer| wrap(shifted(self.shift), vec![layer]);
        let edge = self.edge.unwrap_or(window.width).max(0.0).min(window.width);
        let ticks = wrap(clip("plot", self.clips_ticks), vec![scrolled(self.ticks)]);
        let run = wrap(clip("clip", self.edge.is_some()), vec![scrolled(self.run)]);
        let plot = wrap(clip("plot", true), vec![run, scrolled(self.marks), self.cursors]);
        Layer::from_iter([
            wrap(definitions(id, edge, window, lanes), Vec::new()),
            self.lanes,
            wrap(shifted(gutter), vec![ticks, plot, self.captions]),
        ])
    }
}

/// Defines the tints' patterns, a clip path that ends at the run's `edge`, and another for the whole plot.
fn definitions(id: &str, edge: f64, window: Window, lanes: &Lanes) -> Element {
    let clip_path = |name: &str| Element::new("clipPath").attribute("id", format!("{id}-{name}"));
    let run = Element::new("rect").attribute("width", px(edge)).attribute("height", px(lanes.height()));
    let plot = Element::new("rect")
        .attribute("y", "-2")
        .attribute("width", px(window.width))
        .attribute("height", px(lanes.height() + 2.0));
    Element::new("defs")
        .child(patterns(id))
        .child(clip_path("clip").child(run))
        .child(clip_path("plot").child(plot))
}

pub fn lane_line(y: f64, left: f64, right: f64) -> Element {
    Element::path(format!("M{} {}H{}", px(left), px(y), px(right))).class("st-lane")
}

/// Draws the first of the [`Lanes::words`] of the lane at `y`.
pub fn lane_name(y: f64, name: &str) -> Element {
    Element::text_at(14.0, y + 4.0).class("st-name").child(name.to_owned())
}

/// Draws the second of the [`Lanes::words`], below the lane's name.
pub fn lane_label(y: f64, label: Option<&str>) -> Element {
    Element::text_at(14.0, y + LABEL).class("st-label").child(label.map(str::to_owned))
}
