//! Web workers that run the same WebAssembly module on other cores. The page sends each worker one serialised
//! job and receives serialised updates.

use js_sys::{Object, Reflect, Uint8Array};
use netsplit_text::spoken;
use serde::{Deserialize, Serialize};
use std::pin::Pin;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, WorkerOptions, WorkerType};
use yew::platform::spawn_local;

/// How long a worker runs between progress updates, in ms.
const STRETCH: f64 = 80.0;

/// Returns the number of workers to start: one per core, minus one for the main thread, but at least one.
pub fn cores_to_spare() -> usize {
    (super::window().navigator().hardware_concurrency() as usize).saturating_sub(1).max(1)
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum JobKind {
    /// The engine's search for a violation.
    Search,
    /// The runs behind *What can it survive?*
    Survey,
    /// A test of a user's WebAssembly module.
    Test,
}

/// A web worker. Dropping it terminates the worker immediately.
pub struct Worker {
    inner: web_sys::Worker,
    _told: Closure<dyn FnMut(MessageEvent)>,
    _broke: Closure<dyn FnMut(web_sys::Event)>,
}

impl Worker {
    /// Starts a worker for `job`. `on_update` receives each update, or `None` if the worker fails. Returns `None`
    /// if workers are unavailable, as in a sandboxed frame, a saved file or an embed on another site.
    pub fn start(
        kind: JobKind,
        job: &[u8],
        on_update: impl Fn(Option<Vec<u8>>) + Clone + 'static,
    ) -> Option<Worker> {
        // Send the language too, so that the worker's messages are translated.
        let mut message = postcard::to_vec(&(spoken().code, kind)).ok()?;
        message.extend_from_slice(job);
        let order = order(&message)?;
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let address = absolute("worker.js")?;
        let inner = web_sys::Worker::new_with_options(&address, &options).ok()?;
        let tell = on_update.clone();
        let heard = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            tell(event.data().dyn_into::<Uint8Array>().ok().map(|bytes| bytes.to_vec()));
        });
        let broke = Closure::<dyn FnMut(web_sys::Event)>::new(move |event: web_sys::Event| {
            event.prevent_default();
            on_update(None);
        });
        inner.set_onmessage(Some(heard.as_ref().unchecked_ref()));
        inner.set_onerror(Some(broke.as_ref().unchecked_ref()));
        inner.post_message(&order).ok()?;
        Some(Worker { inner, _told: heard, _broke: broke })
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.inner.set_onmessage(None);
        self.inner.set_onerror(None);
        self.inner.terminate();
    }
}

/// Resolves `file` to an absolute URL, using the document's base URL.
fn absolute(file: &str) -> Option<String> {
    let base = super::window().document()?.base_uri().ok()??;
    Some(web_sys::Url::new_with_base(file, &base).ok()?.href())
}

/// Builds the initial message that `static/scripts/worker.js` expects.
fn order(job: &[u8]) -> Option<JsValue> {
    let names = super::window().document()?.query_selector("meta[name=netsplit]").ok()??;
    let script = absolute(&names.get_attribute("data-module")?)?;
    let order = Object::new();
    for (name, value) in
        [("script", script.into()), ("module", wasm_bindgen::module()), ("job", Uint8Array::from(job).into())]
    {
        Reflect::set(&order, &JsValue::from_str(name), &value).ok()?;
    }
    Some(order.into())
}

/// A running job, called repeatedly until it finishes. Each call works until the callback returns `true`,
/// then returns the serialised progress and a flag that is true if the job is done.
pub type Work = Box<dyn FnMut(&mut dyn FnMut() -> bool) -> (Vec<u8>, bool)>;

/// Starts a job after loading anything that it needs. Resolves to `None` if the job can't be started.
pub type Begin = fn(Vec<u8>) -> Pin<Box<dyn Future<Output = Option<Work>>>>;

/// If running in a worker, installs a handler that runs each incoming job to completion. Returns `false` on
/// the main thread.
pub fn serve(begin: Begin) -> bool {
    let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() else { return false };
    std::panic::set_hook(Box::new(console_error_panic_hook::hook));
    let replies = scope.clone();
    let heard = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let Ok(job) = event.data().dyn_into::<Uint8Array>() else { return };
        let replies = replies.clone();
        spawn_local(async move {
            match begin(job.to_vec()).await {
                Some(work) => work_through(&replies, work),
                // Report the failure, so that the page falls back to running the job itself.
                None => drop(replies.post_message(&JsValue::NULL)),
            }
        });
    });
    scope.set_onmessage(Some(heard.as_ref().unchecked_ref()));
    heard.forget();
    true
}

/// Runs a job to completion, posting progress updates. The loop never yields to receive messages, because the
/// page cancels a job by terminating the worker.
fn work_through(scope: &DedicatedWorkerGlobalScope, mut work: Work) {
    loop {
        let start = js_sys::Date::now();
        let (bytes, over) = work(&mut || js_sys::Date::now() - start >= STRETCH);
        let _ = scope.post_message(&Uint8Array::from(&bytes[..]));
        if over {
            return;
        }
    }
}
