//! The line above the stage, which says whether the system still works.

use crate::page::widgets::icons::icon;
use crate::page::widgets::memo::memo_view;
use netsplit_draw::status_line::{phone_room, remedy_label, short_remedy_label, split_detail};
use netsplit_engine::controls::{Msg, Question};
use netsplit_engine::player::{Player, StatusReport};
use netsplit_sim::{Input, ServiceState, Status};
use netsplit_text::t;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How screen readers announce the changes of a status.
#[derive(Clone, Copy)]
pub enum Voice<'a> {
    Silent,
    Plain,
    /// Starts with this name, because the page has more than one status.
    Named(&'a str),
}

#[derive(PartialEq)]
struct StatusLine {
    report: Rc<StatusReport>,
    remedy_label: String,
    dispatch: Option<Callback<Msg>>,
}

/// Renders the status, unless it is hidden. Without `dispatch`, it has no buttons.
pub fn status_line_view(player: &Player, voice: Voice<'_>, dispatch: Option<&Callback<Msg>>) -> Html {
    let line = player.status_report().map(|report| StatusLine {
        remedy_label: remedy_label(&report.service, player.node_titles()),
        report,
        dispatch: dispatch.cloned(),
    });
    // The states that a seek passes through aren't news.
    let parts = (!player.timeline.is_catching_up())
        .then(|| line.as_ref().map_or_default(|line| spoken_parts(&line.report, voice)));
    let line = line.map_or_default(|line| memo_view(line, line_view));
    html! { <>{ line }<LiveRegions {parts} /></> }
}

/// Leaves out violations, which the page's main live region announces.
fn spoken_parts(report: &StatusReport, voice: Voice<'_>) -> [String; 2] {
    [report.service.text(), report.broken_assumptions.join(" ")].map(|part| match voice {
        Voice::Silent => String::new(),
        Voice::Named(name) if !part.is_empty() => format!("{name}: {part}"),
        _ => part,
    })
}

#[derive(PartialEq, Properties)]
struct Speech {
    /// `None` keeps what was said last.
    parts: Option<[String; 2]>,
}

/// One region for each part, so that a change in one doesn't repeat the others. They are there even while empty,
/// because screen readers miss text that arrives together with its region.
#[component]
fn LiveRegions(speech: &Speech) -> Html {
    let spoken = use_mut_ref(<[String; 2]>::default);
    if let Some(parts) = &speech.parts {
        spoken.borrow_mut().clone_from(parts);
    }
    let parts = spoken.borrow().clone();
    parts
        .into_iter()
        .map(|part| html! { <div class="unseen" role="status" aria-atomic="true">{ part }</div> })
        .collect()
}

fn line_view(StatusLine { report, remedy_label, dispatch }: &StatusLine) -> Html {
    let (status, question) = if report.is_violation_news {
        (&report.status, Question::Status)
    } else {
        (&report.service, Question::Service)
    };
    let badge = badge(report);
    let (first, surplus) = split_detail(status, phone_room(&status.remedy, badge.is_some()));
    let [first, surplus] = [first, surplus].map(|part| (!part.is_empty()).then(|| format!(" {part}")));
    html! {
        <div class="status-line" tabindex="-1"
            data-status-state={report.status.state.as_str()} data-service={status.state.as_str()}>
            { icon(state_icon(status.state)) }
            // A click or tap gives the text the focus, which unfolds whatever doesn't fit.
            <p tabindex="-1"><b>{ status.headline.clone() }</b><span>{ first }<span class="surplus">{ surplus }</span></span></p>
            { badge.map(|badge| badge_view(badge, dispatch.as_ref())) }
            if let Some(dispatch) = dispatch {
                <div class="status-buttons">
                    if !status.remedy.is_empty() { { remedy_button(status, remedy_label, dispatch) } }
                    <button type="button" class="ask" onclick={dispatch.reform(move |_: MouseEvent| Msg::Why(question))}>{ t!("Why?") }</button>
                </div>
            }
        </div>
    }
}

/// A reminder of what the sentence leaves out. *Why?* lists the broken assumptions with either answer.
struct Badge {
    kind: &'static str,
    label: &'static str,
    title: String,
}

fn badge(report: &StatusReport) -> Option<Badge> {
    let (kind, label, title) = match &report.violation {
        Some(violation) if !report.is_violation_news => {
            ("violation", t!("Earlier violation"), violation.headline.clone())
        }
        _ if report.broken_assumptions.is_empty() => return None,
        _ => ("assumption", t!("Broken assumption"), report.broken_assumptions.join(" ")),
    };
    Some(Badge { kind, label, title })
}

fn badge_view(Badge { kind, label, title }: Badge, dispatch: Option<&Callback<Msg>>) -> Html {
    let onclick = dispatch.map(|dispatch| dispatch.reform(|_: MouseEvent| Msg::Why(Question::Status)));
    html! {
        <button type="button" class="status-badge" data-badge={kind} aria-label={label} {title} disabled={dispatch.is_none()} {onclick}>
            { icon(state_icon(ServiceState::Violated)) }<span>{ label }</span>
        </button>
    }
}

fn remedy_button(status: &Status, label: &str, dispatch: &Callback<Msg>) -> Html {
    let remedy = status.remedy.clone();
    let onclick = dispatch.reform(move |event: MouseEvent| {
        // The button is about to disappear, so the line takes over the keyboard's focus.
        if let Ok(Some(line)) = event.target_unchecked_into::<Element>().closest(".status-line") {
            let _ = line.unchecked_ref::<HtmlElement>().focus();
        }
        Msg::ActAll(remedy.clone())
    });
    let class = if status.remedy == [Input::HealAll] { "remedy heals" } else { "remedy" };
    html! {
        <button type="button" {class} title={status.instruction.clone()} {onclick}>
            <span class="remedy-full">{ label }</span><span class="remedy-short">{ short_remedy_label(&status.remedy) }</span>
        </button>
    }
}

fn state_icon(state: ServiceState) -> &'static str {
    match state {
        ServiceState::Working => "M2.5 8.5l3.5 3.5 7.5-8",
        ServiceState::Recovering => "M3.5 2h9M3.5 14h9M5 2v3l6 6v3M11 2v3l-6 6v3",
        ServiceState::Partial => "M2 8a6 6 0 1012 0A6 6 0 002 8zM7.4 2v12M6 3v10M4.6 3.5v9M3.2 5v6",
        ServiceState::Blocked => "M2 8a6 6 0 1012 0A6 6 0 002 8zM3.8 3.8l8.4 8.4",
        ServiceState::Violated => "M8 1.5L15 14H1zM8 6.5v2.5M8 11.6h.01",
        ServiceState::Finished => "M3.5 14.5V2H13l-2.5 3.5L13 9H3.5",
        ServiceState::Unknown => "M2 8a6 6 0 1012 0A6 6 0 002 8zM8 8v3M8 5.2h.01",
    }
}
