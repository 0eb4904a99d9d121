//! The browser front end for a playback: events, dialogs, storage and fetches. The drawing code is in
//! [`netsplit_draw`]. Nothing here names a protocol, and the submodules have no cyclic dependencies.

mod app;
mod dropped_file;
mod embed;
mod example;
pub mod extras;
mod header;
mod home;
mod inline_example;
mod lab;
mod lesson;
pub mod plugins;
mod reference;
mod route_loader;
mod run;
mod widgets;

pub use app::App;
pub use run::survival::BEGIN_SURVEY;
