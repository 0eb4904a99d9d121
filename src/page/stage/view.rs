//! The stage component, which draws nodes, links, cuts and messages, and handles interaction with them.

use super::action_bar::{MessageActionBar, NodeActionBar};
use super::layout_animation::use_animated_layout;
use super::node::NodeShape;
use super::pointer::{MessageDrag, PointerContext, use_pointer_handlers};
use super::swarm::SwarmCanvasStage;
use crate::page::lazy_view::lazy_view;
use crate::page::memo::memo_view;
use netsplit_core::controls::{Msg, PlayerHandle, Selection, Tool};
use netsplit_core::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_draw::numbers::px;
use netsplit_draw::stage::badges::{badges, plates, rects};
use netsplit_draw::stage::beside::Anchor;
use netsplit_draw::stage::cut::DrawnCut;
use netsplit_draw::stage::cut_line::{CutLine, beside_pills, cut_lines};
use netsplit_draw::stage::dials::dials;
use netsplit_draw::stage::geometry::{Point, Rect, path};
use netsplit_draw::stage::hash_ring::{HashRingProps, hash_ring};
use netsplit_draw::stage::in_flight::{self, Flight};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::links::{CutsProps, LinksProps, PillsProps, cuts, lines, links, pills};
use netsplit_draw::stage::look::{Caption, Highlights, NodeLook, Words, captions, obstacles, plan};
use netsplit_draw::stage::rings::rings;
use netsplit_draw::stage::{messages, shapes};
use netsplit_sim::{Input, MessageId, Micros, NodeFrame, NodeId};
use netsplit_text::t;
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
    /// How much of the top and bottom of the stage is covered by the page, in pixels. Defaults to the
    /// toolbar's insets for the current window size.
    #[prop_or_default]
    pub insets: Option<(f64, f64)>,
    /// The nodes that are highlighted or hidden by a lesson or by the spotlight.
    #[prop_or_default]
    pub light: Rc<Highlights>,
    /// Sends messages to the page.
    pub dispatch: Callback<Msg>,
}

