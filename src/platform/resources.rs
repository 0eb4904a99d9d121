//! Style sheets and scripts that only some pages need.

use super::window;
use js_sys::{Promise, Reflect};
use wasm_bindgen_futures::JsFuture;
use web_sys::Element;

/// Adds a style sheet of the site to the page, unless it's there already. The result is `None` if it doesn't arrive.
pub fn load_style_sheet(path: &str) -> impl Future<Output = Option<()>> + use<> {
    wait_for(add("link", [("href", path), ("rel", "stylesheet")]))
}

/// The same for a JavaScript module.
pub fn load_script(path: &str) -> impl Future<Output = Option<()>> + use<> {
    wait_for(add("script", [("src", path), ("type", "module")]))
}

/// The element keeps its promise under this name, because a second caller might come while it's still loading.
const LOADED: &str = "loaded";

/// Starts loading immediately, so that several files arrive at the same time.
fn add(tag: &str, attributes: [(&str, &str); 2]) -> Option<Element> {
    let (document, (key, path)) = (window().document()?, attributes[0]);
    if let Some(known) = document.query_selector(&format!("{tag}[{key}='{path}']")).ok()? {
        return Some(known);
    }
    let element = document.create_element(tag).ok()?;
    attributes.iter().try_for_each(|(key, value)| element.set_attribute(key, value)).ok()?;
    let loaded = Promise::new(&mut |resolve, reject| {
        let _ = element.add_event_listener_with_callback("load", &resolve);
        let _ = element.add_event_listener_with_callback("error", &reject);
    });
    Reflect::set(&element, &LOADED.into(), &loaded).ok()?;
    document.query_selector("head").ok()??.append_child(&element).ok()?;
    Some(element)
}

async fn wait_for(element: Option<Element>) -> Option<()> {
    let element = element?;
    let loaded = Promise::from(Reflect::get(&element, &LOADED.into()).ok()?);
    // Without the element, the next call tries again.
    JsFuture::from(loaded).await.inspect_err(|_| element.remove()).ok().map(drop)
}
