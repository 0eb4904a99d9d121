//! The swarm stage component: two canvases, with an SVG overlay for hovered, selected and focused nodes.

use super::highlight::{HighlightReason, HighlightedNode, NodeListeners, highlighted_node_view};
use super::paint::{NodeCanvasPainter, PaintContext, paint_messages};
use super::palette::Palette;
use super::pointer::{PointerHandlers, SwarmPointerContext, on_node_key_down, use_pointer_handlers};
use crate::page::run::stage::action_bar::{NodeActionBar, message_action_bar_view};
use crate::page::run::stage::cuts::{heal_buttons_view, shading_view, stroke_view};
use crate::page::run::stage::props::StageProps;
use crate::page::run::stage::sites::{site_action_bar_view, site_buttons_view};
use crate::page::run::stage::tooltip::{Scene, tooltip_view};
use crate::page::run::stage::view::{selected_cut, selected_message, tool_css_class};
use crate::page::widgets::markup::shapes_view;
use crate::page::widgets::memo::memo_view;
use crate::platform::{self, AttributeObserver};
use netsplit_draw::class::class;
use netsplit_draw::numbers::px;
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::drawing::{Attention, Painters};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::layout::action_bar::Anchor;
use netsplit_draw::stage::messages::in_flight::{Emphasis, Flight};
use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;
use netsplit_draw::stage::sites::{SiteDrawing, SiteHeading};
use netsplit_draw::stage::swarm::cuts::{cuts, request, sides};
use netsplit_draw::stage::swarm::grid::{Grid, with_legend};
use netsplit_draw::stage::swarm::marks::{SwarmMessages, SwarmNodeLook, census, swarm_messages};
use netsplit_engine::controls::{Msg, PlayerHandle, Selection};
use netsplit_engine::moment::NodeNames;
use netsplit_sim::Frame;
use netsplit_text::t;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// Returns the places of the nodes, the cuts between them with the sites' colours, and the legend's entries.
#[hook]
fn use_islands(props: &StageProps) -> (Rc<Grid>, Rc<Cuts>, Vec<SiteHeading>) {
    let player = props.player.get();
    let moment = player.moment();
    let count = moment.frame.nodes.len();
    let sides = use_memo((moment.frame.cuts.clone(), count), |_| sides(&moment));
    let insets = with_legend(props.viewport().insets, !moment.world.given_sites().is_empty());
    let grid = use_memo((sides.clone(), count, props.size, insets), |(sides, count, size, insets)| {
        Grid::new(*count, *size, *insets).divided(sides)
    });
    let sites = SiteDrawing::of_swarm(&moment, &|node| grid.room(node), props.size);
    let wanted =
        (request(&moment, &sides), props.viewport(), selected_cut(props.selection), sites.beneath_cards);
    let cuts = use_memo(wanted, |(request, viewport, selected, sites)| {
        let mut cuts = cuts(request, &grid, viewport.size, *selected);
        cuts.shapes.0.extend_from_slice(&sites.0);
        cuts
    });
    (grid, cuts, sites.headings)
}

