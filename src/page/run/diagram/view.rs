//! The Yew component for the space-time diagram.

use super::chunk::VisibleDiagramChunks;
use super::controls::{ControlsProps, diagram_toolbar_view};
use super::overlay;
use super::pointer::{DiagramPointerHandler, MessageDrag, PointerState};
use crate::page::widgets::markup::{element_around, element_view, markup_view};
use crate::page::widgets::memo::memo_view;
use gloo_events::{EventListener, EventListenerOptions};
use netsplit_draw::class::class;
use netsplit_draw::diagram::backdrop::{self, Area};
use netsplit_draw::diagram::causal::Focus;
use netsplit_draw::diagram::hit::Pick;
use netsplit_draw::diagram::layers::{self, Layers};
use netsplit_draw::diagram::piece;
use netsplit_draw::diagram::scale::{BOTTOM, Lanes, PLAYHEAD, TOP, View, Window, first_scale, gutter};
use netsplit_draw::diagram::scene::{events_between, flight_max, room};
use netsplit_draw::numbers::px;
use netsplit_draw::stage::primitives::text::Font;
use netsplit_engine::controls::{Msg, Playback, PlayerHandle, Selection};
use netsplit_engine::player::queries::TimeAxis;
use netsplit_engine::player::{Player, Side, queries};
use netsplit_sim::{EventKind, MS, SWARM_THRESHOLD, SortedSet, When};
use netsplit_text::{clock, counted, t, tn};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, WheelEvent};
use yew::prelude::*;

/// Up to this height in pixels, the diagram is a strip without a toolbar and an axis.
const SLIM: f64 = 200.0;
/// The share of the width by which the view scrolls on after the latest message, before it waits for the next.
const RUN_OUT: f64 = 0.25;
/// How many events are searched for the latest message.
const RECENT: usize = 50;
/// The room for naming the lanes by their kind, in pixels.
const KIND_GUTTER: f64 = 104.0;
/// The maximum number of lanes shown for a swarm.
const PINNED_MAX: usize = 8;
/// The height of the toolbar's row, in pixels.
const ROW: f64 = 44.0;

#[derive(Clone, Properties, PartialEq)]
pub struct DiagramProps {
    pub player: PlayerHandle,
    /// The playhead time, in fractional µs.
    pub time: f64,
    pub selection: Option<Selection>,
    /// The events highlighted by *Why?*.
    pub highlight: Rc<SortedSet<u64>>,
    /// The width and height, in pixels.
    pub size: (f64, f64),
    /// Whether to show the full toolbar. Lessons need only the button that returns to the playhead.
    pub tools: bool,
    pub shows_vector_clocks: bool,
    pub dispatch: Callback<Msg>,
}

impl DiagramProps {
    /// Returns the properties for the diagram of a single run. The size is still to be measured.
    pub fn new(playback: &Playback, tools: bool, dispatch: &Callback<Msg>) -> Self {
        DiagramProps {
            player: playback.current_player(Side::Left).clone(),
            time: playback.playhead_time_us(),
            selection: playback.selection,
            highlight: playback.highlighted_events().clone(),
            size: (0.0, 0.0),
            tools,
            shows_vector_clocks: playback.shows_vector_clocks,
            dispatch: dispatch.clone(),
        }
    }

    fn is_slim(&self) -> bool {
        self.tools && self.size.1 <= SLIM
    }

    /// Returns the factor by which to spread the events, so that most of them have room for a vector clock.
    /// A lab that is about clocks has already made that room.
    fn zoom_for_clocks(&self) -> f64 {
        if self.shows_vector_clocks && self.player.get().world().clock_display().is_none() {
            3.0
        } else {
            1.0
        }
    }

    /// Returns the factor by which to spread the latest burst of messages, which is often far shorter than the
    /// silence around it. `span` is the time that would otherwise fit into the view.
    fn zoom_for_exchange(&self, axis: &TimeAxis, span: f64) -> f64 {
        let player = self.player.get();
        let latest = self.followed_time(axis, 0.0);
        if !player.lab().runs_in_bursts() || axis.stands_still_at(player.current_instant().at) {
            return 1.0;
        }
        let from = (latest - span) as u64;
        let until = latest as u64 + 1;
        let (first, end) = events_between(player.trace(), axis, player.current_instant(), from, until);
        let share = room(player.trace(), axis, first, end) / span;
        [12.0, 4.0, 2.0].into_iter().find(|zoom| zoom * share <= PLAYHEAD - RUN_OUT).unwrap_or(1.0)
    }

