//! Input handling for the stage: clicking, dragging, drawing cuts, and moving between nodes with the
//! keyboard.

use super::props::StageProps;
use crate::platform;
use gloo_events::{EventListener, EventListenerOptions};
use netsplit_draw::stage::card::fitted_layout;
use netsplit_draw::stage::cuts::between_lanes::divide;
use netsplit_draw::stage::cuts::hand_drawn::{DrawnCut, Stroke};
use netsplit_draw::stage::drawing::Drawing;
use netsplit_draw::stage::drawing::links::nearest_link;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::layout::lifelines::lane_at;
use netsplit_draw::stage::messages::in_flight::Flight;
use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_engine::controls::{Msg, Permissions, PlayerHandle, Selection, Tool};
use netsplit_engine::player::network_links::{command_for_drag, toggle_link_inputs};
use netsplit_engine::player::queries;
use netsplit_sim::{Frame, Health, Input, NodeId, Picture, SWARM_THRESHOLD};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, SvgElement};
use yew::prelude::*;

/// The offset by which each node has been dragged, keyed by node index.
pub type NodeDragOffsets = netsplit_sim::SortedMap<usize, Point>;

/// The messages in flight, each with the area in which it can be clicked.
type ClickableFlights = Rc<RefCell<Vec<(Flight, Rect)>>>;

/// The stage state needed for hit testing and for handling pointer events.
pub struct PointerContext {
    pub svg: NodeRef,
    /// The positions of all nodes on the stage.
    pub layout: Rc<Layout>,
    pub picture: Rc<Picture>,
    pub flights: ClickableFlights,
    /// The nodes and cuts.
    pub frame: Rc<Frame>,
    /// The active tool, which determines the effect of a click or drag.
    pub tool: Tool,
    pub permissions: Permissions,
    /// Whether the editor writes a dragged card's place into its example.
    pub records_moves: bool,
    pub player: PlayerHandle,
    pub dispatch: Callback<Msg>,
    /// Until these have loaded, the stage takes only clicks on its nodes.
    pub reactions: Option<Reactions>,
}

/// The stage's pointer event handlers, and the state of the current gesture.
pub struct PointerHandlers {
    pub down: Callback<PointerEvent>,
    pub moved: Callback<PointerEvent>,
    pub up: Callback<PointerEvent>,
    pub cancel: Callback<PointerEvent>,
    pub leave: Callback<PointerEvent>,
    pub click: Callback<MouseEvent>,
    /// The message under the pointer.
    pub hovered: Option<u64>,
    /// The link that a click would cut or restore.
    pub aimed: Option<(NodeId, NodeId)>,
    /// The cut that is being drawn.
    pub division: Option<DrawnCut>,
    /// The message that is being dragged from a node, if any.
    pub sending: Option<MessageDrag>,
}

/// A message that the reader is dragging from one node towards another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageDrag {
    /// The index of the sending node.
    pub from: usize,
    /// Where the drag began, if that was on the sender's time line.
    pub start: Option<Point>,
    /// The pointer's position, or the nearest place on the receiver's time line.
    pub at: Point,
    /// The index of the node under the pointer, which would receive the message.
    pub to: Option<usize>,
}

#[derive(Default)]
enum PointerAction {
    #[default]
    Nothing,
    /// Pressing a node. The press becomes a drag if the pointer moves.
    Pressing(Press),
    /// Dragging a message from a node, in a lab where dragging sends messages.
    Sending(MessageDrag),
    /// Dragging a node. `last` is the previous pointer position.
    Dragging { node: usize, last: Point },
    /// Pressing empty stage at this point, and for a finger, since this time in ms. The press becomes a cut if the
    /// pointer moves.
    PressingStage { start: Point, touched_ms: Option<f64> },
    /// Drawing a cut.
    Drawing(Stroke),
}

