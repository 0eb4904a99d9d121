//! Netsplit's web page: a Yew application that is compiled to WebAssembly. Open it with `cargo xtask serve`.
//! The command line, which `cargo run` starts, is in `src/bin/netsplit`.
//!
//! In a web worker, the module runs jobs sent by the page.
//! Otherwise it waits for a script to call [`start`] (`static/scripts/boot.js`) or `embed` (`static/scripts/netsplit.js`).

#![cfg_attr(
    not(feature = "extras"),
    allow(dead_code, reason = "only extras use some widgets and browser APIs")
)]

mod page;
#[cfg_attr(not(feature = "extras"), allow(unused_imports, reason = "only extras use some of its re-exports"))]
mod platform;

use netsplit_catalogue::lazy::{Lazy, lazy, note_outdated};
use netsplit_catalogue::{labs, languages, resolve};
use netsplit_engine::search::Job;
use page::{App, plugins};
use platform::JobKind;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {
    page::extras::register();
    let is_worker = platform::serve(|job| Box::pin(begin(job)));
    if !is_worker {
        platform::report_panics();
        std::mem::forget(platform::listen(platform::OUTDATED, |_| note_outdated()));
    }
}

/// Mounts the application on `root`, replacing its contents. `language` is the code of the UI language.
#[wasm_bindgen]
pub async fn start(root: web_sys::Element, language: String) {
    // Render the page even if the translation fails to load.
    if let Err(why) = languages::switch_to(&language).await {
        platform::warn(&why);
    }
    root.set_inner_html("");
    platform::mount::<App>(root, ());
}

/// Loads the language and the code for a job sent by the page, then starts the job. If this returns `None`,
/// the page runs the job itself.
async fn begin(message: Vec<u8>) -> Option<platform::Work> {
    let ((language, kind), job): ((String, JobKind), _) =
        postcard::take_from_bytes(&message).inspect_err(platform::warn).ok()?;
    if let Err(why) = languages::switch_to(&language).await {
        platform::warn(&why);
    }
    let begin = match kind {
        JobKind::Search => &BEGIN_SEARCH,
        JobKind::Survey => &page::BEGIN_SURVEY,
        JobKind::Test => plugins::PROGRAMS.get()?.begin_test,
    };
    begin.load().await.inspect_err(platform::warn).ok()?(job.to_vec()).await
}

static BEGIN_SEARCH: Lazy<platform::Begin> =
    lazy!(search: platform::Begin = |job| Box::pin(begin_search(job)));

async fn begin_search(job: Vec<u8>) -> Option<platform::Work> {
    let job: Job = postcard::from_bytes(&job).inspect_err(platform::warn).ok()?;
    labs::load(&resolve::lab_id(&job)?).await.inspect_err(platform::warn).ok()?;
    let mut session = resolve::BEGIN.load().await.inspect_err(platform::warn).ok()?(job);
    Some(Box::new(move |enough| {
        let update = session.work(enough);
        let bytes = postcard::to_vec(&update).expect("an update is plain data, which postcard can write");
        (bytes, update.over)
    }))
}