    /// Returns how much of the drawing's top and bottom margins a strip leaves out, in pixels. The first
    /// lane's clocks need some of the top margin.
    fn cropped(&self) -> (f64, f64) {
        if !self.is_slim() {
            return (0.0, 0.0);
        }
        let has_clocks = self.shows_vector_clocks || self.player.get().world().clock_display().is_some();
        (TOP - if has_clocks { 12.0 } else { 2.0 }, BOTTOM - 2.0)
    }

    /// Returns the time that the view follows. During a long silence it stays behind the playhead, so that
    /// the latest messages remain in view. `span` is the time that fits into the view.
    fn followed_time(&self, axis: &TimeAxis, span: f64) -> f64 {
        let player = self.player.get();
        let recent = (1..=player.current_instant().events).rev().take(RECENT);
        let mut recent = recent.filter_map(|n| player.trace().event(n)).peekable();
        let newest = recent.peek().copied();
        let latest = recent.find(|event| matches!(event.kind, EventKind::Deliver(_))).or(newest);
        // A fault or its repair ends a silence too, or its line would be drawn beyond the playhead.
        let inputs = &player.current_branch().inputs;
        let past = &inputs[..inputs.partition_point(|input| input.when.at as f64 <= self.time)];
        let latest = latest.map(|event| event.at).max(past.last().map(|input| input.when.at));
        let now = axis.playhead(&player.timeline);
        latest.map_or(now, |at| now.min(axis.instant(When::after_all_events_at(at)) as f64 + RUN_OUT * span))
    }
}

/// The number keeps the ids of two diagrams' SVG patterns apart.
fn unique_number() -> u32 {
    thread_local!(static NEXT: Cell<u32> = const { Cell::new(0) });
    NEXT.with(|next| next.replace(next.get() + 1))
}

