//! Keyboard shortcuts. Decides whether a key press is meant for the page and, if so, maps it to a message.

use crate::page::widgets::keyboard::key_press;
use crate::platform::{self, Listener};
use netsplit_engine::controls::keys::msg_for_key;
use netsplit_engine::controls::{LessonAction, Msg, PlayerHandle, Selection};
use yew::html::Scope;
use yew::prelude::*;

/// The storage key that records whether shortcuts are enabled.
pub const STORED: &str = "netsplit.keys";

/// Returns whether shortcuts are enabled. The reader can turn them off in the help dialog.
pub fn are_shortcuts_enabled() -> bool {
    platform::stored(STORED).as_deref() != Some("off")
}

/// Returns whether the focus is inside `root`, or on no particular element.
fn focus_is_in(root: &NodeRef) -> bool {
    let Some(root) = root.cast::<web_sys::Node>() else { return false };
    let Some(active) = platform::focused(&root) else { return true };
    active.tag_name().eq_ignore_ascii_case("body") || root.contains(Some(&active))
}

/// Returns whether the component at `root` should handle key presses now.
pub fn should_handle_keys(root: &NodeRef) -> bool {
    are_shortcuts_enabled() && focus_is_in(root)
}

/// Hands the focus to the lab after a click on one of its actions. Space would otherwise repeat the action, or undo
/// it, instead of playing the run. A click without a count comes from the keyboard, which keeps its place.
pub fn refocus_after_click() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        let closest = |selector| event.target_unchecked_into::<web_sys::Element>().closest(selector).ok()?;
        if event.detail() > 0
            && closest("button:not([aria-haspopup], [aria-expanded]), .tool-kill .node").is_some()
            && let Some(lab) = closest(".lab")
        {
            platform::focus_in_place(&lab);
        }
    })
}

/// Forwards key presses to a component, and immediately prevents the default action of any key that the
/// component uses. The component can't do this itself: after a slow frame, Yew delivers messages so late that
/// the browser would already have scrolled.
pub fn listen<C: Component>(
    within: Option<&web_sys::Element>,
    link: Scope<C>,
    is_used: fn(&C, &KeyboardEvent) -> bool,
    message: fn(KeyboardEvent) -> C::Message,
) -> Listener {
    platform::listen_keys(within, move |event| {
        // Check now, because once dispatch has finished, the event no longer identifies the field in which
        // the key was pressed.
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

/// Maps a key press to a message. Some keys have a different meaning in a lesson or in presenter mode.
pub fn msg_for_key_event(
    event: &KeyboardEvent,
    player: &PlayerHandle,
    selection: Option<Selection>,
    lesson: bool,
    room: bool,
) -> Option<Msg> {
    let key = event.key();
    // Ignore key repeats, so that holding a clicker's button doesn't reveal the answer to a question that has
    // just appeared.
    let held = (lesson || room) && event.repeat() && key.starts_with("Page");
    if held {
        return None;
    }
    let alt = event.alt_key();
    let shift = event.shift_key();
    msg_for_key(&key_press(event), player, selection).map(|msg| match (&*key, lesson) {
        // Presentation clickers step through a lesson. Some send arrow keys instead of Page Up and Page
        // Down.
        ("PageUp", true) => Msg::Lesson(LessonAction::BackByClicker),
        ("PageDown", true) => Msg::Lesson(LessonAction::ContinueByClicker),
        ("ArrowLeft", true) if room && !shift && !alt => Msg::Lesson(LessonAction::BackByClicker),
        ("ArrowRight", true) if room && !shift && !alt => Msg::Lesson(LessonAction::ContinueByClicker),
        _ => msg,
    })
}
