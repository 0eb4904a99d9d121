//! The form for entering a command's arguments.

use netsplit_draw::numbers::capital;
use netsplit_engine::controls::requests::{
    chosen, command_input, fresh_arguments, natural_target, node_options,
};
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_engine::player::Player;
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandSpec, NodeId, SortedMap};
use netsplit_text::{t, tr};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub player: PlayerHandle,
    pub name: &'static str,
    /// The node that was selected when the dialog opened, if any.
    pub node: Option<NodeId>,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn CommandForm(props: &Props) -> Html {
    let player = props.player.get();
    let command = player.world().commands().into_iter().find(|command| command.name == props.name);
    let frame = player.frame();
    let target =
        use_state(|| props.node.or_else(|| command.and_then(|command| natural_target(&frame, command))));
    let values = use_state(|| command.map_or_default(|command| fresh_arguments(&player, command, *target)));
    let Some(command) = command else { return Html::default() };

    let choose = {
        let target = target.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
            target.set(select.and_then(|select| select.value().parse().ok().map(NodeId)));
        })
    };
    let option = |node: &netsplit_sim::NodeFrame| {
        let name = &player.node_titles()[node.id.index()];
        html! { <option key={node.id.0} value={node.id.0.to_string()} selected={*target == Some(node.id)}>{ format!("{name}, {}", node.glyph.role.text()) }</option> }
    };
    let field = |argument| argument_view(&player, command, argument, *target, &values);
    let submit = {
        let handle = props.player.clone();
        let dispatch = props.dispatch.clone();
        let target = target.clone();
        let values = values.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let input = command_input(&handle.get(), command, *target, &values);
            dispatch.emit(input.map_or_else(Msg::ShowError, Msg::Act));
        })
    };
    html! {
        <form class="command-form" onsubmit={submit}>
            <p class="hint">{ tr(command.about) }</p>
            <label class="line">{ if command.issuer == CommandIssuer::Client { t!("To") } else { t!("Node") } }
                <select class="field" onchange={choose}>
                    { for frame.nodes.iter().filter(|node| command.at.contains(&node.kind)).map(option) }
                </select>
            </label>
            { for command.arguments.iter().map(field) }
            <p class="buttons"><button class="btn primary" type="submit">{ tr(command.label) }</button></p>
        </form>
    }
}

fn argument_view(
    player: &Player,
    command: &CommandSpec,
    argument: &'static ArgumentSpec,
    target: Option<NodeId>,
    values: &UseStateHandle<SortedMap<&'static str, String>>,
) -> Html {
    let value = values.get(argument.name).cloned().unwrap_or_else(|| match argument.kind {
        ArgumentKind::Nodes => player.names().list_with_titles(argument.default),
        _ => argument.default.to_owned(),
    });
    let values = values.clone();
    let set = Callback::from(move |value: String| {
        let mut changed = (*values).clone();
        changed.insert(argument.name, value);
        values.set(changed);
    });
    let oninput = set.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let control = match argument.kind {
        ArgumentKind::Text(longest) | ArgumentKind::Item(longest) => {
            html! { <input class="field" name={argument.name} {value} maxlength={longest.to_string()} {oninput} autocomplete="off" /> }
        }
        ArgumentKind::Nodes => {
            html! { <input class="field" name={argument.name} {value} {oninput} autocomplete="off" /> }
        }
        ArgumentKind::Node | ArgumentKind::NodeOfRole(_) => {
            let onchange =
                set.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
            let options = node_options(player, command, argument, target);
            let value = chosen(&options, &value);
            let option = |name: &String| {
                let index = player.node_names().iter().position(|other| other == name);
                let text = index.map_or(t!("any"), |index| player.node_titles()[index].as_str());
                html! { <option key={name.clone()} value={name.clone()} selected={name == value}>{ text }</option> }
            };
            // On a keyboard, this form stands in for dragging, so the receiver is all that is left to choose.
            let autofocus = player.world().command_gestures().drag == Some(command.name);
            html! { <select class="field" name={argument.name} {autofocus} {onchange}>{ for options.iter().map(option) }</select> }
        }
    };
    html! { <label key={argument.name} class="line">{ capital(tr(argument.label)) }{ control }</label> }
}