#[component]
pub fn SpaceTimeDiagram(props: &DiagramProps) -> Html {
    let id = use_memo((), |()| Rc::<str>::from(format!("st{}", unique_number())));
    let view = use_state_eq(|| View::Follow);
    let zoom = use_state_eq(|| None::<f64>);
    let hover = use_state_eq(|| None::<Pick>);
    let sending = use_state_eq(|| None::<MessageDrag>);
    let hidden = use_state_eq(Rc::<SortedSet<u16>>::default);
    let query = use_state_eq(AttrValue::default);
    let state = use_memo((), |()| RefCell::new(PointerState::default()));
    let canvas = use_node_ref();
    let svg = use_node_ref();

    let nodes = props.player.get().node_names().len();
    let branch = props.player.get().timeline.branches.current_index();
    let base = use_memo((branch, props.player.ignoring_revision()), |_| {
        first_scale(props.player.get().world().network_config())
    });
    let axis = use_memo(props.player.clone(), |player| TimeAxis::of(&player.get().timeline));
    let has_toolbar = props.tools && !props.is_slim();
    let (cropped_top, cropped_bottom) = props.cropped();
    let height = props.size.1 + cropped_top + cropped_bottom - if has_toolbar { ROW } else { 0.0 };
    let swarm = nodes > SWARM_THRESHOLD;
    let pinned = use_pinned(props.selection, &props.player);
    // The lanes of nodes that are off the stage start out hidden, so for them the menu works the other way round.
    let offstage = (0..nodes as u16).filter(|node| {
        !swarm && !queries::is_on_stage(&props.player.get().timeline, netsplit_sim::NodeId(*node))
    });
    let left_out = offstage.fold((*hidden).clone(), |set, node| toggled(&set, node));
    let chosen = if swarm { (*pinned).clone() } else { left_out.clone() };
    let lanes = use_memo((nodes, chosen, height.to_bits()), |(nodes, chosen, _)| {
        let lanes =
            if swarm { Lanes::only(*nodes, chosen, height) } else { Lanes::new(*nodes, chosen, height) };
        lanes.squeezed_into(height)
    });

    let labels = props.player.get().names().labels();
    let labels = use_memo(labels, Clone::clone);
    let gutter = use_memo((labels.clone(), props.player.ignoring_revision()), |(labels, player)| {
        gutter(player.get().node_titles(), labels)
    });
    let gutter = gutter.max(if lanes.named_every() > 1 { KIND_GUTTER } else { 0.0 });
    let width = (props.size.0 - gutter).max(50.0);

    let running = props.player.get().pace.is_playing();
    // Once the reader has moved or zoomed the view, the scale is theirs.
    if *view == View::Follow && zoom.is_none() {
        state.borrow_mut().exchange_zoom = props.zoom_for_exchange(&axis, width / *base);
    }
    let base = *base * props.zoom_for_clocks().max(state.borrow().exchange_zoom);
    let scale = base * zoom.unwrap_or(1.0);
    let window = Window::new(*view, props.followed_time(&axis, width / scale), scale, width, running);

    let rescale = {
        let zoom = zoom.clone();
        Callback::from(move |scale: f64| zoom.set(Some(scale / base)))
    };
    let pointer = DiagramPointerHandler {
        player: props.player.clone(),
        window,
        axis,
        lanes: lanes.clone(),
        gutter,
        cropped_top,
        state: state.clone(),
        svg,
        view: view.clone(),
        rescale,
        hover: hover.clone(),
        selection: props.selection,
        seeks: props.tools,
        sending: sending.clone(),
        dispatch: props.dispatch.clone(),
    };
    let latest = use_mut_ref(|| None::<DiagramPointerHandler>);
    *latest.borrow_mut() = Some(pointer.clone());
    let shown = props.size.0 >= 1.0 && props.size.1 >= 1.0;
    use_wheel(canvas.clone(), shown, latest.clone());

    let toggle = {
        let lanes = if swarm { pinned.clone() } else { hidden.clone() };
        use_callback(((*lanes).clone(), nodes), move |node: u16, (old, nodes)| {
            // The last lane can't be hidden.
            let new = toggled(old, node);
            if new.len() < *nodes {
                lanes.set(new);
            }
        })
    };
    let follow = {
        let view = view.clone();
        use_callback((), move |(), ()| view.set(View::Follow))
    };
    let find = {
        let query = query.clone();
        use_callback((), move |text, ()| query.set(text))
    };
    let zoom_by = use_callback((), move |factor: f64, ()| {
        if let Some(pointer) = &*latest.borrow() {
            pointer.zoom_to(pointer.window.scale * factor, pointer.window.width * PLAYHEAD);
        }
    });

    let from = match props.selection {
        Some(Selection::Event(n) | Selection::Pair(n, _)) => Some(n),
        _ => None,
    };
    let selected = match props.selection {
        Some(Selection::Message(n)) => Some(Pick::Message(n)),
        _ => from.map(Pick::Event),
    };
    let focus = if props.highlight.is_empty() {
        from.map_or(Focus::All, Focus::Event)
    } else {
        Focus::These(props.highlight.clone())
    };
    let onkeydown = {
        let dispatch = props.dispatch.clone();
        let has_selection = props.selection.is_some();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && has_selection {
                event.stop_propagation();
                dispatch.emit(Msg::Select(None));
            }
        })
    };
    if !shown {
        return Html::default();
    }

    let bar = ControlsProps {
        player: props.player.ignoring_revision(),
        tools: has_toolbar,
        swarm,
        panned: matches!(*view, View::Panned(_)),
        hidden: left_out,
        query: (*query).clone(),
        from,
        follow,
        zoom: zoom_by,
        toggle: toggle.clone(),
        find,
        dispatch: props.dispatch.clone(),
    };
    html! {
        <div class={class!("st", has_toolbar.then_some("with-toolbar"), props.is_slim().then_some("slim"))}>
            { memo_view(bar, diagram_toolbar_view) }
            <div class="st-scroll" ref={canvas} tabindex="0" role="group" {onkeydown}
                aria-label={t!("Space-time diagram. The Story tab describes the main events in words.")}>
                if swarm && pinned.is_empty() {
                    <p class="empty">{ swarm_placeholder(nodes as u64) }</p>
                } else {
                    { picture(&Picture { props, pointer: &pointer, id: &id, focus, selected, hover: *hover, query: &query, labels, toggle }) }
                }
            </div>
        </div>
    }
}

