//! What the cards under *Try to break it* have in common, whether the engine searches or a lab runs its own tests.

use crate::platform;
use netsplit_draw::class::class;
use netsplit_draw::numbers::seconds;
use netsplit_engine::controls::{Notice, Playback};
use netsplit_engine::scenario::payload;
use netsplit_sim::Micros;
use netsplit_text::t;
use yew::prelude::*;

pub struct Panel {
    pub class: Option<&'static str>,
    /// The value of `data-search`, such as `shrinking`.
    pub phase: &'static str,
    pub runs: u64,
    pub start_button: Html,
    pub close: Callback<MouseEvent>,
    /// `None` while the card is closed.
    pub card: Option<Card>,
    /// What follows the card, whether that is open or not.
    pub footer: Html,
}

pub struct Card {
    /// The progress or the result.
    pub now: Html,
    pub form: Html,
}

pub fn view(Panel { class, phase, runs, start_button, close, card, footer }: Panel) -> Html {
    html! {
        <section class={class!("sect hunt", class)} aria-label={t!("Search for a violation")} data-search={phase} data-schedules={runs.to_string()}>
            <div class="row hunt-head">
                { start_button }
                if card.is_some() {
                    <button type="button" class="btn ghost" aria-label={t!("Close the search")} onclick={close}>{ "✕" }</button>
                }
            </div>
            if let Some(Card { now, form }) = card {
                <div class="hunt-card"><div class="hunt-now">{ now }</div>{ form }</div>
            }
            { footer }
        </section>
    }
}

pub fn start_button(title: &'static str, disabled: bool, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <button type="button" class="btn primary hunt-start" {disabled} {onclick} {title}>{ t!("Try to break it") }</button> }
}

pub fn button(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="btn" {onclick}>{ label }</button> }
}

pub fn play_button(onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" id="hunt-play" class="btn primary" {onclick}>{ t!("Play it") }</button> }
}

/// Offers to go on after a search that has found nothing, and whose last seed was `seed`.
pub fn continue_view(seed: u64, onclick: Callback<MouseEvent>) -> Html {
    let label = t!("Continue with seed {seed}", seed = seed.wrapping_add(1));
    html! { <p class="row">{ button(&label, onclick) }</p> }
}

pub fn meter_view(percent: u64) -> Html {
    let percent = percent.to_string();
    html! {
        <div class="meter" role="progressbar" aria-label={t!("Search")} aria-valuemin="0" aria-valuemax="100" aria-valuenow={percent.clone()}>
            <svg preserveAspectRatio="none" viewBox="0 0 100 1" aria-hidden="true"><rect width={percent} height="1" /></svg>
        </div>
    }
}

/// Lists the steps of a failure, each of which contains a [`step_view`].
pub fn steps_view(steps: Vec<Html>) -> Html {
    html! { <ol class="hunt-steps" aria-label={t!("Steps")}>{ for steps.into_iter().map(|step| html! { <li>{ step }</li> }) }</ol> }
}

pub fn step_view(at: Micros, text: &str) -> Html {
    html! { <><span class="t mono">{ seconds(at) }</span><span>{ text }</span></> }
}

pub fn copied_view(is_copied: bool) -> Html {
    html! { <p class="hint" role="status">if is_copied { { t!("Copied.") } }</p> }
}

/// Copies the address of a failure, given the payload of its link.
pub fn copy_link(link: &str) {
    platform::copy(&platform::full_address(&payload::moment_address(link)));
}

/// Saves a failure as a file. `json` is `None` if the failure couldn't be written out.
pub fn save(name: &str, json: Option<&str>, playback: &mut Playback) {
    if json.is_none_or(|json| platform::save_text(name, "application/json", json).is_err()) {
        let why = t!("Your browser couldn't save the file. Copy the link instead.");
        playback.notice = Some(Notice::Error(why.to_owned()));
    }
}

/// Scrolls the top of the card into view, because the result could be below the end of the panel. Returns `false` if the
/// card hasn't been rendered yet.
pub fn scroll_into_view() -> bool {
    platform::scroll_to(".hunt")
}
