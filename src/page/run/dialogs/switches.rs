//! The switches with which an author chooses what a figure shows.

use netsplit_text::{msg, tr};
use yew::prelude::*;

/// A lab with more nodes than this gets no switch for each.
pub const NODE_SWITCHES_MAX: usize = 16;

/// The parts whose word doesn't explain itself.
const PART_LABELS: [(&str, &str); 3] = [
    ("bubbles", msg!("bubbles (what clients say)")),
    ("labels", msg!("labels (on messages)")),
    ("routine-replies", msg!("routine-replies (to heartbeats)")),
];

pub fn switch(label: &str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="chip"><input type="checkbox" {checked} {onchange} />{ label.to_owned() }</label> }
}

/// Renders the switch for one of a lab's own parts. `labelled` is given its label.
pub fn part_switch(part: &str, labelled: impl Fn(&str) -> Html) -> Html {
    match PART_LABELS.iter().find(|(word, _)| *word == part) {
        Some((_, label)) => labelled(tr(label)),
        None => html! { <span lang="en">{ labelled(part) }</span> },
    }
}

/// Returns `words` without `word` if it is among them, and otherwise with it.
pub fn toggled<'a>(words: &[&'a str], word: &'a str) -> Vec<&'a str> {
    let others = words.iter().copied().filter(|other| *other != word);
    others.chain((!words.contains(&word)).then_some(word)).collect()
}
