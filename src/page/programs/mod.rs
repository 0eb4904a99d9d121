//! Runs a user's WebAssembly module as a lab. Other pages don't load this module's submodules.

mod open;
pub mod test;

use netsplit_catalogue::lazy::{Lazy, lazy};
use web_sys::File;

/// Opens the lab of a dropped module.
pub static OPEN: Lazy<fn(File)> =
    lazy!(programs: fn(File) = |file| yew::platform::spawn_local(open::file(file)));
