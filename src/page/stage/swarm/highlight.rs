//! Draws a swarm node on top of its dot when the node is hovered, selected or focused.

use netsplit_draw::class::class;
use netsplit_draw::numbers::{px, translate};
use netsplit_draw::stage::geometry::{Point, Rect};
use netsplit_draw::stage::labels::{TEXT_HEIGHT, text_width};
use netsplit_draw::stage::look::{NodeLook, tone_class};
use netsplit_sim::NodeId;
use netsplit_text::tr;
use yew::prelude::*;

/// The reasons why a node is highlighted. If all are false, the node is rendered only as a keyboard target.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct HighlightReason {
    pub hovered: bool,
    pub selected: bool,
    pub focused: bool,
}

/// A swarm node that is drawn on top of the canvas.
#[derive(Clone, Debug, PartialEq)]
pub struct HighlightedNode {
    /// The node's appearance.
    pub look: NodeLook,
    /// The node's position on the stage.
    pub at: Point,
    /// The radius of the node's dot.
    pub radius: f64,
    pub why: HighlightReason,
}

impl HighlightedNode {
    /// Returns the node's name, role and health, such as `n437 · infective · up`.
    fn words(&self) -> String {
        let epoch = self.look.epoch().map(|epoch| format!(" {epoch}")).unwrap_or_default();
        let (role, health) = (self.look.glyph.role.text(), tr(self.look.health.as_str()));
        format!("{} · {role}{epoch} · {health}", self.look.name)
    }

    /// Returns the bounds of the node's label. The label goes above the node, or below it if there is no
    /// room.
    fn plate(&self, size: (f64, f64), unit: f64) -> Rect {
        let (width, height) = (text_width(&self.words(), unit) + 14.0 * unit, (TEXT_HEIGHT + 4.0) * unit);
        let away = self.radius + 8.0 + height / 2.0;
        let above = self.at.y - away - height / 2.0 > 50.0;
        let middle = self.at + Point::new(0.0, if above { -away } else { away });
        Rect::around(middle, width, height).pushed_inside(size, 4.0)
    }
}

/// The event handlers for the focusable node.
pub struct NodeListeners {
    /// Called when a key is pressed.
    pub key: Callback<KeyboardEvent>,
    /// Called with `true` when the node gains focus and `false` when it loses focus.
    pub focus: Callback<bool>,
}

/// Draws a highlighted node. If `listeners` is given, the node is also a button and the stage's tab stop.
pub fn highlighted_node_view(
    pick: &HighlightedNode,
    listeners: Option<&NodeListeners>,
    size: (f64, f64),
    unit: f64,
) -> Html {
    let look = &pick.look;
    let HighlightReason { hovered, selected, focused } = pick.why;
    let shown = hovered || selected || focused;
    let NodeId(seat) = look.node;
    let class = class!("node", tone_class(look.glyph.tone), look.health.as_str());
    let rim = pick.radius + 3.0;
    let button = html! {
        <g {class} role={listeners.map(|_| "button")} tabindex={listeners.map(|_| "0")} aria-label={listeners.map(|_| look.spoken.clone())}
            aria-hidden={listeners.is_none().then_some("true")} aria-pressed={listeners.map(|_| selected.to_string())} transform={translate(pick.at.x, pick.at.y)}
            data-node={shown.then(|| look.name.clone())} data-seat={shown.then(|| seat.to_string())}
            data-role={look.glyph.role.id()} data-status={look.health.as_str()}
            onkeydown={listeners.map(|listeners| listeners.key.clone())} onfocus={listeners.map(|listeners| listeners.focus.reform(|_: FocusEvent| true))}
            onblur={listeners.map(|listeners| listeners.focus.reform(|_: FocusEvent| false))}>
            <circle class="hit" r={px(rim.max(9.0))} />
            <circle class="focus" r={px(rim + 4.0)} />
            if hovered || focused { <circle class="noted" r={px(rim)} /> }
            if selected { <circle class="selected" r={px(rim)} /> }
        </g>
    };
    html! { <g key={if listeners.is_some() { "at".to_owned() } else { seat.to_string() }}>{ button }if shown { { label(pick, size, unit) } }</g> }
}

fn label(pick: &HighlightedNode, size: (f64, f64), unit: f64) -> Html {
    let plate = pick.plate(size, unit);
    let (x, y) = (plate.middle().x, plate.at.y + plate.height - 6.0 * unit);
    html! {
        <g class={class!("badge", tone_class(pick.look.glyph.tone))} aria-hidden="true">
            <rect x={px(plate.at.x)} y={px(plate.at.y)} width={px(plate.width)} height={px(plate.height)} rx={px(5.0 * unit)} />
            <text x={px(x)} y={px(y)} text-anchor="middle">{ pick.words() }</text>
        </g>
    }
}
