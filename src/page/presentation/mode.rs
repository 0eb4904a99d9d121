//! A page that is shown to a room: large and without chrome, or black, with the notes window and the spotlight of a talk.

use super::{AudienceWindowState, ConnectToNotesWindow, NotesEvent, NotesWindowConnection, TALK};
use crate::platform::{self, Listener};
use netsplit_core::controls::presentation_messages::LessonStatus;
use netsplit_core::controls::{Msg, Notice, Playback};
use netsplit_core::lazy::LoadError;
use netsplit_draw::icons::{self, icon};
use netsplit_sim::NodeId;
use netsplit_text::t;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// How a page is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// At a desk.
    Desk,
    /// To a room: large, without chrome.
    Presenting,
    /// To a room that is to look elsewhere.
    Black,
}

/// What a page knows of whom it is shown to.
pub struct Presentation {
    mode: Mode,
    talk: Option<Box<dyn NotesWindowConnection>>,
    /// Whether the notes window is there, as far as is known.
    open: bool,
    /// The node in the spotlight.
    pub spot: Option<NodeId>,
    heard: Callback<NotesEvent>,
    loaded: Callback<Result<ConnectToNotesWindow, LoadError>>,
    _hand: [Listener; 2],
}

/// Under this name this window keeps that it is shown to a room.
const KEPT: &str = "netsplit.shown";

/// Marks the page while whoever speaks uses keys: a pointer that rests somewhere must not open what comes to lie under it.
fn track_keyboard_use() -> [Listener; 2] {
    let keyed = Rc::new(Cell::new(false));
    let mark = move |on: bool| {
        if keyed.replace(on) != on {
            platform::set_root_attribute("data-keyed", if on { "on" } else { "off" });
        }
    };
    let moved = |event: &web_sys::Event| {
        let event = event.dyn_ref::<web_sys::MouseEvent>();
        event.is_some_and(|event| (event.movement_x(), event.movement_y()) != (0, 0))
    };
    let pressed = mark.clone();
    [
        platform::listen("keydown", move |_| pressed(true)),
        platform::listen("pointermove", move |event| {
            if moved(event) {
                mark(false);
            }
        }),
    ]
}

impl Presentation {
    /// At a desk, or as the page before was shown when it was part of a talk. `heard` is told what the notes window says, `loaded` when
    /// what a talk needs has come, or has not.
    pub fn from_session_storage(
        heard: Callback<NotesEvent>,
        loaded: Callback<Result<ConnectToNotesWindow, LoadError>>,
    ) -> Self {
        let talk = super::current_presentation_id().is_some();
        let mode = if talk && platform::kept(KEPT).is_some() { Mode::Presenting } else { Mode::Desk };
        let shown = Presentation {
            mode,
            open: false,
            talk: None,
            spot: None,
            heard,
            loaded,
            _hand: track_keyboard_use(),
        };
        if talk {
            shown.load();
        }
        shown
    }

    /// Loads what a talk needs.
    fn load(&self) {
        let loaded = self.loaded.clone();
        yew::platform::spawn_local(async move { loaded.emit(TALK.load().await) });
    }

    /// Whether it is shown to a room.
    pub fn is_presenting(&self) -> bool {
        self.mode != Mode::Desk
    }

    /// A number that changes with the notes button's text and with presenter mode.
    pub fn memo_key(&self) -> u64 {
        u64::from(self.is_presenting()) << 2 | u64::from(self.talk.is_some()) << 1 | u64::from(self.open)
    }