/// A press on a node.
#[derive(Clone, Copy)]
struct Press {
    node: usize,
    /// The place on the node's time line, unless its card was pressed.
    on_lane: Option<Point>,
    at: Point,
    /// Set only for a touch in an embed, because such a touch might be the
    /// start of a page scroll.
    touched_ms: Option<f64>,
}

impl Press {
    /// Returns whether the touch is a page scroll: a mostly vertical movement without an initial pause.
    fn scrolls(&self, to: Point, now: f64) -> bool {
        let movement = to - self.at;
        self.touched_ms.is_some_and(|since| now - since < GRAB_MS) && movement.y.abs() > movement.x.abs()
    }
}

#[derive(Default)]
struct Gesture {
    action: PointerAction,
    hovered: Option<u64>,
    aimed: Option<(NodeId, NodeId)>,
    /// The message that was touched. It is selected only if the touch turns out to be a tap rather than a
    /// page scroll.
    touched: Option<u64>,
    /// Whether to ignore the next click, because the gesture has already dragged, drawn or selected
    /// something.
    skips_click: bool,
    /// The offset that the dragged card had when it was picked up.
    picked_up_at: Point,
}

/// How far the pointer must move before a press becomes a drag, in pixels.
const SLACK: f64 = 5.0;
/// How far the pointer must move across empty stage before it draws a cut, in pixels.
const CUT_SLACK: f64 = 14.0;
/// The same for a finger. It has to be less than the distance after which a browser starts to scroll.
const FINGER_CUT_SLACK: f64 = 7.0;
/// A finger scrolls the page if it sets off more steeply than this, which is within 30° of the vertical.
const SCROLL_SLOPE: f64 = 1.73;
/// How long a finger must rest on a node to grab it.
const GRAB_MS: f64 = 250.0;
const MOUSE_REACH_PX: f64 = 8.0;
const FINGER_REACH_PX: f64 = 18.0;
const LANE_REACH_PX: f64 = 20.0;

impl PointerContext {
    pub fn new(
        props: &StageProps,
        svg: &NodeRef,
        layout: &Rc<Layout>,
        picture: &Rc<Picture>,
        flights: &ClickableFlights,
        reactions: Option<Reactions>,
    ) -> Self {
        PointerContext {
            svg: svg.clone(),
            layout: layout.clone(),
            picture: picture.clone(),
            flights: flights.clone(),
            frame: props.player.get().frame(),
            tool: props.tool,
            records_moves: props.light.is_edited && props.light.canvas_at(props.size.0).is_some(),
            permissions: props.permissions,
            player: props.player.clone(),
            dispatch: props.dispatch.clone(),
            reactions,
        }
    }

    fn point(&self, event: &MouseEvent) -> Point {
        let (x, y) = platform::pointer_in(&self.svg, event);
        (Point::new(x, y) - self.layout.origin) * (1.0 / self.layout.scale)
    }

    fn node_at(&self, at: Point, slack: f64) -> Option<usize> {
        self.layout.node_at(at, slack, self.frame.nodes.len())
    }

    fn message_at(&self, at: Point, reach: f64) -> Option<u64> {
        // On a card, only a direct hit counts, so that a message nearby doesn't take the card's click.
        let reach = if self.node_at(at, 2.0).is_some() { 0.0 } else { reach };
        let is_pickable = match self.tool {
            _ if self.permissions != Permissions::ALL => false,
            Tool::Select => true,
            Tool::Kill => self.node_at(at, 0.0).is_none(),
            _ => false,
        };
        if is_pickable { Drawing::message_at(&self.flights.borrow(), at, reach) } else { None }
    }

    fn capture(&self, event: &PointerEvent) {
        if let Some(svg) = self.svg.cast::<Element>() {
            let _ = svg.set_pointer_capture(event.pointer_id());
        }
    }

    fn divide(&self, stroke: &Stroke) -> Option<DrawnCut> {
        let mut cut = divide(stroke, &self.layout, self.frame.nodes.len())?;
        queries::adjust_cut(&self.player.get().timeline, &mut cut.sides);
        Some(cut)
    }

