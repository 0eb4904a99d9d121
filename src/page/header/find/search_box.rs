//! The search box, which finds labs, lessons, scenarios, challenges, glossary terms, rules, chapters and guides.

use super::search_index::SearchResult;
use super::sources::{Finder, Found, LOAD_FINDER};
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::keyboard::key_press;
use crate::platform;
use netsplit_catalogue::languages;
use netsplit_catalogue::lazy::LoadError;
use netsplit_engine::scenario::query;
use netsplit_text::{t, tn};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The search field, with the results below it.
#[component]
pub fn SearchBox() -> Html {
    let query = use_state(query_in_address);
    let chosen = use_state(|| 0_usize);
    let field = use_node_ref();
    let finder = use_state(|| None::<Result<Finder, LoadError>>);
    {
        let field = field.clone();
        let query = query.clone();
        use_effect_with((), move |()| {
            if !query.is_empty()
                && let Some(field) = field.cast::<HtmlInputElement>()
            {
                field.set_value(&query);
                let _ = field.focus();
            }
            let keys = platform::listen_keys(None, move |event| {
                let typing = platform::wants_keys(&event, "/");
                if key_press(&event).shortcut() == "/"
                    && !typing
                    && let Some(field) = field.cast::<HtmlInputElement>()
                {
                    event.prevent_default();
                    let _ = field.focus();
                }
            });
            move || drop(keys)
        });
    }
    let is_complete = matches!(&*finder, Some(Ok(finder)) if finder.is_complete);
    let onfocus = (!is_complete).then(|| {
        let finder = finder.setter();
        Callback::from(move |_: FocusEvent| spawn_local(load(finder.clone())))
    });
    let oninput = {
        let query = query.setter();
        let chosen = chosen.setter();
        Callback::from(move |event: InputEvent| {
            query.set(event.target_unchecked_into::<HtmlInputElement>().value());
            chosen.set(0);
        })
    };
    let Found { best: shown, count } = match &*finder {
        Some(Ok(finder)) => (finder.find)(&query),
        _ => Found::default(),
    };
    let hrefs: Vec<String> = shown.iter().map(|entry| entry.href.clone()).collect();
    let onkeydown = {
        let query = query.setter();
        let index = *chosen;
        let chosen = chosen.setter();
        let field = field.clone();
        Callback::from(move |event: KeyboardEvent| {
            let last = hrefs.len().saturating_sub(1);
            match event.key().as_str() {
                "ArrowDown" => chosen.set(if index < last { index + 1 } else { 0 }),
                "ArrowUp" => chosen.set(if index > 0 { index - 1 } else { last }),
                "Enter" => {
                    if let Some(href) = hrefs.get(index) {
                        platform::follow_link(href);
                    }
                }
                "Escape" => {
                    // The input is uncontrolled, because setting its value while the reader types would drop
                    // characters.
                    if let Some(field) = field.cast::<HtmlInputElement>() {
                        field.set_value("");
                    }
                    query.set(String::new());
                }
                _ => return,
            }
            event.prevent_default();
        })
    };
    let option = |(i, entry): (usize, &SearchResult)| {
        let href = entry.href.clone();
        let onclick = Callback::from(move |_: MouseEvent| platform::follow_link(&href));
        html! {
            <li key={i} id={format!("found-{i}")} role="option" aria-selected={(i == *chosen).to_string()} data-href={entry.href.clone()} {onclick}>
                <b>{ &entry.title }</b><span>{ &entry.about }</span>
            </li>
        }
    };
    let has_query = !query.trim().is_empty();
    html! {
        <div class="find" role="search" aria-label={t!("Topics")}>
            <input ref={field} type="search" class="field" aria-label={t!("Find")} placeholder={t!("Find a topic")} title={t!("Try “leader”, “Kafka” or “stale read”")} autocomplete="off"
                aria-controls="found" aria-activedescendant={(!shown.is_empty()).then(|| format!("found-{}", *chosen))}
                {onfocus} {oninput} {onkeydown} />
            <kbd aria-hidden="true">{ "/" }</kbd>
            <div class="found" hidden={!has_query}>
                <ul id="found" role="listbox" aria-label={t!("Result")}>{ for shown.iter().enumerate().map(option) }</ul>
                <p role="status">
                    { for (has_query && shown.is_empty()).then(|| error_text_view(&no_results_text(finder.as_ref()))) }
                    if count > shown.len() { { tn!((count - shown.len()) as u64, "and {n} more", "and {n} more") } }
                </p>
            </div>
        </div>
    }
}

/// Returns the query that a chapter's search field has handed over, as in `#/lessons?find=lease`.
fn query_in_address() -> String {
    let hash = platform::hash();
    let encoded = hash.split_once('?').and_then(|(_, pairs)| query::value(pairs, "find"));
    query::decoded(encoded.unwrap_or_default()).into_owned()
}

async fn load(finder: UseStateSetter<Option<Result<Finder, LoadError>>>) {
    let _ = languages::load_catalogue().await;
    let _ = languages::load_texts(&languages::FIND).await;
    match LOAD_FINDER.load().await {
        Ok(load) => load(Callback::from(move |loaded| finder.set(Some(Ok(loaded))))),
        Err(why) => finder.set(Some(Err(why))),
    }
}

fn no_results_text(finder: Option<&Result<Finder, LoadError>>) -> String {
    match finder {
        None | Some(Ok(Finder { is_loading: true, .. })) => t!("Loading…").to_owned(),
        Some(Err(why)) => why.to_string(),
        Some(Ok(_)) => t!("No matches.").to_owned(),
    }
}
