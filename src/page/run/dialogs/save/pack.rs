//! Decides what a download contains, and saves it.

use super::pictures::SAVE_PICTURES;
use super::{Download, file_stem};
use crate::platform;
use crate::platform::site_files::{self, CollectError};
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::route::{self, LessonSource, Route};
use netsplit_catalogue::{labs, languages, lessons};
use netsplit_lesson_format::{Action, Lesson};
use netsplit_lessons::example::{link, rewrite};
use netsplit_lessons::zip::Zip;
use netsplit_text::{spoken, t};
use serde_json::json;
use yew::Callback;

/// How long zipping can keep the page from drawing, in ms.
const SLICE: f64 = 100.0;

pub async fn save(
    download: Download,
    with_notes: bool,
    report: Callback<f64>,
) -> Result<String, CollectError> {
    let (name, bytes) = match download {
        Download::SingleFile(address) => save_single_file(&address, with_notes).await?,
        Download::Example(payload, lesson) => {
            let which = LessonSource::Text(payload);
            lessons::keep(&which, (*lesson).clone());
            save_single_file(&(route::lesson_source_address(&which, 0) + "&present=on"), with_notes).await?
        }
        Download::Pictures(lesson) => {
            let save = SAVE_PICTURES.load().await.map_err(|_| CollectError::Unreachable)?;
            return save(lesson, report).await;
        }
        Download::Folder { labs, translations, page } => {
            save_folder(&labs, &translations, &page, report).await?
        }
    };
    let size = netsplit_text::shown(bytes / 1e6, 1);
    Ok(t!("Saved {name} ({size} MB).", name, size))
}

/// Returns a sentence about the size that a download will have.
pub async fn estimate(download: Download) -> Option<String> {
    let is_folder = matches!(download, Download::Folder { .. });
    let own_language = vec![spoken().code];
    let (labs, translations, has_lessons) = match download {
        Download::SingleFile(address) => {
            let contents = Contents::of(&address, false)?;
            (contents.labs, own_language, !contents.lesson.is_empty())
        }
        Download::Example(_, lesson) => {
            (vec![labs::card_of(labs::find(&lesson.lab)?).id], own_language, true)
        }
        Download::Folder { labs, translations, .. } => (labs, translations, true),
        Download::Pictures(_) => return None,
    };
    let order = json!({
        "labs": labs,
        "translations": translations,
        "languages": languages::names().map(|(code, _)| code).collect::<Vec<_>>(),
        "hasLessons": has_lessons,
        "isFolder": is_folder,
    });
    let size = netsplit_text::shown(site_files::estimate(&order.to_string()).await? / 1e6, 1);
    Some(t!("The download is about {size} MB.", size))
}

/// What a single file holds.
#[derive(Default)]
struct Contents {
    /// The address at which the file opens.
    start: String,
    /// The part of the file's name that tells it from others.
    name: String,
    labs: Vec<&'static str>,
    /// The compiled lesson, if any.
    lesson: Vec<u8>,
    /// The addresses of the lesson and its hand-out.
    lesson_pages: Vec<String>,
}

