//! The words of an error, which were written for the command line as much as for the page.

use crate::platform;
use netsplit_catalogue::lazy::{LoadError, is_outdated};
use netsplit_text::t;
use yew::prelude::*;

/// Renders `text`, formatting the spans between backticks as code.
pub fn text_with_code_view(text: &str) -> Html {
    let mut pieces = Vec::new();
    for (index, piece) in text.split('`').enumerate() {
        pieces.push(match (index % 2 == 1, piece) {
            (false, _) => Html::from(piece),
            // An error can quote a field that was left empty.
            (true, "") => Html::from("“”"),
            (true, _) => html! { <code>{ piece }</code> },
        });
    }
    pieces.into_iter().collect()
}

/// Renders an error inside a paragraph. If it asks the reader to reload the page, a button for that follows.
pub fn error_text_view(why: &str) -> Html {
    // Most errors are only text by the time they are shown.
    let needs_reload = is_outdated() && why.starts_with(LoadError::text());
    html! { <>{ text_with_code_view(why) }if needs_reload { { " " }{ reload_button() } }</> }
}

pub fn reload_button() -> Html {
    html! { <button type="button" class="btn" onclick={|_| platform::reload()}>{ t!("Reload the page") }</button> }
}
