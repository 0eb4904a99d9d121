//! Says what becomes of a dropped file. The toast floats above whichever page is open, and leaves that page alone.

use super::error_text::error_text_view;
use crate::platform::{self, Listener};
use gloo_timers::callback::Timeout;
use netsplit_text::t;
use std::cell::RefCell;
use yew::prelude::*;

const NOTE_MS: u32 = 7_000;

thread_local! {
    static TOAST: RefCell<Option<AppHandle<Toast>>> = const { RefCell::new(None) };
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Progress,
    Note,
    Prompt,
    Alert,
}

pub fn loading(name: &str) {
    progress(t!("Loading {name}…", name));
}

pub fn progress(text: String) {
    send(Event::Show(Kind::Progress, text));
}

/// Shows a sentence for a few seconds.
pub fn note(text: String) {
    send(Event::Show(Kind::Note, text));
}

/// Shows a request until the reader dismisses it or leaves the page.
pub fn prompt(text: String) {
    send(Event::Show(Kind::Prompt, text));
}

/// Does the same for an error.
pub fn alert(text: String) {
    send(Event::Show(Kind::Alert, text));
}

pub fn hide() {
    send(Event::Hide);
}

fn send(event: Event) {
    let mount = || Some(platform::mount::<Toast>(platform::append_to_body("div")?, ()));
    let toast = TOAST.take().or_else(mount);
    if let Some(toast) = &toast {
        toast.send_message(event);
    }
    TOAST.set(toast);
}

enum Event {
    Show(Kind, String),
    Hide,
    Navigated,
}

struct Toast {
    shown: Option<(Kind, String)>,
    /// The address at which the toast appeared. The `hashchange` that led there can still be on its way.
    address: String,
    timeout: Option<Timeout>,
    _navigation: Listener,
}

impl Component for Toast {
    type Message = Event;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let navigation = platform::listen("hashchange", move |_| link.send_message(Event::Navigated));
        Toast { shown: None, address: String::new(), timeout: None, _navigation: navigation }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Show(kind, text) => {
                let link = ctx.link().clone();
                self.timeout = (kind == Kind::Note)
                    .then(|| Timeout::new(NOTE_MS, move || link.send_message(Event::Hide)));
                self.shown = Some((kind, text));
                self.address = platform::hash();
            }
            Event::Navigated if self.address == platform::hash() => {}
            Event::Hide | Event::Navigated => self.shown = None,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Some((kind, text)) = &self.shown else { return Html::default() };
        let role = if *kind == Kind::Alert { "alert" } else { "status" };
        html! {
            <div class="toast" key={role} {role} aria-label={t!("Your file")}>
                <p>{ error_text_view(text) }</p>
                if *kind == Kind::Progress {
                    <progress aria-label={t!("Loading…")} />
                } else {
                    <button class="btn ghost small" aria-label={t!("Dismiss")} onclick={ctx.link().callback(|_| Event::Hide)}>{ "✕" }</button>
                }
            </div>
        }
    }
}
