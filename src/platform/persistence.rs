//! Asks the browser not to delete the reader's work. Safari otherwise does so after some days without a visit, and
//! any browser might when the disk is full.

use super::file_store::call;
use super::{keep, kept, window};
use js_sys::Reflect;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;

/// The session storage key that is set once this tab has asked. Firefox passes each request on to the reader.
const ASKED: &str = "netsplit.persistence";
/// The window's event for a request that has been granted.
pub const GRANTED: &str = "netsplit-persistence";

/// Returns `false` on a page that has no storage manager, because it isn't served securely.
async fn ask(method: &str) -> bool {
    let Ok(manager) = Reflect::get(&window().navigator(), &"storage".into()) else { return false };
    call(&manager, method, &[]).await == Some(JsValue::TRUE)
}

pub async fn is_granted() -> bool {
    ask("persisted").await
}

/// Asks for persistent storage, once in each tab.
pub fn request() {
    if kept(ASKED).is_some() {
        return;
    }
    keep(ASKED, Some("asked"));
    spawn_local(async {
        if ask("persist").await
            && let Ok(event) = web_sys::Event::new(GRANTED)
        {
            let _ = window().dispatch_event(&event);
        }
    });
}
