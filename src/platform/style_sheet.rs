//! Style sheets that only some pages need.

use super::window;
use wasm_bindgen_futures::JsFuture;

/// Adds a style sheet of the site to the page, unless it's there already, and waits for it. `None` if it doesn't arrive.
pub async fn load_style_sheet(path: &str) -> Option<()> {
    let document = window().document()?;
    if document.query_selector(&format!("link[href='{path}']")).ok()?.is_some() {
        return Some(());
    }
    let link = document.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").and(link.set_attribute("href", path)).ok()?;
    let loaded = js_sys::Promise::new(&mut |resolve, reject| {
        let _ = link.add_event_listener_with_callback("load", &resolve);
        let _ = link.add_event_listener_with_callback("error", &reject);
    });
    document.query_selector("head").ok()??.append_child(&link).ok()?;
    // Without the element, the next call tries again.
    JsFuture::from(loaded).await.inspect_err(|_| link.remove()).ok().map(drop)
}
