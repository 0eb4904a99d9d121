//! Presenter mode, which enlarges the page and hides its chrome. It also provides a blackout, a spotlight and
//! a notes window.

use super::resting::RestWatch;
use super::{AudienceWindowState, ConnectToNotesWindow, NotesEvent, NotesWindowConnection, TALK};
use crate::platform::{self, Listener};
use netsplit_catalogue::lazy::LoadError;
use netsplit_engine::controls::presentation_messages::LessonStatus;
use netsplit_engine::controls::{Msg, Notice, Playback};
use netsplit_sim::NodeId;
use netsplit_text::t;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// The normal view, for a single reader.
    Desk,
    /// Presenter mode: enlarged and without chrome.
    Presenting,
    /// Presenter mode with the screen blacked out.
    Black,
}

pub struct Presentation {
    mode: Mode,
    talk: Option<Box<dyn NotesWindowConnection>>,
    /// Whether the notes window was last known to be open.
    open: bool,
    /// The node in the spotlight.
    pub spot: Option<NodeId>,
    heard: Callback<NotesEvent>,
    loaded: Callback<Result<ConnectToNotesWindow, LoadError>>,
    _hand: [Listener; 2],
    /// Exists only in presenter mode.
    rest: Option<RestWatch>,
}

/// The session storage key that records whether this window is in presenter mode.
const KEPT: &str = "netsplit.shown";

/// Sets `data-keyed` on the page while the speaker is using the keyboard. This prevents hover effects when
/// content moves under an idle pointer.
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
    /// Starts in the normal view, unless a talk was being presented on the previous page. `heard` receives
    /// events from the notes window, and `loaded` receives the result of loading the talk module.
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
            rest: (mode != Mode::Desk).then(RestWatch::start),
        };
        if talk {
            shown.load();
        }
        shown
    }

    /// Starts loading the talk module.
    fn load(&self) {
        let loaded = self.loaded.clone();
        yew::platform::spawn_local(async move { loaded.emit(TALK.load().await) });
    }

    pub fn is_presenting(&self) -> bool {
        self.mode != Mode::Desk
    }

    /// Returns a key that changes whenever presenter mode is toggled or the label of the notes button
    /// changes.
    pub fn memo_key(&self) -> u64 {
        u64::from(self.is_presenting()) << 2 | u64::from(self.talk.is_some()) << 1 | u64::from(self.open)
    }

    /// Returns the label of the button that opens the notes window, or `None` outside presenter mode.
    pub fn notes_button_text(&self) -> Option<&'static str> {
        self.is_presenting().then(|| match (&self.talk, self.open) {
            (Some(_), true) => t!("Show notes"),
            (Some(_), false) => t!("Reopen notes"),
            (None, _) => t!("Open notes"),
        })
    }

    /// Renders the overlay that covers the page during a blackout.
    pub fn blackout_view(&self) -> Html {
        html! { <div class="blackout" hidden={self.mode != Mode::Black}></div> }
    }

    /// Handles presentation messages. Returns the message if the caller still needs to handle it.
    pub fn handle_msg(&mut self, msg: Msg, playback: &mut Playback) -> Option<Msg> {
        match msg {
            Msg::Notes => self.open_notes(playback),
            Msg::Spotlight(node) => self.put_spotlight(node, playback),
            Msg::Present => {
                self.mode = if self.is_presenting() { Mode::Desk } else { Mode::Presenting };
                self.spot = None;
                self.rest = self.rest.take().is_none().then(RestWatch::start);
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

    /// Opens the notes window. On first use, loads the talk module and opens the window once loading
    /// finishes.
    fn open_notes(&self, playback: &mut Playback) {
        match self.talk {
            Some(_) => self.show_notes(playback),
            None => self.load(),
        }
    }

    /// Starts a talk, or rejoins this window's previous talk, once the talk module has loaded. Shows an error
    /// if loading or connecting failed.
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

    /// Handles an event from the notes window. Returns the message to apply to the run, if any.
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

    /// Toggles the spotlight on a node. Turning the spotlight on clears the selection, because the action bar
    /// would otherwise cover the spotlight.
    fn put_spotlight(&mut self, node: NodeId, playback: &mut Playback) {
        let exists = playback.player().frame().nodes.len() > node.index();
        let on = self.is_presenting() && exists && self.spot != Some(node);
        self.spot = on.then_some(node);
        if on {
            playback.selection = None;
        }
    }
}

/// Renders the header's presenter buttons. One toggles presenter mode. The other opens the notes window and
/// uses `notes` as its label.
pub fn presenter_buttons_view(notes: Option<&'static str>, dispatch: &Callback<Msg>) -> Html {
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    html! {
        <>
            if let Some(notes) = notes.filter(|_| !platform::saved_file::is_open()) {
                <button class="btn" onclick={ask(Msg::Notes)} title={t!("Speaker notes and controls, in a second window just for you")}>{ notes }</button>
            }
            <button class="btn present" onclick={ask(Msg::Present)} aria-pressed={notes.is_some().to_string()} title={t!("Presenter mode (F)")}>{ t!("Present") }</button>
        </>
    }
}
