//! The tooltip that explains the mark under the pointer, under a finger, or at the keyboard's focus.
//!
//! This component only listens, and never takes an event from the stage's gestures. The explanations load when the
//! reader first points at something.

mod tip;

use super::props::StageProps;
use crate::page::widgets::keyboard::key_press;
use crate::platform;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::{labs, languages};
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::drawing::{Attention, Painters};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_draw::stage::swarm::grid::Grid;
use netsplit_engine::controls::Tool;
use netsplit_sim::Picture;
use std::cell::RefCell;
use std::rc::Rc;
use tip::Tip;
use web_sys::Element;
use web_sys::wasm_bindgen::JsCast;
use yew::prelude::*;

/// How long the pointer or the focus has to rest before the first tooltip appears.
const REST_MS: u32 = 350;
/// After this long, a touch is no longer a tap.
const HOLD_MS: u32 = 500;

/// What the stage was drawn from. While a tooltip is open, it draws the stage again to find its mark.
#[derive(Properties)]
pub struct Scene {
    pub stage: StageProps,
    pub svg: NodeRef,
    pub picture: Rc<Picture>,
    pub layout: Rc<Layout>,
    pub cuts: Rc<Cuts>,
    pub attention: Attention,
    pub painters: Painters,
    /// The places of the nodes, if they are a swarm.
    pub grid: Option<Rc<Grid>>,
}

/// Comparing two frames would cost more than it saves.
impl PartialEq for Scene {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

pub fn tooltip_view(scene: Scene) -> Html {
    html! { <Tooltip ..scene /> }
}

/// What the reader wants explained. Points are in the stage's CSS pixels.
#[derive(Clone, Copy)]
enum Request {
    Hover(Point),
    Tap(Point),
    /// A finger rests on a node that a tap would kill.
    Hold(Point),
    Focus,
    Next,
    Previous,
}

enum Message {
    Ask(Request),
    Show(Request),
    Press { is_touch: bool },
    Release,
    Click { at: Point, is_on_node: bool },
    Close,
}

#[derive(Clone, Copy)]
struct TipCode {
    view: fn(&mut Tip, &Scene) -> Html,
    place: fn(&Tip, &Scene),
}

static EXPLANATIONS: Lazy<TipCode> =
    lazy!(explanations: TipCode = TipCode { view: Tip::view, place: Tip::place });

struct Tooltip {
    tip: RefCell<Tip>,
    timer: Option<Timeout>,
    is_touch: bool,
    /// Counts the times that the tooltip was closed, so that a slow download doesn't open it again.
    closings: Rc<std::cell::Cell<u32>>,
    listeners: Vec<EventListener>,
}

impl Component for Tooltip {
    type Message = Message;
    type Properties = Scene;

