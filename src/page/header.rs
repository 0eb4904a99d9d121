//! The header shared by the pages outside a lab, such as the home page, the list of lessons and the board.

use super::language::language_picker_view;
use super::theme;
use netsplit_core::scenario::ExerciseVisit;
use netsplit_draw::icons::{self, icon, logo};
use netsplit_text::t;
use yew::prelude::*;

/// Renders the page header with `middle` at its centre.
pub fn page_header(middle: Html) -> Html {
    let toggle = Callback::from(|_: MouseEvent| theme::toggle_and_save());
    html! {
        <header class="top">
            <a class="brand" href="#/">{ logo() }{ "Netsplit" }</a>
            <span class="grow"></span>
            { middle }
            <span class="grow"></span>
            <a class="btn ghost" href="#/glossary">{ t!("Glossary") }</a>
            { language_picker_view() }
            <button class="btn ghost" onclick={toggle} aria-label={t!("Switch theme")}>{ icon(icons::THEME) }</button>
        </header>
    }
}

/// Renders a link back to the exercise that the reader came from.
pub fn back_to_exercise(visit: &ExerciseVisit) -> Html {
    html! { <a class="btn primary" href={visit.exercise.clone()}>{ icon(icons::BACK) }{ t!("Back to the exercise") }</a> }
}