/// Returns the stage's top and bottom insets. On small screens, the toolbar overlaps the bottom of the stage
/// (`static/shell.css`).
pub(super) fn toolbar_insets_px() -> (f64, f64) {
    let query = "(max-width: 900px), (max-height: 560px)";
    let little = web_sys::window()
        .and_then(|window| window.match_media(query).ok().flatten())
        .is_some_and(|query| query.matches());
    (50.0, if little { 54.0 } else { 8.0 })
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

/// The stage that draws each node as an SVG shape.
#[component]
pub fn SvgStage(props: &StageProps) -> Html {
    let svg = use_node_ref();
    let stop = use_state(|| NodeId(0));
    let offsets = use_mut_ref(super::pointer::NodeDragOffsets::default);
    let (frame, names) = {
        let player = props.player.get();
        (player.frame(), player.node_names().to_vec())
    };
    let insets = *use_memo((props.size, props.insets), |(_, given)| given.unwrap_or_else(toolbar_insets_px));
    let base = use_memo(
        (plan(&frame, props.size, props.big, insets, props.light.words), props.light.hidden.clone()),
        |(plan, hidden)| plan.arrange_without(hidden),
    );
    let base = use_animated_layout(&base, props.reduced);
    let layout = {
        let moved = offsets.borrow().clone();
        use_memo(
            (base, moved),
            |(base, moved)| if moved.is_empty() { (**base).clone() } else { base.moved(moved) },
        )
    };
    let looks = use_memo((props.player.clone(), props.light.clone()), |(player, light)| {
        let player = player.get();
        let look = |node: &NodeFrame| NodeLook::on_stage(node, &player, light);
        player.frame().nodes.iter().map(look).collect::<Vec<_>>()
    });
    let hint = (props.tool == Tool::Kill).then_some(t!("click to restart"));
    let plates = use_memo((layout.clone(), looks.clone()), |(layout, looks)| plates(layout, looks));
    let captions = use_memo((layout.clone(), looks.clone(), hint), |(layout, looks, hint)| {
        captions(layout, looks, &rects(&plates), *hint)
    });
    let walls = use_memo((layout.clone(), looks.clone(), captions.clone()), |(layout, looks, captions)| {
        obstacles(layout, looks, &rects(&plates), captions)
    });
    let cut_lines = use_memo((frame.cuts.clone(), layout.clone(), walls.clone()), |(cuts, layout, walls)| {
        cut_lines(cuts, layout, walls)
    });
    let flights = {
        let player = props.player.get();
        let mut flights = in_flight::flights(&player, &layout, &frame.cuts, &cut_lines, props.reduced);
        flights.retain(|flight| !props.light.hides_link(flight.link()));
        for flight in &mut flights {
            flight.dim = props.light.dims_link(flight.link());
        }
        flights
    };
    let flights = Rc::new(flights);
    // The bounds of the selection's action bar, which message labels must avoid.
    let bar_place = use_state_eq(|| None::<Rect>);
    let placed = {
        let bar_place = bar_place.setter();
        use_callback((), move |place: Rect, ()| bar_place.set(Some(place)))
    };
    let hit_test = PointerContext {
        svg: svg.clone(),
        layout: layout.clone(),
        flights: flights.clone(),
        frame: frame.clone(),
        tool: props.tool,
        player: props.player.clone(),
        dispatch: props.dispatch.clone(),
    };
    let hands = use_pointer_handlers(hit_test, offsets);
    let shown = StageContents {
        names: &names,
        layout: &layout,
        cut_lines: &cut_lines,
        flights: &flights,
        light: &props.light,
        bar: bar_place.filter(|_| props.selection.is_some()),
    };
    let division = hands.division.as_ref();
    let (width, height) = props.size;
    let class = class!("stage-view", tool_css_class(props.tool), props.big.then_some("big"));
    let cuts_props = CutsProps {
        cut_lines: cut_lines.clone(),
        layout: layout.clone(),
        selected: selected_cut(props.selection),
    };
    let buttons = PillsProps {
        cuts: frame.cuts.clone(),
        cut_lines: cut_lines.clone(),
        names: names.clone(),
        unit: layout.unit,
        on_heal: heal_cut_callback(&props.dispatch),
    };
    // Each optional element gets its own group so that its siblings aren't recreated. A touch drag is lost if
    // the element it started on is replaced.
    html! {
        <div {class}>
            <svg ref={svg.clone()} class="drawing" role="group" aria-label={t!("Stage")} width={px(width)} height={px(height)}
                viewBox={format!("0 0 {} {}", px(width), px(height))} onpointerdown={hands.down} onpointermove={hands.moved}
                onpointerup={hands.up} onpointercancel={hands.cancel} onpointerleave={hands.leave} onclick={hands.click}>
                { shapes::hatch() }
                <g>{ for division.map(|division| cut_side_shading_view(division, props.size)) }</g>
                { rings(&props.light.rings, &layout) }
                { memo_view(HashRingProps::of(&frame, &names, &layout), hash_ring) }
                { memo_view(cuts_props, cuts) }
                { shown.links(&props.player, hands.aimed) }
                { shown.messages(&walls, props, hands.hovered) }
                <Nodes player={props.player.clone()} selection={props.selection} tool={props.tool} looks={looks.clone()}
                    layout={layout.clone()} {captions} sides={sides(division, &looks)} {stop} svg={svg.clone()}
                    dispatch={props.dispatch.clone()} />
                { messages::arcs(&frame, &looks, &layout, props.time) }
                { dials(&looks, &layout, props.time) }
                { badges(&plates, layout.unit, props.time) }
                <g>{ for hands.sending.map(|sending| drag_line(sending, &layout)) }</g>
                { memo_view(buttons, pills) }
                <g>{ for division.map(|division| drawn_cut_view(division, &names, &layout)) }</g>
            </svg>
            { bar(props, &shown, &walls, hands.busy, placed) }
        </div>
    }
}

/// The contents of the stage in the current frame.
struct StageContents<'a> {
    names: &'a [String],
    layout: &'a Rc<Layout>,
    cut_lines: &'a Rc<Vec<CutLine>>,
    flights: &'a [Flight],
    light: &'a Highlights,
    /// The area covered by the selection's action bar.
    bar: Option<Rect>,
}

