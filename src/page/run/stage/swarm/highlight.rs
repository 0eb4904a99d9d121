//! Draws a swarm node on top of its dot when the node is hovered, selected or focused.

use crate::page::widgets::markup::shapes_view;
use netsplit_draw::class::class;
use netsplit_draw::numbers::{px, translate};
use netsplit_draw::stage::content::look::spoken;
use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_draw::stage::primitives::shape::{Align, Shapes, tone_class};
use netsplit_draw::stage::primitives::text::Font;
use netsplit_sim::{NodeFrame, NodeId};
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
pub struct HighlightedNode<'a> {
    pub node: &'a NodeFrame,
    pub name: &'a str,
    pub title: &'a str,
    pub at: Point,
    /// The radius of the node's dot.
    pub radius: f64,
    pub why: HighlightReason,
}

impl HighlightedNode<'_> {
    /// Returns the node's name, role and health, such as `n437 · infective · up`.
    fn words(&self) -> String {
        let epoch = self.node.glyph.epoch.map_or_default(|epoch| format!(" {}{}", epoch.mark, epoch.number));
        let role = self.node.glyph.role.text();
        let health = tr(self.node.health.as_str());
        format!("{} · {role}{epoch} · {health}", self.title)
    }

    /// Returns the bounds of the node's label. The label goes above the node, or below it if there is no
    /// room.
    fn plate(&self, size: (f64, f64)) -> Rect {
        let width = Font::Bold.width(&self.words()) + 16.0;
        let height = 22.0;
        let away = self.radius + 8.0 + height / 2.0;
        let above = self.at.y - away - height / 2.0 > 4.0;
        let middle = self.at + Point::new(0.0, if above { -away } else { away });
        Rect::around(middle, width, height).pushed_inside(size, 4.0)
    }
}

/// The event handlers for the focusable node.
pub struct NodeListeners {
    pub key: Callback<KeyboardEvent>,
    /// Called with `true` when the node gains focus and `false` when it loses focus.
    pub focus: Callback<bool>,
}

/// Draws a highlighted node. If `listeners` is given, the node is also a button and the stage's tab stop.
pub fn highlighted_node_view(
    pick: &HighlightedNode,
    listeners: Option<&NodeListeners>,
    size: (f64, f64),
) -> Html {
    let look = pick.node;
    let HighlightReason { hovered, selected, focused } = pick.why;
    let shown = hovered || selected || focused;
    let NodeId(index) = look.id;
    let class = class!("node", tone_class(look.glyph.tone), look.health.as_str());
    let rim = pick.radius + 3.0;
    let button = html! {
        <g {class} role={listeners.map(|_| "button")} tabindex={listeners.map(|_| "0")} aria-label={listeners.map(|_| spoken(look, pick.title))}
            aria-hidden={listeners.is_none().then_some("true")} aria-pressed={listeners.map(|_| selected.to_string())} transform={translate(pick.at.x, pick.at.y)}
            data-node={shown.then(|| pick.name.to_owned())} data-seat={shown.then(|| index.to_string())}
            data-role={look.glyph.role.id()} data-status={look.health.as_str()}
            onkeydown={listeners.map(|listeners| listeners.key.clone())} onfocus={listeners.map(|listeners| listeners.focus.reform(|_: FocusEvent| true))}
            onblur={listeners.map(|listeners| listeners.focus.reform(|_: FocusEvent| false))}>
            <circle class="hit" r={px(rim.max(9.0))} />
            <circle class="focus" r={px(rim + 4.0)} />
            if hovered || focused { <circle class="noted" r={px(rim)} /> }
            if selected { <circle class="selected" r={px(rim)} /> }
        </g>
    };
    html! { <g key={if listeners.is_some() { "at".to_owned() } else { index.to_string() }}>{ button }if shown { { label(pick, size) } }</g> }
}

fn label(pick: &HighlightedNode, size: (f64, f64)) -> Html {
    let plate = pick.plate(size);
    let mut shapes = Shapes::default();
    shapes.rect(plate, 6.0, ("outlined", tone_class(pick.node.glyph.tone)));
    shapes.text(&pick.words(), plate.middle(), Align::Middle, Font::Bold, ("", ""));
    html! { <g class="contents" aria-hidden="true">{ shapes_view(&shapes) }</g> }
}