    fn drag_sends_message(&self) -> bool {
        self.permissions.has(Permissions::WORK) && self.player.get().world().command_gestures().drag.is_some()
    }

    /// Returns the time line at a point, if the reader is drawing a clock diagram of their own.
    fn lane_at(&self, at: Point) -> Option<(usize, Point)> {
        let player = self.player.get();
        let is_own_diagram = player.current_branch().is_example && player.world().clock_display().is_some();
        if !is_own_diagram || self.tool != Tool::Select || !self.drag_sends_message() {
            return None;
        }
        lane_at(&self.layout, self.frame.nodes.len(), at, LANE_REACH_PX)
    }

    /// Pauses the run and selects a message.
    fn pick(&self, number: u64) {
        self.dispatch.emit(Msg::SetRunning(false));
        self.dispatch.emit(Msg::Select(Some(Selection::Message(number))));
    }

    /// Handles a press by starting a stroke, selecting a message or beginning a possible drag.
    fn down(&self, gesture: &mut Gesture, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        *gesture = Gesture::default();
        let at = self.point(event);
        if closest(event, ".pill").is_some() {
            return;
        }
        if self.tool == Tool::Cut {
            self.capture(event);
            gesture.action = PointerAction::Drawing(Stroke::new(at));
            return;
        }

        let touch = event.pointer_type() == "touch";
        let reach = if touch { FINGER_REACH_PX } else { MOUSE_REACH_PX };
        let message = self.message_at(at, reach);
        gesture.touched = message.filter(|_| touch);
        if let Some(number) = message.filter(|_| !touch) {
            gesture.skips_click = true;
            self.pick(number);
        } else if let Some(node) = self.node_at(at, 2.0) {
            // A moving finger scrolls the page, unless dragging sends messages in this lab.
            if self.tool == Tool::Select && (!touch || self.drag_sends_message()) {
                let touched_ms = (touch && closest(event, ".embed").is_some()).then(|| event.time_stamp());
                gesture.action = PointerAction::Pressing(Press { node, on_lane: None, at, touched_ms });
            }
        } else if let Some((node, place)) = self.lane_at(at) {
            let touched_ms = (touch && closest(event, ".embed").is_some()).then(|| event.time_stamp());
            gesture.action = PointerAction::Pressing(Press { node, on_lane: Some(place), at, touched_ms });
        } else if self.permissions.has(Permissions::SPLIT) {
            gesture.action =
                PointerAction::PressingStage { start: at, touched_ms: touch.then(|| event.time_stamp()) };
        }
    }

    /// Handles a pointer movement. Returns whether the stage needs to be redrawn.
    fn moved(&self, gesture: &mut Gesture, offsets: &mut NodeDragOffsets, event: &PointerEvent) -> bool {
        let at = self.point(event);
        match &mut gesture.action {
            PointerAction::Drawing(stroke) => stroke.to(at),
            PointerAction::PressingStage { start, touched_ms } => {
                let way = (at - *start) * self.layout.scale;
                if way.length() <= if touched_ms.is_some() { FINGER_CUT_SLACK } else { CUT_SLACK } {
                    return false;
                }
                let is_swipe = touched_ms.is_some_and(|since| event.time_stamp() - since < GRAB_MS);
                if is_swipe && way.y.abs() > SCROLL_SLOPE * way.x.abs() && can_page_scroll(event) {
                    gesture.action = PointerAction::Nothing;
                    return false;
                }
                self.capture(event);
                gesture.action = PointerAction::Drawing(Stroke::through(vec![*start, at]));
                true
            }
            PointerAction::Pressing(press) if press.at.distance(at) > SLACK => {
                let press = *press;
                if press.scrolls(at, event.time_stamp()) {
                    gesture.action = PointerAction::Nothing;
                    return false;
                }
                self.capture(event);
                gesture.skips_click = true;
                gesture.action = if self.drag_sends_message() && !event.shift_key() {
                    PointerAction::Sending(MessageDrag {
                        from: press.node,
                        start: press.on_lane,
                        at,
                        to: None,
                    })
                } else if self.layout.lanes().is_some() {
                    // A card that heads a lane would take the lane with it, across the diagram.
                    PointerAction::Nothing
                } else {
                    gesture.picked_up_at = *offsets.get_or_insert_default(press.node);
                    PointerAction::Dragging { node: press.node, last: press.at }
                };
                self.moved(gesture, offsets, event)
            }
            PointerAction::Sending(sending) => {
                let card = self.node_at(at, MOUSE_REACH_PX).map(|node| (node, at));
                let target = card.or_else(|| self.lane_at(at)).filter(|(to, _)| *to != sending.from);
                sending.at = target.map_or(at, |(_, place)| place);
                sending.to = target.map(|(to, _)| to);
                true
            }
            PointerAction::Dragging { node, last } => {
                let offset = offsets.get_or_insert_default(*node);
                *offset = *offset + (at - *last);
                *last = at;
                true
            }
            _ if event.pointer_type() == "touch" => false,
            _ => {
                let hovered = self.message_at(at, MOUSE_REACH_PX);
                let aimed = self.aim(at, MOUSE_REACH_PX);
                let changed = (hovered, aimed) != (gesture.hovered, gesture.aimed);
                gesture.hovered = hovered;
                gesture.aimed = aimed;
                changed
            }
        }
    }