impl StageContents<'_> {
    fn links(&self, player: &PlayerHandle, aimed: Option<(NodeId, NodeId)>) -> Html {
        let busy = in_flight::link_traffic(&player.get());
        let used = self.flights.iter().map(Flight::link);
        let mut links = links(&player.get(), &busy, used);
        links.retain(|link| !self.light.hides_link((link.a, link.b)));
        for link in &mut links {
            link.dim = self.light.dims_link((link.a, link.b));
        }
        let links = Rc::new(links);
        memo_view(LinksProps { links, layout: self.layout.clone(), aimed }, lines)
    }

    fn messages(&self, walls: &[Rect], props: &StageProps, hovered: Option<u64>) -> Html {
        let selected = selected_message(props.selection);
        let mut walls = beside_pills(walls, self.cut_lines);
        walls.extend(self.bar);
        let speaking = if self.light.words == Words::None { &[] } else { self.flights };
        let labels = in_flight::labels(speaking, self.layout, &walls, selected, hovered);
        html! {
            <>
                { messages::message_dots(self.flights, self.names, self.layout, selected) }
                { messages::labels(&labels, self.layout.unit) }
            </>
        }
    }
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

pub(super) fn heal_cut_callback(dispatch: &Callback<Msg>) -> Callback<netsplit_sim::CutId> {
    dispatch.reform(|id| Msg::Act(Input::Heal(id)))
}

/// Shades the two sides of the cut that is being drawn.
pub(super) fn cut_side_shading_view(division: &DrawnCut, (width, height): (f64, f64)) -> Html {
    let region = path(&division.region, true);
    html! {
        <g class="tints">
            <path class="tint side-1" fill-rule="evenodd" d={format!("M-9e3 -9e3H{}V{}H-9e3Z{region}", px(width), px(height))} />
            <path class="tint side-0" fill-rule="evenodd" d={region} />
        </g>
    }
}

/// Draws the stroke of a cut in progress, with a label that names the nodes on each side.
pub(super) fn drawn_cut_view(division: &DrawnCut, names: &[String], layout: &Layout) -> Html {
    let words = division.words(names);
    let width = netsplit_draw::stage::labels::text_width(&words, layout.unit) * 1.18 + 24.0;
    let height = 28.0 * layout.unit;
    let middle = Point::new(layout.size.0 / 2.0, layout.size.1 - layout.floor - height / 2.0);
    let plate = Rect::around(middle, width, height);
    html! {
        <g class="stroke">
            <path d={path(&division.line, division.closed)} />
            <rect x={px(plate.at.x)} y={px(plate.at.y)} width={px(width)} height={px(height)}
                rx={px(height / 2.0)} />
            <text x={px(middle.x)} y={px(middle.y + 4.5 * layout.unit)}>{ words }</text>
        </g>
    }
}

/// Draws the line for a message that is being dragged.
fn drag_line(sending: MessageDrag, layout: &Layout) -> Html {
    let Some(from) = layout.spots.get(sending.from) else { return Html::default() };
    let target = sending.to.and_then(|to| layout.spots.get(to));
    let end = target.map_or(sending.at, |spot| spot.at + (from.at - spot.at).unit() * spot.rim());
    let start = from.at + (end - from.at).unit() * from.rim();
    html! {
        <g class="sending">
            <path d={path(&[start, end], false)} />
            <circle cx={px(end.x)} cy={px(end.y)} r="6.5" />
            if let Some(spot) = target { <circle class="target" cx={px(spot.at.x)} cy={px(spot.at.y)} r={px(spot.rim() + 3.5)} /> }
        </g>
    }
}

