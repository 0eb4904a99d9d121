//! Tables of nodes, messages and links. Anything that can be done on the stage with a pointer can be done
//! here with the keyboard.

use super::action_button;
use super::message::DELAY_MS;
use netsplit_draw::describe::{condition, name};
use netsplit_engine::controls::{Msg, PlayerHandle, Selection};
use netsplit_engine::player::network_links::{cut_link_input, is_link_cut, restore_link_inputs};
use netsplit_engine::player::{Player, queries};
use netsplit_engine::words::contains;
use netsplit_sim::{Cut, Health, Input, MS, NodeFrame, NodeId};
use netsplit_text::{t, tn};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The maximum number of rows in a table. A note below the table says how many rows were omitted.
const ROWS_MAX: usize = 120;

/// Renders the three collapsible tables. A collapsed table's contents aren't built.
pub fn node_message_link_tables_view(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let part = |title: &'static str, part: Part| {
        html! { <Fold {title} {part} player={player.clone()} dispatch={dispatch.clone()} /> }
    };
    html! {
        <section class="sect folds" aria-label={t!("Tables")}>
            { part(t!("All nodes"), Part::Nodes) }
            { part(t!("Messages in flight"), Part::Messages) }
            { part(t!("Links"), Part::Links) }
        </section>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Nodes,
    Messages,
    Links,
}

#[derive(Properties, PartialEq)]
struct FoldProps {
    title: &'static str,
    part: Part,
    player: PlayerHandle,
    dispatch: Callback<Msg>,
}

