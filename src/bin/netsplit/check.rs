//! `netsplit check`.

use crate::say::complain;
use netsplit_catalogue::file::problems::{SourcePos, problems};
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, resolve};
use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::Lesson;
use netsplit_lessons::check::{Finding, findings};
use netsplit_sim::{FormattedMs, When};
use netsplit_text::{counted, noun, t};
use serde_json::{Value, json};
use std::path::Path;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  # Check a lesson that you are writing
  netsplit check my-lesson.md

  # Check a link before you share it
  netsplit check '#/raft?servers=7'

  # Check a scenario file and a list of links, and print the results as JSON
  netsplit check scenario.json links.txt --json";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Lessons (`.md`), scenario files (JSON), links (in quotes) or files with one link per line.
    #[arg(required = true, value_name = "FILE|LINK")]
    files: Vec<String>,
    /// Print all results, including mistakes and warnings, to standard output as JSON.
    #[arg(long)]
    json: bool,
}

/// One result of checking a file or a link.
struct Looked {
    /// The file's name, or the first characters of the link.
    file: String,
    place: SourcePos,
    found: Found,
}

enum Found {
    /// A valid scenario.
    Scenario {
        scenario: Box<Scenario>,
        /// Whether the replay matches the recorded digest; `None` if the scenario has no digest.
        faithful: Option<bool>,
    },
    /// A valid lesson.
    Lesson(Box<Lesson>),
    /// A warning, which doesn't affect the exit code.
    Warning(String),
    /// A mistake, which makes the check fail.
    ProblemKind(String),
}

/// The beginning of a file.
const START: SourcePos = SourcePos { line: 1, column: 1 };

/// Checks every file and link, and returns the text to print and the exit code. Without `--json`, mistakes
/// and warnings go to standard error.
pub fn check(args: &Args) -> Result<(String, ExitCode), String> {
    let mut all = Vec::new();
    for name in &args.files {
        all.extend(look(name)?);
    }
    let code = if all.iter().any(Looked::is_wrong) { ExitCode::from(1) } else { ExitCode::SUCCESS };
    if args.json {
        let all: Vec<Value> = all.iter().map(to_json).collect();
        return Ok((format!("{:#}\n", Value::Array(all)), code));
    }
    let mut out = String::new();
    for Looked { file, place: SourcePos { line, column }, found } in &all {
        match found {
            Found::ProblemKind(why) => complain(format_args!("{file}:{line}:{column}: {why}")),
            Found::Warning(why) => complain(format_args!("{file}:{line}:{column}: {}: {why}", t!("warning"))),
            good => out += &format!("{file}:{line}: {}\n", words(good)),
        }
    }
    Ok((out, code))
}

impl Looked {
    fn is_wrong(&self) -> bool {
        matches!(self.found, Found::ProblemKind(_))
    }
}

fn has_ending(name: &str, ending: &str) -> bool {
    Path::new(name).extension().is_some_and(|found| found.eq_ignore_ascii_case(ending))
}

fn look(name: &str) -> Result<Vec<Looked>, String> {
    if name.contains('#') && !Path::new(name).exists() {
        let short: String = name.chars().take(40).collect();
        return Ok(vec![link(name, &short, 1)]);
    }
    let text = std::fs::read_to_string(name).map_err(|why| format!("cannot read {name}: {why}"))?;
    if has_ending(name, "md") {
        return Ok(lesson(name, &text));
    }
    if has_ending(name, "json") || text.trim_start().starts_with('{') {
        return Ok(scenario(name, &text));
    }
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let links: Vec<Looked> = lines.map(|(line, text)| link(text.trim(), name, line)).collect();
    let empty =
        || Looked { file: name.to_owned(), place: START, found: Found::ProblemKind(EMPTY.to_owned()) };
    Ok(if links.is_empty() { vec![empty()] } else { links })
}

const EMPTY: &str = "the file is empty; it should be a scenario (JSON) or have a link on each line";