/// Draws a swarm's nodes and messages on canvases.
#[component]
pub fn SwarmCanvasStage(props: &StageProps) -> Html {
    let svg = use_node_ref();
    let below = use_node_ref();
    let above = use_node_ref();
    let painter = use_mut_ref(NodeCanvasPainter::default);
    let cursor = use_state_eq(|| 0_usize);
    let focused = use_state_eq(|| false);
    let ink = use_ink(&svg);
    let frame = props.player.get().frame();
    let (grid, cuts, sites) = use_islands(props);
    let stage = Rect::new(0.0, 0.0, props.size.0, props.size.1);
    let faces =
        use_memo(props.player.clone(), |_| frame.nodes.iter().map(SwarmNodeLook::of).collect::<Vec<_>>());
    let words = use_memo(props.player.clone(), |_| census(&frame));
    let wanted = selected_message(props.selection);
    let air = swarm_messages(&props.player.get().moment(), &grid, wanted, props.reduced);
    let on_press =
        crate::page::run::stage::pointer::use_node_click_handler(&props.player, props.tool, &props.dispatch);
    let hands = use_pointer_handlers(SwarmPointerContext {
        svg: svg.clone(),
        grid: grid.clone(),
        size: props.size,
        tool: props.tool,
        on_press,
        dispatch: props.dispatch.clone(),
    });
    let selected = if let Some(Selection::Node(node)) = props.selection { Some(node.index()) } else { None };
    use_effect_with(selected, {
        let set = cursor.setter();
        move |selected| selected.iter().for_each(|node| set.set(*node))
    });
    let anchor = |around| Anchor { around, room: stage, walls: Rc::default() };
    let bar = site_action_bar_view(props, &sites, &anchor, &Callback::noop())
        .unwrap_or_else(|| bar(props, &frame, &grid, stage, &air, hands.division.is_some()));
    let ground = ink.map(|ink| PaintContext {
        grid: grid.clone(),
        size: props.size,
        density: platform::density(),
        ink,
    });
    {
        let below = below.clone();
        let above = above.clone();
        use_effect(move || {
            let Some(ground) = ground else { return };
            if let Some(canvas) = below.cast::<HtmlCanvasElement>() {
                painter.borrow_mut().paint_changed_nodes(&canvas, &ground, faces);
            }
            if let Some(canvas) = above.cast::<HtmlCanvasElement>() {
                paint_messages(&canvas, &ground, &air);
            }
        });
    }
    let listeners = listeners(&grid, *cursor, &cursor, &focused, &props.dispatch);
    let here = PointedNodes { cursor: *cursor, focused: *focused, hovered: hands.hovered, selected };
    let (width, height) = props.size;
    let PointerHandlers { down, moved, up, leave, click, division, .. } = hands;
    let tooltip = tooltip(props, &svg, &grid, &cuts);
    let player = props.player.get();
    html! {
        <div class={class!("stage-view swarm", tool_css_class(props.tool), props.big.then_some("big"))}>
            <div class="swarm-islands">{ memo_view(cuts.shapes.clone(), islands_view) }</div>
            <canvas ref={below} role="img" aria-label={(*words).clone()}></canvas>
            <canvas ref={above} aria-hidden="true" data-flights={player.trace().messages.len().to_string()}></canvas>
            <svg ref={svg} class="drawing" role="group" aria-label={t!("Stage")} width={px(width)} height={px(height)}
                viewBox={format!("0 0 {} {}", px(width), px(height))} onpointerdown={down} onpointermove={moved}
                onpointerup={up.clone()} onpointercancel={up} onpointerleave={leave} onclick={click}>
                { shading_view(division.as_deref(), stage) }
                <g class="nodes">{ for here.picks(&frame, player.names(), &grid, props.size, &listeners) }</g>
                { site_buttons_view(props, &sites) }
                { heal_buttons_view(&cuts, player.node_titles(), &props.dispatch) }
                { stroke_view(division.as_deref(), player.node_titles(), stage, &[]) }
            </svg>
            { tooltip }
            { bar }
        </div>
    }
}

/// Returns the palette that applies to the stage's element, or `None` before the element is mounted. In an
/// embed, the palette can differ from that of the page's root.
#[hook]
fn use_ink(place: &NodeRef) -> Option<Rc<Palette>> {
    let ink = use_state_eq(|| None::<Rc<Palette>>);
    let set = ink.setter();
    use_effect_with(place.clone(), move |place| {
        let observer = place.cast::<Element>().and_then(|place| {
            let themed = place.closest("[data-theme]").ok()?;
            let read = move || set.set(Some(Rc::new(Palette::from_computed_style(&place))));
            read();
            AttributeObserver::new(&themed?, "data-theme", read)
        });
        move || drop(observer)
    });
    (*ink).clone()
}

fn tooltip(props: &StageProps, svg: &NodeRef, grid: &Rc<Grid>, cuts: &Rc<Cuts>) -> Html {
    tooltip_view(Scene {
        stage: props.clone(),
        svg: svg.clone(),
        picture: Rc::default(),
        layout: Rc::new(Layout { size: props.size, scale: 1.0, ..Layout::default() }),
        cuts: cuts.clone(),
        attention: Attention { steps: props.reduced, ..Attention::default() },
        painters: Painters::default(),
        grid: Some(grid.clone()),
    })
}

