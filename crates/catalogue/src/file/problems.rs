//! Diagnostics for scenario files: every error with its source position, for use by editors and builds.

use crate::labs::find_lab;
use netsplit_engine::lab::Settings;
use netsplit_engine::scenario::file::{self, File, FileError};
use netsplit_engine::scenario::text::parse_setting;
use netsplit_engine::scenario::{DryRun, ScenarioError};
pub use netsplit_lesson_format::SourcePos;
use serde::Deserialize;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// An error at a position in a scenario file.
#[derive(Debug)]
pub struct Problem {
    pub place: SourcePos,
    /// The error, whose message suggests a fix.
    pub why: FileError,
}

/// The fields of a scenario file as raw slices of the source, used to find their positions.
#[derive(Deserialize)]
struct Parts<'t> {
    #[serde(borrow)]
    version: &'t RawValue,
    #[serde(borrow)]
    lab: &'t RawValue,
    #[serde(borrow, default)]
    config: BTreeMap<String, &'t RawValue>,
    #[serde(borrow, default)]
    inputs: Vec<&'t RawValue>,
    #[serde(borrow, default)]
    show: Option<&'t RawValue>,
    #[serde(borrow, default)]
    caption: Option<&'t RawValue>,
    #[serde(borrow, default)]
    goal: Option<&'t RawValue>,
}

/// Returns all errors in a scenario file, in source order. The result is empty if the file is valid.
pub fn problems(text: &str) -> Vec<Problem> {
    let Err(first) = super::read(text) else { return Vec::new() };
    let mut found = match super::parse(text) {
        Ok(file) => in_parts(text, &file),
        Err(_) => Vec::new(),
    };
    if found.is_empty() {
        found.push(Problem { place: place_of(text, &first), why: first });
    }
    found.sort_by_key(|problem| problem.place);
    found
}

/// Checks each field of a well-formed file, skipping checks that depend on an invalid field.
fn in_parts(text: &str, file: &File) -> Vec<Problem> {
    let (Ok(parts), Ok(lab)) = (serde_json::from_str::<Parts>(text), find_lab(&file.lab)) else {
        return Vec::new();
    };
    let mut found = Vec::new();
    let mut settings = Settings::new();
    for (key, value) in &file.config {
        match parse_setting(lab, key, value) {
            Ok((key, value)) => settings.set(key, value),
            Err(why) => found.push(Problem { place: place(text, parts.config[key]), why: why.into() }),
        }
    }
    if let Some(Err(why)) = file.show.as_ref().map(file::Instant::read) {
        found.extend(parts.show.map(|show| Problem { place: place(text, show), why }));
    }
    settings.give(file.inputs.iter().map_while(file::FileInput::given_line));
    let Ok(mut run) = DryRun::new(lab, &settings, file.seed) else { return found };
    let mut inputs = Vec::new();
    for (number, (action, raw)) in
        (1..).zip(file.inputs.iter().zip(&parts.inputs)).skip(settings.given().count())
    {
        match action.read(number, lab, run.world()) {
            Ok(stamped) => inputs.extend(stamped.into_iter().map(|timed| (timed, number, raw))),
            Err(why) => found.push(Problem { place: place(text, raw), why }),
        }
    }
    inputs.sort_by_key(|(stamped, ..)| stamped.when.at);
    for (stamped, number, raw) in inputs {
        if let Err(why) = run.input(&stamped.input) {
            found.push(Problem { place: place(text, raw), why: ScenarioError::Input(number, why).into() });
        }
    }
    found
}

/// Returns the source position of an error reported by `file::read`.
fn place_of(text: &str, why: &FileError) -> SourcePos {
    if let FileError::Json(why) = why {
        return SourcePos { line: why.line().max(1) as u32, column: why.column().max(1) as u32 };
    }
    let parts = serde_json::from_str::<Parts>(text).ok();
    let part = parts.and_then(|parts| match why {
        FileError::Version(_) => Some(parts.version),
        FileError::Scenario(ScenarioError::NoLab(..)) => Some(parts.lab),
        FileError::Scenario(ScenarioError::Caption(_)) => parts.caption,
        FileError::Aim
        | FileError::Scenario(
            ScenarioError::Property(..)
            | ScenarioError::Milestone(..)
            | ScenarioError::Par(_)
            | ScenarioError::Given(..),
        ) => parts.goal,
        _ => None,
    });
    part.map_or(SourcePos { line: 1, column: 1 }, |part| place(text, part))
}

/// Returns the position of `part`, which must be borrowed from `text`.
fn place(text: &str, part: &RawValue) -> SourcePos {
    let offset = part.get().as_ptr().addr().saturating_sub(text.as_ptr().addr());
    let before = text.get(..offset).unwrap_or_default();
    let line = before.rsplit('\n').next().unwrap_or_default();
    SourcePos { line: before.matches('\n').count() as u32 + 1, column: line.chars().count() as u32 + 1 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str) -> Vec<(u32, u32, String)> {
        problems(text).into_iter().map(|p| (p.place.line, p.place.column, p.why.to_string())).collect()
    }

    #[test]
    fn each_invalid_field_is_reported_with_line_and_column() {
        let text = r#"{ "version": 1, "lab": "raft",
  "config": { "servers": "99", "loss": "2" },
  "inputs": [ { "at_ms": 1, "do": "kill n9" },
    { "at_ms": 2, "do": "kill n1" }, { "at_ms": -3, "do": "kill n2" },
    { "at_ms": 4, "do": "c1 fly" } ],
  "show": { "at_ms": 1e99 } }"#;
        let found = found(text);
        let places: Vec<(u32, u32)> = found.iter().map(|(line, column, _)| (*line, *column)).collect();
        assert_eq!(places, [(2, 26), (3, 15), (4, 38), (5, 5), (6, 11)], "{found:#?}");
        assert!(found[1].2.contains("`n9`") && found[1].2.contains("n1, n2, n3"), "{}", found[1].2);
    }

    #[test]
    fn inputs_are_validated_in_time_order() {
        let text = |first: u32, second: u32| {
            format!(
                r#"{{ "version": 1, "lab": "raft", "inputs": [
  {{ "at_ms": {first}, "do": "set delay_min 50" }},
  {{ "at_ms": {second}, "do": "set delay_max 100" }} ] }}"#
            )
        };
        assert_eq!(found(&text(2, 1)), []);
        let wrong = &found(&text(1, 2))[..];
        let [(2, 3, why)] = wrong else { panic!("{wrong:?}") };
        assert!(why.contains("action 1 ") && why.contains("the minimum delay"), "{why}");
    }

    #[test]
    fn errors_that_affect_the_whole_file_are_reported_with_a_position() {
        assert_eq!(found(r#"{ "version": 1, "lab": "raft" }"#), []);
        assert_eq!(found("{ \"version\": 1,\n \"lap\": 1 }")[0].0, 2);
        assert_eq!(found("")[0].0, 1);
        let (line, column, why) = &found("{ \"version\": 7,\n \"lab\": \"raft\" }")[0];
        assert_eq!((*line, *column, why.contains("reads version 1")), (1, 14, true));
        let (line, column, why) = &found("{ \"version\": 1,\n \"lab\": \"räft\" }")[0];
        assert_eq!((*line, *column, why.contains("there is no lab called `räft`")), (2, 9, true));
        let conflict =
            r#"{ "version": 1, "lab": "raft", "config": { "delay_min": "50", "delay_max": "10" } }"#;
        assert_eq!(found(conflict)[0].0, 1);
    }
}
