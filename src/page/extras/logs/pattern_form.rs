//! A field for a regular expression, with a live preview of how the expression parses the first lines of the
//! file.

use super::page::address;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_logs::{Fields, Pattern, shortened};
use netsplit_text::{t, tn};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of entries that the expression is tested on, and the number shown in the preview.
const TRIED: usize = 200;
const SHOWN: usize = 8;

const EXAMPLE: &str = r"(?<time>\S+) \[(?<node>\w+)\] (?<event>.*)";

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The regular expression currently applied.
    pub pattern: String,
    /// The text of the open file, if any.
    pub text: Option<Rc<str>>,
    pub apply: Callback<String>,
}

#[component]
pub fn PatternForm(props: &Props) -> Html {
    let typed = use_state(|| props.pattern.clone());
    let is_copied = use_state(|| false);
    let pattern = (!typed.is_empty()).then(|| Pattern::new(&typed)).transpose();
    let oninput = {
        let typed = typed.clone();
        let is_copied = is_copied.clone();
        move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
            is_copied.set(false);
        }
    };
    let onsubmit = props.apply.reform({
        let typed = typed.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            (*typed).clone()
        }
    });
    let copy = {
        let link = platform::full_address(&address(&typed, None));
        let is_copied = is_copied.clone();
        move |_| {
            let is_copied = is_copied.clone();
            platform::copy_then(&link, move || is_copied.set(true));
        }
    };
    html! {
        <form class="own-pattern" {onsubmit}>
            <p>
                { t!("Write a regular expression that matches one log entry, using named groups. The \
                    group “node” is required; “time”, “topic”, “term”, “event” and “clock” (a vector \
                    clock) are optional.") }
            </p>
            <div class="own-row">
                <input class="field mono" aria-label={t!("Regular expression")} placeholder={EXAMPLE} value={(*typed).clone()} {oninput}
                    spellcheck="false" autocapitalize="off" aria-invalid={pattern.is_err().to_string()} />
                <button class="btn primary" disabled={pattern.is_err()}>{ t!("Use this expression") }</button>
                <button class="btn" type="button" onclick={copy} disabled={!matches!(pattern, Ok(Some(_)))}>
                    { if *is_copied { t!("Link copied") } else { t!("Copy link") } }
                </button>
            </div>
            { match (&pattern, &props.text) {
                (Err(why), _) => html! { <p class="own-error" role="status">{ error_text_view(&why.to_string()) }</p> },
                (Ok(pattern), Some(text)) => preview(pattern.as_ref(), text),
                (Ok(Some(_)), None) if *typed == props.pattern => html! { <p role="status">{ t!("This regular expression will be \
                    applied to the next file you open.") }</p> },
                (Ok(_), None) => html! { <p class="hint">{ t!("The link contains only the regular \
                    expression, not your log.") }</p> },
            } }
        </form>
    }
}

fn preview(pattern: Option<&Pattern>, text: &str) -> Html {
    let entries: Vec<_> = match pattern {
        Some(pattern) => {
            pattern.entries(text).filter(|(_, raw, _)| !raw.trim().is_empty()).take(TRIED).collect()
        }
        None => (1..).zip(text.lines()).take(SHOWN).map(|(number, raw)| (number, raw, None)).collect(),
    };
    let matched = entries.iter().filter(|(.., fields)| fields.is_some()).count();
    let row = |(number, raw, fields): &(u32, &str, Option<Fields>)| {
        let groups = fields.iter().flat_map(|found| {
            [
                ("time", found.time),
                ("node", found.node),
                ("topic", found.topic),
                ("term", found.term),
                ("clock", found.clock),
                ("event", found.event),
            ]
        });
        let group = |(name, value): (&str, &str)| html! { <span><i>{ name }</i>{ " " }{ &*shortened(value, 80) }</span> };
        html! {
            <li class="mono" data-matched={fields.is_some().to_string()}>
                <b>{ number }</b>
                if fields.is_some() { { for groups.filter(|(_, value)| !value.is_empty()).map(group) } } else { { &*shortened(raw, 200) } }
            </li>
        }
    };
    let count = entries.len() as u64;
    html! {
        <>
            <p role="status">
                if pattern.is_some() {
                    { tn!(count, "It matches {matched} of the first {n} entry.", "It matches {matched} of the first {n} entries.", matched) }
                } else {
                    { t!("Your file begins like this:") }
                }
            </p>
            <ol class="own-preview" aria-label={t!("First lines")}>{ for entries.iter().take(SHOWN).map(row) }</ol>
        </>
    }
}