fn scenario(name: &str, text: &str) -> Vec<Looked> {
    let looked = |place, found| Looked { file: name.to_owned(), place, found };
    if let Ok(scenario) = file::read(text) {
        return vec![looked(START, opened(scenario))];
    }
    problems(text).into_iter().map(|p| looked(p.place, Found::ProblemKind(p.why.to_string()))).collect()
}

fn lesson(name: &str, text: &str) -> Vec<Looked> {
    let looked = |place, found| Looked { file: name.to_owned(), place, found };
    let found = |Finding { place, why, warning }| {
        looked(place, if warning { Found::Warning(why) } else { Found::ProblemKind(why) })
    };
    let mut all: Vec<Looked> = findings(text).into_iter().map(found).collect();
    if !all.iter().any(Looked::is_wrong) {
        all.push(looked(START, Found::Lesson(Box::new(netsplit_lesson_format::read(text).0))));
    }
    all
}

fn link(text: &str, file: &str, line: u32) -> Looked {
    let hash = text.split_once('#').map(|(_, hash)| hash);
    let found = match hash.map(route::parse) {
        None => Found::ProblemKind(
            "this is no link; one looks like `#/m/…`, alone or at the end of an address".to_owned(),
        ),
        Some(Ok(Route::Lab(scenario))) => opened(*scenario),
        Some(Ok(_)) => Found::ProblemKind(
            "this address opens a page, no moment; `#/m/…` or `#/raft` would do".to_owned(),
        ),
        Some(Err(why)) => Found::ProblemKind(why.to_string()),
    };
    Looked { file: file.to_owned(), place: SourcePos { line, column: 1 }, found }
}

/// Replays a valid scenario to see whether the run matches the recorded digest.
fn opened(scenario: Scenario) -> Found {
    let opened = scenario.digest.map(|_| resolve::player(&scenario)).transpose();
    match opened {
        Ok(opened) => {
            Found::Scenario { scenario: Box::new(scenario), faithful: opened.map(|(_, faithful)| faithful) }
        }
        Err(why) => Found::ProblemKind(why.to_string()),
    }
}

fn words(found: &Found) -> String {
    match found {
        Found::ProblemKind(why) | Found::Warning(why) => why.clone(),
        Found::Lesson(lesson) => {
            t!(
                "good: lesson “{title}” in {lab}, {steps} steps",
                title = lesson.title,
                lab = lesson.lab,
                steps = lesson.steps.len()
            )
        }
        Found::Scenario { scenario, faithful } => {
            let Scenario { lab, seed, inputs, shown, .. } = &**scenario;
            let inputs = counted(inputs.len() as u64, noun!("input"));
            let good = if *shown == When::default() {
                t!("good: {lab}, seed {seed}, {inputs}, shown at its start", lab, seed, inputs)
            } else {
                t!(
                    "good: {lab}, seed {seed}, {inputs}, shown at {at}",
                    lab,
                    seed,
                    inputs,
                    at = FormattedMs(shown.at)
                )
            };
            if *faithful == Some(false) {
                format!("{good}; {}", t!("recorded by another version: it opens, but comes out differently"))
            } else {
                good
            }
        }
    }
}

fn to_json(looked: &Looked) -> Value {
    let SourcePos { line, column } = looked.place;
    let file = &looked.file;
    match &looked.found {
        Found::Scenario { scenario, faithful } => json!({
            "file": file, "line": line, "ok": true, "lab": scenario.lab, "seed": scenario.seed,
            "inputs": scenario.inputs.len(), "shown_ms": scenario.shown.at as f64 / 1_000.0, "faithful": faithful,
        }),
        Found::Lesson(lesson) => json!({
            "file": file, "line": line, "ok": true, "lesson": lesson.title, "lab": lesson.lab,
            "steps": lesson.steps.len(),
        }),
        Found::Warning(why) => json!({
            "file": file, "line": line, "column": column, "ok": true, "warning": why,
        }),
        Found::ProblemKind(why) => json!({
            "file": file, "line": line, "column": column, "ok": false, "error": why,
        }),
    }
}
