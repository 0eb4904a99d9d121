//! How the page calls the extras without importing them. [`super::extras`] registers those that the build has.
//!
//! A plugin's plain functions are part of the first download, so all real work is behind a [`Lazy`].

use crate::platform;
use netsplit_catalogue::file::FileKind;
use netsplit_catalogue::lazy::{Lazy, LoadFuture};
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::controls::{Msg, Playback, PlayerHandle, Selection};
use netsplit_engine::extras::Extra;
use std::any::Any;
use std::rc::Rc;
use std::sync::OnceLock;
use web_sys::File;
use yew::prelude::*;

pub static PRACTICE: OnceLock<Practice> = OnceLock::new();
pub static PLAYGROUND: OnceLock<Playground> = OnceLock::new();
pub static PROGRAMS: OnceLock<Programs> = OnceLock::new();
pub static LOGS: OnceLock<Logs> = OnceLock::new();

/// Returns whether this build has an extra.
pub fn has(extra: Extra) -> bool {
    match extra {
        Extra::Practice => PRACTICE.get().is_some(),
        Extra::Playground => PLAYGROUND.get().is_some(),
        Extra::Programs => PROGRAMS.get().is_some(),
        Extra::Logs => LOGS.get().is_some(),
    }
}

/// Returns whether this build has the page at `address`.
pub fn has_page(address: &str) -> bool {
    route::extra_for(address).is_none_or(has)
}

/// Renders the page for a route. The first argument is the component's key.
pub type Draw = fn(u32, &Rc<Route>) -> Html;
/// Loads a page with its styles and translations.
pub type LoadPage = fn() -> LoadFuture<Draw>;

pub struct Practice {
    pub prepare_exercises: &'static Lazy<PrepareExercises>,
    /// The pages for practice, exams and homework.
    pub exercises: &'static Lazy<Draw>,
    /// The lists of courses and of challenges.
    pub lists: &'static Lazy<LoadPage>,
    /// A course and its editor.
    pub course: &'static Lazy<LoadPage>,
}

/// Loads the resources for a page. Resolves to an error message if the URL is invalid.
pub type PrepareExercises = fn(&Route) -> LoadFuture<Option<String>>;

pub struct Playground {
    /// Rewrites a query that refers to a saved draft, so that it contains the draft's code.
    pub restore_draft: &'static Lazy<fn(&str) -> String>,
    pub fetch_code: &'static Lazy<FetchCode>,
    /// Loads the workbench with its script and its style sheet.
    pub load_editor: fn() -> LoadFuture<()>,
    /// The editor and its surrounding controls.
    pub workbench: &'static Lazy<fn(&WorkbenchProps) -> Html>,
}

/// Takes a query that names a file or an example, and rewrites the query to contain the code itself. Returns
/// an error message on failure.
pub type FetchCode = fn(String) -> LoadFuture<Result<String, String>>;

#[derive(Clone, Properties, PartialEq)]
pub struct WorkbenchProps {
    /// The player for the lab that runs the program.
    pub player: PlayerHandle,
    pub selection: Option<Selection>,
    pub dispatch: Callback<Msg>,
}

pub struct Programs {
    pub open_file: &'static Lazy<OpenFile>,
    pub load_lab: &'static Lazy<LoadLab>,
    /// The controls beside the title of a module's lab. Other labs get none.
    pub title_controls: &'static Lazy<fn(PlayerHandle) -> Html>,
    pub halt_alert: &'static Lazy<HaltAlert>,
    pub create_tester: &'static Lazy<CreateTester>,
    /// Starts a test in a worker.
    pub begin_test: &'static Lazy<platform::Begin>,
}

/// Opens a module or a saved failure.
pub type OpenFile = fn(File, FileKind) -> LoadFuture<()>;
/// Makes the lab with this id available to the router.
pub type LoadLab = fn(String) -> LoadFuture<Result<(), Obstacle>>;
/// Renders the alert for a module that has crashed or reached a limit.
pub type HaltAlert = fn(&(PlayerHandle, Callback<Msg>)) -> Html;
/// Creates the card, if the lab is a module's.
pub type CreateTester = fn(TesterCallbacks<TesterEvent>, &Playback) -> Option<Box<dyn Tester>>;

/// Why a module's lab can't open.
pub enum Obstacle {
    Refused(String),
    /// The module is missing, and this page asks for it.
    Missing(Html),
}

/// The card that takes the place of the engine's search in a module's lab.
pub trait Tester {
    fn view(&self) -> Html;
    fn start_test(&self);
    fn on_event(&mut self, event: TesterEvent, playback: &mut Playback);
    fn after_render(&mut self);
}

/// An event that a tester sends to itself by way of the panels, which own the playback.
pub type TesterEvent = Rc<dyn Any>;

pub struct TesterCallbacks<Event> {
    pub send: Callback<Event>,
    pub dispatch: Callback<Msg>,
    pub close_panels: Callback<()>,
}

pub struct Logs {
    /// The page *Your code*.
    pub page: &'static Lazy<LoadPage>,
    /// Keeps dropped files until that page opens.
    pub keep_files: fn(Vec<File>),
}
