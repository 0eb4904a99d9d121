//! The menus and buttons above the code.

use super::drafts::{self, Draft, query_for};
use super::reference::reference_view;
use crate::page::run::solved_challenges::{is_solved, load_solved_challenges};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::own_copy::{StorageAdvice, save_button};
use crate::platform;
use netsplit_catalogue::labs::PLAYGROUND;
use netsplit_engine::controls::{Msg, Tab};
use netsplit_playground::SOURCE_BYTES_MAX;
use netsplit_playground::samples::{self, EXAMPLES, EXERCISES};
use netsplit_text::{t, tr};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

const EMPTY_PROTOCOL: &str = include_str!("../../../../static/playground/new.js");

#[derive(Clone, Copy, PartialEq)]
pub enum Menu {
    Examples,
    Exercises,
    MyCode,
    Reference,
}

/// A request from the toolbar to the workbench.
#[derive(Clone, Copy)]
pub enum Action {
    /// Opens a menu, or closes it if it's open.
    Toggle(Menu),
    Search,
    SaveFile,
    Delete(u32),
}

pub fn toolbar_view(
    open: Option<Menu>,
    draft: &Draft,
    can_search: bool,
    act: &Callback<Action>,
    dispatch: &Callback<Msg>,
) -> Html {
    let menu = |menu: Menu, label: &'static str| {
        let onclick = act.reform(move |event: MouseEvent| {
            event.prevent_default();
            Action::Toggle(menu)
        });
        let is_open = open == Some(menu);
        html! {
            <details open={is_open}>
                <summary class="btn ghost" role="button" aria-expanded={is_open.to_string()} {onclick}>{ label }</summary>
                if is_open {
                    <div class="code-menu" role="group" aria-label={label} tabindex="0">{ menu_view(menu, draft, act, dispatch) }</div>
                }
            </details>
        }
    };
    html! {
        <div class="code-tools">
            { menu(Menu::Examples, t!("Examples")) }
            { menu(Menu::Exercises, t!(menu: "Exercises")) }
            { menu(Menu::MyCode, t!("My code")) }
            { menu(Menu::Reference, t!("Reference")) }
            <span class="grow"></span>
            <button type="button" class="btn ghost wide-only" aria-label={t!("Settings")} title={t!("Settings")}
                onclick={dispatch.reform(|_| Msg::Tab(Tab::Settings))}>{ icon(icons::CONTROLS) }</button>
            { search_button_view("btn primary wide-only", can_search, act) }
        </div>
    }
}

/// Renders the button that starts a search. On a phone it appears below the code, because the toolbar is
/// full.
pub fn search_button_view(class: &'static str, can_search: bool, act: &Callback<Action>) -> Html {
    let onclick = act.reform(|_| Action::Search);
    html! { <button type="button" {class} {onclick} disabled={!can_search}>{ t!("Try to break it") }</button> }
}

fn link(query: &str, label: &str) -> Html {
    html! { <a class="scene" href={format!("#/playground?{query}")}>{ label }</a> }
}

fn menu_view(menu: Menu, draft: &Draft, act: &Callback<Action>, dispatch: &Callback<Msg>) -> Html {
    let solved = load_solved_challenges();
    let sample = |key: &str, id: &str, title: &str| {
        let label = if is_solved(&solved, PLAYGROUND.id, id) {
            format!("{} · ✔ {}", tr(title), t!("solved"))
        } else {
            tr(title).to_owned()
        };
        link(&format!("{key}={id}"), &label)
    };
    match menu {
        Menu::Examples => EXAMPLES.iter().map(|one| sample("example", one.id, one.title)).collect(),
        Menu::Exercises => EXERCISES.iter().map(|one| sample("exercise", one.id, one.title)).collect(),
        Menu::MyCode => my_code_view(draft, act, dispatch),
        Menu::Reference => reference_view(),
    }
}

fn my_code_view(current: &Draft, act: &Callback<Action>, dispatch: &Callback<Msg>) -> Html {
    let item = |draft: &Draft| {
        let number = draft.number.unwrap_or_default();
        let name = format!("{}, {}", tr(&draft.title), draft.date);
        let onclick = act.reform(move |_| Action::Delete(number));
        html! {
            <li>
                <a class="scene" href={format!("#/playground?draft={number}")}>{ tr(&draft.title) }{ " " }<small class="hint">{ &draft.date }</small></a>
                { save_button(tr(&draft.title), "js", "text/javascript", draft.text.clone()) }
                <button type="button" class="btn ghost small" aria-label={t!("Delete {name}", name)} {onclick}>{ "✕" }</button>
            </li>
        }
    };
    let exercise = current.exercise.clone();
    let dispatch = dispatch.clone();
    let onchange =
        Callback::from(move |event: Event| spawn_local(open_file(event, exercise.clone(), dispatch.clone())));
    let all = drafts::all();
    html! {
        <>
            { link(&query_for(EMPTY_PROTOCOL, ""), t!("New protocol")) }
            <label class="scene">{ t!("Open a file…") }<input class="unseen" type="file" accept=".js,.mjs,text/javascript" {onchange} /></label>
            <button type="button" class="scene" onclick={act.reform(|_| Action::SaveFile)}>{ t!("Save as a file") }</button>
            if let Some(exercise) = samples::exercise(&current.exercise) {
                { link(&query_for(exercise.start, exercise.id), t!("Start this exercise again")) }
            }
            if !all.is_empty() {
                <h3>{ t!("Saved in this browser") }</h3>
                <StorageAdvice />
                <ul>{ for all.iter().map(item) }</ul>
            }
        </>
    }
}

/// Opens the file that the reader chose. During an exercise, the file is treated as a solution.
async fn open_file(event: Event, exercise: String, dispatch: Callback<Msg>) {
    let field = event.target_unchecked_into::<HtmlInputElement>();
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    let fits = file.size() <= SOURCE_BYTES_MAX as f64;
    let text = if fits { Some(platform::read_text(&file).await) } else { None };
    field.set_value("");
    match text {
        Some(Ok(text)) => platform::go(&format!("#/playground?{}", query_for(&text, &exercise))),
        Some(Err(why)) => dispatch.emit(Msg::ShowError(t!("{file}: {why}.", file = file.name(), why))),
        None => dispatch.emit(Msg::ShowError(t!(
            "{file} can't be opened. Choose a JavaScript file of up to {limit} KB.",
            file = file.name(),
            limit = SOURCE_BYTES_MAX / 1_000
        ))),
    }
}
