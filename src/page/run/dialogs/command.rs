//! The form for entering a command's arguments.

use netsplit_draw::numbers::capital;
use netsplit_engine::controls::requests::{chosen, command_input, natural_target, node_options};
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_sim::{ArgumentKind, CommandIssuer, NodeId, SortedMap};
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
    let values = use_state(SortedMap::<&'static str, String>::default);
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
    let field = |argument: &'static netsplit_sim::ArgumentSpec| {
        let oninput = {
            let values = values.clone();
            Callback::from(move |event: InputEvent| {
                let mut changed = (*values).clone();
                changed.insert(argument.name, event.target_unchecked_into::<HtmlInputElement>().value());
                values.set(changed);
            })
        };
        let onchoose = {
            let values = values.clone();
            Callback::from(move |event: Event| {
                let mut changed = (*values).clone();
                changed.insert(argument.name, event.target_unchecked_into::<HtmlSelectElement>().value());
                values.set(changed);
            })
        };
        let value = values.get(argument.name).cloned().unwrap_or_else(|| argument.default.to_owned());
        let label = match argument.kind {
            ArgumentKind::RelabelledText(_, label) => label,
            _ => argument.name,
        };
        match argument.kind {
            ArgumentKind::Text(longest) | ArgumentKind::RelabelledText(longest, _) => html! {
                <label key={argument.name} class="line">{ capital(tr(label)) }
                    <input class="field" name={argument.name} {value} maxlength={longest.to_string()} {oninput} autocomplete="off" />
                </label>
            },
            ArgumentKind::Node | ArgumentKind::NodeOfRole(_) => {
                let options = node_options(&player, command, argument, *target);
                let value = chosen(&options, &value).to_owned();
                let option = |name: &String| {
                    let place = player.node_names().iter().position(|known| known == name);
                    let text = place.map_or(t!("any"), |place| player.node_titles()[place].as_str());
                    html! { <option key={name.clone()} value={name.clone()} selected={*name == value}>{ text }</option> }
                };
                html! {
                    <label key={argument.name} class="line">{ capital(tr(argument.name)) }
                        <select class="field" name={argument.name} onchange={onchoose}>{ for options.iter().map(option) }</select>
                    </label>
                }
            }
        }
    };
    let submit = {
        let handle = props.player.clone();
        let dispatch = props.dispatch.clone();
        let target = target.clone();
        let values = values.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let msg = match command_input(&handle.get(), command, *target, &values) {
                Ok(input) => Msg::Act(input),
                Err(why) => Msg::ShowError(why),
            };
            dispatch.emit(msg);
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
