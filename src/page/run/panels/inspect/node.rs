//! Details of the selected node: its fields and the actions available on it.

use super::{action_button, fields, missing_selection_view};
use netsplit_draw::describe::{name, node_title};
use netsplit_engine::controls::{Dialog, Msg, disk_actions};
use netsplit_engine::player::Player;
use netsplit_engine::player::network_links::isolate_node_input;
use netsplit_sim::{CommandCall, CommandIssuer, CommandSpec, Health, Input, NodeFrame, NodeId};
use netsplit_text::{marked, t, tr};
use yew::prelude::*;

pub fn node_details_view(player: &Player, id: NodeId, dispatch: &Callback<Msg>) -> Html {
    let frame = player.frame();
    let names = player.node_titles();
    let Some(node) = frame.nodes.get(id.index()) else {
        return missing_selection_view(t!("This run has no such node."));
    };
    let view = player.world().inspect_node(id);
    html! {
        <section class="sect" aria-label={t!("Selected node {node}", node = name(names, id))}>
            <h3>{ node_title(node, names) }</h3>
            { fields(&view.fields, names, Some(id)) }
            { skew(node) }
            <div class="row">
                { lifecycle_buttons(node, names, dispatch) }
                { for disk_actions(player, node).into_iter().map(|(label, input)| {
                    let spoken = t!("{command} ({node})", command = tr(label), node = name(names, id));
                    action_button(tr(label), spoken, Msg::Act(input), dispatch)
                }) }
                { for commands(player, node).map(|command| offer(command, id, names, dispatch)) }
            </div>
        </section>
    }
}

/// Shows the offset and drift of the node's clock, unless both are zero.
fn skew(node: &NodeFrame) -> Html {
    let (offset, drift) = node.skew;
    if node.skew == (0, 0) {
        return Html::default();
    }
    let offset = marked(netsplit_sim::format_decimal(offset, 3));
    let words = t!("offset {offset} ms, drift {drift} ppm", offset, drift);
    html! { <dl class="kv"><div><dt>{ t!("clock error") }</dt><dd>{ words }</dd></div></dl> }
}

/// Renders the buttons that kill, restart, pause, resume or isolate a node, or set its clock.
fn lifecycle_buttons(node: &NodeFrame, names: &[String], dispatch: &Callback<Msg>) -> Html {
    let id = node.id;
    let who = name(names, node.id);
    let vital = match node.health {
        Health::Crashed => {
            html! { <>{ action_button(t!("Restart"), t!("Restart {node}", node = who), Msg::Act(Input::Restart(id)), dispatch) }</> }
        }
        Health::Up | Health::Paused => {
            html! { <>{ action_button(t!("Kill"), t!("Kill {node}", node = who), Msg::Act(Input::Crash(id)), dispatch) }</> }
        }
    };
    let pace = match node.health {
        Health::Up => action_button(
            t!(verb: "Pause"),
            t!("Pause {node}", node = who),
            Msg::Act(Input::Pause(id)),
            dispatch,
        ),
        Health::Paused => action_button(
            t!("Resume"),
            t!("Resume {node}", node = who),
            Msg::Act(Input::Resume(id)),
            dispatch,
        ),
        Health::Crashed => Html::default(),
    };
    let isolation = isolate_node_input(id, names.len()).map(Msg::Act);
    html! {
        <>
            { vital }
            <span class="contents">{ pace }</span>
            { for isolation.map(|cut| action_button(t!("Isolate"), t!("Isolate {node}", node = who), cut, dispatch)) }
            { action_button(t!("Set clock…"), t!("{command} ({node})", command = t!("Set clock…"), node = who), Msg::Dialog(Some(Dialog::Skew(id))), dispatch) }
        </>
    }
}

/// Returns the commands available for this kind of node.
fn commands(player: &Player, node: &NodeFrame) -> impl Iterator<Item = &'static CommandSpec> {
    let kind = node.kind;
    player.world().commands().into_iter().filter(move |command| command.at.contains(&kind))
}

fn offer(command: &'static CommandSpec, node: NodeId, names: &[String], dispatch: &Callback<Msg>) -> Html {
    let dialog = command.issuer == CommandIssuer::Client || !command.arguments.is_empty();
    let msg = if dialog {
        Msg::Dialog(Some(Dialog::Command(command.name, Some(node))))
    } else {
        Msg::Act(Input::Command { node, command: CommandCall::new(command.name, &[]) })
    };
    let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
    let label = tr(command.label);
    let text = if dialog { t!("{label}…", label) } else { label.to_owned() };
    let label = t!("{command} ({node})", command = text, node = name(names, node));
    html! { <button key={command.name} type="button" class="btn" title={tr(command.about)} aria-label={label} {onclick}>{ text }</button> }
}