    /// What the button says that opens the notes window, while it is shown to a room.
    pub fn notes_button_text(&self) -> Option<&'static str> {
        self.is_presenting().then(|| match (&self.talk, self.open) {
            (Some(_), true) => t!("Show notes"),
            (Some(_), false) => t!("Reopen notes"),
            (None, _) => t!("Open notes"),
        })
    }

    /// What covers the page while the room is to look elsewhere.
    pub fn blackout_view(&self) -> Html {
        html! { <div class="blackout" hidden={self.mode != Mode::Black}></div> }
    }

    /// Does what is asked of it, and gives back what is not, or not only.
    pub fn handle_msg(&mut self, asked: Msg, playback: &mut Playback) -> Option<Msg> {
        match asked {
            Msg::Notes => self.open_notes(playback),
            Msg::Spotlight(node) => self.put_spotlight(node, playback),
            Msg::Present => {
                self.mode = if self.is_presenting() { Mode::Desk } else { Mode::Presenting };
                self.spot = None;
                platform::keep(KEPT, self.is_presenting().then_some("on"));
            }
            Msg::Blackout => {
                self.mode = match self.mode {
                    Mode::Presenting => Mode::Black,
                    Mode::Black => Mode::Presenting,
                    Mode::Desk => Mode::Desk,
                };
            }
            other => {
                if matches!(other, Msg::Select(None)) {
                    self.spot = None;
                    if self.mode == Mode::Black {
                        self.mode = Mode::Presenting;
                    }
                }
                return Some(other);
            }
        }
        None
    }

    /// Opens the notes window. The first time what a talk needs is loaded; the window is opened when that is there.
    fn open_notes(&self, playback: &mut Playback) {
        match self.talk {
            Some(_) => self.show_notes(playback),
            None => self.load(),
        }
    }

    /// Begins a talk, now that what it needs has come, or has not; or goes on with that in which this window was before.
    pub fn connect_to_notes_window(
        &mut self,
        loaded: Result<ConnectToNotesWindow, LoadError>,
        playback: &mut Playback,
    ) {
        let before = super::current_presentation_id();
        let name = before.clone().unwrap_or_else(platform::unique_word);
        match loaded.map(|join| join(&name, self.heard.clone())) {
            Ok(Some(talk)) => {
                self.talk = Some(talk);
                if before.is_none() {
                    self.show_notes(playback);
                }
            }
            Ok(None) => {
                let why = t!("The notes window doesn't work in this browser. Try a different one.");
                playback.notice = Some(Notice::Error(why.to_owned()));
            }
            Err(why) => playback.notice = Some(Notice::Error(why.to_string())),
        }
    }

    fn show_notes(&self, playback: &mut Playback) {
        let opened = self.talk.as_ref().map(|talk| talk.open_notes_window());
        if let Some(Err(why)) = opened {
            playback.notice = Some(Notice::Error(why));
        }
    }

    /// Hears from the notes window; what is to be done to the run, if anything.
    pub fn on_notes_window_event(
        &mut self,
        heard: &NotesEvent,
        lesson: bool,
        playback: &mut Playback,
    ) -> Option<Msg> {
        match heard {
            NotesEvent::Open => {
                self.open = true;
                if let Some(talk) = &mut self.talk {
                    talk.forget_last_status();
                }
            }
            NotesEvent::Closed => {
                self.open = false;
                playback.announce_to_screen_reader(t!("The notes window has closed.").to_owned());
            }
            NotesEvent::Do(action) => {
                return self.talk.as_ref()?.msg_for_speaker_action(action, &playback.player(), lesson);
            }
        }
        None
    }

    /// Tells the notes window how things stand, under a title.
    pub fn send_status_to_notes_window(
        &mut self,
        title: &str,
        lesson: Option<LessonStatus>,
        playback: &Playback,
    ) {
        if let Some(talk) = &mut self.talk {
            let window = AudienceWindowState { title, black: self.mode == Mode::Black, spot: self.spot };
            talk.send_status(&playback.player(), lesson, &window);
        }
    }

    /// Puts the spotlight on a node, or takes it away from it. The bar of a selected node would stand in its light.
    fn put_spotlight(&mut self, node: NodeId, playback: &mut Playback) {
        let there = playback.player().frame().nodes.len() > node.index();
        let on = self.is_presenting() && there && self.spot != Some(node);
        self.spot = on.then_some(node);
        playback.selection = playback.selection.filter(|_| !on);
    }
}

/// The header's presenter buttons: one toggles presenter mode, and one, labelled `notes`, opens the notes
/// window.
pub fn presenter_buttons_view(notes: Option<&'static str>, dispatch: &Callback<Msg>) -> Html {
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    html! {
        <>
            if let Some(notes) = notes {
                <button class="btn" onclick={ask(Msg::Notes)} title={t!("Speaker notes and controls, in a second window just for you")}>{ notes }</button>
            }
            <button class="btn ghost square wide-only" onclick={ask(Msg::Present)} aria-pressed={notes.is_some().to_string()} aria-label={t!("Present")} title={t!("Presenter mode (F)")}>{ icon(icons::PRESENT) }</button>
        </>
    }
}