/// Renders the islands in an image of their own, because they have to lie beneath the canvases.
fn islands_view(shapes: &Shapes) -> Html {
    html! { if !shapes.0.is_empty() { <svg class="drawing">{ shapes_view(shapes) }</svg> } }
}

fn listeners(
    grid: &Rc<Grid>,
    here: usize,
    cursor: &UseStateHandle<usize>,
    focused: &UseStateHandle<bool>,
    dispatch: &Callback<Msg>,
) -> NodeListeners {
    let grid = grid.clone();
    let go = cursor.setter();
    let dispatch = dispatch.clone();
    let set = focused.setter();
    NodeListeners {
        key: Callback::from(move |event: KeyboardEvent| {
            on_node_key_down(&grid, here, &event, &go, &dispatch);
        }),
        focus: Callback::from(move |on| set.set(on)),
    }
}

/// The nodes that are hovered, selected or under the keyboard cursor.
struct PointedNodes {
    cursor: usize,
    focused: bool,
    hovered: Option<usize>,
    selected: Option<usize>,
}

impl PointedNodes {
    /// Renders the nodes that are hovered, selected or under the keyboard cursor. The node rendered last is
    /// the stage's tab stop.
    fn picks(
        &self,
        frame: &Frame,
        names: NodeNames,
        grid: &Grid,
        size: (f64, f64),
        listeners: &NodeListeners,
    ) -> Vec<Html> {
        let draw = |node: usize, listeners: Option<&NodeListeners>| {
            let here = self.cursor == node;
            let why = HighlightReason {
                hovered: self.hovered == Some(node),
                selected: self.selected == Some(node),
                focused: here && self.focused,
            };
            let at = grid.at(node);
            let radius = grid.radius();
            let drawn = HighlightedNode {
                node: frame.nodes.get(node)?,
                name: names.short.get(node)?,
                title: names.titles.get(node)?,
                at,
                radius,
                why,
            };
            Some(highlighted_node_view(&drawn, listeners, size))
        };
        let cursor = self.cursor.min(frame.nodes.len().saturating_sub(1));
        let hovered = self.hovered.filter(|node| Some(*node) != self.selected);
        let others = [self.selected, hovered].into_iter().flatten().filter(|node| *node != cursor);
        others.filter_map(|node| draw(node, None)).chain(draw(cursor, Some(listeners))).collect()
    }
}

/// Renders the action bar beside the selected node or message, unless a cut is being drawn.
fn bar(props: &StageProps, frame: &Frame, grid: &Grid, room: Rect, air: &SwarmMessages, busy: bool) -> Html {
    let anchor = |at: Point| Anchor {
        around: Rect::around(at, 0.0, 0.0).inflated(grid.radius() + 8.0),
        room,
        walls: Rc::default(),
    };
    match props.selection.filter(|_| !busy) {
        Some(Selection::Node(node)) if node.index() < frame.nodes.len() => {
            let anchor = anchor(grid.at(node.index()));
            html! { <NodeActionBar player={props.player.clone()} {node} {anchor} dispatch={props.dispatch.clone()} /> }
        }
        Some(Selection::Message(number)) => {
            let Some(flight) = flight(&props.player, number, air) else { return Html::default() };
            message_action_bar_view(&flight, anchor(flight.message_dot.at), props)
        }
        _ => Html::default(),
    }
}

/// Returns the selected message if it is still in flight.
fn flight(player: &PlayerHandle, number: u64, air: &SwarmMessages) -> Option<Flight> {
    let player = player.get();
    let message = player.trace().message(number)?;
    Some(Flight {
        number,
        name: message.name,
        face: message.style,
        label: message.label.clone(),
        sent_by: message.sent_by,
        fate: message.fate,
        held: message.due == netsplit_sim::Micros::MAX,
        due: message.due,
        is_delayed: false,
        span_us: (message.sent as f64, message.due as f64),
        last_share: 1.0,
        has_own_line: false,
        dim: false,
        emphasis: Emphasis::Usual,
        route: Route::Straight(air.wanted?.at, air.wanted?.at),
        message_dot: air.wanted?,
    })
}
