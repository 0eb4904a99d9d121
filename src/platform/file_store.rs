//! Keeps the reader's own files in the browser's Cache Storage, because they are too large for local storage.
//!
//! The API is called by name, since bindings would add to the script that every page loads.

use super::window;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// `static/scripts/sw.js` deletes old caches only if their names start with `netsplit` and a space.
const CACHE: &str = "netsplit.files";

pub(super) async fn call(object: &JsValue, method: &str, arguments: &[JsValue]) -> Option<JsValue> {
    let method: Function = Reflect::get(object, &method.into()).ok()?.dyn_into().ok()?;
    let promise = Reflect::apply(&method, object, &arguments.iter().collect()).ok()?;
    JsFuture::from(Promise::from(promise)).await.ok()
}

/// Returns `None` on a page that is sandboxed or isn't served securely.
async fn cache() -> Option<JsValue> {
    call(&Reflect::get(&window(), &"caches".into()).ok()?, "open", &[CACHE.into()]).await
}

fn key(name: &str) -> JsValue {
    format!("/{name}").into()
}

pub async fn read(name: &str) -> Option<Vec<u8>> {
    let response = call(&cache().await?, "match", &[key(name)]).await?;
    Some(Uint8Array::new(&call(&response, "arrayBuffer", &[]).await?).to_vec())
}

/// Returns `None` if the browser refuses.
pub async fn write(name: &str, bytes: &[u8]) -> Option<()> {
    let class: Function = Reflect::get(&window(), &"Response".into()).ok()?.unchecked_into();
    let response = Reflect::construct(&class, &Array::of1(&Uint8Array::from(bytes))).ok()?;
    call(&cache().await?, "put", &[key(name), response]).await.map(drop)
}

pub async fn remove(name: &str) {
    if let Some(cache) = cache().await {
        call(&cache, "delete", &[key(name)]).await;
    }
}
