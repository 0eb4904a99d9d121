//! The help dialog that lists the keyboard shortcuts.

use crate::page::run::keys;
use crate::platform;
use netsplit_text::{msg, t, tr};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Each shortcut and its description, roughly in order of use.
const KEYS: &[(&str, &str)] = &[
    (msg!("Space"), msg!("play or pause")),
    ("← →", msg!("step back or forward in the story")),
    (msg!("Alt ← →"), msg!("one event back or forward")),
    (msg!("Shift ← →"), msg!("previous or next milestone")),
    (
        msg!("Page Up, Page Down"),
        msg!("previous or next lesson step, milestone or action (for presentation clickers)"),
    ),
    (msg!("Home, End"), msg!("start or end")),
    ("1 – 9", msg!("select a node")),
    (
        "I",
        msg!(
            "on a focused node: explain its next mark, and then the rest of the \
             stage (with Shift: go back)"
        ),
    ),
    ("V X C L", msg!("tools: select, kill, cut, links")),
    ("K", msg!("kill or restart the selected node")),
    ("U", msg!("pause or resume the selected node")),
    ("P", msg!("split the network")),
    ("H", msg!("heal the network")),
    ("W", msg!("send a request")),
    ("E", msg!("in the logical clocks lab: a local event on the selected node")),
    ("M", msg!("start or stop delivering messages by hand")),
    ("T", msg!("let the next timeout fire")),
    ("D", msg!("if you deliver messages by hand: deliver the selected or oldest one")),
    ("S", msg!("share this moment")),
    ("F", msg!("presenter mode")),
    ("B .", msg!("black screen in presenter mode")),
    ("O", msg!("in presenter mode: put the selected node in the spotlight, or turn the spotlight off")),
    (msg!("Ctrl Z"), msg!("undo")),
    ("Esc", msg!("clear the selection, or put the tool away")),
    ("?", msg!("this list")),
];

/// Renders the list of shortcuts and the checkbox that disables them.
pub fn keyboard_help_view() -> Html {
    let flip = Callback::from(|event: Event| {
        let on = event.target_unchecked_into::<HtmlInputElement>().checked();
        platform::store(keys::STORED, if on { "on" } else { "off" });
    });
    html! {
        <div class="help">
            <label class="check"><input type="checkbox" checked={keys::are_shortcuts_enabled()} onchange={flip} />{ " " }{ t!("Use keyboard shortcuts") }</label>
            <dl class="keys">
                { for KEYS.iter().map(|(key, does)| html! { <div key={*key}><dt><kbd>{ tr(key) }</kbd></dt><dd>{ tr(does) }</dd></div> }) }
            </dl>
        </div>
    }
}
