//! The line above the stage, which says whether the system still works.

use crate::page::widgets::memo::memo_view;
use netsplit_draw::class::class;
use netsplit_draw::icons::icon;
use netsplit_engine::controls::{Msg, Question};
use netsplit_engine::player::{Player, StatusReport};
use netsplit_sim::{Input, ServiceState};
use netsplit_text::t;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A status with more letters than this is set in smaller type, so that two lines fit the reserved space.
const LONG: usize = 110;

#[derive(PartialEq)]
struct StatusLine {
    report: Rc<StatusReport>,
    cost: String,
    is_spoken: bool,
    dispatch: Option<Callback<Msg>>,
}

/// Renders the status, unless it is hidden. Without `dispatch`, it has no buttons.
pub fn status_line_view(player: &Player, is_spoken: bool, dispatch: Option<&Callback<Msg>>) -> Html {
    // The states that a seek passes through aren't news.
    let is_spoken = is_spoken && !player.is_catching_up();
    let Some(report) = player.status_report() else { return Html::default() };
    let cost = player.outage_cost().unwrap_or_default();
    memo_view(StatusLine { report, cost, is_spoken, dispatch: dispatch.cloned() }, line_view)
}

fn line_view(StatusLine { report, cost, is_spoken, dispatch }: &StatusLine) -> Html {
    let service = &report.service;
    let look = if report.is_violation_news { ServiceState::Violated } else { service.state };
    let violation = report.violation.as_ref().map(|violation| {
        let detail = if report.is_violation_news { spaced(&violation.detail) } else { String::new() };
        (violation.headline.clone(), format!("{detail} {} ", t!("Now:")))
    });
    // An outage matters more than an old violation.
    let is_outage = !matches!(look, ServiceState::Violated | ServiceState::Working | ServiceState::Finished);
    let question = if is_outage { Question::Service } else { Question::Status };
    let (violated, how) = violation.unwrap_or_default();
    let assumptions = report.broken_assumptions.join(" ");
    let letters: usize =
        [&violated, &how, &service.text(), &assumptions, cost].iter().map(|part| part.chars().count()).sum();
    // Each part is a live region of its own, so that a change in one doesn't repeat the others. The page's main live
    // region already announces violations.
    let role = is_spoken.then_some("status");
    html! {
        // A tap gives the line the focus, which unfolds any text that doesn't fit.
        <div class={class!("status-line", (letters > LONG).then_some("long"))} tabindex="-1"
            data-status-state={report.status.state.as_str()} data-service={look.as_str()}>
            { icon(state_icon(look)) }
            <p>
                <b class="was-violated">{ violated }</b>{ how }
                <span {role}><b>{ service.headline.clone() }</b>{ spaced(&service.detail) }</span>
                <span {role} class="caveat">{ spaced(&assumptions) }</span>
                <span {role}>{ spaced(cost) }</span>
            </p>
            if let Some(dispatch) = dispatch {
                <div class="status-buttons">
                    if !service.remedy.is_empty() { { remedy_button(service.remedy.clone(), dispatch) } }
                    <button type="button" class="ask" onclick={dispatch.reform(move |_: MouseEvent| Msg::Why(question))}>{ t!("Why?") }</button>
                </div>
            }
        </div>
    }
}

fn remedy_button(remedy: Vec<Input>, dispatch: &Callback<Msg>) -> Html {
    let onclick = dispatch.reform(move |event: MouseEvent| {
        // The button is about to disappear, so the line takes over the keyboard's focus.
        if let Ok(Some(line)) = event.target_unchecked_into::<Element>().closest(".status-line") {
            let _ = line.unchecked_ref::<HtmlElement>().focus();
        }
        Msg::ActAll(remedy.clone())
    });
    html! { <button type="button" class="remedy" title={t!("Do what the status suggests")} {onclick}>{ t!("Do it") }</button> }
}

fn spaced(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!(" {text}") }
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
