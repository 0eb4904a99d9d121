//! The search box, which finds labs, lessons, scenarios, challenges and glossary terms by their common names.

use super::search_index::{CatalogueSearchFn, FINDER, SearchResult};
use crate::platform;
use netsplit_catalogue::lazy::LoadError;
use netsplit_catalogue::{labs, languages};
use netsplit_text::{t, tn};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The maximum number of results shown.
const SHOWN: usize = 9;

/// The search field, with the results below it.
#[component]
pub fn SearchBox() -> Html {
    let (query, chosen, field) = (use_state(String::new), use_state(|| 0_usize), use_node_ref());
    let finder = use_state(|| None::<Result<CatalogueSearchFn, LoadError>>);
    {
        let field = field.clone();
        use_effect_with((), move |()| {
            let keys = platform::listen_keys(None, move |event| {
                let typing = platform::wants_keys(&event, "/");
                if event.key() == "/"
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
    // Load the search index when the field gets focus, then add the glossary terms once they arrive.
    let onfocus = {
        let finder = finder.setter();
        Callback::from(move |_: FocusEvent| {
            let finder = finder.clone();
            spawn_local(async move {
                let _ = languages::learn_catalogue().await;
                let _ = languages::learn_texts(&languages::FIND).await;
                let make = FINDER.load().await;
                finder.set(Some(make.clone().map(|make| make())));
                if let (Ok(make), Ok(())) = (make, labs::load_words().await) {
                    finder.set(Some(Ok(make())));
                }
            });
        })
    };
    let oninput = {
        let (query, chosen) = (query.setter(), chosen.setter());
        Callback::from(move |event: InputEvent| {
            query.set(event.target_unchecked_into::<HtmlInputElement>().value());
            chosen.set(0);
        })
    };
    let found = match &*finder {
        Some(Ok(find)) => find(&query),
        _ => Vec::new(),
    };
    let shown = &found[..found.len().min(SHOWN)];
    let hrefs: Vec<String> = shown.iter().map(|entry| entry.href.clone()).collect();
    let onkeydown = {
        let (query, chosen, at, field) = (query.setter(), chosen.setter(), *chosen, field.clone());
        Callback::from(move |event: KeyboardEvent| {
            let last = hrefs.len().saturating_sub(1);
            match event.key().as_str() {
                "ArrowDown" => chosen.set(if at < last { at + 1 } else { 0 }),
                "ArrowUp" => chosen.set(if at > 0 { at - 1 } else { last }),
                "Enter" => {
                    if let Some(href) = hrefs.get(at) {
                        platform::go(href);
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
        let onclick = Callback::from(move |_: MouseEvent| platform::go(&href));
        html! {
            <li key={i} id={format!("found-{i}")} role="option" aria-selected={(i == *chosen).to_string()} data-href={entry.href.clone()} {onclick}>
                <b>{ &entry.title }</b><span>{ &entry.about }</span>
            </li>
        }
    };
    let asked = !query.trim().is_empty();
    html! {
        <div class="find" role="search" aria-label={t!("Topics")}>
            <input ref={field} type="search" class="field" aria-label={t!("Find")} placeholder={t!("Find a topic")} title={t!("Try “leader”, “Kafka” or “stale read”")} autocomplete="off"
                aria-controls="found" aria-activedescendant={(!shown.is_empty()).then(|| format!("found-{}", *chosen))}
                {onfocus} {oninput} {onkeydown} />
            <kbd aria-hidden="true">{ "/" }</kbd>
            <div class="found" hidden={!asked}>
                <ul id="found" role="listbox" aria-label={t!("Result")}>{ for shown.iter().enumerate().map(option) }</ul>
                <p role="status">
                    { for (asked && found.is_empty()).then(|| none(finder.as_ref())) }
                    if found.len() > SHOWN { { tn!((found.len() - SHOWN) as u64, "and {n} more", "and {n} more") } }
                </p>
            </div>
        </div>
    }
}

/// Returns the message to show when there are no results.
fn none(finder: Option<&Result<CatalogueSearchFn, LoadError>>) -> String {
    match finder {
        None => t!("Loading…").to_owned(),
        Some(Err(why)) => why.to_string(),
        Some(Ok(_)) => t!("No matches.").to_owned(),
    }
}