#[component]
fn Fold(props: &FoldProps) -> Html {
    let open = use_state_eq(|| false);
    let query = use_state_eq(String::new);
    let ontoggle = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            open.set(event.target_unchecked_into::<Element>().has_attribute("open"));
        })
    };
    let player = props.player.get();
    let find = {
        let query = query.clone();
        Callback::from(move |event: InputEvent| {
            query.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let body = || match props.part {
        Part::Nodes => nodes(&player, &query, find, &props.dispatch),
        Part::Messages => messages(&player, &props.dispatch),
        Part::Links => links(&player, &props.dispatch),
    };
    html! {
        <details class="fold" {ontoggle}>
            <summary>{ props.title }</summary>
            <div class="scroll-x">if *open { { body() } }</div>
        </details>
    }
}

/// Renders the table of nodes, filtered to those whose name or role contains `query`. The search box appears
/// only if there are too many nodes to list.
fn nodes(player: &Player, query: &str, find: Callback<InputEvent>, dispatch: &Callback<Msg>) -> Html {
    let frame = player.frame();
    let names = player.node_titles();
    let is_meant = |node: &&NodeFrame| {
        let word = query.trim();
        word.is_empty() || contains(name(names, node.id), word) || contains(node.glyph.role.text(), word)
    };
    let meant: Vec<&NodeFrame> = frame
        .nodes
        .iter()
        .filter(|node| queries::is_on_stage(&player.timeline, node.id))
        .filter(is_meant)
        .collect();
    let rows: Vec<Html> = meant.iter().take(ROWS_MAX).map(|node| node_row(node, names, dispatch)).collect();
    html! {
        <>
            if frame.nodes.len() > ROWS_MAX {
                <input class="field" type="search" aria-label={t!("Find nodes")} placeholder={t!("Name or role")} autocomplete="off"
                    value={query.to_owned()} oninput={find} />
            }
            <table class="ledger">
                <thead><tr><th scope="col">{ t!("Node") }</th><th scope="col">{ t!("Role") }</th><th scope="col">{ t!("Status") }</th>
                    <th scope="col"><span class="unseen">{ t!("Actions") }</span></th></tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            { left_out(meant.len()) }
        </>
    }
}

fn node_row(node: &NodeFrame, names: &[String], dispatch: &Callback<Msg>) -> Html {
    let id = node.id;
    let who = name(names, node.id);
    let select = dispatch.reform(move |_: MouseEvent| Msg::Select(Some(Selection::Node(id))));
    let epoch = node.glyph.epoch.map_or_default(|epoch| format!(" {}{}", epoch.mark, epoch.number));
    let vital = match node.health {
        Health::Crashed => action_button(
            t!("Restart"),
            t!("Restart {node}", node = who),
            Msg::Act(Input::Restart(id)),
            dispatch,
        ),
        Health::Paused => action_button(
            t!("Resume"),
            t!("Resume {node}", node = who),
            Msg::Act(Input::Resume(id)),
            dispatch,
        ),
        Health::Up => {
            action_button(t!("Kill"), t!("Kill {node}", node = who), Msg::Act(Input::Crash(id)), dispatch)
        }
    };
    html! {
        <tr key={id.0.to_string()}>
            <th scope="row"><button type="button" class="textlink" aria-label={t!("Select {node}", node = who)} onclick={select}>{ who }</button></th>
            <td>{ node.glyph.role.text() }{ epoch }</td><td>{ condition(node) }</td><td>{ vital }</td>
        </tr>
    }
}

fn messages(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let names = player.node_titles();
    let now = player.current_instant().at;
    let flights: Vec<_> =
        player.timeline.messages_in_flight(0).into_iter().filter(|(_, message)| message.ends > now).collect();
    if flights.is_empty() {
        return html! { <p class="empty">{ t!("No messages are in flight at this moment.") }</p> };
    }
    let row = |(number, message): &(u64, &netsplit_sim::MessageRecord)| {
        let number = *number;
        let id = message.name;
        let link = format!("{}→{}", name(names, id.from), name(names, id.to));
        let select = dispatch.reform(move |_: MouseEvent| Msg::Select(Some(Selection::Message(number))));
        let alive = player.world().message_fields(id).is_some();
        let text = format!("{} {link}", message.label);
        let delay = Input::Postpone(id, (DELAY_MS * MS as f64) as u64);
        html! {
            <tr key={number.to_string()}>
                <th scope="row"><button type="button" class="textlink" onclick={select}>{ &text }</button></th>
                <td class="acts">
                    if alive && player.world().holds_messages() {
                        { action_button(t!("Deliver"), t!("Deliver {message}", message = text), Msg::Act(Input::Deliver(id)), dispatch) }
                    }
                    if alive {
                        { action_button(t!("Drop"), t!("Drop {message}", message = text), Msg::Act(Input::Drop(id)), dispatch) }
                        { action_button(t!("Duplicate"), t!("Duplicate {message}", message = text), Msg::Act(Input::Duplicate(id)), dispatch) }
                        { action_button(t!("Delay"), t!("Delay {message}", message = text), Msg::Act(delay), dispatch) }
                    } else {
                        { t!("will be lost") }
                    }
                </td>
            </tr>
        }
    };
    html! {
        <>
            <table class="ledger">
                <thead class="unseen"><tr><th scope="col">{ t!("Message") }</th><th scope="col">{ t!("Actions") }</th></tr></thead>
                <tbody>{ for flights.iter().take(ROWS_MAX).map(row) }</tbody>
            </table>
            { left_out(flights.len()) }
        </>
    }
}

fn links(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let frame = player.frame();
    let names = player.node_titles();
    let count = frame.nodes.len();
    let pairs = || (0..count).flat_map(|a| (a + 1..count).map(move |b| (NodeId::from(a), NodeId::from(b))));
    html! {
        <>
            <table class="ledger">
                <thead class="unseen"><tr><th scope="col">{ t!("Link") }</th><th scope="col">{ t!("Status") }</th><th scope="col">{ t!("Actions") }</th></tr></thead>
                <tbody>{ for pairs().take(ROWS_MAX).map(|(a, b)| link_row(&frame.cuts, a, b, names, dispatch)) }</tbody>
            </table>
            { left_out(count * count.saturating_sub(1) / 2) }
        </>
    }
}

fn link_row(cuts: &[Cut], a: NodeId, b: NodeId, names: &[String], dispatch: &Callback<Msg>) -> Html {
    let stopped = |a, b| cuts.iter().any(|cut| cut.blocks(a, b));
    let one = name(names, a);
    let two = name(names, b);
    let is = match (stopped(a, b), stopped(b, a)) {
        (false, false) => t!(link: "up").to_owned(),
        (true, true) => t!(link: "cut").to_owned(),
        (true, false) => t!("{from}→{to} cut", from = one, to = two),
        (false, true) => t!("{from}→{to} cut", from = two, to = one),
    };
    let sever = |text, from, to, both, label: String| {
        action_button(text, label, Msg::Act(cut_link_input(from, to, both)), dispatch)
    };
    let actions = if is_link_cut(cuts, a, b) {
        let label = t!("Heal {one}–{two}", one, two);
        action_button(t!("Heal"), label, Msg::ActAll(restore_link_inputs(cuts, a, b)), dispatch)
    } else {
        html! {
            <>
                { sever(t!("Cut"), a, b, true, t!("Cut {one}–{two}", one, two)) }
                { sever("→", a, b, false, t!("Cut only {from} to {to}", from = one, to = two)) }
                { sever("←", b, a, false, t!("Cut only {from} to {to}", from = two, to = one)) }
            </>
        }
    };
    html! {
        <tr key={format!("{}-{}", a.0, b.0)}>
            <th scope="row">{ format!("{one} – {two}") }</th><td>{ is }</td><td class="acts">{ actions }</td>
        </tr>
    }
}

/// Renders a note with the number of omitted rows, if any.
fn left_out(all: usize) -> Html {
    match all.checked_sub(ROWS_MAX) {
        None | Some(0) => Html::default(),
        Some(more) => {
            html! { <p class="empty">{ tn!(more as u64, "{n} row not shown", "{n} rows not shown") }</p> }
        }
    }
}
