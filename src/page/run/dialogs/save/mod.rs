//! The buttons that save a run as one HTML file, and the embed's folder or a lesson's pictures as a zip.

mod pack;
mod pictures;

use crate::page::widgets::error_text::reload_button;
use crate::platform::site_files::CollectError;
use netsplit_catalogue::lazy::{Lazy, is_outdated, lazy};
use netsplit_catalogue::lessons;
use netsplit_catalogue::route::{self, Route};
use netsplit_lesson_format::Lesson;
use netsplit_lessons::example::rewrite::has_notes;
use netsplit_text::t;
use std::pin::Pin;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

const RELEASE_COMMAND: &str = "cargo xtask serve --release";

/// What a button saves.
#[derive(Clone, PartialEq)]
pub enum Download {
    /// One HTML file that opens the moment, comparison or lesson with this fragment.
    SingleFile(String),
    /// One HTML file that presents an example. Holds its encoded text, and the lesson that this stands for.
    Example(String, Rc<Lesson>),
    /// A picture of each of a lesson's steps.
    Pictures(Rc<Lesson>),
    /// The folder that embeds need, for these lab ids and language codes, with a page that shows the author's figure.
    Folder { labs: Vec<&'static str>, translations: Vec<&'static str>, page: String },
}

impl Download {
    fn has_notes(&self) -> bool {
        match self {
            Download::Example(_, lesson) => has_notes(lesson),
            Download::SingleFile(address) => match route::parse_plain(address) {
                Ok(Route::Lesson { which, .. }) => {
                    lessons::of(&which).is_some_and(|lesson| has_notes(&lesson))
                }
                _ => false,
            },
            Download::Pictures(_) | Download::Folder { .. } => false,
        }
    }
}

/// Saves a download, reporting its progress from 0 to 1. Resolves to a sentence about the result.
/// The flag says whether a lesson keeps its speaker notes.
type Save = fn(Download, bool, Callback<f64>) -> Pin<Box<dyn Future<Output = Result<String, CollectError>>>>;

static SAVE: Lazy<Save> =
    lazy!(save: Save = |download, with_notes, report| Box::pin(pack::save(download, with_notes, report)));

type Estimate = fn(Download) -> Pin<Box<dyn Future<Output = Option<String>>>>;

static ESTIMATE: Lazy<Estimate> = lazy!(save: Estimate = |download| Box::pin(pack::estimate(download)));

/// Returns the start of the names of an example's files, which is made from its title.
pub fn file_stem(lesson: &Lesson) -> String {
    let title = lesson.title.to_lowercase();
    let words: Vec<&str> =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    if words.is_empty() { "example".to_owned() } else { words.join("-").chars().take(60).collect() }
}

#[derive(PartialEq)]
enum Status {
    Idle,
    /// Holds the percentage that is done, if it is known.
    Packing(Option<u32>),
    Saved(String),
    Failed(CollectError),
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub download: Download,
    pub label: &'static str,
    pub hint: &'static str,
    #[prop_or_default]
    pub onsaved: Callback<()>,
}

#[component]
pub fn SaveButton(props: &Props) -> Html {
    let status = use_state_eq(|| Status::Idle);
    let size = use_state(String::new);
    let has_notes = *use_memo(props.download.clone(), Download::has_notes);
    let notes = use_state(|| false);
    let with_notes = *notes;
    let has_program = !matches!(props.download, Download::Pictures(_));
    // Typing a caption changes the download too, but only other labs and languages change its size.
    let chosen = match &props.download {
        Download::Folder { labs, translations, .. } => labs.len() + translations.len(),
        _ => 0,
    };
    {
        let download = props.download.clone();
        let size = size.setter();
        use_effect_with(chosen, move |_| spawn_local(show_size(download, size)));
    }
    let onsaved = props.onsaved.clone();
    let is_busy = matches!(*status, Status::Packing(_));
    let download = props.download.clone();
    let setter = status.setter();
    let onclick = Callback::from(move |_: MouseEvent| {
        // Disabling the button instead would take the keyboard's focus away.
        if !is_busy {
            spawn_local(run(download.clone(), with_notes, setter.clone(), onsaved.clone()));
        }
    });
    let text = match &*status {
        Status::Idle | Status::Failed(_) => props.hint,
        Status::Packing(_) => t!("Packing the file…"),
        Status::Saved(text) => text,
    };
    html! {
        <div class="save-row">
            <button class="btn" aria-disabled={is_busy.then_some("true")} {onclick}>{ props.label }</button>
            <div>
                <p class="hint" aria-live="polite">{ text.to_owned() }</p>
                if has_program { <p class="hint size">{ (*size).clone() }</p> }
                if let Status::Packing(percent) = *status {
                    <progress max="100" value={percent.map(|done| done.to_string())} aria-label={t!("Packing the file…")} />
                }
            </div>
            if has_notes {
                <label class="check">
                    <input type="checkbox" checked={with_notes} onchange={move |_| notes.set(!with_notes)} />
                    { t!("Include the speaker notes. Anyone with the file can then read them.") }
                </label>
            }
            if has_program && !cfg!(feature = "code-splitting") {
                <p class="caution">
                    { t!("This is a development build, so its files are large and slow to open. For files of 2 to 3 MB, start Netsplit with:") }
                    { " " }<code translate="no">{ RELEASE_COMMAND }</code>
                </p>
            }
            if let Status::Failed(why) = *status {
                <p class="problem" role="alert">{ why.to_string() }if why == CollectError::Outdated { { " " }{ reload_button() } }</p>
            }
        </div>
    }
}

async fn show_size(download: Download, size: UseStateSetter<String>) {
    if let Ok(estimate) = ESTIMATE.load().await {
        size.set(estimate(download).await.unwrap_or_default());
    }
}

async fn run(download: Download, with_notes: bool, status: UseStateSetter<Status>, onsaved: Callback<()>) {
    status.set(Status::Packing(None));
    let progress = status.clone();
    let report = Callback::from(move |done: f64| progress.set(Status::Packing(Some((done * 100.0) as u32))));
    let result = match SAVE.load().await {
        Ok(save) => save(download, with_notes, report).await,
        Err(_) => Err(CollectError::Unreachable),
    };
    let result = match result {
        Err(CollectError::Unreachable) if is_outdated() => Err(CollectError::Outdated),
        other => other,
    };
    if result.is_ok() {
        onsaved.emit(());
    }
    status.set(result.map_or_else(Status::Failed, Status::Saved));
}
