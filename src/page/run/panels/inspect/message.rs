//! Details of the selected message: its fields, its delivery status, and the actions available while it is in
//! flight.

use super::{action_button, fields, missing_selection_view};
use netsplit_draw::describe::{fate, name};
use netsplit_draw::numbers::{milliseconds, number};
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_sim::{Input, MS, MessageId, MessageRecord};
use netsplit_text::{t, tn};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How long *Delay* postpones a message by default, in ms.
pub const DELAY_MS: f64 = 10.0;
/// The longest that *Delay* can postpone a message, in ms.
const DELAY_MS_MAX: f64 = 60_000.0;

pub fn message_details_view(handle: &PlayerHandle, number: u64, dispatch: &Callback<Msg>) -> Html {
    let player = handle.get();
    let names = player.node_titles();
    let now = player.current_instant();
    let Some(message) = player
        .trace()
        .message(number)
        .filter(|message| message.sent_by <= player.timeline.recording_end().events)
    else {
        return missing_selection_view(t!("This message hasn't been sent on this branch."));
    };
    let from = name(names, message.name.from);
    let to = name(names, message.name.to);
    let inside =
        if message.sent_by <= now.events { player.world().message_fields(message.name) } else { None };
    let actions = match &inside {
        Some(_) => {
            html! { <Actions name={message.name} link={t!("{from} to {to}", from, to)} held={player.world().holds_messages()} dispatch={dispatch.clone()} /> }
        }
        None => html! { <p class="statement">{ where_now(message, now.at, now.events) }</p> },
    };
    html! {
        <section class="sect" aria-label={t!("Selected message")}>
            <h3>{ format!("{} · {from} → {to}", message.label) }</h3>
            { fields(inside.as_deref().unwrap_or_default(), names, Some(message.name.from)) }
            <dl class="kv">
                <div><dt>{ t!("type") }</dt><dd>{ message.style.kind.text() }</dd></div>
                <div><dt>{ t!("size") }</dt><dd>{ tn!(message.bytes.into(), "{n} byte", "{n} bytes") }</dd></div>
                <div><dt>{ t!("sent") }</dt><dd>{ milliseconds(message.sent) }</dd></div>
                <div><dt>{ t!("fate") }</dt><dd>{ fate(message) }</dd></div>
            </dl>
            <div>{ actions }</div>
        </section>
    }
}

fn where_now(message: &MessageRecord, at: u64, events: u64) -> &'static str {
    if message.sent_by > events {
        t!("At the time shown, this message hasn't been sent yet.")
    } else if message.ends <= at {
        t!("This message has already arrived or been lost, so you can't change it any more.")
    } else {
        t!("This message will be lost in transit.")
    }
}

#[derive(Properties, PartialEq)]
struct ActionsProps {
    name: MessageId,
    link: String,
    /// Whether messages are held until the reader delivers them manually.
    held: bool,
    dispatch: Callback<Msg>,
}

/// Buttons that deliver, drop, duplicate or delay a message, plus an input field for the length of the delay.
#[component]
fn Actions(props: &ActionsProps) -> Html {
    let by = use_state_eq(|| DELAY_MS);
    let name = props.name;
    let link = &props.link;
    let oninput = {
        let by = by.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
            by.set(if value.is_finite() { value.clamp(0.001, DELAY_MS_MAX) } else { DELAY_MS });
        })
    };
    html! {
        <div class="row">
            <span class="contents">if props.held { { action_button(t!("Deliver"), t!("Deliver: {link}", link), Msg::Act(Input::Deliver(name)), &props.dispatch) } }</span>
            { action_button(t!("Drop"), t!("Drop: {link}", link), Msg::Act(Input::Drop(name)), &props.dispatch) }
            { action_button(t!("Duplicate"), t!("Duplicate: {link}", link), Msg::Act(Input::Duplicate(name)), &props.dispatch) }
            { action_button(t!("Delay"), t!("Delay: {link}", link), Msg::Act(Input::Postpone(name, (*by * MS as f64) as u64)), &props.dispatch) }
            <label class="by">{ t!(delay: "by") }{ " " }<input class="field num" type="number" min="1" max="60000" step="any" value={number(*by, 6)} {oninput} />{ " ms" }</label>
        </div>
    }
}
