//! Reads the keyboard for every part of the page that has shortcuts.

use netsplit_engine::controls::keys::KeyPress;
use yew::prelude::*;

/// Returns the key press, which knows what it means in the reader's keyboard layout.
pub fn key_press(event: &KeyboardEvent) -> KeyPress {
    KeyPress {
        key: event.key(),
        code: event.code(),
        alt: event.alt_key() || event.get_modifier_state("AltGraph"),
        shift: event.shift_key(),
        control: event.ctrl_key() || event.meta_key(),
    }
}
