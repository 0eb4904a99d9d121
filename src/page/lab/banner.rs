//! Banners that notify the reader of an error, a violation, a new branch and so on.

use crate::page::widgets::error_text::error_text_view;
use netsplit_draw::class::class;
use netsplit_engine::controls::{ComparisonTarget, Dialog, Msg, Notice, Question};
use netsplit_text::t;
use yew::prelude::*;

/// Renders the banner for a notice. `close` dismisses it.
pub fn notice_banner_view(notice: Option<&Notice>, dispatch: &Callback<Msg>, close: &Callback<()>) -> Html {
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    let close = close.reform(|_: MouseEvent| ());
    let body = match notice {
        None => return html! { <div class="banner-place"></div> },
        Some(Notice::Violation { text, cause, event, property }) => html! {
            <>
                <p>{ violation_view(text) }if let Some(cause) = cause { { " " }<span class="cause">{ cause }</span> }</p>
                if let Some(event) = *event {
                    <button class="btn small" onclick={ask(Msg::ReplayCauses(event))}>{ t!("Replay what led to this") }</button>
                } else {
                    <button class="btn small" onclick={ask(Msg::Why(Question::Property(property)))}>{ t!("Why?") }</button>
                }
            </>
        },
        Some(notice @ Notice::Branched { original: first }) => html! {
            <>
                <p>{ notice.text() }</p>
                <button class="btn small" onclick={ask(Msg::Undo)}>{ t!("Undo") }</button>
                <button class="btn small" onclick={ask(Msg::Compare(ComparisonTarget::Branch(*first)))}>{ t!("Compare") }</button>
            </>
        },
        Some(Notice::GoalReached { text, event, next }) => html! {
            <>
                <p class="done"><span aria-hidden="true">{ "✔ " }</span>{ text }</p>
                <button class="btn primary small" onclick={ask(Msg::Dialog(Some(Dialog::Share)))}>{ t!("Share") }</button>
                <button class="btn small" onclick={ask(Msg::StartOver)}>{ t!("Try again") }</button>
                if let Some(next) = *next {
                    <button class="btn small" onclick={ask(Msg::Scene(next))}>{ t!("Next challenge") }</button>
                }
                <button class="btn small" onclick={ask(Msg::ReplayCauses(*event))}>{ t!("Replay what led to this") }</button>
            </>
        },
        Some(Notice::GoalMissed(text)) => html! {
            <>
                <p>{ text }</p>
                <button class="btn small" onclick={ask(Msg::Undo)}>{ t!("Undo") }</button>
                <button class="btn primary small" onclick={ask(Msg::StartOver)}>{ t!("Start over") }</button>
            </>
        },
        Some(notice @ Notice::SceneEnd) => html! {
            <>
                <p>{ notice.text() }</p>
                <button class="btn small" onclick={ask(Msg::StartOver)}>{ t!("Watch again") }</button>
            </>
        },
        Some(notice) => html! { <p>{ error_text_view(notice.text()) }</p> },
    };
    let bad = notice.is_some_and(Notice::is_error);
    let is_brief = matches!(notice, Some(Notice::Explanation(_)));
    let done = matches!(notice, Some(Notice::GoalReached { .. }));
    // The page's live region already announces the goal's status, so the banner doesn't repeat it.
    let goal = match notice {
        Some(Notice::GoalReached { .. }) => Some(t!("Goal reached")),
        Some(Notice::GoalMissed(_)) => Some(t!("Goal not reached")),
        _ => None,
    };
    let role = match (bad, goal) {
        (true, _) => "alert",
        (_, Some(_)) => "group",
        _ => "status",
    };
    // A violation stays open while the reader looks at the nodes, so it must not cover them.
    let stays = matches!(notice, Some(Notice::Violation { .. }));
    html! {
        <div class={class!("banner-place", stays.then_some("stays"))}>
            // The key gives each notice a new element, because transient banners fade out in presenter mode.
            <div key={notice.map_or("", Notice::text)} class={class!("banner", bad.then_some("bad"), done.then_some("good"), is_brief.then_some("brief"), notice.is_some_and(Notice::is_transient).then_some("passing"))} {role} aria-label={goal}>
                { body }
                <button class="btn ghost small" aria-label={t!("Dismiss")} onclick={close}>{ "✕" }</button>
            </div>
        </div>
    }
}

/// Marks the words that name the property, which a status line on the same screen makes redundant.
fn violation_view(text: &str) -> Html {
    let (verdict, how) = text.split_at(text.find(": ").map_or(0, |colon| colon + 2));
    html! { <><span class="verdict">{ verdict }</span>{ how }</> }
}
