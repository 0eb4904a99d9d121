//! Keeps the keyboard's focus nearby when the control that has it vanishes or is disabled, as many do once they have
//! been pressed. The browser would drop the focus on the page, where a screen reader starts again from the top and an
//! embed no longer gets any keys. A component that knows a better place moves the focus there itself.

use super::{focus_in_place, translators, window};
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use std::cell::{LazyCell, RefCell};
use wasm_bindgen::prelude::{Closure, JsCast};
use web_sys::{Element, Event, MutationObserver, MutationObserverInit};

/// A control that leaves the page takes these with it, and the next page places the focus.
const PAGES: &str = "main, .lab, .compare";

thread_local! {
    /// The control in which a key was pressed last, followed by its ancestors.
    static PATH: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };
    static OBSERVER: MutationObserver = {
        let callback = Closure::<dyn Fn()>::new(|| _ = catch_focus()).into_js_value();
        MutationObserver::new(callback.unchecked_ref()).expect("the callback is a function")
    };
    static LISTENERS: LazyCell<[EventListener; 2]> = const { LazyCell::new(listen) };
}

/// Starts keeping the focus, unless that has been done.
pub fn start() {
    LISTENERS.with(|listeners| _ = LazyCell::force(listeners));
}

/// The listeners capture, because the control can be gone by the time that an event bubbles.
fn listen() -> [EventListener; 2] {
    let options = EventListenerOptions::run_in_capture_phase();
    [
        EventListener::new_with_options(&window(), "keydown", options, watch),
        EventListener::new_with_options(&window(), "pointerdown", options, |_| _ = stop_watching()),
    ]
}

fn watch(event: &Event) {
    stop_watching();
    let target = event.composed_path().get(0).dyn_into::<Element>().ok();
    let control = target.filter(|target| translators::is_ours(target));
    let path: Vec<Element> = std::iter::successors(control, |element| element.parent_element()).collect();
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_attribute_filter(&Array::of1(&"disabled".into()));
    for element in &path {
        let _ = OBSERVER.with(|observer| observer.observe_with_options(element, &options));
    }
    PATH.set(path);
}

fn stop_watching() -> Vec<Element> {
    OBSERVER.with(MutationObserver::disconnect);
    PATH.take()
}

fn is_usable(element: &Element) -> bool {
    element.is_connected() && element.matches(":disabled") == Ok(false)
}

fn catch_focus() -> Option<()> {
    let control = PATH.with_borrow(|path| path.first().cloned()).filter(|control| !is_usable(control))?;
    let survivor = stop_watching().into_iter().find(is_usable)?;
    survivor.closest(PAGES).ok()??;
    let document = window().document().filter(|document| document.has_focus() == Ok(true))?;
    let is_dropped = document.active_element().is_none_or(|active| active.matches("body") == Ok(true));
    if is_dropped || super::focused(&survivor) == Some(control) {
        let view = survivor.closest(".stage-view").ok()?;
        let stage = view.and_then(|view| view.query_selector("[data-stage]").ok()?);
        lend_focus(&stage.unwrap_or(survivor));
    }
    Some(())
}

/// Focuses an element that is no control. Another control might be pressed by mistake, and Tab goes on from here.
fn lend_focus(element: &Element) {
    if !element.has_attribute("tabindex") {
        let _ = element.set_attribute("tabindex", "-1");
        let lent = element.clone();
        EventListener::once(element, "blur", move |_| _ = lent.remove_attribute("tabindex")).forget();
    }
    focus_in_place(element);
}
