//! Finds the mark that the reader has asked about, and shows its explanation. This loads on demand.

use super::{Request, Scene};
use crate::platform;
use netsplit_catalogue::labs;
use netsplit_draw::numbers::{fixed, px};
use netsplit_draw::stage::drawing::Stage;
use netsplit_draw::stage::explain::{Explanation, Marks, Words};
use netsplit_draw::stage::messages::tokens::LabelHistory;
use netsplit_draw::stage::primitives::geometry::{Point, path};
use netsplit_draw::stage::primitives::measures::{HAIR, PADDING, SMALL_CORNER};
use netsplit_sim::NodeId;
use netsplit_text::t;
use web_sys::{HtmlElement, Node};
use yew::prelude::*;

/// How far from a small mark the pointer and a finger can be, in CSS pixels.
const MOUSE_REACH: f64 = 5.0;
const FINGER_REACH: f64 = 14.0;
/// The tooltip's greatest width, in em.
const WIDTH_MAX: f64 = 25.0;

#[derive(Default)]
pub struct Tip {
    /// The request that the next view answers.
    pub(super) request: Option<Request>,
    shown: Option<Explanation>,
    /// Which of the focused node's marks is shown, if the keyboard chose it.
    stop: Option<usize>,
    /// What a screen reader has been told. It is `None` until the keyboard is used, and doesn't follow the run.
    spoken: Option<String>,
    tooltip: NodeRef,
}

impl Tip {
    pub fn is_open(&self) -> bool {
        self.shown.is_some()
    }

    /// Returns whether the tooltip was open.
    pub fn close(&mut self) -> bool {
        self.request = None;
        self.stop = None;
        self.shown.take().is_some()
    }

    pub fn view(&mut self, scene: &Scene) -> Html {
        if self.request.is_some() || self.is_open() {
            self.update(scene);
        }
        let (width, height) = scene.stage.size;
        html! {
            <>
                if let Some(shown) = &self.shown {
                    <div class="tip-layer">
                        <svg width={px(width)} height={px(height)} aria-hidden="true">
                            <g transform={scene.layout.transform()} fill="none" stroke="currentColor" stroke-width="2" data-explained="">
                                { outline_view(shown) }
                            </g>
                        </svg>
                        <div ref={&self.tooltip} role="tooltip" class="tip open">
                            <div><b>{ &shown.words.title }</b></div>
                            if !shown.words.sentence.is_empty() {
                                <div>{ &shown.words.sentence }</div>
                            }
                            { for shown.words.definitions.iter().map(String::as_str).map(definition_view) }
                            if self.stop == Some(0) {
                                <div>{ t!("Press I for the next mark.") }</div>
                            }
                        </div>
                    </div>
                }
                if let Some(spoken) = &self.spoken {
                    <div class="unseen" aria-live="polite">{ spoken }</div>
                }
            </>
        }
    }

    fn update(&mut self, scene: &Scene) {
        let Scene { picture, layout, cuts, attention, .. } = scene;
        let player = scene.stage.player.get();
        let moment = &player.moment();
        let stage = Stage { moment, picture, layout, cuts, light: &scene.stage.light, attention: *attention };
        let glossary = labs::words_of(player.lab());
        let drawing;
        let marks = if let Some(grid) = &scene.grid {
            Marks::of_swarm(&stage, grid, glossary)
        } else {
            drawing = stage.draw_with(scene.painters, LabelHistory::default());
            Marks::of_cards(&stage, &drawing, glossary, labs::legend_of(player.lab()))
        };
        let at = |point: Point, reach: f64| {
            marks.at((point - layout.origin) * (1.0 / layout.scale), reach / layout.scale)
        };
        let Some(request) = self.request.take() else {
            self.shown = self.shown.as_ref().and_then(|earlier| marks.again(earlier));
            return;
        };
        let stop = self.stop.take();
        self.shown = match request {
            Request::Hover(point) => at(point, MOUSE_REACH),
            Request::Tap(point) | Request::Hold(point) => at(point, FINGER_REACH),
            Request::Focus | Request::Next | Request::Previous => {
                let tour = marks.tour(focused_node(scene));
                let count = tour.len().max(1);
                let stop = match request {
                    Request::Next => stop.map_or(0, |stop| stop + 1),
                    Request::Previous => stop.unwrap_or(0) + count - 1,
                    _ => 0,
                } % count;
                self.stop = Some(stop);
                let shown = tour.into_iter().nth(stop);
                // A node announces itself when it gets the focus.
                let news = shown.as_ref().filter(|_| !matches!(request, Request::Focus));
                self.spoken = Some(news.map_or_default(|shown| spoken(&shown.words)));
                shown
            }
        };
    }

    /// Sizes the tooltip, and moves it beside its mark.
    pub fn place(&self, scene: &Scene) {
        let Some((shown, tooltip)) = self.shown.as_ref().zip(self.tooltip.cast::<HtmlElement>()) else {
            return;
        };
        let font = if scene.stage.big { 20.0 } else { 13.0 };
        let width = (WIDTH_MAX * font).min(scene.stage.size.0 - PADDING);
        set(&tooltip, "font-size", &length(font));
        set(&tooltip, "max-width", &length(width));
        let size = Point::new(f64::from(tooltip.offset_width()), f64::from(tooltip.offset_height()));
        let place = shown.place(size, scene.stage.size, &scene.layout);
        set(&tooltip, "left", &length(place.at.x));
        set(&tooltip, "top", &length(place.at.y));
    }
}

fn set(element: &HtmlElement, name: &str, value: &str) {
    // The names and values are well formed, so this can't fail.
    let _ = element.style().set_property(name, value);
}

fn length(pixels: f64) -> String {
    format!("{}px", fixed(pixels, 0))
}

fn focused_node(scene: &Scene) -> Option<NodeId> {
    let focused = platform::focused(&scene.svg.cast::<Node>()?)?;
    focused.get_attribute("data-seat")?.parse().ok().map(NodeId)
}

fn spoken(words: &Words) -> String {
    format!("{}. {} {}", words.title, words.sentence, words.definitions.join(" "))
}

fn definition_view(definition: &str) -> Html {
    let (term, meaning) = definition.split_once(": ").unwrap_or_default();
    html! { <div><i>{ term }</i>{ " – " }{ meaning }</div> }
}

fn outline_view(shown: &Explanation) -> Html {
    if shown.line.is_empty() {
        let area = shown.area.inflated(HAIR);
        html! { <rect x={px(area.at.x)} y={px(area.at.y)} width={px(area.width)} height={px(area.height)} rx={px(SMALL_CORNER + HAIR)} /> }
    } else {
        let data: String = shown.line.iter().map(|piece| path(piece, false)).collect();
        html! { <path d={data} stroke-linecap="round" /> }
    }
}
