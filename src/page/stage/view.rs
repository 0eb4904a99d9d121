//! The stage component, which draws nodes, links, cuts and messages, and handles interaction with them.

use super::action_bar::{MessageActionBar, NodeActionBar};
use super::cuts::{HealButton, shading_view, stroke_view};
use super::layout_animation::use_animated_layout;
use super::node::{NodeCallbacks, NodeCard, NodeFacts};
use super::pointer::{
    MessageDrag, NodeDragOffsets, PointerContext, PointerHandlers, use_node_click_handler,
    use_node_key_handler, use_pointer_handlers,
};
use super::swarm::SwarmCanvasStage;
use crate::page::lazy_view::lazy_view;
use crate::page::memo::memo_view;
use netsplit_core::controls::{Msg, PlayerHandle, Selection, Tool};
use netsplit_core::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_draw::numbers::{number, px};
use netsplit_draw::stage::beside::Anchor;
use netsplit_draw::stage::card::CardDrawing;
use netsplit_draw::stage::cut::DrawnCut;
use netsplit_draw::stage::cuts::{Cuts, CutsRequest};
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::figure::card;
use netsplit_draw::stage::geometry::Rect;
use netsplit_draw::stage::hash_ring::{HashRingProps, hash_ring};
use netsplit_draw::stage::in_flight::Flight;
use netsplit_draw::stage::layout::{Layout, LayoutRequest, Viewport};
use netsplit_draw::stage::look::Highlights;
use netsplit_draw::stage::picture::staged;
use netsplit_draw::stage::route::Route;
use netsplit_draw::stage::shape::{Shapes, hatch, side_class};
use netsplit_sim::{Health, Micros, NodeId, Picture};
use netsplit_text::t;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The properties shared by the SVG and canvas stages.
#[derive(Clone, Properties, PartialEq)]
pub struct StageProps {
    pub player: PlayerHandle,
    /// The time shown, in fractional µs.
    pub time: f64,
    pub selection: Option<Selection>,
    /// The active tool, which determines the effect of a click or drag.
    pub tool: Tool,
    /// The size of the stage, in CSS pixels.
    pub size: (f64, f64),
    /// Whether to draw everything larger, for presenter mode.
    pub big: bool,
    /// Whether motion is reduced, so that messages move in steps instead of gliding.
    pub reduced: bool,
    /// The margins at the top and the bottom of the stage, in pixels. Defaults to small ones.
    #[prop_or_default]
    pub insets: Option<(f64, f64)>,
    /// The nodes that are highlighted or hidden by a lesson or by the spotlight.
    #[prop_or_default]
    pub light: Rc<Highlights>,
    /// Sends messages to the page.
    pub dispatch: Callback<Msg>,
}

impl StageProps {
    pub(super) fn viewport(&self) -> Viewport {
        Viewport { size: self.size, insets: self.insets.unwrap_or((8.0, 8.0)), big: self.big }
    }
}

/// Renders the stage. Nodes and messages are drawn as SVG shapes, or as dots on a canvas if there are too
/// many nodes.
pub fn stage_view(props: StageProps) -> Html {
    let swarm = props.player.get().frame().is_swarm();
    if swarm {
        lazy_view("swarm", props, &SWARM)
    } else {
        html! { <SvgStage ..props /> }
    }
}

static SWARM: Lazy<fn(&StageProps) -> Html> =
    lazy!(crowd: fn(&StageProps) -> Html = |props| html! { <SwarmCanvasStage ..props.clone() /> });

/// Returns the layout to draw, which follows changes smoothly and includes the nodes that have been dragged.
#[hook]
fn use_layout(picture: &Picture, props: &StageProps, offsets: &Rc<RefCell<NodeDragOffsets>>) -> Rc<Layout> {
    let wanted =
        use_memo(LayoutRequest::new(picture, props.viewport(), &props.light.hidden), LayoutRequest::arrange);
    let animated = use_animated_layout(&wanted, props.reduced);
    use_memo((animated, offsets.borrow().clone()), |(layout, offsets)| layout.moved(offsets))
}

