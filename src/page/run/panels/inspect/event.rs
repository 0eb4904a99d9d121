//! Details of the selected event: its description, time, logical clocks and cause.

use super::event_comparison::comparison_event_picker;
use super::{missing_selection_view, value};
use netsplit_draw::describe;
use netsplit_draw::numbers::{milliseconds, thousands};
use netsplit_engine::controls::{Msg, Selection};
use netsplit_engine::player::Player;
use netsplit_sim::{EventRecord, Value};
use netsplit_text::t;
use yew::prelude::*;

pub fn event_details_view(player: &Player, n: u64, dispatch: &Callback<Msg>) -> Html {
    let trace = player.trace();
    let names = player.node_titles();
    let Some(event) = trace.event(n).filter(|_| n <= player.timeline.recording_end().events) else {
        return missing_selection_view(t!("This event hasn't happened on this branch."));
    };
    let who = describe::name(names, event.node);
    let what = describe::happened(trace, n, names);
    let told = describe::told(trace, n, names);
    let ask = dispatch.reform(move |_: MouseEvent| Msg::ReplayCauses(n));
    html! {
        <section class="sect" aria-label={t!("Selected event")}>
            <h3>{ t!("Event {number} at {who}", number = thousands(n), who) }</h3>
            <div>{ for told.into_iter().enumerate().map(|(i, text)| html! { <p key={i} class="told">{ text }</p> }) }</div>
            <dl class="kv">
                <div><dt>{ t!("details") }</dt><dd>{ what }</dd></div>
                <div><dt>{ t!("at") }</dt><dd>{ milliseconds(event.at) }</dd></div>
                <div><dt>{ t!("Lamport clock") }</dt><dd>{ event.displayed_logical_clock().lamport }</dd></div>
                <div><dt>{ t!("vector clock") }</dt><dd>{ value(&Value::Clock(event.displayed_logical_clock().vector.to_vec()), names, Some(event.node)) }</dd></div>
                <div><dt>{ t!("caused by") }</dt><dd>{ cause(player, event, dispatch) }</dd></div>
            </dl>
            <div class="row"><button type="button" class="btn" aria-label={t!("Why? Replay its causes")} onclick={ask}>{ t!("Why?") }</button></div>
            { comparison_event_picker(player, n, None, dispatch) }
        </section>
    }
}

fn cause(player: &Player, event: &EventRecord, dispatch: &Callback<Msg>) -> Html {
    let Some(cause) = event.cause else { return html! { <span>{ t!("no earlier event") }</span> } };
    let Some(when) = player.timeline.instant_after_event(cause) else {
        return html! { <span>{ "–" }</span> };
    };
    let text = describe::cause(player.trace(), cause, player.node_titles());
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatch.emit(Msg::Select(Some(Selection::Event(cause))));
        dispatch.emit(Msg::Seek(when));
    });
    html! { <button type="button" class="textlink" {onclick}>{ text }</button> }
}
