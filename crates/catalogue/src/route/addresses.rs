//! Writes the URLs of runs, lessons and other pages.

use super::scenarios::{fresh, from_challenge, from_scene};
use super::{LessonSource, RouteError};
use crate::scenario::link;
use crate::scenario::scenario::{EVENTS_MAX, Scenario, find_lab};
use netsplit_sim::When;

/// Returns the URL of the moment that a scenario shows.
pub fn address(scenario: &Scenario) -> String {
    moment_address(&opening(scenario))
}

/// Encodes a scenario as a link payload. If too many events precede the moment shown, the link points to the
/// latest moment that can still be opened.
fn opening(scenario: &Scenario) -> String {
    if !scenario.is_too_long() {
        return link::encode(scenario);
    }
    let shown = When { events: EVENTS_MAX, ..scenario.shown };
    link::encode(&Scenario { shown, digest: None, ..scenario.clone() })
}

/// Returns a URL, short enough to type, for the start of a scenario. The run that it opens has only the
/// scene's scripted inputs.
///
/// # Errors
/// Fails if the scenario's lab, scene or challenge doesn't exist.
pub fn start_address(scenario: &Scenario) -> Result<String, RouteError> {
    let lab = find_lab(&scenario.lab)?;
    if lab.program().is_some() {
        let (settings, seed) = (scenario.settings.clone(), scenario.seed);
        return Ok(address(&Scenario { settings, seed, ..fresh(lab) }));
    }
    let (begun, named) = match scenario.scene.as_deref() {
        Some(id) => match from_scene(lab, id) {
            Ok(begun) => (begun, Some(format!("scenario={id}"))),
            Err(_) => (from_challenge(lab, id)?, Some(format!("challenge={id}"))),
        },
        None => (fresh(lab), None),
    };
    let mut query: Vec<String> = named.into_iter().collect();
    if scenario.seed != begun.seed || query.is_empty() {
        query.push(format!("seed={}", scenario.seed));
    }
    for param in lab.params() {
        let of =
            |run: &Scenario| run.settings.iter().find(|(key, _)| key == param.key).map(|(_, value)| *value);
        let value = of(scenario).unwrap_or(param.default);
        if value != of(&begun).unwrap_or(param.default) {
            query.push(format!("{}={}", param.key, param.format_plain(value)));
        }
    }
    Ok(format!("#/{}?{}", scenario.lab, query.join("&")))
}

/// Returns the URL for a link payload.
pub fn moment_address(payload: &str) -> String {
    format!("#/m/{payload}")
}

/// Returns the URL of a step in a built-in lesson. `step` is zero-based.
pub fn lesson_address(id: &str, step: usize) -> String {
    lesson_source_address(&LessonSource::Ours(id.to_owned()), step)
}

/// Returns the URL of a step in a lesson. `step` is zero-based.
pub fn lesson_source_address(which: &LessonSource, step: usize) -> String {
    given("lesson", which, step)
}

/// Returns the URL of a lesson's handout.
pub fn handout_address(which: &LessonSource) -> String {
    given("print", which, 0)
}

/// Returns the URL of the lesson summaries for `topics`, or for all lessons if `topics` is empty.
pub fn summaries_address(topics: &[String]) -> String {
    if topics.is_empty() {
        "#/summaries".to_owned()
    } else {
        format!("#/summaries?topics={}", topics.join(","))
    }
}

fn given(page: &str, which: &LessonSource, step: usize) -> String {
    let (path, mut query) = match which {
        LessonSource::Ours(id) => (format!("/{id}"), Vec::new()),
        LessonSource::From { path, watch } => {
            let watch = watch.then(|| "watch=on".to_owned());
            (String::new(), [format!("from={path}")].into_iter().chain(watch).collect())
        }
    };
    if step > 0 {
        query.push(format!("step={}", step + 1));
    }
    let query = if query.is_empty() { String::new() } else { format!("?{}", query.join("&")) };
    format!("#/{page}{path}{query}")
}

/// Returns the URL of a talk's speaker notes.
pub fn notes_address(talk: &str) -> String {
    format!("#/notes/{talk}")
}

/// Returns the URL that shows two scenarios side by side.
pub fn comparison_address([left, right]: &[Scenario; 2]) -> String {
    format!("#/compare/{}/{}", opening(left), opening(right))
}

/// Returns the address of a lab's chapter, relative to Netsplit's page.
pub fn chapter_address(lab: &str) -> String {
    format!("chapters/{lab}.html")
}