/// The stage that draws each node as a card.
#[component]
pub fn SvgStage(props: &StageProps) -> Html {
    let svg = use_node_ref();
    let stop = use_state_eq(|| NodeId(0));
    let offsets = use_mut_ref(NodeDragOffsets::default);
    // The bounds of the selection's action bar, which messages keep their words away from.
    let bar_place = use_state_eq(|| None::<Rect>);
    let placed = use_callback(bar_place.setter(), |place: Rect, bar_place| bar_place.set(Some(place)));
    let on_press = use_node_click_handler(&props.player, props.tool, &props.dispatch);
    let player = props.player.get();
    let (frame, names) = (player.frame(), player.node_names());
    let callbacks = NodeCallbacks {
        on_key: use_node_key_handler(&svg, &on_press),
        on_focus: use_callback(stop.setter(), |node: NodeId, stop| stop.set(node)),
        on_press,
    };
    let picture = use_memo((props.player.clone(), props.light.clone()), |(_, light)| staged(&player, light));
    let layout = use_layout(&picture, props, &offsets);
    let cuts = use_memo(
        (CutsRequest::new(&player, &picture), layout.clone(), selected_cut(props.selection)),
        |(request, layout, selected)| Cuts::new(request, layout, *selected),
    );
    let flights = use_mut_ref(Vec::new);
    let context = PointerContext {
        svg: svg.clone(),
        layout: layout.clone(),
        flights: flights.clone(),
        frame: frame.clone(),
        tool: props.tool,
        player: props.player.clone(),
        dispatch: props.dispatch.clone(),
    };
    let hands = use_pointer_handlers(context, offsets);
    let attention = Attention {
        node: if let Some(Selection::Node(node)) = props.selection { Some(node) } else { None },
        message: selected_message(props.selection),
        hovered: hands.hovered,
        bar: bar_place.filter(|_| props.selection.is_some()).map(|bar| bar.scaled(1.0 / layout.scale)),
        steps: props.reduced,
    };
    let drawing = Stage {
        player: &player,
        picture: &picture,
        layout: &layout,
        cuts: &cuts,
        light: &props.light,
        attention,
    }
    .draw();
    let bar = if hands.busy { Html::default() } else { bar(props, &drawing, &layout, placed) };
    *flights.borrow_mut() = drawing.flights;
    let close_up = drawing
        .close_up
        .zip(attention.node)
        .map(|(drawn, node)| card(&drawn, frame.nodes[node.index()].health));
    let (division, (width, height)) = (hands.division.as_ref(), props.size);
    // Each optional element gets its own group so that its siblings aren't recreated. A touch drag is lost if
    // the element it started on is replaced.
    html! {
        <div class={class!("stage-view", tool_css_class(props.tool), props.big.then_some("big"))}>
            <svg ref={svg} class="drawing" role="group" aria-label={t!("Stage")} width={px(width)} height={px(height)}
                onpointerdown={&hands.down} onpointermove={&hands.moved} onpointerup={&hands.up}
                onpointercancel={&hands.cancel} onpointerleave={&hands.leave} onclick={&hands.click}>
                <g class="picture" transform={format!("scale({})", number(layout.scale, 3))}>
                    { hatch() }
                    { shading_view(division, layout.bounds()) }
                    { memo_view(drawing.backdrop, Shapes::view) }
                    { memo_view(HashRingProps::of(&frame, names, &layout), hash_ring) }
                    { memo_view(cuts.clone(), |cuts| cuts.shapes.view()) }
                    { memo_view(drawing.links, Shapes::view) }
                    <g class="motes">{ drawing.dots.view() }</g>
                    { cards_view(drawing.cards, props, division, *stop, &callbacks) }
                    <g class="timeouts">{ drawing.timeouts.view() }</g>
                    <g class="close-up" aria-hidden="true">{ for close_up }</g>
                    <g class="motes">{ drawing.messages.view() }</g>
                    <g class="sending">{ gesture_shapes(&hands, &layout).view() }</g>
                    { heal_buttons_view(&cuts, names, &props.dispatch) }
                    { stroke_view(division, player.node_titles(), layout.bounds()) }
                </g>
            </svg>
            { bar }
        </div>
    }
}