    fn create(_: &Context<Self>) -> Self {
        Tooltip {
            tip: RefCell::default(),
            timer: None,
            is_touch: false,
            closings: Rc::default(),
            listeners: Vec::new(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Click { at, is_on_node } => {
                // A tooltip would hide what follows the crash.
                let kills = is_on_node && ctx.props().stage.tool == Tool::Kill;
                self.is_touch && !kills && self.ask(ctx, Request::Tap(at))
            }
            Message::Release => {
                self.timer = None;
                false
            }
            Message::Ask(request) => self.ask(ctx, request),
            Message::Show(request) => {
                self.tip.get_mut().request = Some(request);
                true
            }
            Message::Press { is_touch } => {
                self.is_touch = is_touch;
                self.close()
            }
            Message::Close => self.close(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Scene) -> bool {
        if is_cutting(ctx) { self.close() } else { self.tip.get_mut().is_open() }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        EXPLANATIONS.get().map_or_default(|code| (code.view)(&mut self.tip.borrow_mut(), ctx.props()))
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.listeners.is_empty() {
            self.listeners = listen(ctx).unwrap_or_default();
        }
        if let Some(code) = EXPLANATIONS.get() {
            (code.place)(self.tip.get_mut(), ctx.props());
        }
    }
}

impl Tooltip {
    /// Answers a request once the pointer has rested and the explanations have loaded. Returns whether it can do so now.
    fn ask(&mut self, ctx: &Context<Self>, request: Request) -> bool {
        let is_needless = matches!(request, Request::Hold(_)) && ctx.props().stage.tool != Tool::Kill;
        if is_cutting(ctx) || is_needless {
            return false;
        }
        let tip = self.tip.get_mut();
        if tip.is_open() {
            tip.request = Some(request);
            return true;
        }
        let link = ctx.link().clone();
        let closings = self.closings.clone();
        let before = closings.get();
        let show = async move {
            // Without a connection there is no tooltip, and the next request tries again.
            let _ = languages::load_texts(&languages::EXPLANATIONS).await;
            let _ = labs::load_words().await;
            if EXPLANATIONS.load().await.is_ok() && closings.get() == before {
                link.send_message(Message::Show(request));
            }
        };
        let rest = match request {
            Request::Hover(_) | Request::Focus => REST_MS,
            Request::Hold(_) => HOLD_MS,
            Request::Tap(_) | Request::Next | Request::Previous => 0,
        };
        self.timer = Some(Timeout::new(rest, move || yew::platform::spawn_local(show)));
        false
    }

    /// Returns whether the tooltip was open.
    fn close(&mut self) -> bool {
        self.timer = None;
        self.closings.set(self.closings.get().wrapping_add(1));
        self.tip.get_mut().close()
    }
}

fn is_cutting(ctx: &Context<Tooltip>) -> bool {
    matches!(ctx.props().stage.tool, Tool::Cut | Tool::Links)
}

fn listen(ctx: &Context<Tooltip>) -> Option<Vec<EventListener>> {
    let svg = ctx.props().svg.cast::<Element>()?;
    let window = web_sys::window()?;
    let on = |target: &web_sys::EventTarget, name: &'static str| {
        let link = ctx.link().clone();
        let svg = ctx.props().svg.clone();
        // Other listeners stop some of these events on their way back up.
        let options = EventListenerOptions::run_in_capture_phase();
        let is_window = target.has_type::<web_sys::Window>();
        EventListener::new_with_options(target, name, options, move |event| {
            if let Some(message) = if is_window { anywhere(event) } else { on_stage(event, &svg) } {
                link.send_message(message);
            }
        })
    };
    let pointer = ["pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "click"];
    let names = pointer.into_iter().chain(["focusin", "focusout", "keydown"]);
    let mut listeners: Vec<EventListener> = names.map(|name| on(&svg, name)).collect();
    listeners.extend(["pointerdown", "keydown"].map(|name| on(&window, name)));
    Some(listeners)
}

fn anywhere(event: &Event) -> Option<Message> {
    match event.dyn_ref::<PointerEvent>() {
        Some(press) => Some(Message::Press { is_touch: press.pointer_type() != "mouse" }),
        None => (event.dyn_ref::<KeyboardEvent>()?.key() == "Escape").then_some(Message::Close),
    }
}

fn on_stage(event: &Event, svg: &NodeRef) -> Option<Message> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let is_on_button = || target.closest(".pill").ok().flatten().is_some();
    let is_on_node = || target.closest("[data-node]").ok().flatten().is_some();
    let is_touch = event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch");
    let point = || {
        let (x, y) = platform::pointer_in(svg, event.unchecked_ref());
        Point::new(x, y)
    };
    Some(match event.type_().as_str() {
        "pointerdown" if is_touch && is_on_node() => Message::Ask(Request::Hold(point())),
        "pointerup" => Message::Release,
        "pointermove" | "pointerleave" if is_touch => return None,
        "pointermove" if event.dyn_ref::<MouseEvent>()?.buttons() == 0 && !is_on_button() => {
            Message::Ask(Request::Hover(point()))
        }
        // While it captures, this listener also hears of the pointer leaving each card.
        "pointerleave" if target.tag_name() != "svg" => return None,
        "click" if !is_on_button() => Message::Click { at: point(), is_on_node: is_on_node() },
        "focusin" if target.matches(":focus-visible").ok()? && !is_on_button() => {
            Message::Ask(Request::Focus)
        }
        "keydown" => on_key(event.dyn_ref()?)?,
        _ => Message::Close,
    })
}

fn on_key(event: &KeyboardEvent) -> Option<Message> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    match key_press(event).shortcut().as_str() {
        "i" => Some(Message::Ask(if event.shift_key() { Request::Previous } else { Request::Next })),
        "Enter" | " " => Some(Message::Close),
        // In a swarm, the arrow keys change the node without moving the focus.
        key => (key.starts_with("Arrow") && !event.shift_key()).then_some(Message::Ask(Request::Focus)),
    }
}
