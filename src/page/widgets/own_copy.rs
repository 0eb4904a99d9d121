//! Offers the reader's work as a file, because the browser might delete what it stores.

use crate::platform::{self, persistence};
use netsplit_text::t;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The button that saves the file, unless each item of a list has its own.
    #[prop_or_default]
    pub children: Html,
}

/// Advises saving a file, until the browser has promised to keep the work. Show it only where there is some work.
#[component]
pub fn StorageAdvice(props: &Props) -> Html {
    let is_at_risk = use_state_eq(|| false);
    let set = is_at_risk.setter();
    use_effect_with((), move |()| {
        let check = move || {
            let set = set.clone();
            spawn_local(async move { set.set(!persistence::is_granted().await) });
        };
        persistence::request();
        check();
        let listener = platform::listen(persistence::GRANTED, move |_| check());
        move || drop(listener)
    });
    html! {
        if *is_at_risk {
            <p class="hint storage-advice">
                { t!("Your browser might delete this work if you stay away for a week. Save a file to be safe.") }
                { " " }{ props.children.clone() }
            </p>
        }
    }
}

/// Renders the button that saves one item of a list.
pub fn save_button(name: &str, extension: &str, media_type: &'static str, text: String) -> Html {
    let file = file_name(name, extension);
    // If the browser blocks the download, it shows its own message.
    let onclick = move |_| _ = platform::save_text(&file, media_type, &text);
    html! {
        <button type="button" class="btn ghost small" aria-label={t!("Save “{name}” as a file", name)} {onclick}>{ t!("Save") }</button>
    }
}

fn file_name(name: &str, extension: &str) -> String {
    let name = name.to_lowercase();
    let words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    format!("{}.{extension}", if words.is_empty() { "netsplit".to_owned() } else { words.join("-") })
}
