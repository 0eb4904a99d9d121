//! The stage component, which draws nodes, links, cuts and messages, and handles interaction with them.

use super::layout_animation::use_animated_layout;
use super::node::{NodeCallbacks, NodeCard, NodeFacts};
use super::parts::{Partitions, Parts, use_parts};
use super::pointer::{
    NodeDragOffsets, PointerContext, use_node_click_handler, use_node_key_handler, use_pointer_handlers,
};
use super::props::StageProps;
use super::sites::{SITES, Sites};
use super::swarm::SwarmCanvasStage;
use super::tooltip::Scene;
use crate::page::run::keys::refocus_after_click;
use crate::page::widgets::lazy_view::lazy_view;
use crate::page::widgets::markup::{element_view, shapes_view};
use crate::page::widgets::memo::memo_view;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_draw::numbers::px;
use netsplit_draw::stage::arrange::LayoutRequest;
use netsplit_draw::stage::card::CardDrawing;
use netsplit_draw::stage::content::picture::{staged, with_clocks};
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::cuts::hand_drawn::DrawnCut;
use netsplit_draw::stage::drawing::{Attention, Stage};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::messages::tokens::LabelHistory;
use netsplit_draw::stage::primitives::shape::side_class;
use netsplit_draw::stage::static_figure::card;
use netsplit_engine::controls::{Selection, Tool};
use netsplit_sim::{Health, NodeId, Picture};
use netsplit_text::t;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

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

/// Stands in for the stage until its size is known. Nothing fits into a size of zero, so the layout engine
/// would try every arrangement for a picture that nobody sees.
pub fn unmeasured_stage_view() -> Html {
    html! { <div class="stage-view" aria-busy="true"></div> }
}

static SWARM: Lazy<fn(&StageProps) -> Html> =
    lazy!(crowd: fn(&StageProps) -> Html = |props| html! { <SwarmCanvasStage ..props.clone() /> });

/// Returns the picture to draw, which has room for sites once the code for those has loaded.
#[hook]
fn use_picture(props: &StageProps, sites: Option<Sites>) -> Rc<Picture> {
    let wanted = (props.player.clone(), props.light.clone(), sites.is_some());
    let picture = use_memo(wanted, |(player, light, _)| {
        let player = player.get();
        let moment = player.moment();
        let picture = with_clocks(staged(&moment), &moment, light);
        if let Some(sites) = sites { (sites.arrange)(picture, &moment) } else { picture }
    });
    Rc::clone(&*picture)
}

/// Returns the height that the stage first had at this width, so that a notice or a row of buttons rearranges nothing.
#[hook]
fn use_steady_height(size: (f64, f64)) -> f64 {
    /// A stage that shrinks or grows by more than this factor is arranged anew.
    const CHANGE_MAX: f64 = 1.6;
    let first = use_mut_ref(|| size);
    let mut first = first.borrow_mut();
    if first.0 != size.0 || first.1.max(size.1) > CHANGE_MAX * first.1.min(size.1) {
        *first = size;
    }
    first.1
}

/// Returns the layout to draw, which follows changes smoothly and includes the nodes that have been dragged.
#[hook]
fn use_layout(picture: &Picture, props: &StageProps, offsets: &Rc<RefCell<NodeDragOffsets>>) -> Rc<Layout> {
    let request = LayoutRequest::of(&props.player.get().moment(), picture, props.viewport(), &props.light);
    let request = if props.is_presenting { request.for_presenter() } else { request };
    let height = use_steady_height(props.size);
    let is_example_on_phone = props.light.canvas.is_some() && props.light.canvas_at(props.size.0).is_none();
    // The editor's forms and the keyboard can leave too little room for a scaled picture.
    let request =
        if is_example_on_phone && !props.light.is_edited { request.as_at_height(height) } else { request };
    let wanted = use_memo(request, LayoutRequest::arrange_or_shrink);
    // A new canvas says where every card is, including one that has just been dropped.
    let canvas = use_mut_ref(|| None);
    let is_canvas_new = canvas.replace(props.light.canvas.clone()) != props.light.canvas;
    if is_canvas_new {
        offsets.take();
    }
    let animated = use_animated_layout(&wanted, props.reduced || is_canvas_new);
    use_memo((animated, offsets.borrow().clone()), |(layout, offsets)| layout.moved(offsets))
}

/// Lays out the cuts, once the code for that has loaded.
#[hook]
fn use_cuts(props: &StageProps, picture: &Picture, layout: &Layout, code: Option<Partitions>) -> Rc<Cuts> {
    let request =
        code.map(|it| (it.request)(&props.player.get().moment(), picture, layout, &props.light.hidden));
    use_memo((request, selected_cut(props.selection)), |(request, selected)| match (code, request) {
        (Some(code), Some(request)) => (code.cuts)(request, *selected),
        _ => Cuts::default(),
    })
}

/// Returns the node that was focused last, and the callbacks of all nodes.
#[hook]
fn use_node_callbacks(props: &StageProps, svg: &NodeRef) -> (NodeId, NodeCallbacks) {
    let stop = use_state_eq(|| NodeId(0));
    let on_press = use_node_click_handler(&props.player, props.tool, &props.dispatch);
    let on_focus = use_callback(stop.setter(), |node: NodeId, stop| stop.set(node));
    (*stop, NodeCallbacks { key: use_node_key_handler(svg, &on_press), focus: on_focus, press: on_press })
}

