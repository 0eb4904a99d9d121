//! The checks and findings for an imported run, with links to related pages.

use super::lines;
use super::state::Action;
use super::viewer::PartProps;
use netsplit_draw::class::class;
use netsplit_logs::{Check, CheckStatus, Finding, Format, counterpart};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// The maximum number of log lines that a finding shows buttons for.
const LINES_MAX: usize = 16;

pub fn findings_view(part: &PartProps) -> Html {
    let log = &part.opened.log;
    let run = part.opened.run();
    let mut checks: Vec<&Check> = run.checks.iter().collect();
    checks.sort_by_key(|check| check.status != CheckStatus::Violated);
    // With no check decided, the lack of findings says nothing about the run.
    let is_undecided = checks.iter().all(|check| check.status == CheckStatus::Unknown);
    let no_findings =
        if is_undecided { t!("Not enough information for a verdict") } else { t!("No findings") };
    html! {
        <section class="own-findings" aria-label={t!("Findings")}>
            if log.is_truncated { <p class="own-error">{ t!("The JSON is truncated or corrupt partway \
                through, so only what comes before that point is shown.") }</p> }
            if run.findings.is_empty() && !run.checks.is_empty() { <h2>{ no_findings }</h2> }
            if !run.findings.is_empty() { <h2>{ t!("Findings") }{ " " }<b>{ run.findings.len() }</b></h2> }
            <ol>{ for run.findings.iter().enumerate().map(|(index, finding)| finding_view(part, index, finding)) }</ol>
            <ul class="own-checks" aria-label={t!("Checks")}>{ for checks.into_iter().map(check_view) }</ul>
            if !run.remarks.is_empty() {
                <h2>{ t!("Also worth knowing") }</h2>
                <ul class="own-remarks">{ for run.remarks.iter().map(|remark| remark_view(part, remark)) }</ul>
            }
        </section>
    }
}

/// Renders links to related pages, such as the lab and the consistency board.
pub fn links_view(part: &PartProps) -> Html {
    let log = &part.opened.log;
    let run = part.opened.run();
    let view = part.opened.view.borrow();
    let has_roles = log.format.is_text_log()
        && (log.format == Format::Course || run.states.iter().any(|changes| !changes.is_empty()));
    let event = view.finding(run).map_or(view.selected, |finding| finding.at);
    let ours = has_roles.then(|| counterpart(run, event)).flatten();
    let board = if run.findings.is_empty() {
        t!("Open on the consistency board")
    } else {
        t!("Open this part on the consistency board")
    };
    html! {
        <div class="own-links">
            if let Some(href) = run.board.clone() { <a class="btn" {href}>{ board }</a> }
            if let Some(href) = log.address.clone() { <a class="btn primary" {href}>{ t!("Replay it in the lab") }</a> }
            if let Some(ours) = ours {
                <a class="btn" href={ours.address}>{ ours.label }</a>
                <p class="hint">{ ours.description }</p>
            }
            if has_roles {
                <details class="hint">
                    <summary>{ t!("How to read the diagram") }</summary>
                    <p>{ t!("Coloured bands show each server's state: amber for leader, pink for candidate and grey for crashed. A red dashed line under a lane means that the server is disconnected.") }</p>
                    <p>{ t!("An arrow joins the line that sends a message to the line that receives it. If the log has only one of \
                        them, the arrow is dashed.") }</p>
                </details>
            }
            if log.format.has_exact_causality() {
                <p class="hint">{ t!("Select an event to see its causal past in blue and its causal \
                    future in green. Concurrent events are dimmed.") }</p>
            }
        </div>
    }
}

fn finding_view(part: &PartProps, index: usize, finding: &Finding) -> Html {
    let run = part.opened.run();
    let is_shown = part.opened.view.borrow().finding == Some(index);
    let mut events = finding.events.clone();
    events.dedup_by_key(|event| run.event(*event).line);
    let line = |event: &u32| line_button(part, *event);
    html! {
        <li class={class!(is_shown.then_some("shown"))} data-finding={finding.kind}>
            <button class="own-finding-title" aria-current={is_shown.to_string()} onclick={part.act.reform(move |_| Action::ShowFinding(index))}>
                { &finding.message }
            </button>
            <p class="own-row">{ for events[events.len().saturating_sub(LINES_MAX)..].iter().map(&line) }</p>
            for fault in run.faults_at(finding.at).filter(|_| is_shown) {
                <p class="hint"><b>{ t!("During this fault") }</b>{ ": " }{ fault.describe(run.axis) }</p>
            }
            if let Some(cause) = finding.cause.as_ref().filter(|_| is_shown) {
                <p class="own-row"><b>{ t!("Likely cause") }</b>{ line(&cause.event) }</p>
                <p class="hint">{ &cause.message }</p>
            } else if is_shown && !finding.hint.is_empty() {
                <p class="hint">{ &finding.hint }</p>
            }
        </li>
    }
}

fn line_button(part: &PartProps, event: u32) -> Html {
    let number = part.opened.run().event(event).line;
    let label = part.opened.log.origin_of(number).unwrap_or_else(|| t!("line {number}", number));
    let onclick = part.act.reform(move |_| {
        lines::bring_into_view();
        Action::Reveal(event)
    });
    html! { <button class="own-line-link" {onclick}>{ label }</button> }
}

fn remark_view(part: &PartProps, remark: &Finding) -> Html {
    let line = |event: &u32| line_button(part, *event);
    html! {
        <li data-remark={remark.kind}>
            <p>{ &remark.message }</p>
            if !remark.hint.is_empty() { <p class="hint">{ &remark.hint }</p> }
            <p class="own-row">{ for remark.events[remark.events.len().saturating_sub(LINES_MAX)..].iter().map(line) }</p>
        </li>
    }
}

fn check_view(check: &Check) -> Html {
    let sign = match check.status {
        CheckStatus::Holds => "✓",
        CheckStatus::Unproven => "–",
        CheckStatus::Violated => "✗",
        CheckStatus::Unknown => "?",
    };
    let spoken = tr(check.status.as_str());
    html! {
        <li data-status={check.status.as_str()}>
            <span class="own-sign" role="img" aria-label={spoken}>{ sign }</span>
            <p><b>{ &check.name }</b>{ " " }<span class="hint">{ &check.detail }</span></p>
        </li>
    }
}
