//! `netsplit check`.

use crate::input;
use crate::say::complain;
use netsplit_catalogue::file::FileKind;
use netsplit_catalogue::file::problems::{SourcePos, problems};
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, resolve};
use netsplit_draw::stage::static_figure;
use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::Lesson;
use netsplit_lessons::check::{Finding, findings};
use netsplit_lessons::example;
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
struct Entry {
    /// The file's name, or the first characters of the link.
    file: String,
    place: SourcePos,
    outcome: Outcome,
}

enum Outcome {
    Scenario {
        scenario: Box<Scenario>,
        /// Whether the replay repeats the recording; `None` if the scenario has no check.
        faithful: Option<bool>,
    },
    Lesson(Box<Lesson>),
    /// A warning, which doesn't affect the exit code.
    Warning(String),
    /// A mistake, which makes the check fail.
    Mistake(String),
}

const START: SourcePos = SourcePos { line: 1, column: 1 };

/// Checks every file and link, and returns the text to print and the exit code. Without `--json`, mistakes
/// and warnings go to standard error.
pub fn check(args: &Args) -> Result<(String, ExitCode), String> {
    let mut entries = Vec::new();
    for name in &args.files {
        entries.extend(check_argument(name)?);
    }
    let code = if entries.iter().any(Entry::is_mistake) { ExitCode::from(1) } else { ExitCode::SUCCESS };
    if args.json {
        let entries: Vec<Value> = entries.iter().map(to_json).collect();
        return Ok((format!("{:#}\n", Value::Array(entries)), code));
    }
    let mut out = String::new();
    for Entry { file, place: SourcePos { line, column }, outcome } in &entries {
        match outcome {
            Outcome::Mistake(why) => complain(format_args!("{file}:{line}:{column}: {why}")),
            Outcome::Warning(why) => {
                complain(format_args!("{file}:{line}:{column}: {}: {why}", t!("warning")));
            }
            good => out += &format!("{file}:{line}: {}\n", describe(good)),
        }
    }
    Ok((out, code))
}

impl Entry {
    fn is_mistake(&self) -> bool {
        matches!(self.outcome, Outcome::Mistake(_))
    }
}

fn check_argument(name: &str) -> Result<Vec<Entry>, String> {
    if name.contains('#') && !Path::new(name).exists() {
        let short: String = name.chars().take(40).collect();
        return Ok(link(name, &short, 1));
    }
    let text = input::text(name)?;
    match FileKind::of(name, text.as_bytes()) {
        FileKind::Example => return Ok(lesson(name, &text)),
        FileKind::Scenario | FileKind::OtherJson | FileKind::Failure => return Ok(scenario(name, &text)),
        FileKind::Protocol | FileKind::Module => {
            return Err(format!(
                "{name} is a program. Only lessons, scenario files and links can be checked"
            ));
        }
        FileKind::OtherText => {}
    }
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let links: Vec<Entry> = lines.flat_map(|(line, text)| link(text.trim(), name, line)).collect();
    if links.is_empty() {
        let why = "the file is empty; it should be a scenario (JSON) or have a link on each line";
        return Ok(vec![Entry {
            file: name.to_owned(),
            place: START,
            outcome: Outcome::Mistake(why.to_owned()),
        }]);
    }
    Ok(links)
}

fn scenario(name: &str, text: &str) -> Vec<Entry> {
    let entry = |place, outcome| Entry { file: name.to_owned(), place, outcome };
    if let Ok(scenario) = file::read(text) {
        return vec![entry(START, replay(scenario))];
    }
    problems(text).into_iter().map(|p| entry(p.place, Outcome::Mistake(p.why.to_string()))).collect()
}

fn lesson(name: &str, text: &str) -> Vec<Entry> {
    let entry = |place, outcome| Entry { file: name.to_owned(), place, outcome };
    let outcome = |Finding { place, why, warning }| {
        entry(place, if warning { Outcome::Warning(why) } else { Outcome::Mistake(why) })
    };
    let mut entries: Vec<Entry> = findings(text, static_figure::texts).into_iter().map(outcome).collect();
    if !entries.iter().any(Entry::is_mistake) {
        match example::read_lesson(text) {
            Ok(lesson) => entries.push(entry(START, Outcome::Lesson(Box::new(lesson)))),
            Err(mistakes) => entries.extend(mistakes.into_iter().map(outcome)),
        }
    }
    entries
}

/// Checks a link. The mistakes in an example get the lines of its own text.
fn link(text: &str, file: &str, line: u32) -> Vec<Entry> {
    let entry = |outcome| Entry { file: file.to_owned(), place: SourcePos { line, column: 1 }, outcome };
    match example::link::text_in(text) {
        Some(Ok(text)) => lesson(file, &text),
        Some(Err(why)) => vec![entry(Outcome::Mistake(why.to_string()))],
        None => vec![entry(moment(text))],
    }
}

fn moment(text: &str) -> Outcome {
    let hash = text.split_once('#').map(|(_, hash)| hash);
    match hash.map(route::parse) {
        None => Outcome::Mistake(
            "this is no link; one looks like `#/m/…`, alone or at the end of an address".to_owned(),
        ),
        Some(Ok(Route::Lab(scenario))) => replay(*scenario),
        Some(Ok(_)) => {
            Outcome::Mistake("this address opens a page, no moment; `#/m/…` or `#/raft` would do".to_owned())
        }
        Some(Err(why)) => Outcome::Mistake(why.to_string()),
    }
}

/// Replays a valid scenario to see whether the run repeats the recording.
fn replay(scenario: Scenario) -> Outcome {
    let faithful = scenario.run_check.map(|_| resolve::player(&scenario).map(|(_, faithful)| faithful));
    match faithful.transpose() {
        Ok(faithful) => Outcome::Scenario { scenario: Box::new(scenario), faithful },
        Err(why) => Outcome::Mistake(why.to_string()),
    }
}

fn describe(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Mistake(why) | Outcome::Warning(why) => why.clone(),
        Outcome::Lesson(lesson) => {
            t!(
                "good: lesson “{title}” in {lab}, {steps} steps",
                title = lesson.title,
                lab = lesson.lab,
                steps = lesson.steps.len()
            )
        }
        Outcome::Scenario { scenario, faithful } => {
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

fn to_json(entry: &Entry) -> Value {
    let SourcePos { line, column } = entry.place;
    let file = &entry.file;
    match &entry.outcome {
        Outcome::Scenario { scenario, faithful } => json!({
            "file": file, "line": line, "ok": true, "lab": scenario.lab, "seed": scenario.seed,
            "inputs": scenario.inputs.len(), "shown_ms": scenario.shown.at as f64 / 1_000.0, "faithful": faithful,
        }),
        Outcome::Lesson(lesson) => json!({
            "file": file, "line": line, "ok": true, "lesson": lesson.title, "lab": lesson.lab,
            "steps": lesson.steps.len(),
        }),
        Outcome::Warning(why) => json!({
            "file": file, "line": line, "column": column, "ok": true, "warning": why,
        }),
        Outcome::Mistake(why) => json!({
            "file": file, "line": line, "column": column, "ok": false, "error": why,
        }),
    }
}