    fn aim(&self, at: Point, reach: f64) -> Option<(NodeId, NodeId)> {
        let is_aiming = self.tool == Tool::Links && self.node_at(at, 0.0).is_none();
        let layout = is_aiming.then(|| fitted_layout(&self.layout, &self.picture))?;
        nearest_link(&layout, self.frame.nodes.len(), at, reach)
    }

    /// Sends a dragged card back to where it was picked up if it would cover another card.
    fn drop_card(&self, gesture: &Gesture, offsets: &mut NodeDragOffsets) {
        let PointerAction::Dragging { node, .. } = gesture.action else { return };
        let Some(dragged) = self.layout.spots.get(node) else { return };
        let mut others =
            self.layout.spots.iter().enumerate().filter(|(nth, spot)| *nth != node && spot.is_shown);
        if others.any(|(_, other)| other.body.overlaps(&dragged.body)) {
            *offsets.get_or_insert_default(node) = gesture.picked_up_at;
        } else if self.records_moves {
            let Point { x, y } = dragged.middle();
            self.dispatch.emit(Msg::MoveCard { node: node.into(), x: x as i16, y: y as i16 });
        }
    }

    /// Handles a release by sending the dragged message or applying the drawn cut. Shows an error if the cut
    /// is invalid.
    fn up(&self, gesture: &mut Gesture, event: &PointerEvent) {
        let stroke = match std::mem::take(&mut gesture.action) {
            PointerAction::Drawing(stroke) => stroke,
            PointerAction::Sending(MessageDrag { from, to: Some(to), .. }) => {
                let input = command_for_drag(&self.player.get(), from.into(), to.into());
                if let Some(input) = input {
                    self.dispatch.emit(Msg::Act(input));
                }
                return;
            }
            _ => return,
        };
        gesture.skips_click = true;
        let at = self.point(event);
        let Some(division) = self.divide(&stroke) else {
            if let Some(node) = self.node_at(at, 2.0) {
                self.dispatch.emit(Msg::Select(Some(Selection::Node(NodeId::from(node)))));
            }
            return;
        };
        self.dispatch.emit(match division.cut() {
            Ok(cut) => Msg::Act(cut),
            Err(why) => Msg::ShowError(why.to_owned()),
        });
    }