/// Draws the cards. `stop` is the node that was focused last.
fn cards_view(
    cards: Vec<Option<CardDrawing>>,
    props: &StageProps,
    division: Option<&DrawnCut>,
    stop: NodeId,
    callbacks: &NodeCallbacks,
) -> Html {
    let (player, light) = (props.player.get(), &props.light);
    let frame = player.frame();
    let is_shown = |node: &usize| *node < frame.nodes.len() && cards[*node].is_some();
    let stop = [stop.index()].into_iter().chain(0..cards.len()).find(is_shown);
    let view = |(nth, drawn): (usize, Option<CardDrawing>)| {
        let Some(node) = frame.nodes.get(nth) else {
            return Some(html! { <g key={nth}>{ memo_view(drawn?, |drawn| card(drawn, Health::Up)) }</g> });
        };
        let emphasis = match division {
            Some(division) => side_class(usize::from(!division.sides[0].contains(node.id))),
            None if light.dims(node.id) => "dimmed",
            None if light.pointed.contains(&node.id) => "pointed",
            None => "",
        };
        Some(html! {
            <NodeCard key={nth} card={drawn?} facts={NodeFacts::of(node, &player.node_names()[nth])} stop={stop == Some(nth)}
                selected={props.selection == Some(Selection::Node(node.id))} {emphasis} callbacks={callbacks.clone()} />
        })
    };
    html! { <g class="nodes">{ for cards.into_iter().enumerate().filter_map(view) }</g> }
}

fn heal_buttons_view(cuts: &Cuts, names: &[String], dispatch: &Callback<Msg>) -> Html {
    let shown = cuts.lines.iter().zip(&cuts.buttons).filter(|(line, _)| !line.lines.is_empty());
    let buttons = shown.map(|(line, rect)| HealButton::new(&line.cut, *rect, !line.single, names, dispatch));
    html! { <g class="pills">{ for buttons.map(|button| memo_view(button, HealButton::view)) }</g> }
}

/// Draws the link that a click would cut, and the line of a message that is being dragged.
fn gesture_shapes(hands: &PointerHandlers, layout: &Layout) -> Shapes {
    let mut out = Shapes::default();
    if let Some(route) = hands.aimed.and_then(|(a, b)| Route::between(layout, a.into(), b.into())) {
        out.path(route.path(), ("aimed", ""));
    }
    if let Some(MessageDrag { from, at, to }) = hands.sending {
        let (from, target) = (layout.spots[from].body, to.map(|to| layout.spots[to].body));
        let end = target
            .map_or(at, |target| target.exit(target.middle(), (from.middle() - target.middle()).unit()));
        out.line(from.exit(from.middle(), (end - from.middle()).unit()), end, ("", ""));
        out.circle(end, 6.5, ("", ""));
        target.iter().for_each(|target| out.rect(target.inflated(4.0), 11.0, ("", "")));
    }
    out
}

pub(super) fn selected_message(selection: Option<Selection>) -> Option<u64> {
    if let Some(Selection::Message(number)) = selection { Some(number) } else { None }
}

pub(super) fn selected_cut(selection: Option<Selection>) -> Option<netsplit_sim::CutId> {
    if let Some(Selection::Cut(id)) = selection { Some(id) } else { None }
}

pub(super) fn tool_css_class(tool: Tool) -> &'static str {
    match tool {
        Tool::Select => "tool-select",
        Tool::Kill => "tool-kill",
        Tool::Cut => "tool-cut",
        Tool::Links => "tool-links",
    }
}

/// Renders the action bar beside the selection. The bar is HTML, so its anchor is in CSS pixels.
fn bar(props: &StageProps, drawing: &Drawing, layout: &Layout, placed: Callback<Rect>) -> Html {
    let anchor = |around: Rect| {
        let walls = drawing.solids.iter().map(|solid| solid.scaled(layout.scale)).collect();
        Anchor {
            around: around.scaled(layout.scale),
            room: layout.bounds().scaled(layout.scale),
            walls: Rc::new(walls),
        }
    };
    match props.selection {
        Some(Selection::Node(node)) => {
            let Some(spot) = layout.spot(node) else { return Html::default() };
            let anchor = anchor(drawing.close_up.as_ref().map_or(spot.room, |card| card.body));
            html! { <NodeActionBar player={props.player.clone()} {node} {anchor} {placed} dispatch={props.dispatch.clone()} /> }
        }
        Some(Selection::Message(number)) => {
            let Some((flight, bounds)) = drawing.flights.iter().find(|(flight, _)| flight.number == number)
            else {
                return Html::default();
            };
            message_action_bar_view(flight, anchor(*bounds), props)
        }
        _ => Html::default(),
    }
}

pub(super) fn message_action_bar_view(flight: &Flight, anchor: Anchor, props: &StageProps) -> Html {
    let delay: Micros = props.player.get().world().network_config().delay_max.max(1_000);
    let label = AttrValue::from(flight.label.to_string());
    let flying = !flight.message_dot.gone && !flight.is_lost();
    html! {
        <MessageActionBar name={flight.name} {label} {flying} held={flight.held} {delay} {anchor} dispatch={props.dispatch.clone()} />
    }
}
