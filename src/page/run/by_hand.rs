//! The row of buttons that appears below the stage while messages are delivered by hand.

use crate::page::widgets::memo::memo_view;
use netsplit_engine::controls::{Msg, Playback, PlayerHandle, Selection, next_by_hand};
use netsplit_engine::player::StepSize;
use netsplit_sim::{Input, MessageId};
use netsplit_text::t;
use yew::prelude::*;

/// Renders the row for the side on which something was last selected. `dispatch` must belong to that side.
pub fn by_hand_view(playback: &Playback, dispatch: &Callback<Msg>) -> Html {
    let player = playback.player_at_last_panel_refresh(playback.side).clone();
    memo_view((player, playback.selection, dispatch.clone()), row)
}

fn row((player, selection, dispatch): &(PlayerHandle, Option<Selection>, Callback<Msg>)) -> Html {
    let player = player.get();
    if !player.world().holds_messages() {
        return Html::default();
    }
    let next = next_by_hand(&player, *selection);
    let words = next.map(|(message, is_selected)| {
        let [from, to] = [message.from, message.to].map(|node| &player.node_titles()[node.index()]);
        if is_selected {
            t!("You've selected a message from {from} to {to}.", from, to)
        } else {
            t!("The next message is from {from} to {to}.", from, to)
        }
    });
    let act = |input: fn(MessageId) -> Input| next.map(|(message, _)| Msg::Act(input(message)));
    // A disabled button would lose the keyboard's focus after the last message.
    let button = |label: &'static str, msg: Option<Msg>| {
        let is_off = msg.is_none().to_string();
        let onclick = msg.map(|msg| dispatch.reform(move |_: MouseEvent| msg.clone()));
        html! { <button class="btn small" aria-disabled={is_off} {onclick}>{ label }</button> }
    };
    html! {
        <div class="hand-row" role="group" aria-label={t!("By hand")}>
            <p>{ words.as_deref().unwrap_or(t!("No messages are waiting to be delivered.")) }</p>
            { button(t!("Deliver it"), act(Input::Deliver)) }
            { button(t!("Drop it"), act(Input::Drop)) }
            { button(t!("Next timeout"), Some(Msg::Forward(StepSize::Timeout))) }
            { button(t!("Release all"), Some(Msg::ByHand(false))) }
        </div>
    }
}
