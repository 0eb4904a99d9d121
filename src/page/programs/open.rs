//! Turns a file into a lab.

use crate::platform;
use netsplit_catalogue::{labs, route};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::preset::fresh;
use netsplit_maelstrom::Options;
use netsplit_maelstrom::lab::{LabId, Module, ModuleHash};
use netsplit_maelstrom::runtime::Program;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// Returns the lab with this id, if its module is installed.
pub fn lab(id: LabId) -> Option<&'static Lab> {
    labs::find(&id.to_string()).or_else(|| id.open().inspect(|lab| labs::register(lab)))
}

pub async fn file(file: File) {
    let Ok(buffer) = JsFuture::from(file.array_buffer()).await else { return };
    let (name, bytes) = (file.name(), js_sys::Uint8Array::new(&buffer).to_vec());
    let Ok(executable) = netsplit_wasi::web::load(&bytes).await else { return };
    let workload = |word: &str| serde_json::from_value(word.into()).ok().map(Options::new);
    let named = name.split('.').find_map(|word| Options::for_challenge(word).or_else(|| workload(word)));
    let Some(options) = named.or_else(|| Options::for_challenge("3c")) else { return };
    let module = Module::install(name, ModuleHash::of(&bytes), Program { executable, arguments: Vec::new() });
    if let Some(lab) = lab(LabId { module: module.hash, options }) {
        platform::go(&route::address(&fresh(lab)));
    }
}
