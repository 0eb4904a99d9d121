//! The editor in which people make their own example, beside a lab's stage. It loads on first use.

mod document;
mod drafts;
mod editor;
mod history;
mod list;
mod outcomes;
mod panel;
mod saving;
mod set_up;
mod set_up_form;
mod set_up_sites;
mod stage;
mod steps;
mod text;
mod unfinished;

pub use editor::Event;

use crate::page::run::dialogs::share_example::EditedExample;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_catalogue::{examples, labs, languages};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::scenario::query;
use netsplit_lessons::example::link;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The start of the editor's address, which goes on with `text=PAYLOAD`.
pub const ADDRESS: &str = "#/edit?";

/// What the editor is opened for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    SetUp,
    Outcomes,
    AddStep,
    /// Choosing one of the examples that the browser keeps.
    List,
    /// Editing the example in the page's address.
    Link,
    /// Saying why no run gets to the state that a link gives. Without a reason, the editor closes again.
    Objections,
}

/// The lab page's interface to the editor.
pub trait Editor {
    fn on_event(&mut self, event: Event, playback: &mut Playback);
    /// Sees a message before the run does, and hands it back unless it was meant for the editor.
    fn handle_msg(&mut self, msg: Msg, playback: &mut Playback) -> Option<Msg>;
    /// Returns whether the page needs to re-render.
    fn on_animation_frame(&mut self, playback: &mut Playback) -> bool;
    fn after_render(&mut self);
    fn slots(&self) -> Slots;
    fn stage_highlights(&self) -> Option<Rc<Highlights>>;
    fn css_classes(&self) -> String;
    /// Whether the example stands where the lab's usual panels do.
    fn covers_panels(&self) -> bool;
    /// Returns the address that holds the example, once it is more than the run on the screen.
    fn address(&self, playback: &Playback) -> Option<String>;
    /// Returns what *Share* offers, on the same condition.
    fn shared(&self, playback: &Playback) -> Option<EditedExample>;
    /// Whether anything that was done since the editor opened can be undone.
    fn can_undo(&self) -> bool;
    /// Whether there is work left for the next frames.
    fn is_busy(&self) -> bool;
    fn is_closed(&self) -> bool;
}

#[derive(Clone, Default)]
pub struct Slots {
    /// The objections, and the forms of *Set up*.
    pub at_stage: Html,
    pub panel: Html,
}

pub type CreateEditor = fn(&Playback, Callback<Event>, Callback<Msg>) -> Box<dyn Editor>;

pub static EDITOR: Lazy<CreateEditor> = lazy!(example_editor: CreateEditor = |playback, send, dispatch| Box::new(editor::ExampleEditor::new(playback, send, dispatch)));

/// Loads the editor, its styles and the labs' code for examples.
///
/// # Errors
/// Fails if a download fails.
pub async fn load() -> Result<CreateEditor, LoadError> {
    let styles = platform::load_style_sheet("example.css");
    spawn_local(async { drop(EDITOR.load().await) });
    examples::load().await?;
    languages::load_texts(&languages::EXAMPLE).await?;
    // The list of examples names their labs, if need be in English.
    let _ = languages::load_catalogue().await;
    styles.await.ok_or(LoadError)?;
    EDITOR.load().await
}

/// Returns the address of the lab in which the editor's `address` opens. The text can have any mistake, so a lab
/// that doesn't exist is left for the editor to point out.
///
/// # Errors
/// Fails if the link is damaged.
pub fn lab_address(address: &str) -> Result<String, String> {
    let text = text_in(address)?;
    let named = text.lines().find_map(|line| line.strip_prefix("lab:")).unwrap_or_default().trim();
    let card = labs::cards().find(|card| card.id == named).or_else(|| labs::cards().next());
    Ok(format!("#/{}?at=0", card.map_or("", |card| card.id)))
}

/// Whether a message changes what an example's text says about its picture.
pub fn changes_picture(msg: &Msg) -> bool {
    matches!(msg, Msg::ToggleOutline | Msg::ToggleVectorClocks | Msg::MoveCard { .. })
}

fn text_in(address: &str) -> Result<String, String> {
    let payload = query::value(address.trim_start_matches(ADDRESS), "text").unwrap_or_default();
    link::decode(payload).map_err(|why| why.to_string())
}

/// Returns what the field that fired an event now holds.
fn value_of(event: &web_sys::Event) -> String {
    // This binding reads `value` by name, so it also works for lists and text areas.
    event.target_unchecked_into::<web_sys::HtmlInputElement>().value()
}
