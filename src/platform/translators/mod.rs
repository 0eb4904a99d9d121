//! Keeps Yew working under a browser's page translator, which replaces, merges and reorders Yew's nodes.
//!
//! An observer records the changes that are made while Yew isn't rendering. Just before Yew next writes to a
//! changed [`passage`], we put its original nodes back. The translator then finds new text and translates it,
//! and all other passages keep their translations. Without a translator, nothing is ever recorded.
//!
//! Yew has no hook that runs before it renders, so we learn of that from its tracing spans. The changes themselves
//! don't tell us who made them: Firefox's translator rewrites and moves text nodes exactly as Yew does.
//! None of this can load on demand, because a browser might translate the first frame, and the second would crash.

mod passage;

use js_sys::Array;
use std::cell::{Cell, RefCell};
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Metadata, Subscriber};
use wasm_bindgen::prelude::{Closure, JsCast};
use web_sys::{Element, MutationObserver, MutationObserverInit, Node};
use yew::{AppHandle, BaseComponent, Renderer};

thread_local! {
    static ROOTS: RefCell<Vec<Node>> = const { RefCell::new(Vec::new()) };
    static IS_RENDERING: Cell<bool> = const { Cell::new(false) };
    static END_RENDERING: Closure<dyn Fn()> = Closure::new(end_rendering);
    static OBSERVER: MutationObserver = {
        let callback = Closure::<dyn Fn(Array)>::new(|records: Array| remember(&records)).into_js_value();
        MutationObserver::new(callback.unchecked_ref()).expect("the callback is a function")
    };
}

/// Renders a component in `root`, where a translator can safely change it.
pub fn mount<C: BaseComponent>(root: Element, props: C::Properties) -> AppHandle<C> {
    // This fails only if an earlier call has already subscribed.
    let _ = tracing::subscriber::set_global_default(RenderListener);
    ROOTS.with_borrow_mut(|roots| roots.push(root.clone().into()));
    super::focus_keeper::start();
    Renderer::with_root_and_props(root, props).render()
}

/// Whether `node` is Netsplit's, and not part of a page that embeds it.
pub(super) fn is_ours(node: &Node) -> bool {
    ROOTS.with_borrow(|roots| roots.iter().any(|root| root.contains(Some(node))))
}

fn remember(records: &Array) {
    ROOTS.with_borrow(|roots| passage::remember(records, roots));
}

/// Stops observing until Yew has finished, so that a frame's own changes cost nothing.
fn begin_rendering() {
    if IS_RENDERING.replace(true) {
        return;
    }
    remember(&OBSERVER.with(MutationObserver::take_records));
    OBSERVER.with(MutationObserver::disconnect);
    END_RENDERING.with(|end| super::window().queue_microtask(end.as_ref().unchecked_ref()));
}

fn end_rendering() {
    IS_RENDERING.set(false);
    let options = MutationObserverInit::new();
    options.set_subtree(true);
    options.set_child_list(true);
    options.set_character_data_old_value(true);
    ROOTS.with_borrow_mut(|roots| {
        roots.retain(Node::is_connected);
        for root in roots {
            let _ = OBSERVER.with(|observer| observer.observe_with_options(root, &options));
        }
    });
}

/// Listens to Yew's tracing spans, which are its only signal that some component is about to change the DOM.
struct RenderListener;

impl Subscriber for RenderListener {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        matches!(metadata.name(), "render" | "destroy")
    }

    fn enter(&self, _: &Id) {
        begin_rendering();
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn event(&self, _: &Event<'_>) {}
    fn exit(&self, _: &Id) {}
}
