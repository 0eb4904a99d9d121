//! The row of buttons below the stage while messages are delivered by hand. It unfolds for rounds and timers.

use crate::page::widgets::icons::{self, icon};
use netsplit_draw::class::class;
use netsplit_engine::controls::rounds::Round;
use netsplit_engine::controls::{Msg, Playback, PlayerHandle, Selection, next_by_hand};
use netsplit_engine::player::{Player, StepSize};
use netsplit_sim::{Input, MessageId, NodeId, NodeSet, SWARM_THRESHOLD};
use netsplit_text::{t, tr};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the buttons for the side on which something was last selected. `dispatch` must belong to that side.
pub fn by_hand_view(playback: &Playback, dispatch: &Callback<Msg>) -> Html {
    let player = playback.player_at_last_panel_refresh(playback.side).clone();
    let is_by_hand = player.get().world().holds_messages();
    html! { if is_by_hand { <ByHand {player} selection={playback.selection} dispatch={dispatch.clone()} /> } }
}

#[derive(Properties, PartialEq)]
struct Props {
    player: PlayerHandle,
    selection: Option<Selection>,
    dispatch: Callback<Msg>,
}

/// A disabled button would lose the keyboard's focus after the last message.
fn button(label: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <button class="btn small" aria-disabled={onclick.is_none().to_string()} {onclick}>{ label }</button> }
}

#[component]
fn ByHand(props: &Props) -> Html {
    let is_unfolded = use_state(|| false);
    let left_out = use_state(NodeSet::default);
    let timed_node = use_state(|| None::<NodeId>);
    // Many labs never broadcast. Once the line for rounds has appeared it stays, so that the stage keeps its size.
    let has_rounds = use_mut_ref(|| false);
    let player = props.player.get();
    let next = next_by_hand(&player, props.selection);
    let round = next.and_then(|(message, _)| Round::around(&player, message));
    *has_rounds.borrow_mut() |= round.as_ref().is_some_and(|round| round.nodes().len() > 1);
    let send = |msg: Msg| props.dispatch.reform(move |_: MouseEvent| msg.clone());
    let act = |input: fn(MessageId) -> Input| next.map(|(message, _)| send(Msg::Act(input(message))));
    let words = next.map(|(message, is_selected)| describe(&player, message, is_selected));
    let toggle = {
        let is_unfolded = is_unfolded.clone();
        move |_| is_unfolded.set(!*is_unfolded)
    };
    let more = t!("Rounds and timers");
    html! {
        <div class={class!("hand-row", is_unfolded.then_some("unfolded"))} role="group" aria-label={t!("By hand")}>
            <p>{ words.as_deref().unwrap_or(t!("No messages are waiting to be delivered.")) }</p>
            { button(t!("Deliver it"), act(Input::Deliver)) }
            { button(t!("Drop it"), act(Input::Drop)) }
            { button(t!("Next timeout"), Some(send(Msg::Forward(StepSize::Timeout)))) }
            <button class="btn small release" onclick={send(Msg::ByHand(false))}>{ t!("Release all") }</button>
            <button class="btn small unfold" aria-label={more} title={more} aria-expanded={is_unfolded.to_string()} onclick={toggle}>{ icon(icons::DOWN) }</button>
            if *is_unfolded {
                <div class="hand-more">
                    { timers_view(&player, &timed_node, &props.dispatch) }
                    if *has_rounds.borrow() { { round_view(props, round.as_ref(), &left_out) } }
                </div>
            }
        </div>
    }
}

fn describe(player: &Player, message: MessageId, is_selected: bool) -> String {
    let [from, to] = [message.from, message.to].map(|node| &player.node_titles()[node.index()]);
    let flights = player.timeline.messages_in_flight(0);
    let kind = flights.iter().find(|(_, it)| it.name == message).map_or("", |(_, it)| it.style.kind.text());
    if is_selected {
        t!("Selected: {kind} from {from} to {to}", kind, from, to)
    } else {
        t!("Next: {kind} from {from} to {to}", kind, from, to)
    }
}

/// Renders the choice of whose timer fires.
fn timers_view(player: &Player, choice: &UseStateHandle<Option<NodeId>>, dispatch: &Callback<Msg>) -> Html {
    let nodes = (0..player.node_names().len().min(SWARM_THRESHOLD)).map(NodeId::from);
    let timers: Vec<_> =
        nodes.filter_map(|node| Some((node, player.world().next_timer_name(node)?))).collect();
    let Some((first, _)) = timers.first() else { return Html::default() };
    let chosen = choice.filter(|node| timers.iter().any(|(other, _)| other == node)).unwrap_or(*first);
    let option = |(node, timer): &(NodeId, &'static str)| {
        let words = format!("{}: {}", player.node_titles()[node.index()], tr(timer));
        html! { <option key={node.0} value={node.0.to_string()} selected={*node == chosen}>{ words }</option> }
    };
    let choice = choice.clone();
    let onchange = Callback::from(move |event: Event| {
        choice.set(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok().map(NodeId));
    });
    html! {
        <span class="hand-timers">
            <select class="field" aria-label={t!("Timer to fire")} {onchange}>{ for timers.iter().map(option) }</select>
            { button(t!("Fire it"), Some(dispatch.reform(move |_| Msg::Act(Input::Timeout(chosen))))) }
        </span>
    }
}

/// Renders the next round. The nodes that the reader has `left_out` stay out of later rounds too.
fn round_view(props: &Props, round: Option<&Round>, left_out: &UseStateHandle<NodeSet>) -> Html {
    let player = props.player.get();
    let choice = |node: NodeId| {
        let is_in = !left_out.contains(node);
        let left_out = left_out.clone();
        let onchange = Callback::from(move |_: Event| {
            left_out
                .set(left_out.iter().filter(|other| *other != node).chain(is_in.then_some(node)).collect());
        });
        html! { <label key={node.0}><input type="checkbox" checked={is_in} {onchange} />{ player.node_titles()[node.index()].clone() }</label> }
    };
    let words = round.map(|round| {
        let kinds = round.kinds.join(", ");
        if round.is_by_sender { t!("{kinds} from:", kinds) } else { t!("{kinds} to:", kinds) }
    });
    let deliver = |has_replies: bool| {
        let round = round?.clone();
        let left_out = left_out.clone();
        let player = props.player.clone();
        Some(props.dispatch.reform(move |_: MouseEvent| {
            Msg::ActAll(if has_replies {
                round.inputs_with_replies(player.get().world(), &left_out)
            } else {
                round.inputs(&left_out)
            })
        }))
    };
    let nodes = round.map_or_default(Round::nodes);
    html! {
        <div class="hand-round">
            <div role="group" aria-label={words.clone()}><b>{ words.as_deref().unwrap_or_default() }</b><>{ for nodes.iter().map(choice) }</></div>
            { button(t!("Deliver these, drop the rest"), deliver(false)) }
            // Finding the replies would run somebody's program twice.
            if player.world().steps_taken().is_none() { { button(t!("Same, with replies"), deliver(true)) } }
        </div>
    }
}