fn swarm_placeholder(lanes: u64) -> String {
    tn!(
        lanes,
        "This diagram has no room for {n} node. Select nodes or messages in the picture to see their \
         lanes here.",
        "This diagram has no room for {n} nodes. Select nodes or messages in the picture to see their \
         lanes here."
    )
}

/// Tracks which lanes of a swarm to show: the most recently selected nodes, including nodes involved in a
/// selected event or message.
#[hook]
fn use_pinned(selection: Option<Selection>, player: &PlayerHandle) -> UseStateHandle<Rc<SortedSet<u16>>> {
    let pinned = use_state_eq(Rc::<SortedSet<u16>>::default);
    let order = use_mut_ref(Vec::<u16>::new);
    let set = pinned.clone();
    let player = player.clone();
    use_effect_with(selection, move |selection| {
        let mut order = order.borrow_mut();
        order.retain(|node| set.contains(node));
        for node in selected_nodes(*selection, &player) {
            order.retain(|other| *other != node);
            order.push(node);
        }
        let old = order.len().saturating_sub(PINNED_MAX);
        order.drain(..old);
        set.set(Rc::new(order.iter().copied().collect()));
    });
    pinned
}

fn selected_nodes(selection: Option<Selection>, player: &PlayerHandle) -> Vec<u16> {
    let player = player.get();
    let at = |event: u64| player.trace().event(event).map(|event| event.node.0);
    match selection {
        Some(Selection::Node(node)) => vec![node.0],
        Some(Selection::Event(n)) => at(n).into_iter().collect(),
        Some(Selection::Pair(a, b)) => at(a).into_iter().chain(at(b)).collect(),
        Some(Selection::Message(n)) => {
            let name = player.trace().message(n).map(|message| message.name);
            name.into_iter().flat_map(|name| [name.from.0, name.to.0]).collect()
        }
        Some(Selection::Site(_) | Selection::Cut(_)) | None => Vec::new(),
    }
}

fn toggled(hidden: &SortedSet<u16>, node: u16) -> Rc<SortedSet<u16>> {
    let mut hidden = hidden.clone();
    if hidden.remove(&node).is_none() {
        hidden.insert(node, ());
    }
    Rc::new(hidden)
}

/// Zooms on Ctrl+wheel and leaves plain scrolling to the page. Yew's wheel listeners can't be used, because
/// they are passive and so can't stop the browser from zooming too.
#[hook]
fn use_wheel(canvas: NodeRef, shown: bool, pointer: Rc<RefCell<Option<DiagramPointerHandler>>>) {
    use_effect_with((canvas, shown), move |(canvas, _)| {
        let listener = canvas.cast::<HtmlElement>().map(|element| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                let Some(pointer) = pointer.borrow().clone() else { return };
                if !event.ctrl_key() {
                    return;
                }
                event.prevent_default();
                let target = event.current_target();
                let left = target.as_ref().and_then(|target| target.dyn_ref::<Element>());
                let left = left.map_or(0.0, |element| element.get_bounding_client_rect().left());
                let delta = event.delta_y() * if event.delta_mode() == 0 { 1.0 } else { 30.0 };
                let x = f64::from(event.client_x()) - left - pointer.gutter;
                pointer.zoom_to(pointer.window.scale * libm::exp(-delta.clamp(-200.0, 200.0) / 200.0), x);
            })
        });
        move || drop(listener)
    });
}

struct Picture<'a> {
    props: &'a DiagramProps,
    pointer: &'a DiagramPointerHandler,
    id: &'a Rc<str>,
    focus: Focus,
    selected: Option<Pick>,
    hover: Option<Pick>,
    query: &'a AttrValue,
    /// The labels that a lesson has given to the nodes, indexed by node.
    labels: Rc<Vec<Option<String>>>,
    toggle: Callback<u16>,
}

