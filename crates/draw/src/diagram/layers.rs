//! Puts the diagram together. The page, an exported figure and a run from a file each fill in the same layers.

use super::backdrop::patterns;
use super::scale::{LABEL, Lanes, Window};
use crate::numbers::{px, translate, within};
use netsplit_text::t;
use yew::prelude::*;

/// The contents of a diagram, from back to front. They are elements, so that the page can keep those that
/// haven't changed.
#[derive(Default)]
pub struct Layers {
    /// The lanes and their names. All other layers start to the right of the names.
    pub lanes: Html,
    /// How far the ticks, the run and the marks have scrolled, in px.
    pub shift: f64,
    pub ticks: Html,
    /// Whether the labels of ticks are cut off at the window's edges.
    pub clips_ticks: bool,
    /// Tints, messages and events.
    pub run: Html,
    /// Where the run is cut off, in px, if it isn't known to its end.
    pub edge: Option<f64>,
    pub marks: Html,
    /// The playhead and the selection.
    pub cursors: Html,
    /// Words that can reach beyond the window.
    pub captions: Html,
}

impl Layers {
    /// Renders the contents of an `<svg>`, whose ids start with `id`. `gutter` is the room for names, in px.
    pub fn view(self, id: &str, gutter: f64, window: Window, lanes: &Lanes) -> Html {
        let clip = |name: &str, is_on: bool| is_on.then(|| format!("url(#{id}-{name})"));
        let scrolled = |layer: Html| html! { <g transform={translate(self.shift, 0.0)}>{ layer }</g> };
        let edge = within(self.edge.unwrap_or(window.width), 0.0, window.width);
        html! {
            <>
                <defs>
                    { patterns(id) }
                    <clipPath id={format!("{id}-clip")}><rect width={px(edge)} height={px(lanes.height())} /></clipPath>
                    <clipPath id={format!("{id}-plot")}><rect y="-2" width={px(window.width)} height={px(lanes.height() + 2.0)} /></clipPath>
                </defs>
                { self.lanes }
                <g transform={translate(gutter, 0.0)}>
                    <g clip-path={clip("plot", self.clips_ticks)}>{ scrolled(self.ticks) }</g>
                    <g clip-path={clip("plot", true)}>
                        <g clip-path={clip("clip", self.edge.is_some())}>{ scrolled(self.run) }</g>
                        { scrolled(self.marks) }
                        { self.cursors }
                    </g>
                    { self.captions }
                </g>
            </>
        }
    }
}

/// Draws a lane, with its [`Lanes::words`] if it has any. `hide` is called when the reader clicks the name.
pub fn lane(
    y: f64,
    (left, right): (f64, f64),
    words: Option<(&str, Option<&str>)>,
    hide: Option<Callback<MouseEvent>>,
) -> Html {
    let hint = hide.is_some().then(|| html! { <title>{ t!("Hide this lane") }</title> });
    html! {
        <g>
            <path class="st-lane" d={format!("M{} {}H{}", px(left), px(y), px(right))} />
            if let Some((name, plain)) = words {
                <text class="st-name" x="14" y={px(y + 4.0)} onclick={hide}>{ name }{ for hint }</text>
                <text class="st-label" x="14" y={px(y + LABEL)}>{ for plain }</text>
            }
        </g>
    }
}