    /// Handles a click outside the nodes by selecting a tapped message, toggling a link or clearing the
    /// selection.
    fn click(&self, gesture: &mut Gesture, event: &MouseEvent) {
        if let Some(number) = gesture.touched.take().filter(|_| !gesture.skips_click) {
            self.pick(number);
            return;
        }
        if std::mem::take(&mut gesture.skips_click) || closest(event, "[data-node], .pill").is_some() {
            return;
        }
        if self.tool == Tool::Links {
            let Some((a, b)) = self.aim(self.point(event), FINGER_REACH_PX) else { return };
            self.dispatch.emit(Msg::ActAll(toggle_link_inputs(&self.frame.cuts, a, b)));
        } else {
            self.dispatch.emit(Msg::Select(None));
        }
    }
}

/// Handles an event, and returns whether the stage needs to be redrawn.
type React = fn(&PointerContext, &mut Gesture, &mut NodeDragOffsets, &PointerEvent) -> bool;

/// What the stage does about each event of a pointer. This is a table so that it can load after the first frame.
#[derive(Clone, Copy)]
pub struct Reactions {
    down: React,
    moved: React,
    up: React,
    cancel: React,
    leave: React,
    click: fn(&PointerContext, &mut Gesture, &MouseEvent),
    divide: fn(&PointerContext, &Stroke) -> Option<DrawnCut>,
}

pub const REACTIONS: Reactions = Reactions {
    down: |hit_test, gesture, _, event| {
        hit_test.down(gesture, event);
        false
    },
    moved: PointerContext::moved,
    up: |hit_test, gesture, offsets, event| {
        hit_test.drop_card(gesture, offsets);
        hit_test.up(gesture, event);
        gesture.action = PointerAction::Nothing;
        true
    },
    cancel: |hit_test, gesture, offsets, _| {
        hit_test.drop_card(gesture, offsets);
        *gesture = Gesture::default();
        true
    },
    // A captured pointer never leaves, so a gesture that is still going on has lost its pointer.
    leave: |hit_test, gesture, offsets, _| {
        hit_test.drop_card(gesture, offsets);
        gesture.action = PointerAction::Nothing;
        gesture.hovered = None;
        gesture.aimed = None;
        true
    },
    click: PointerContext::click,
    divide: PointerContext::divide,
};

/// Returns the closest element that matches `selector`, starting from the event's target.
fn closest(event: &MouseEvent, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok().flatten()
}

/// An embed can't tell, because it might be in a frame of its host's page.
fn can_page_scroll(event: &PointerEvent) -> bool {
    let root = web_sys::window().and_then(|window| window.document()?.document_element());
    closest(event, ".lab:not(.embed, .playground)").is_none()
        || root.is_none_or(|root| root.scroll_height() > root.client_height())
}

/// Prevents a touch drag from also scrolling the page. CSS can't do this for part of an SVG, and Yew's own
/// listeners are passive. Scrolling has to wait for this listener, so a figure that takes no drags goes without.
#[hook]
fn use_hold(svg: &NodeRef, gesture: &Rc<RefCell<Gesture>>, permissions: Permissions) {
    let gesture = gesture.clone();
    let takes_drags = permissions.has(Permissions::SPLIT) || permissions.has(Permissions::WORK);
    let hold = move |target: &EventTarget| {
        let gesture = gesture.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, "touchmove", options, move |event| {
            let holds = match &gesture.borrow().action {
                PointerAction::Pressing(press) => press.touched_ms.is_none(),
                PointerAction::Sending(_) | PointerAction::Drawing(_) => true,
                _ => false,
            };
            if holds {
                event.prevent_default();
            }
        })
    };
    use_effect_with((svg.clone(), takes_drags), move |(svg, takes_drags)| {
        let listeners = svg.cast::<Element>().filter(|_| *takes_drags).map(|svg| {
            let on_svg = hold(&svg);
            // A touch stays with the element that it began on, such as a message, even once that is removed.
            let on_touched = Cell::new(None);
            let follow = move |event: &Event| on_touched.set(event.target().map(|target| hold(&target)));
            [on_svg, EventListener::new(&svg, "touchstart", follow)]
        });
        move || drop(listeners)
    });
}