/// Returns the side of the drawn cut that each node is on.
fn sides(division: Option<&DrawnCut>, looks: &[NodeLook]) -> Vec<u8> {
    let side = |division: &DrawnCut, look: &NodeLook| u8::from(!division.sides[0].contains(look.node));
    division.map(|division| looks.iter().map(|look| side(division, look)).collect()).unwrap_or_default()
}

#[derive(Properties, PartialEq)]
struct NodesProps {
    player: PlayerHandle,
    selection: Option<Selection>,
    tool: Tool,
    looks: Rc<Vec<NodeLook>>,
    layout: Rc<Layout>,
    captions: Rc<Vec<Option<Caption>>>,
    sides: Vec<u8>,
    stop: UseStateHandle<NodeId>,
    svg: NodeRef,
    dispatch: Callback<Msg>,
}

/// Draws the nodes. This is a separate component so that they re-render only when their state changes, rather
/// than on every frame.
#[component]
fn Nodes(props: &NodesProps) -> Html {
    let on_press = super::pointer::use_node_click_handler(&props.player, props.tool, &props.dispatch);
    let on_key = super::pointer::use_node_key_handler(&props.svg, props.looks.len(), &props.dispatch);
    let on_focus = {
        let set_stop = props.stop.setter();
        use_callback((), move |node: NodeId, ()| set_stop.set(node))
    };
    let stop = props.stop.index().min(props.looks.len().saturating_sub(1));
    let node = |(i, look): (usize, &NodeLook)| {
        html! {
            <NodeShape key={look.node.0} look={look.clone()} layout={props.layout.clone()} stop={i == stop}
                selected={props.selection == Some(Selection::Node(look.node))} side={props.sides.get(i).copied()}
                caption={props.captions.get(i).cloned().flatten()} on_press={on_press.clone()} on_key={on_key.clone()} on_focus={on_focus.clone()} />
        }
    };
    html! { <g class="nodes">{ for props.looks.iter().enumerate().map(node) }</g> }
}

/// Renders the action bar beside the selection, unless a stroke or a drag is in progress.
fn bar(
    props: &StageProps,
    shown: &StageContents<'_>,
    walls: &[Rect],
    busy: bool,
    placed: Callback<Rect>,
) -> Html {
    if busy {
        return Html::default();
    }
    let walls = Rc::new(beside_pills(walls, shown.cut_lines));
    match props.selection {
        Some(Selection::Node(node)) => {
            let Some(spot) = shown.layout.spots.get(node.index()) else { return Html::default() };
            let anchor =
                Anchor { at: spot.at, gap: spot.rim() + 12.0, room: action_bar_bounds(shown.layout), walls };
            html! { <NodeActionBar player={props.player.clone()} {node} {anchor} {placed} dispatch={props.dispatch.clone()} /> }
        }
        Some(Selection::Message(number)) => {
            let Some(flight) = shown.flights.iter().find(|flight| flight.number == number) else {
                return Html::default();
            };
            let anchor =
                Anchor { at: flight.message_dot.at, gap: 18.0, room: action_bar_bounds(shown.layout), walls };
            let delay = props.player.get().world().network_config().delay_max.max(1_000);
            message_action_bar_view(flight.name, flight, anchor, delay, &props.dispatch)
        }
        _ => Html::default(),
    }
}

/// Returns the area in which action bars can be placed without overlapping the stage's overlay.
pub(super) fn action_bar_bounds(layout: &Layout) -> Rect {
    let (width, height) = layout.size;
    Rect::new(0.0, layout.ceiling - 6.0, width, height - layout.floor - layout.ceiling + 12.0)
}

pub(super) fn message_action_bar_view(
    name: MessageId,
    flight: &Flight,
    anchor: Anchor,
    delay: Micros,
    dispatch: &Callback<Msg>,
) -> Html {
    let label = AttrValue::from(flight.label.to_string());
    let flying = !flight.message_dot.gone && !flight.is_lost();
    html! { <MessageActionBar {name} {label} {flying} held={flight.held} {delay} {anchor} dispatch={dispatch.clone()} /> }
}
