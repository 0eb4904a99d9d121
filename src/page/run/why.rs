//! The list of causes that *Why?* replays. It stays visible until the reader dismisses it.

use netsplit_draw::class::class;
use netsplit_draw::describe::{self, Cause};
use netsplit_draw::numbers::seconds;
use netsplit_engine::controls::{Msg, Selection};
use netsplit_engine::player::Player;
use netsplit_sim::{SortedSet, When};
use netsplit_text::t;
use web_sys::Element;
use yew::prelude::*;

/// Renders the causes in order, earliest first, or nothing if there are none.
pub fn causes(player: &Player, events: &SortedSet<u64>, dispatch: &Callback<Msg>) -> Html {
    let events: Vec<u64> = events.iter().map(|(event, ())| *event).collect();
    let rows = describe::causes(player, &events);
    html! { if !rows.is_empty() { <CauseList {rows} now={player.current_instant()} dispatch={dispatch.clone()} /> } }
}

#[derive(PartialEq, Properties)]
struct CauseListProps {
    rows: Vec<Cause>,
    now: When,
    dispatch: Callback<Msg>,
}

#[component]
fn CauseList(CauseListProps { rows, now, dispatch }: &CauseListProps) -> Html {
    let list = use_node_ref();
    use_effect_with((list.clone(), *now), |(list, _)| keep_in_view(list).unwrap_or_default());
    let row = |(index, cause): (usize, &Cause)| {
        let (when, event, dispatch) = (cause.when, cause.event, dispatch.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(event) = event {
                dispatch.emit(Msg::Select(Some(Selection::Event(event))));
            }
            dispatch.emit(Msg::Seek(when));
        });
        let (time, is_now) = (seconds(when.at), when == *now);
        html! {
            <li key={index} class={class!("tale", is_now.then_some("now"), event.is_none().then_some("fault"))} aria-current={is_now.then_some("step")} {onclick}>
                <button type="button" class="t" aria-label={t!("Go to {time} s", time)}>{ &time }</button>
                <span class="what">{ &cause.text }</span>
            </li>
        }
    };
    let close = dispatch.reform(|_: MouseEvent| Msg::Select(None));
    html! {
        <section class="sect causes" aria-label={t!("What led to this")}>
            <h3>{ t!("What led to this") }</h3>
            <button type="button" class="btn ghost small" aria-label={t!("Hide the causes")} onclick={close}>{ "✕" }</button>
            <ol class="say" ref={list}>{ for rows.iter().enumerate().map(row) }</ol>
        </section>
    }
}

/// Scrolls the list, but not the page around it, until its current row is in view.
fn keep_in_view(list: &NodeRef) -> Option<()> {
    let list = list.cast::<Element>()?;
    let (row, view) =
        (list.query_selector(".now").ok()??.get_bounding_client_rect(), list.get_bounding_client_rect());
    let distance = (row.bottom() - view.bottom()).max(0.0).min(row.top() - view.top());
    list.set_scroll_top(list.scroll_top() + distance.ceil() as i32);
    Some(())
}