fn picture(picture: &Picture) -> Html {
    let Picture { props, pointer, id, .. } = picture;
    let window = pointer.window;
    let lanes = &pointer.lanes;
    let axis = &pointer.axis;
    let player = props.player.get();
    let (first, last) = window.chunks(flight_max(player.world().network_config(), axis));
    let position = axis.playhead(&player.timeline);
    let now = pointer.playhead_x(position);
    let (top, bottom) = props.cropped();
    let end = axis.instant(player.timeline.recording_end()) as f64;
    let edge = if now < window.x(position) { now } else { window.x(end.max(position)) };
    let width = window.width + pointer.gutter;
    let height = lanes.height() - top - bottom;

    let on = |act: fn(&DiagramPointerHandler, &PointerEvent)| {
        let pointer = (*pointer).clone();
        Callback::from(move |event: PointerEvent| act(&pointer, &event))
    };
    let leave = {
        let hover = pointer.hover.clone();
        Callback::from(move |_: PointerEvent| hover.set(None))
    };
    let lit = !matches!(picture.focus, Focus::All);

    let area = Area {
        scale: window.scale,
        axis: axis.clone(),
        lanes: lanes.clone(),
        first,
        last,
        id: (*id).clone(),
    };
    let backdrop = Backdrop { player: props.player.clone(), area: area.clone() };
    let names = LaneNames {
        player: props.player.ignoring_revision(),
        lanes: lanes.clone(),
        width,
        gutter: pointer.gutter,
        labels: picture.labels.clone(),
        toggle: picture.toggle.clone(),
    };
    let chunks = html! {
        <VisibleDiagramChunks player={props.player.clone()} scale={window.scale} {first} {last} lanes={lanes.clone()}
            axis={axis.clone()} shows_vector_clocks={props.shows_vector_clocks} focus={picture.focus.clone()} query={picture.query.trim().to_owned()} />
    };
    let layers = Layers {
        lanes: memo_view(names, lane_names),
        shift: window.offset(first),
        ticks: ticks(area, window),
        clips_ticks: false,
        run: Html::from_iter([memo_view(backdrop.clone(), tints), chunks]),
        edge: Some(edge),
        marks: memo_view(backdrop, marks),
        cursors: cursors(picture, &player, now, edge),
        captions: captions(picture, &player),
    };
    html! {
        <svg class={class!("st-svg", lit.then_some("lit"), (lanes.gap < 12.0).then_some("close"), (lanes.gap < 4.0).then_some("dense"))} width={px(width)} height={px(height)}
            viewBox={format!("0 {} {} {}", px(top), px(width), px(height))} aria-hidden="true"
            ref={pointer.svg.clone()} onpointerdown={on(DiagramPointerHandler::on_pointer_down)} onpointermove={on(DiagramPointerHandler::on_pointer_move)} onpointerup={on(DiagramPointerHandler::on_pointer_up)}
            onpointercancel={on(|pointer, _| pointer.on_pointer_cancel())} onpointerleave={leave}>
            { layers.assemble(id, pointer.gutter, window, lanes, element_around) }
        </svg>
    }
}

fn ticks(area: Area, window: Window) -> Html {
    let steps =
        markup_view(backdrop::step_ticks(&area, window.left as u64..=window.time(window.width) as u64));
    let times = window.ticks(&area.axis);
    Html::from_iter([
        memo_view((area, times), |(area, times)| markup_view(backdrop::some_ticks(area, times.clone()))),
        steps,
    ])
}

#[derive(Clone, PartialEq)]
struct Backdrop {
    player: PlayerHandle,
    area: Area,
}

fn tints(from: &Backdrop) -> Html {
    let player = from.player.get();
    markup_view(backdrop::tints(&player, player.timeline.recording_end(), &from.area))
}

fn marks(from: &Backdrop) -> Html {
    let player = from.player.get();
    markup_view(backdrop::marks(&player, player.timeline.recording_end(), &from.area))
}

impl Picture<'_> {
    fn other(&self) -> Option<Pick> {
        match self.props.selection {
            Some(Selection::Pair(_, b)) => Some(Pick::Event(b)),
            _ => None,
        }
    }
}

