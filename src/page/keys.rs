//! Keys that are pressed on a page: whether they are its, and what they ask for.

use crate::platform::{self, Listener};
use netsplit_core::controls::keys::{KeyPress, msg_for_key};
use netsplit_core::controls::{LessonAction, Msg, PlayerHandle, Selection};
use yew::html::Scope;
use yew::prelude::*;

/// Under which name it is remembered whether keys work.
pub const STORED: &str = "netsplit.keys";

/// Whether keys work: they can be switched off in the list of keys.
pub fn are_shortcuts_enabled() -> bool {
    platform::stored(STORED).as_deref() != Some("off")
}

/// Whether the focus is in an element, or nowhere on a page that is all of it.
fn focus_is_in(root: &NodeRef) -> bool {
    let Some(root) = root.cast::<web_sys::Node>() else { return false };
    let Some(active) = platform::focused(&root) else { return true };
    active.tag_name().eq_ignore_ascii_case("body") || root.contains(Some(&active))
}

/// Whether keys that are pressed now are meant for what is in `root`.
pub fn should_handle_keys(root: &NodeRef) -> bool {
    are_shortcuts_enabled() && focus_is_in(root)
}

/// Claims the keys that a component has a use for, and passes them on. After a slow frame, Yew delivers messages so late that the
/// browser would already have scrolled.
pub fn listen<C: Component>(
    within: Option<&web_sys::Element>,
    link: Scope<C>,
    is_used: fn(&C, &KeyboardEvent) -> bool,
    message: fn(KeyboardEvent) -> C::Message,
) -> Listener {
    platform::listen_keys(within, move |event| {
        // Later, the event no longer says in which field it was typed.
        if event.default_prevented() || platform::wants_keys(&event, &event.key()) {
            return;
        }
        if link.get_component().is_some_and(|component| is_used(&component, &event)) {
            event.prevent_default();
            event.stop_propagation();
        }
        link.send_message(message(event));
    })
}

/// What a key asks for. Some keys mean something else in a lesson, or while presenting.
pub fn msg_for_key_event(
    event: &KeyboardEvent,
    player: &PlayerHandle,
    selection: Option<Selection>,
    lesson: bool,
    room: bool,
) -> Option<Msg> {
    let key = event.key();
    // A clicker that is held for a moment must not tell the answer to a question that has just been asked.
    let held = lesson && event.repeat() && key.starts_with("Page");
    if held {
        return None;
    }
    let control = event.ctrl_key() || event.meta_key();
    let (alt, shift) = (event.alt_key(), event.shift_key());
    msg_for_key(&KeyPress { key: &key, code: &event.code(), alt, shift, control }, player, selection).map(
        |msg| match (&*key, lesson) {
            // A clicker goes through a lesson. Some have arrows.
            ("PageUp", true) => Msg::Lesson(LessonAction::Back),
            ("PageDown", true) => Msg::Lesson(LessonAction::ContinueByClicker),
            ("ArrowLeft", true) if room && !shift && !alt => Msg::Lesson(LessonAction::Back),
            ("ArrowRight", true) if room && !shift && !alt => Msg::Lesson(LessonAction::ContinueByClicker),
            _ => msg,
        },
    )
}
