//! What the page needs to know when it runs from a single saved HTML file. `static/scripts/save/open.js` provides it.

use js_sys::{Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

fn property(name: &str) -> Option<JsValue> {
    let file = Reflect::get(&super::window(), &"netsplitFile".into()).ok().filter(JsValue::is_object)?;
    Reflect::get(&file, &name.into()).ok()
}

fn call(name: &str, argument: &str) -> Option<JsValue> {
    property(name)?.unchecked_into::<Function>().call1(&JsValue::NULL, &argument.into()).ok()
}

/// Returns whether the page runs from a saved file, which lacks the rest of the site.
pub fn is_open() -> bool {
    property("start").is_some()
}

/// Returns the fragment of the moment or lesson that was saved.
pub fn start() -> Option<String> {
    property("start")?.as_string()
}

/// Returns the URL of the site from which the file was saved.
pub(super) fn site() -> Option<String> {
    property("site")?.as_string()
}

/// Returns a compiled lesson: a saved file's only one, or the built-in lesson `id` from an author's folder
/// (`static/scripts/save/packs.js`). Neither has the other labs' lessons.
pub async fn lesson(id: &str, language: &str) -> Option<Vec<u8>> {
    let find: Function = Reflect::get(&super::window(), &"netsplitLesson".into()).ok()?.dyn_into().ok()?;
    let found = find.call2(&JsValue::NULL, &id.into(), &language.into()).ok()?;
    Some(JsFuture::from(Promise::from(found)).await.ok()?.dyn_into::<Uint8Array>().ok()?.to_vec())
}

/// Returns whether the page runs from a saved file that doesn't contain the page at `address`.
pub fn lacks(address: &str) -> bool {
    call("canOpen", address).is_some_and(|answer| answer.as_bool() == Some(false))
}

/// Returns whether the page runs from a saved file that doesn't contain this lab.
pub fn lacks_lab(id: &str) -> bool {
    lacks(&format!("#/{id}"))
}

/// Loads a style sheet, a script or a text from the file.
pub(super) fn load(path: &str) -> Option<Promise> {
    call("load", path).map(Promise::from)
}