/// Returns the stage's pointer handlers. They are rebuilt on every frame, because the hit targets move.
#[hook]
pub fn use_pointer_handlers(
    hit_test: PointerContext,
    offsets: Rc<RefCell<NodeDragOffsets>>,
) -> PointerHandlers {
    let gesture = use_mut_ref(Gesture::default);
    use_hold(&hit_test.svg, &gesture, hit_test.permissions);
    let update = use_force_update();
    let hit_test = Rc::new(hit_test);
    let reactions = hit_test.reactions;
    let (division, sending) = match &gesture.borrow().action {
        PointerAction::Drawing(stroke) => (reactions.and_then(|it| (it.divide)(&hit_test, stroke)), None),
        PointerAction::Sending(sending) => (None, Some(*sending)),
        _ => (None, None),
    };
    let hovered = gesture.borrow().hovered;
    let aimed = gesture.borrow().aimed;

    let pointer = |react: Option<React>| {
        let hit_test = hit_test.clone();
        let gesture = gesture.clone();
        let offsets = offsets.clone();
        let update = update.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(react) = react
                && react(&hit_test, &mut gesture.borrow_mut(), &mut offsets.borrow_mut(), &event)
            {
                update.force_update();
            }
        })
    };
    let click = {
        let hit_test = hit_test.clone();
        let gesture = gesture.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(reactions) = reactions {
                (reactions.click)(&hit_test, &mut gesture.borrow_mut(), &event);
            }
        })
    };

    PointerHandlers {
        down: pointer(reactions.map(|it| it.down)),
        moved: pointer(reactions.map(|it| it.moved)),
        up: pointer(reactions.map(|it| it.up)),
        cancel: pointer(reactions.map(|it| it.cancel)),
        leave: pointer(reactions.map(|it| it.leave)),
        click,
        hovered,
        aimed,
        division,
        sending,
    }
}

/// Returns the click handler for nodes. A click normally selects the node. If the kill tool is active, the
/// click kills or restarts the node instead.
#[hook]
pub fn use_node_click_handler(
    player: &PlayerHandle,
    tool: Tool,
    dispatch: &Callback<Msg>,
) -> Callback<NodeId> {
    use_callback(
        (player.ignoring_revision(), tool, dispatch.clone()),
        |node: NodeId, (player, tool, dispatch)| {
            if *tool != Tool::Kill {
                dispatch.emit(Msg::Select(Some(Selection::Node(node))));
                return;
            }
            let health = player.get().frame().nodes.get(node.index()).map(|node| node.health);
            let crashed = health == Some(Health::Crashed);
            dispatch.emit(Msg::Act(if crashed { Input::Restart(node) } else { Input::Crash(node) }));
        },
    )
}

/// Returns the key handler for nodes. The arrow keys move the focus between nodes, and Enter or Space acts like
/// a click.
#[hook]
pub fn use_node_key_handler(svg: &NodeRef, on_press: &Callback<NodeId>) -> Callback<(NodeId, KeyboardEvent)> {
    use_callback(
        (svg.clone(), on_press.clone()),
        |(node, event): (NodeId, KeyboardEvent), (svg, on_press)| {
            if event.alt_key() || event.shift_key() || event.ctrl_key() || event.meta_key() {
                return;
            }
            // A lesson might hide some nodes, so take the next one that is there.
            let count = SWARM_THRESHOLD;
            let step = match event.key().as_str() {
                "ArrowRight" | "ArrowDown" => 1,
                "ArrowLeft" | "ArrowUp" => count - 1,
                "Enter" | " " => {
                    on_press.emit(node);
                    0
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();

            let Some(svg) = svg.cast::<Element>() else { return };
            let card = |nth: usize| {
                svg.query_selector(&format!("[data-seat='{}']", (node.index() + nth * step) % count)).ok()?
            };
            if let Some(element) =
                (1..=count).find_map(card).and_then(|element| element.dyn_into::<SvgElement>().ok())
            {
                let _ = element.focus();
            }
        },
    )
}
