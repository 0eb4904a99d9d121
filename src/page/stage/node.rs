//! A node on the stage, re-rendered only when it changes.

use super::rate_limited_text::use_rate_limited_text;
use netsplit_draw::class::class;
use netsplit_draw::numbers::translate;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::look::{Caption, Emphasis, NodeLook, tone_class};
use netsplit_draw::stage::seat::{beside, disc};
use netsplit_sim::NodeId;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct NodeProps {
    /// The node's appearance.
    pub look: NodeLook,
    /// The positions of all nodes on the stage.
    pub layout: Rc<Layout>,
    pub selected: bool,
    /// Whether this node is the stage's tab stop.
    pub stop: bool,
    /// While a cut is being drawn, the side of the cut that the node is on.
    pub side: Option<u8>,
    /// The caption shown above or below the node.
    pub caption: Option<Caption>,
    /// Called when the node is clicked.
    pub on_press: Callback<NodeId>,
    /// Called when a key is pressed while the node has focus.
    pub on_key: Callback<(NodeId, KeyboardEvent)>,
    /// Called when the node gains focus.
    pub on_focus: Callback<NodeId>,
}

/// Draws a node as a clickable disc, with its cells and caption beside it.
#[component]
pub fn NodeShape(props: &NodeProps) -> Html {
    let focused = use_state(|| false);
    let look = &props.look;
    let spoken = use_rate_limited_text(look.spoken.clone(), *focused);
    let Some(spot) = props.layout.spots.get(look.node.index()).copied() else { return Html::default() };
    if look.lit == Emphasis::Hidden {
        return Html::default();
    }
    let node = look.node;
    let on_click = {
        let on_press = props.on_press.clone();
        Callback::from(move |_: MouseEvent| on_press.emit(node))
    };
    let on_key = {
        let on_key = props.on_key.clone();
        Callback::from(move |event: KeyboardEvent| on_key.emit((node, event)))
    };
    let on_focus = {
        let (focused, on_focus) = (focused.clone(), props.on_focus.clone());
        Callback::from(move |_: FocusEvent| {
            focused.set(true);
            on_focus.emit(node);
        })
    };
    let on_blur = Callback::from(move |_: FocusEvent| focused.set(false));
    let side = props.side.map(|side| format!("side-{side}"));
    let pointed = (look.lit == Emphasis::Pointed).then_some("pointed");
    let seat = class!("seat", (look.lit == Emphasis::Dimmed).then_some("dimmed"));
    let class = class!("node", tone_class(look.glyph.tone), look.health.as_str(), side, pointed);
    html! {
        <g class={seat}>
            <g {class} role="button" tabindex={if props.stop { "0" } else { "-1" }} aria-label={spoken}
                aria-pressed={props.selected.to_string()} transform={translate(spot.at.x, spot.at.y)}
                data-node={look.name.clone()} data-seat={node.0.to_string()} data-role={look.glyph.role.id()}
                data-epoch={look.glyph.epoch.map(|epoch| epoch.number.to_string())} data-status={look.health.as_str()}
                data-byzantine={look.lie.map_or("false", |lie| lie.id)}
                onclick={on_click} onkeydown={on_key} onfocus={on_focus} onblur={on_blur}>
                { disc(look, &spot, props.selected, props.layout.unit) }
            </g>
            { beside(look, &spot, &props.layout, props.selected, props.caption.as_ref()) }
        </g>
    }
}
