//! The layout of an embedded lab, and the events that it reports to the host page.

use super::host_mode::{EmbedControls, EmbedOptions, HostMode};
use super::{LabPage, frames};
use crate::page::diagram::{AutoSizedDiagram, DiagramProps};
use crate::page::lazy_view::lazy_view;
use crate::page::memo::memo_view_by_version;
use crate::page::playback_bar::{playback_controls_view, rewound_notice_view};
use crate::page::stage_overlay::{StageOverlayProps, stage_overlay_view};
use crate::page::warnings::warnings_view;
use crate::platform;
use netsplit_core::controls::{Dialog, Msg, Notice};
use netsplit_core::lazy::{Lazy, lazy};
use netsplit_core::player::Side;
use netsplit_core::scenario::route;
use netsplit_draw::class::class;
use netsplit_draw::icons::{self, icon};
use netsplit_text::{t, tr};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Breakpoints in CSS pixels. Below the first, the latest line of the story gets its own row; below the
/// second, buttons lose their labels.
pub(super) const NARROW: [f64; 2] = [760.0, 480.0];

/// The stage tools, loaded lazily because few embeds use them.
static TOOLS: Lazy<fn(&StageOverlayProps) -> Html> =
    lazy!(desk: fn(&StageOverlayProps) -> Html = stage_overlay_view);

/// The space-time diagram, loaded lazily because embeds show it only in lessons.
static DIAGRAM: Lazy<fn(&DiagramProps) -> Html> =
    lazy!(desk: fn(&DiagramProps) -> Html = |props| html! { <AutoSizedDiagram ..props.clone() /> });

impl LabPage {
    /// Returns the CSS classes for a narrow embed. A media query wouldn't work, because it would measure the
    /// host page instead of the embed.
    pub(super) fn narrow_embed_css_class(&self) -> Option<&'static str> {
        let [narrow, tight] = NARROW.map(|width| self.size.0 < width);
        match &self.place {
            HostMode::Embedded(_) if tight => Some("narrow tight"),
            HostMode::Embedded(_) if narrow => Some("narrow"),
            _ => None,
        }
    }

    /// Renders the lab in its embedded layout.
    pub(super) fn embedded_view(&self, ctx: &Context<Self>, embedding: &EmbedOptions) -> Html {
        let title = match &self.active_lesson {
            Some(active_lesson) => active_lesson.title().to_owned(),
            None => tr(self.player().lab().about.title).to_owned(),
        };
        let overlay = match embedding.controls {
            EmbedControls::Full => {
                lazy_view("tools", StageOverlayProps::from_playback(&self.playback, &self.dispatch), &TOOLS)
            }
            EmbedControls::Bar | EmbedControls::None => self.past(),
        };
        let has_tools = embedding.controls == EmbedControls::Full && !self.is_lesson_without_tools();
        let warnings = if has_tools { warnings_view(&self.playback) } else { Html::default() };
        html! {
            <div class="embedded" role="group" aria-label={t!("Netsplit: {title}", title)}>
                <div class="embed-picture">
                    { self.stage_place(ctx, [Html::default(), overlay, warnings]) }
                    { self.lesson_diagram() }
                </div>
                if embedding.controls != EmbedControls::None {
                    <div class={class!("embed-foot", self.is_lesson_without_tools().then_some("told"))}>
                        { playback_controls_view(self.playback.players_for_controls(), self.playback.playhead_time_us(), &self.dispatch) }
                        { self.embed_bar(embedding) }
                    </div>
                }
                { self.lesson_card_view() }
            </div>
        }
    }

    /// Renders the diagram if the active lesson uses it.
    fn lesson_diagram(&self) -> Html {
        if !self.active_lesson.as_ref().is_some_and(|active_lesson| active_lesson.has_diagram()) {
            return Html::default();
        }
        let props = DiagramProps {
            player: self.playback.current_player(Side::Left).clone(),
            time: self.playback.playhead_time_us(),
            selection: self.playback.selection,
            highlight: self.playback.highlighted_events().clone(),
            size: (0.0, 0.0),
            tools: !self.is_lesson_without_tools(),
            dispatch: self.dispatch.clone(),
        };
        html! { <div class="embed-diagram">{ lazy_view("diagram", props, &DIAGRAM) }</div> }
    }

    /// Renders the notice that the run has been rewound, with a button to return to the present.
    fn past(&self) -> Html {
        let (player, dispatch) =
            (self.playback.player_at_last_panel_refresh(Side::Left).clone(), self.dispatch.clone());
        memo_view_by_version(
            (player.revision(), 0),
            move || html! { <div class="over">{ rewound_notice_view(&player, &dispatch) }</div> },
        )
    }

    /// Renders the embed's bar: the latest line of the story, the most common actions and a link to the full
    /// page.
    fn embed_bar(&self, embedding: &EmbedOptions) -> Html {
        let ask = |msg: Msg| self.dispatch.reform(move |_: MouseEvent| msg.clone());
        let undoable = self.player().undo_description().is_some();
        let player = self.playback.current_player(Side::Left).clone();
        let lesson = self.active_lesson.as_ref().map(|active_lesson| active_lesson.current_step_url());
        // Encoding the current moment as a URL is slow, so do it only when the link is pressed.
        let aim = Callback::from(move |event: MouseEvent| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let link = target.and_then(|target| target.closest("a").ok()?);
            let address = lesson.clone().unwrap_or_else(|| route::address(&player.get().to_scenario()));
            if let Some(link) = link {
                let _ = link.set_attribute("href", &platform::full_address(&address));
            }
        });
        html! {
            <div class="embed-bar">
                // A lesson has its own narration, and the stage needs the space.
                if self.active_lesson.is_none() { <div class="latest">{ self.latest() }</div> }
                if !self.is_lesson_without_tools() {
                    <button class="btn small" aria-label={t!("Split the network")} title={t!("Split the network")} onclick={ask(Msg::Dialog(Some(Dialog::Split)))}>{ icon(icons::SPLIT) }{ t!("Split") }</button>
                    <button class="btn small" aria-label={t!("Undo")} disabled={!undoable} onclick={ask(Msg::Undo)}>{ icon(icons::UNDO) }<span class="label">{ t!("Undo") }</span></button>
                    <button class="btn small" aria-label={t!("Start over")} onclick={ask(Msg::StartOver)}>{ icon(icons::RESTART) }<span class="label">{ t!("Start over") }</span></button>
                }
                <a class="btn ghost small" target="_blank" rel="noopener" href={platform::full_address(&embedding.address)}
                    onpointerdown={aim.reform(|event: PointerEvent| event.into())} onclick={aim}>{ t!("Full \
                        page") }<span aria-hidden="true">{ " ↗" }</span></a>
            </div>
        }
    }

    /// Stops requesting animation frames while the lab is out of view.
    pub(super) fn set_animation_suspended(&mut self, ctx: &Context<Self>, rests: bool) {
        self.frames = (!rests).then(|| self.frames.take().unwrap_or_else(|| frames(ctx)));
    }

    /// Sends the host page any events that haven't been reported yet.
    pub(super) fn report_to_host(&mut self) {
        let HostMode::Embedded(embedding) = &self.place else { return };
        let error = match &self.playback.notice {
            Some(Notice::Error(why)) => Some(&**why),
            _ => None,
        };
        self.host_reporter.emit_new_events(&self.playback.player(), error, &*embedding.on_event);
    }
}
