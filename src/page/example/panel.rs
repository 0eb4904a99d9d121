//! The panel that takes the place of the lab's usual ones.

use super::editor::{Event, ExampleEditor, Shown};
use super::{Editor, Purpose, Slots, list, value_of};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::keyboard::key_press;
use crate::platform;
use netsplit_engine::controls::Playback;
use netsplit_engine::player::Player;
use netsplit_text::t;
use web_sys::Element;
use yew::prelude::*;

/// The button that switches between the example and the other panels.
const SWITCH_ID: &str = "example-switch";

impl ExampleEditor {
    pub(super) fn show(&mut self, shown: Shown, playback: &Playback) {
        match (self.shown, shown) {
            (_, Shown::Text) => {
                let step = self.selected.as_ref().and_then(|(step, _)| self.document.step_lines.get(*step));
                let mistake = self.document.mistakes.first().map(|mistake| mistake.place.line);
                self.cursor_line = mistake.or(step.copied()).or(Some(1));
            }
            (_, Shown::Nothing) => {
                playback.player_mut().pace.set_pause_condition(None);
                platform::focus("lab");
            }
            (Shown::Text, Shown::Steps) => {}
            _ => self.focus = Some(SWITCH_ID.to_owned()),
        }
        self.set_up.take_if(|_| shown == Shown::OtherPanels);
        self.shown = shown;
    }

    pub(super) fn view(&self, player: &Player) -> Slots {
        let at_stage = html! {
            <>
                <ul class="objections" aria-label={t!("Objections")} aria-live="polite" tabindex={(!self.objections.is_empty()).then_some("0")}>
                    { for self.objections.iter().map(|objection| html! { <li>{ objection }</li> }) }
                </ul>
                if !self.is_typing_in_panel() { { list::storage_problem_view() } }
                { self.set_up.as_ref().map(|set_up| self.set_up_view(set_up, player)) }
            </>
        };
        let panel = if self.shown == Shown::OtherPanels {
            html! {
                <div class="example-bar">
                    <button class="btn" id={SWITCH_ID} onclick={self.shows(Shown::Steps)}>{ icon(icons::BACK) }{ t!("Back to the example") }</button>
                    { self.close_button() }
                </div>
            }
        } else {
            self.panel_view(player)
        };
        Slots { at_stage, panel }
    }

    /// A phone can't show both the panel and the top of the stage, so a warning goes where the author is.
    fn is_typing_in_panel(&self) -> bool {
        self.set_up.is_none() && self.shown != Shown::OtherPanels
    }

    fn panel_view(&self, player: &Player) -> Html {
        let is_text = self.shown == Shown::Text;
        let lesson = self.document.lesson_address();
        let is_playable = lesson.is_some();
        html! {
            <section class="example" aria-label={t!("Your example")} onkeydown={self.undo_key()}>
                <div class="example-bar">
                    <input class="field example-title" aria-label={t!("Title")} maxlength="80" value={self.title.clone()} disabled={self.document.example.is_none()}
                        oninput={self.send.reform(|event: InputEvent| Event::Title(value_of(&event)))} />
                    <button class="btn small on-phone" onclick={self.send.reform(|_| Event::Open(Purpose::SetUp))}>{ t!("Set up") }</button>
                    { self.undo_button(player) }
                    { self.close_button() }
                </div>
                <div class="example-body">
                    if is_text {
                        { self.text_view() }
                    } else {
                        { self.list_view() }
                        { self.start_view(player) }
                        { self.outcomes_view() }
                        { self.steps_view(player) }
                    }
                </div>
                { self.mistakes_view() }
                if self.is_typing_in_panel() { { list::storage_problem_view() } }
                <div class="example-foot">
                    { self.caption_view() }
                    <a class="btn play-example" href={lesson} onclick={self.asks_before_leaving()} aria-disabled={(!is_playable).then_some("true")}
                        title={t!("Play the example as a lesson")}>{ icon(icons::PLAY) }{ t!("Play") }</a>
                    <div class="example-links">
                        <button class="btn ghost small" aria-pressed={is_text.to_string()}
                            onclick={self.shows(if is_text { Shown::Steps } else { Shown::Text })}>{ t!("Edit as text") }</button>
                        <button class="btn ghost small" id={SWITCH_ID} onclick={self.shows(Shown::OtherPanels)}>{ t!("Other panels") }</button>
                    </div>
                </div>
            </section>
        }
    }

    /// Explains *Set up* while it is open. Also says that no check objects, because silence would pass for a proof.
    fn start_view(&self, player: &Player) -> Html {
        let world = player.world();
        let has_fields = !world.state_fields().is_empty();
        let is_checked =
            has_fields && world.is_state_given() && player.current_branch().setup.scene.is_none();
        let lines = self
            .set_up
            .as_ref()
            .map(|set_up| [set_up.start.given_lines(), set_up.start.delay_lines()].concat().join("\n"));
        html! {
            <div class="example-start">
                if let Some(lines) = lines {
                    <p class="hint">
                        { t!("The forms say how your example starts, and the stage follows as you type.") }
                        if has_fields { { " " }{ t!("An empty field gets a value that fits the others.") } }
                        { " " }<a href={platform::file_address("guides/examples.html")} target="_blank">{ t!("Read the guide") }</a>
                    </p>
                    if !lines.is_empty() { <pre translate="no">{ lines }</pre> }
                }
                if is_checked && self.objections.is_empty() {
                    <p class="hint" data-objections="none">
                        { t!("No check objects to the starting state. That doesn't prove that a run gets there.") }
                    </p>
                }
            </div>
        }
    }

    pub(super) fn shows(&self, shown: Shown) -> Callback<MouseEvent> {
        self.send.reform(move |_| Event::Show(shown))
    }

    fn close_button(&self) -> Html {
        html! { <button class="btn ghost small" aria-label={t!("Close the example")} title={t!("Close the example")} onclick={self.shows(Shown::Nothing)}>{ icon(icons::KILL) }</button> }
    }

    pub(super) fn undo_button(&self, player: &Player) -> Html {
        let is_disabled = !self.can_undo() && player.timeline.history.last_action().is_none();
        html! {
            <button class="btn ghost small undo" aria-label={t!("Undo")} title={t!("Undo")} aria-disabled={is_disabled.to_string()}
                onclick={self.send.reform(|_| Event::Undo)}>{ icon(icons::UNDO) }</button>
        }
    }

    /// Handles Ctrl+Z, except in a field that is marked because the browser undoes its typing better.
    pub(super) fn undo_key(&self) -> Callback<KeyboardEvent> {
        let send = self.send.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_undo = key_press(&event).is_undo();
            if is_undo && !event.target_unchecked_into::<Element>().has_attribute("data-own-undo") {
                event.prevent_default();
                send.emit(Event::Undo);
            }
        })
    }
}