impl Contents {
    fn of(address: &str, with_notes: bool) -> Option<Self> {
        let mut start = address.to_owned();
        let id = |lab: &str| Some(labs::card_of(labs::find(lab)?).id);
        Some(match route::parse(address).ok()? {
            Route::Lab(run) => {
                let own = id(&run.lab)?;
                let compared = labs::find(&run.lab)?.about.comparisons.iter().filter_map(|one| one.with);
                let labs = std::iter::once(own).chain(compared).collect();
                Contents { start, name: own.to_owned(), labs, ..Contents::default() }
            }
            Route::Compare(runs) => {
                let labs = vec![id(&runs[0].lab)?, id(&runs[1].lab)?];
                Contents { start, name: labs.join("-vs-"), labs, ..Contents::default() }
            }
            Route::Lesson { mut which, .. } => {
                let mut lesson = lessons::of(&which)?;
                if !with_notes {
                    // An example's address holds its text, and so its notes too.
                    if let LessonSource::Text(payload) = &mut which {
                        let cleaned =
                            link::encode(&rewrite::without_notes(&link::decode(payload).ok()?, &lesson));
                        start = start.replace(&**payload, &cleaned);
                        *payload = cleaned;
                    }
                    for step in &mut lesson.steps {
                        step.moves.retain(|one| !matches!(one.what, Action::Note(_)));
                    }
                }
                let lab = id(&lesson.lab)?;
                let name = match &which {
                    LessonSource::Ours(id) => format!("lesson-{id}"),
                    LessonSource::From { .. } => format!("lesson-{lab}"),
                    LessonSource::Text(_) => file_stem(&lesson),
                };
                Contents {
                    start,
                    name,
                    labs: vec![lab],
                    lesson: postcard::to_vec(&lesson).ok()?,
                    lesson_pages: vec![
                        route::lesson_source_address(&which, 0),
                        route::handout_address(&which),
                    ],
                }
            }
            _ => return None,
        })
    }
}

/// Returns the file's name and its size in bytes.
async fn save_single_file(address: &str, with_notes: bool) -> Result<(String, f64), CollectError> {
    let Contents { start, name, labs, lesson, lesson_pages } =
        Contents::of(address, with_notes).ok_or(CollectError::Unreadable)?;
    let pages = labs.iter().chain(&["m", "compare"]).map(|page| format!("#/{page}")).chain(lesson_pages);
    let order = json!({
        "start": start,
        "site": platform::full_address(""),
        "pages": pages.collect::<Vec<_>>(),
        "labs": labs,
        "language": spoken().code,
        "languages": languages::names().map(|(code, _)| code).collect::<Vec<_>>(),
        "texts": texts(),
    });
    let file = site_files::single_file(&order.to_string(), &lesson).await?;
    let name = format!("netsplit-{name}.html");
    platform::save(&name, &file)?;
    Ok((name, file.size()))
}

/// Returns what the file says while the program isn't running.
fn texts() -> serde_json::Value {
    let loading = t!("Loading Netsplit…");
    let blocked = t!(
        "Scripts can't run here, and Netsplit needs them. Download this file and open it in your browser."
    );
    let damaged = t!("Netsplit couldn't start. Download this file again, and open it in a current browser.");
    json!({ "loading": loading, "blocked": blocked, "damaged": damaged })
}

/// Returns the archive's name and its size in bytes.
async fn save_folder(
    labs: &[&str],
    translations: &[&str],
    page: &str,
    report: Callback<f64>,
) -> Result<(String, f64), CollectError> {
    let languages: Vec<&str> = languages::names().map(|(code, _)| code).collect();
    let mut places = Vec::new();
    let mut compiled = Vec::new();
    for code in languages.iter().copied().filter(|code| *code == "en" || translations.contains(code)) {
        for &(id, bytes) in lessons::compiled(code).await.map_err(|_| CollectError::Unreachable)? {
            if postcard::from_bytes::<Lesson>(bytes).is_ok_and(|lesson| labs.contains(&&*lesson.lab)) {
                places.push((code, id, compiled.len(), compiled.len() + bytes.len()));
                compiled.extend_from_slice(bytes);
            }
        }
    }
    let order =
        json!({ "labs": labs, "translations": translations, "languages": languages, "lessons": places });
    let order = order.to_string();
    let files = site_files::folder(&order, &compiled).await?;
    let count = files.len();
    let mut zip = Zip::default();
    zip.add("netsplit/example.html", page.as_bytes());
    let mut drawn = platform::now();
    for (index, (path, bytes)) in files.enumerate() {
        zip.add(&format!("netsplit/{path}"), &bytes);
        if platform::now() - drawn > SLICE {
            report.emit(index as f64 / count as f64);
            TimeoutFuture::new(0).await;
            drawn = platform::now();
        }
    }
    let name = "netsplit.zip";
    let bytes = zip.finish();
    platform::save_bytes(name, "application/zip", &bytes)?;
    Ok((name.to_owned(), bytes.len() as f64))
}
