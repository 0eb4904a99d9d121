//! Style sheets, scripts and texts that only some pages need.

use super::fetch::FetchError;
use super::{fetch_long_text, saved_file, window};
use js_sys::{Function, Promise, Reflect};
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::Element;

/// The styles of the panels, the dialogs and the diagram. static/scripts/save/folder.js names the file too.
const PANEL_STYLES: &str = "panels.css";

thread_local! {
    static HAS_PANEL_STYLES: Cell<bool> = const { Cell::new(false) };
    static EMBED_LOADER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Leaves the loading to an embed's script, which knows where our files are and keeps styles out of the host page.
pub fn load_files_with(loader: Function) {
    EMBED_LOADER.set(Some(loader));
}

/// Asks the script of an embed or of a saved file for a file. Returns `None` on the site itself.
fn load_by_script(path: &str) -> Option<Promise> {
    let loaded = EMBED_LOADER.with_borrow(|loader| loader.as_ref()?.call1(&JsValue::NULL, &path.into()).ok());
    loaded.map(Promise::from).or_else(|| saved_file::load(path))
}

/// Returns one of the site's text files, or `None` if loading fails.
pub async fn load_text(path: &str) -> Option<String> {
    match load_by_script(path) {
        Some(loaded) => JsFuture::from(loaded).await.ok()?.as_string(),
        None => fetch_own(path).await,
    }
}

/// The window's event for a file of ours that the server no longer has. The scripts that load files fire it too.
pub const OUTDATED: &str = "netsplit-outdated";

async fn fetch_own(path: &str) -> Option<String> {
    let text = fetch_long_text(path).await;
    if matches!(text, Err(FetchError::Status(404))) {
        let _ = window().dispatch_event(&web_sys::Event::new(OUTDATED).ok()?);
    }
    text.ok()
}

/// Adds one of the site's style sheets to the page, unless it has already been added. It builds on the panels'
/// styles and overrides some of them, so those are added first. Resolves to `None` if loading fails.
pub fn load_style_sheet(path: &str) -> impl Future<Output = Option<()>> + use<> {
    let panels = load_panel_styles();
    let own = add_style_sheet(path);
    async move { panels.await.and(own.await) }
}

/// Adds the styles that a lab needs only after its first frame. Resolves to `None` if loading fails.
pub fn load_panel_styles() -> impl Future<Output = Option<()>> {
    let sheet = (!has_panel_styles()).then(|| add_style_sheet(PANEL_STYLES));
    async move {
        if let Some(sheet) = sheet {
            sheet.await?;
        }
        HAS_PANEL_STYLES.set(true);
        Some(())
    }
}

pub fn has_panel_styles() -> bool {
    HAS_PANEL_STYLES.get()
}

fn add_style_sheet(path: &str) -> impl Future<Output = Option<()>> + use<> {
    load("link", [("href", path), ("rel", "stylesheet")])
}

/// Adds a JavaScript module to the page, unless it has already been added. Resolves to `None` if loading
/// fails.
pub fn load_script(path: &str) -> impl Future<Output = Option<()>> + use<> {
    load("script", [("src", path), ("type", "module")])
}

fn load(tag: &str, attributes: [(&str, &str); 2]) -> impl Future<Output = Option<()>> + use<> {
    let (_, path) = attributes[0];
    let packed = load_by_script(path);
    let element = if packed.is_none() { add(tag, attributes) } else { None };
    async move {
        match packed {
            Some(loaded) => JsFuture::from(loaded).await.ok().map(drop),
            None => wait_for(element).await,
        }
    }
}

/// The element property that holds the load promise, so that a second caller can await a load in progress.
const LOADED: &str = "loaded";

/// Adds the element, or returns the existing one. Loading starts immediately, so that several files can
/// download in parallel.
fn add(tag: &str, attributes: [(&str, &str); 2]) -> Option<Element> {
    let document = window().document()?;
    let (key, path) = attributes[0];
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
    // Remove the element on failure, so that the next call retries.
    if JsFuture::from(loaded).await.inspect_err(|_| element.remove()).is_ok() {
        return Some(());
    }
    // An element doesn't say why it failed.
    fetch_own(&element.get_attribute("href").or_else(|| element.get_attribute("src"))?).await;
    None
}
