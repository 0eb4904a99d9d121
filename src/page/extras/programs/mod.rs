//! Runs a user's WebAssembly module as a lab. Other pages don't load this module's submodules.

mod drop;
mod halt;
mod link;
mod open;
mod test;
mod title;

use crate::page::plugins::{self, LoadLab, OpenFile};
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_engine::controls::PlayerHandle;
use yew::prelude::*;

pub fn register() {
    let _ = plugins::PROGRAMS.set(plugins::Programs {
        open_file: &OPEN_FILE,
        load_lab: &LOAD_LAB,
        title_controls: &TITLE_CONTROLS,
        halt_alert: &halt::HALT_ALERT,
        create_tester: &test::CREATE,
        begin_test: &test::BEGIN,
    });
}

static OPEN_FILE: Lazy<OpenFile> =
    lazy!(programs: OpenFile = |file, kind| Box::pin(drop::open_file(file, kind)));

static LOAD_LAB: Lazy<LoadLab> = lazy!(programs: LoadLab = |id| Box::pin(link::load_lab(id)));

static TITLE_CONTROLS: Lazy<fn(PlayerHandle) -> Html> =
    lazy!(programs: fn(PlayerHandle) -> Html = title::view);