/// Draws the layer above the events: a veil over the future, highlights, the newest event and the playhead.
fn cursors(picture: &Picture, player: &Player, now: f64, edge: f64) -> Html {
    let window = picture.pointer.window;
    let lanes = &picture.pointer.lanes;
    let axis = &picture.pointer.axis;
    let picked = |pick, class| overlay::selection_overlay(player, axis, window, lanes, pick, class);
    let silence = axis.playhead(&player.timeline) - window.time(now);
    html! {
        <>
            <rect class="st-veil" x={px(now)} y={px(TOP)} width={px((edge - now).max(0.0))} height={px(lanes.height() - TOP - BOTTOM)} />
            { picked(picture.hover, "hover") }
            { picked(picture.selected, "chosen") }
            { picked(picture.other(), "chosen other") }
            <g class="st-newest">{ markup_view(piece::newest(player, axis, window, lanes)) }</g>
            // The playhead starts below the labels of the faults.
            <g class="st-playhead"><path d={format!("M{} {}V{}", px(now), px(TOP - 2.0), px(lanes.height() - BOTTOM + 4.0))} /></g>
            // The playhead stands still in a silence, so only these words show that time passes.
            if silence >= MS as f64 {
                { silence_label(silence, now) }
            }
            { overlay::message_drag_overlay(player, now, lanes, *picture.pointer.sending) }
        </>
    }
}

/// Says how long a silence has lasted, on a plate that hides the lanes' hatching and ends at `right`.
fn silence_label(silence: f64, right: f64) -> Html {
    let words = t!("{time} later", time = clock(silence));
    let width = Font::Small.width(&words) + 10.0;
    html! {
        <g class="st-later">
            <rect x={px(right - 1.0 - width)} y={px(TOP - 1.0)} width={px(width)} height="18" rx="4" />
            <text x={px(right - 6.0)} y={px(TOP + 12.0)}>{ words }</text>
        </g>
    }
}

fn captions(picture: &Picture, player: &Player) -> Html {
    let window = picture.pointer.window;
    let lanes = &picture.pointer.lanes;
    let axis = &picture.pointer.axis;
    let caption = |pick, selected| {
        overlay::selection_tooltip_view(player, axis, window, lanes, pick, selected, picture.props.cropped())
    };
    let letter = |pick, letter| overlay::compared_event_label_view(player, axis, window, lanes, pick, letter);
    let pair = picture.other().is_some();
    html! {
        <>
            <g>{ if pair { letter(picture.selected, "a") } else { caption(picture.selected, true) } }</g>
            <g>{ letter(picture.other(), "b") }</g>
            <g>{ caption(picture.hover.filter(|hover| Some(*hover) != picture.selected), false) }</g>
        </>
    }
}

#[derive(PartialEq)]
struct LaneNames {
    player: PlayerHandle,
    lanes: Rc<Lanes>,
    width: f64,
    gutter: f64,
    labels: Rc<Vec<Option<String>>>,
    toggle: Callback<u16>,
}

/// Draws each lane's line and name. Clicking a name hides the lane.
fn lane_names(props: &LaneNames) -> Html {
    let player = props.player.get();
    let names = player.node_titles();
    let has_room = props.lanes.named_every() == 1;
    let lane = |(node, y): (netsplit_sim::NodeId, f64)| {
        let hide = props.toggle.reform(move |event: MouseEvent| {
            event.stop_propagation();
            node.0
        });
        let (name, label) = props.lanes.words(&names[node.index()], props.labels[node.index()].as_deref());
        html! {
            <g>
                { element_view(layers::lane_line(y, props.gutter, props.width)) }
                if has_room {
                    <g onclick={hide}>
                        <title>{ t!("Hide this lane") }</title>
                        { element_view(layers::lane_name(y, name)) }
                    </g>
                    { element_view(layers::lane_label(y, label)) }
                }
            </g>
        }
    };
    html! { <g>{ for props.lanes.iter().map(lane) }if !has_room { { kind_names(&player, &props.lanes) } }</g> }
}

/// Names lanes that are too close for a name each by their kind, such as `5 servers`.
fn kind_names(player: &Player, lanes: &Lanes) -> Html {
    let frame = player.frame();
    let lanes: Vec<_> =
        lanes.iter().filter_map(|(node, y)| Some((frame.nodes.get(node.index())?.kind, y))).collect();
    let mut free = f64::NEG_INFINITY;
    let name = |group: &[(&'static str, f64)]| {
        let y = f64::midpoint(group[0].1, group[group.len() - 1].1)
            .clamp(TOP + 6.0, lanes[lanes.len() - 1].1.max(TOP + 8.0) - 2.0);
        (y >= free).then(|| {
            free = y + 15.0;
            html! { <text class="st-label" x="14" y={px(y + 4.0)}>{ counted(group.len() as u64, group[0].0) }</text> }
        })
    };
    lanes.chunk_by(|a, b| a.0 == b.0).filter_map(name).collect()
}
