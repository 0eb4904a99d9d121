//! The diagram's toolbar, with controls to follow the playhead, zoom, search and hide lanes.

use netsplit_engine::controls::{Msg, PlayerHandle, Selection};
use netsplit_text::t;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq)]
pub struct ControlsProps {
    pub player: PlayerHandle,
    /// Whether to show the search, lane and zoom controls as well as the follow button.
    pub tools: bool,
    /// Whether there are too many lanes to list.
    pub swarm: bool,
    /// Whether the reader has panned away from the playhead.
    pub panned: bool,
    /// The nodes whose lanes are hidden.
    pub hidden: Rc<netsplit_sim::SortedSet<u16>>,
    /// The text in the search field.
    pub query: AttrValue,
    /// The selected event, which is the starting point for a search.
    pub from: Option<u64>,
    /// Makes the view follow the playhead again.
    pub follow: Callback<()>,
    /// Zooms by the given factor.
    pub zoom: Callback<f64>,
    /// Hides or shows a node's lane.
    pub toggle: Callback<u16>,
    pub find: Callback<AttrValue>,
    pub dispatch: Callback<Msg>,
}

pub fn diagram_toolbar_view(props: &ControlsProps) -> Html {
    let zoom = |factor: f64| {
        let zoom = props.zoom.clone();
        Callback::from(move |_: MouseEvent| zoom.emit(factor))
    };
    let follow = props.follow.reform(|_: MouseEvent| ());
    html! {
        <div class="st-bar">
            <span class="st-follow">
                if props.panned {
                    <button type="button" class="btn" onclick={follow}>{ t!("Follow the run") }</button>
                }
            </span>
            if props.tools {
                <Find player={props.player.clone()} query={props.query.clone()} from={props.from}
                    find={props.find.clone()} follow={props.follow.clone()} dispatch={props.dispatch.clone()} />
                if !props.swarm { { lanes_menu(props) } }
                <button type="button" class="btn st-zoom" aria-label={t!("Zoom out")} onclick={zoom(1.0 / 1.5)}>{ "−" }</button>
                <button type="button" class="btn st-zoom" aria-label={t!("Zoom in")} onclick={zoom(1.5)}>{ "+" }</button>
            }
        </div>
    }
}

fn lanes_menu(props: &ControlsProps) -> Html {
    let player = props.player.get();
    let names = player.node_titles();
    let shown = names.len() - props.hidden.len();
    let lane = |(i, name): (usize, &String)| {
        let toggle = props.toggle.reform(move |_: Event| i as u16);
        let checked = !props.hidden.contains(&(i as u16));
        html! {
            <label key={i}><input type="checkbox" {checked} disabled={checked && shown == 1} onchange={toggle} />{ name }</label>
        }
    };
    let summary = if props.hidden.is_empty() {
        t!("Lanes").to_owned()
    } else {
        t!("Lanes {shown}/{all}", shown, all = names.len())
    };
    html! {
        <details class="st-lanes">
            <summary class="btn">{ summary }</summary>
            <div class="st-menu" role="group" aria-label={t!("Lanes shown")}>{ for names.iter().enumerate().map(lane) }</div>
        </details>
    }
}

#[derive(Properties, PartialEq)]
struct FindProps {
    player: PlayerHandle,
    query: AttrValue,
    from: Option<u64>,
    find: Callback<AttrValue>,
    follow: Callback<()>,
    dispatch: Callback<Msg>,
}

#[component]
fn Find(props: &FindProps) -> Html {
    let missed = use_state_eq(|| false);
    let step = {
        let player = props.player.clone();
        let query = props.query.clone();
        let from = props.from;
        let dispatch = props.dispatch.clone();
        let follow = props.follow.clone();
        let missed = missed.clone();
        move |forward: bool| {
            let found = {
                let player = player.get();
                let from = from.unwrap_or(player.current_instant().events);
                let edge = player.timeline.recording_end().events;
                let n = netsplit_draw::diagram::find::next(
                    player.trace(),
                    player.node_titles(),
                    query.trim(),
                    from,
                    edge,
                    forward,
                );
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
        let find = props.find.clone();
        let missed = missed.clone();
        Callback::from(move |event: InputEvent| {
            missed.set(false);
            find.emit(event.target_unchecked_into::<HtmlInputElement>().value().into());
        })
    };
    let onkeydown = {
        let step = step.clone();
        let find = props.find.clone();
        let empty = props.query.is_empty();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" if !empty => {
                event.prevent_default();
                step(!event.shift_key());
            }
            "Escape" if !empty => {
                event.stop_propagation();
                find.emit(AttrValue::default());
            }
            _ => {}
        })
    };
    let go = |forward: bool| {
        let step = step.clone();
        Callback::from(move |_: MouseEvent| step(forward))
    };
    html! {
        <span class="st-find" role="search">
            <input class="field" type="search" aria-label={t!("Find in the diagram")} placeholder={t!("Search")} autocomplete="off"
                value={props.query.clone()} {oninput} {onkeydown} />
            <span class="st-steps">
                if !props.query.is_empty() {
                    <button type="button" class="btn st-zoom" aria-label={t!("Previous match")} onclick={go(false)}>{ "‹" }</button>
                    <button type="button" class="btn st-zoom" aria-label={t!("Next match")} onclick={go(true)}>{ "›" }</button>
                }
            </span>
            <span role="status" class={if *missed { "st-missed" } else { "unseen" }}>{ if *missed { t!("No matches") } else { "" } }</span>
        </span>
    }
}
