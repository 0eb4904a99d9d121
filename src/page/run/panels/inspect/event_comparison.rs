//! Compares two events and explains whether one happened before the other.

use super::{missing_selection_view, value};
use netsplit_draw::describe::{self, name};
use netsplit_draw::relation::{counts, ordered_yet_concurrent, relation, sign, verdict, word};
use netsplit_engine::controls::{Msg, Selection};
use netsplit_engine::player::Player;
use netsplit_sim::{NodeId, Value};
use netsplit_text::t;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The number of events on each side of the selected event that are offered for comparison.
const OFFERED: u64 = 40;

pub fn event_comparison_view(player: &Player, a: u64, b: u64, dispatch: &Callback<Msg>) -> Html {
    let trace = player.trace();
    let names = player.node_titles();
    let edge = player.timeline.recording_end().events;
    let recorded = |n: u64| trace.event(n).filter(|_| n <= edge);
    let (Some(first), Some(second)) = (recorded(a), recorded(b)) else {
        return missing_selection_view(t!("One of these events hasn't happened on this branch."));
    };
    let Some(relation) = relation(first, second) else {
        return missing_selection_view(t!(
            "This run has too many nodes to keep vector clocks, so you can't compare two events."
        ));
    };
    let [one, other] = [a, b].map(|n| describe::event_option(trace, n, names));
    let entry = |(i, (a, b)): (usize, (u32, u32))| {
        html! {
            <tr key={i}><th scope="row">{ name(names, NodeId::from(i)) }</th>
                <td class="num">{ a }</td><td class="num">{ sign(a, b) }</td><td class="num">{ b }</td></tr>
        }
    };
    let clock =
        |which: usize, node| value(&Value::Clock(relation.clocks[which].vector.to_vec()), names, Some(node));
    html! {
        <section class="sect" aria-label={t!("Two events compared")} data-relation={word(relation.truth)}>
            <h3>{ t!("Two events compared") }</h3>
            <dl class="kv">
                <div><dt>{ "a" }</dt><dd>{ one }</dd></div>
                <div><dt>{ "b" }</dt><dd>{ other }</dd></div>
                <div><dt>{ "V(a)" }</dt><dd>{ clock(0, first.node) }</dd></div>
                <div><dt>{ "V(b)" }</dt><dd>{ clock(1, second.node) }</dd></div>
            </dl>
            <p class="statement"><b>{ verdict(relation.truth) }</b></p>
            <div>if let Some(wrong) = relation.wrong() { <p class="statement bad">{ wrong }</p> }</div>
            <table class="ledger">
                <thead><tr><th scope="col">{ t!("Entry") }</th><th scope="col">{ "V(a)" }</th><th scope="col"><span class="unseen">{ t!("Relation") }</span></th><th scope="col">{ "V(b)" }</th></tr></thead>
                <tbody>{ for relation.entries().enumerate().map(entry) }</tbody>
            </table>
            <p>{ relation.why(names) }</p>
            <p>{ relation.lamport() }</p>
            { comparison_event_picker(player, a, Some(b), dispatch) }
            { find_concurrent_pair_button(player, dispatch) }
        </section>
    }
}

/// Renders a drop-down list of nearby events to compare with `a`.
pub fn comparison_event_picker(player: &Player, a: u64, b: Option<u64>, dispatch: &Callback<Msg>) -> Html {
    let trace = player.trace();
    let edge = player.timeline.recording_end().events;
    let around = a.saturating_sub(OFFERED).max(1)..=(a + OFFERED).min(edge);
    let offered = around.filter(|n| *n != a && trace.event(*n).is_some_and(counts));
    let option = |n: u64| {
        html! { <option key={n} value={n.to_string()} selected={b == Some(n)}>{ describe::event_option(trace, n, player.node_titles()) }</option> }
    };
    let onchange = dispatch.reform(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value().parse();
        Msg::Select(Some(chosen.map_or(Selection::Event(a), |b| Selection::Pair(a, b))))
    });
    html! {
        <label class="line">{ t!("Compare with") }
            <select class="field" {onchange}>
                <option key="none" value="" selected={b.is_none()}>{ t!("Choose an event…") }</option>
                { for offered.map(option) }
            </select>
        </label>
    }
}

/// Renders a button that selects two events that are concurrent even though C(a) < C(b).
pub fn find_concurrent_pair_button(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let found = ordered_yet_concurrent(player.trace(), player.timeline.recording_end().events);
    let msg = match found {
        Some((a, b)) => Msg::Select(Some(Selection::Pair(a, b))),
        None => Msg::ShowError(
            t!("No concurrent pair has C(a) < C(b) yet. Let the run continue, then try again.").to_owned(),
        ),
    };
    let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
    html! {
        <p class="buttons"><button type="button" class="btn" {onclick}>{ t!("Find a concurrent pair with C(a) < C(b)") }</button></p>
    }
}

/// Explains how to compare two events. Shown only in labs that display logical clocks.
pub fn comparison_hint_view(player: &Player, dispatch: &Callback<Msg>) -> Html {
    html! {
        if player.world().clock_display().is_some() {
            <section class="sect" aria-label={t!("Compare two events")}>
                <h3>{ t!("Compare two events") }</h3>
                <p class="hint">{ t!("Click an event in the space-time diagram, then Shift+click another to see whether one happened before the other.") }</p>
                { find_concurrent_pair_button(player, dispatch) }
            </section>
        }
    }
}