/// The stage that draws each node as a card.
#[component]
pub fn SvgStage(props: &StageProps) -> Html {
    let svg = use_node_ref();
    let offsets = use_mut_ref(NodeDragOffsets::default);
    let flights = use_mut_ref(Vec::new);
    let labels = use_mut_ref(LabelHistory::default);
    let (stop, callbacks) = use_node_callbacks(props, &svg);
    let player = &*props.player.get();
    let light = &*props.light;
    let (width, height) = props.size;
    let frame = player.frame();
    let names = player.node_titles();
    let has_sites = !player.world().sites().is_empty();
    let sites = SITES.get().filter(|_| has_sites);
    let moment = &player.moment();
    let picture = use_picture(props, sites);
    let Parts { input, partitions, painters, is_loading, failure } = use_parts(moment, &picture, sites);
    let layout = use_layout(&picture, props, &offsets);
    let cuts = use_cuts(props, &picture, &layout, partitions);
    let reactions = input.map(|it| it.reactions);
    let hands = use_pointer_handlers(
        PointerContext::new(props, &svg, &layout, &picture, &flights, reactions),
        offsets,
    );
    let attention = Attention {
        node: if let Some(Selection::Node(node)) = props.selection { Some(node) } else { None },
        message: selected_message(props.selection),
        hovered: hands.hovered,
        steps: props.reduced,
    };
    let stage = Stage { moment, picture: &picture, layout: &layout, cuts: &cuts, light, attention };
    let drawing = stage.draw_with(painters, labels.take());
    let tooltip = input.map(|input| {
        (input.tooltip)(Scene {
            stage: props.clone(),
            svg: svg.clone(),
            picture: picture.clone(),
            layout: layout.clone(),
            cuts: cuts.clone(),
            attention,
            painters,
            grid: None,
        })
    });
    *flights.borrow_mut() = drawing.flights;
    *labels.borrow_mut() = drawing.labels;
    let enlarged = drawing.close_up.as_ref().and(attention.node);
    let close_up = drawing.close_up.zip(attention.node);
    let division = hands.division.as_ref();
    // Yew pairs unkeyed siblings from the last one backwards, so their number must never change. Otherwise it
    // replaces the SVG, which loses its listeners and the drag in progress.
    html! {
        <div class={class!("stage-view", tool_css_class(props.tool), props.big.then_some("big"))} aria-busy={is_loading.then_some("true")}>
            <svg ref={svg} class="drawing" data-stage="" role="group" aria-label={t!("Stage")} width={px(width)} height={px(height)} viewBox={format!("0 0 {} {}", px(width), px(height))}
                onpointerdown={&hands.down} onpointermove={&hands.moved} onpointerup={&hands.up}
                onpointercancel={&hands.cancel} onpointerleave={&hands.leave} onclick={&hands.click}>
                <g class="picture" transform={layout.transform()}>
                    <g class="sides">{ memo_view(cuts.clone(), |cuts| shapes_view(&cuts.shapes)) }</g>
                    <g>{ for input.map(|it| (it.shading)(division, layout.bounds())) }</g>
                    { memo_view(drawing.backdrop, shapes_view) }
                    { memo_view(drawing.links, shapes_view) }
                    <g class="motes">{ shapes_view(&drawing.dots) }</g>
                    { sites.map_or_default(|it| (it.buttons)(props, &drawing.sites)) }
                    { cards_view(drawing.cards, enlarged, props, division, stop, &callbacks) }
                    { memo_view(cuts.clone(), |cuts| shapes_view(&cuts.marks)) }
                    <g class="timeouts">{ shapes_view(&drawing.timeouts) }</g>
                    <g class="close-up" aria-hidden="true">{ for close_up.map(|(drawn, node)| element_view(card(&drawn, frame.nodes[node.index()].health))) }</g>
                    <g class="motes">{ shapes_view(&drawing.messages) }</g>
                    <g class="sending">{ for input.map(|it| shapes_view(&(it.gesture)(&hands, &layout, &picture))) }</g>
                    <g>{ for partitions.map(|it| (it.heal_buttons)(&cuts, names, &props.dispatch)) }</g>
                    <g>{ for input.map(|it| (it.stroke)(division, names, layout.bounds(), &layout.spots)) }</g>
                </g>
            </svg>
            { tooltip.unwrap_or_default() }
            { failure.unwrap_or_default() }
        </div>
    }
}

/// Draws the cards. `enlarged` is the node that has a close-up, and `stop` is the node that was focused last.
fn cards_view(
    cards: Vec<Option<CardDrawing>>,
    enlarged: Option<NodeId>,
    props: &StageProps,
    division: Option<&DrawnCut>,
    stop: NodeId,
    callbacks: &NodeCallbacks,
) -> Html {
    let player = props.player.get();
    let light = &props.light;
    let frame = player.frame();
    let is_shown = |node: &usize| *node < frame.nodes.len() && cards[*node].is_some();
    let stop = [stop.index()].into_iter().chain(0..cards.len()).find(is_shown);
    let view = |(nth, drawn): (usize, Option<CardDrawing>)| {
        let Some(node) = frame.nodes.get(nth) else {
            return Some(
                html! { <g key={nth}>{ memo_view(drawn?, |drawn| element_view(card(drawn, Health::Up))) }</g> },
            );
        };
        let emphasis = match division {
            Some(division) => side_class(usize::from(!division.sides[0].contains(node.id))),
            None if enlarged == Some(node.id) => "enlarged",
            None if light.dims(node.id) => "dimmed",
            None if light.pointed.contains(&node.id) || light.requester == Some(node.id) => "pointed",
            None => "",
        };
        Some(html! {
            <NodeCard key={nth} card={drawn?} facts={NodeFacts::of(node, &player)} stop={stop == Some(nth)}
                selected={props.selection == Some(Selection::Node(node.id))} {emphasis} callbacks={callbacks.clone()} />
        })
    };
    html! { <g class="nodes" onclick={refocus_after_click()}>{ for cards.into_iter().enumerate().filter_map(view) }</g> }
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
