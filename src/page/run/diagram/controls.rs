//! The diagram's toolbar, with controls to follow the run, search, hide lanes and close it.

use super::model::Choices;
use crate::page::widgets::icons::{self, icon};
use netsplit_draw::diagram::find;
use netsplit_engine::controls::{Msg, PlayerHandle, Selection};
use netsplit_sim::{NodeId, SWARM_THRESHOLD};
use netsplit_text::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq)]
pub struct ToolbarProps {
    pub player: PlayerHandle,
    /// Without tools, it only has the buttons that undo what the reader has done.
    pub has_tools: bool,
    pub is_following: bool,
    pub choices: Choices,
    /// The selected event, at which a search starts.
    pub from: Option<u64>,
    pub follow: Callback<()>,
    pub choose: Callback<Choices>,
    pub close: Option<Callback<()>>,
    pub dispatch: Callback<Msg>,
}

pub fn toolbar_view(props: &ToolbarProps) -> Html {
    let folded = Choices { unfolded: Vec::new(), ..props.choices.clone() };
    html! {
        <>
            if props.has_tools {
                <div class="diagram-bar">
                    <Find player={props.player.clone()} from={props.from} follow={props.follow.clone()} dispatch={props.dispatch.clone()} />
                    if props.player.get().node_names().len() <= SWARM_THRESHOLD { { lanes_menu(props) } }
                    if let Some(close) = &props.close {
                        <button type="button" class="btn ghost" aria-label={t!("Close the diagram")} onclick={close.reform(drop)}>{ icon(icons::CLOSE) }</button>
                    }
                </div>
            }
            <div class="diagram-returns">
                if !props.choices.unfolded.is_empty() {
                    <button type="button" class="btn small" onclick={props.choose.reform(move |_| folded.clone())}>{ t!("Fold routine messages") }</button>
                }
                if !props.is_following {
                    <button type="button" class="btn small" onclick={props.follow.reform(drop)}>{ t!("Follow the run") }</button>
                }
            </div>
        </>
    }
}

fn lanes_menu(props: &ToolbarProps) -> Html {
    let player = props.player.get();
    let names = player.node_titles();
    let hidden = &props.choices.hidden;
    let shown = names.len().saturating_sub(hidden.len());
    let lane = |(nth, name): (usize, &String)| {
        let node = NodeId::from(nth);
        let checked = !hidden.contains(&node);
        let mut toggled = props.choices.clone();
        toggled.hidden.retain(|other| *other != node);
        toggled.hidden.extend(checked.then_some(node));
        let onchange = props.choose.reform(move |_: Event| toggled.clone());
        html! { <label key={nth}><input type="checkbox" {checked} disabled={checked && shown == 1} {onchange} />{ name }</label> }
    };
    let summary = if hidden.is_empty() {
        t!("Lanes").to_owned()
    } else {
        t!("Lanes {shown}/{all}", shown, all = names.len())
    };
    html! {
        <details class="diagram-lanes">
            <summary class="btn">{ summary }</summary>
            <div role="group" aria-label={t!("Lanes shown")}>{ for names.iter().enumerate().map(lane) }</div>
        </details>
    }
}

#[derive(Properties, PartialEq)]
struct FindProps {
    player: PlayerHandle,
    from: Option<u64>,
    follow: Callback<()>,
    dispatch: Callback<Msg>,
}

#[component]
fn Find(props: &FindProps) -> Html {
    let query = use_state_eq(AttrValue::default);
    let missed = use_state_eq(|| false);
    let step = {
        let player = props.player.clone();
        let query = query.clone();
        let from = props.from;
        let dispatch = props.dispatch.clone();
        let follow = props.follow.clone();
        let missed = missed.clone();
        move |forward: bool| {
            let found = {
                let player = player.get();
                let from = from.unwrap_or(player.current_instant().events);
                let edge = player.timeline.recording_end().events;
                let n = find::next(player.trace(), player.node_titles(), query.trim(), from, edge, forward);
                n.and_then(|n| Some((n, player.timeline.instant_after_event(n)?)))
            };
            missed.set(found.is_none());
            if let Some((n, when)) = found {
                dispatch.emit(Msg::Select(Some(Selection::Event(n))));
                dispatch.emit(Msg::Seek(when));
                follow.emit(());
            }
        }
    };
    let oninput = {
        let find = query.setter();
        let missed = missed.clone();
        Callback::from(move |event: InputEvent| {
            missed.set(false);
            find.set(event.target_unchecked_into::<HtmlInputElement>().value().into());
        })
    };
    let onkeydown = {
        let step = step.clone();
        let find = query.setter();
        let empty = query.is_empty();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" if !empty => {
                event.prevent_default();
                step(!event.shift_key());
            }
            "Escape" if !empty => {
                event.stop_propagation();
                find.set(AttrValue::default());
            }
            _ => {}
        })
    };
    let go = |forward: bool| {
        let step = step.clone();
        Callback::from(move |_: MouseEvent| step(forward))
    };
    html! {
        <span class="diagram-find" role="search">
            <input class="field" type="search" aria-label={t!("Find in the diagram")} placeholder={t!("Search")} autocomplete="off"
                value={(*query).clone()} {oninput} {onkeydown} />
            <>
                if !query.is_empty() {
                    <button type="button" class="btn" aria-label={t!("Previous match")} onclick={go(false)}>{ "‹" }</button>
                    <button type="button" class="btn" aria-label={t!("Next match")} onclick={go(true)}>{ "›" }</button>
                }
            </>
            <span role="status" class={if *missed { "hint" } else { "unseen" }}>{ if *missed { t!("No matches") } else { "" } }</span>
        </span>
    }
}
