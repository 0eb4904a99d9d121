//! Writes the URLs of runs, lessons and other pages.

use super::{LessonSource, RouteError};
use crate::labs::find_lab;
use crate::link;
use netsplit_engine::scenario::preset::{fresh, from_challenge, from_scene};
use netsplit_engine::scenario::site_delays;
use netsplit_engine::scenario::{Scenario, payload};

/// Returns the URL of the moment that a scenario shows.
pub fn address(scenario: &Scenario) -> String {
    payload::address(scenario, link::compression_for(scenario))
}

/// Returns a URL, short enough to type, for the start of a scenario. The run that it opens has only the
/// scene's scripted inputs.
///
/// # Errors
/// Fails if the scenario's lab, scene or challenge doesn't exist.
pub fn start_address(scenario: &Scenario) -> Result<String, RouteError> {
    let lab = find_lab(&scenario.lab)?;
    if !lab.capabilities.is_listed {
        let settings = scenario.settings.clone();
        let seed = scenario.seed;
        return Ok(address(&Scenario { settings, seed, ..fresh(lab) }));
    }
    let (begun, named) = match scenario.scene.as_deref() {
        Some(id) => match from_scene(lab, id) {
            Ok(begun) => (begun, Some(format!("scenario={id}"))),
            Err(_) => (from_challenge(lab, id)?, Some(format!("challenge={id}"))),
        },
        None => (fresh(lab), None),
    };
    // A query has no way to say these lines.
    if scenario.settings.given().ne(begun.settings.given()) {
        let Scenario { settings, seed, inputs, .. } = scenario.clone();
        let sites = lab.build(&settings, seed).map_or_default(|world| world.sites().to_vec());
        let mut delays = site_delays::inputs(&site_delays::read(&inputs, &sites), lab, &settings);
        delays.retain(|delay| !begun.inputs.contains(delay) && begun.goal.is_none());
        let inputs = [delays, begun.inputs.clone()].concat();
        return Ok(address(&Scenario { settings, seed, inputs, ..begun }));
    }
    let mut query: Vec<String> = named.into_iter().collect();
    if scenario.seed != begun.seed || query.is_empty() {
        query.push(format!("seed={}", scenario.seed));
    }
    for param in lab.params() {
        let value = lab.value_of(param, &scenario.settings);
        if value != begun.settings.get(param.key).unwrap_or_else(|| lab.default_of(param, &scenario.settings))
        {
            query.push(format!("{}={}", param.key, param.format_plain(value)));
        }
    }
    Ok(format!("#/{}?{}", scenario.lab, query.join("&")))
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
        LessonSource::Text(payload) => (String::new(), vec![format!("text={payload}")]),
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
pub fn comparison_address(runs: &[Scenario; 2]) -> String {
    payload::comparison_address(runs, link::compression_for(&runs[0]))
}

/// Returns the address of a lab's chapter, relative to Netsplit's page.
pub fn chapter_address(lab: &str) -> String {
    format!("chapters/{lab}.html")
}
