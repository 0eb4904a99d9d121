//! Hashes what the marks for a task depend on. The wording is left out, so that a hand-in stays valid in another
//! language and after a sentence has been improved. Hand-ins store these hashes, so they must never change.

use super::hash;
use crate::address::joined;
use crate::{Exercise, Form, Part};
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::payload::older::fingerprint_text;
use netsplit_kit::lab::Challenge;

pub fn of_exercise(exercise: &Exercise) -> u32 {
    of_keys(exercise.parts.iter().map(|part| key(part, None)))
}

/// Hashes the challenge's start and aim. The par is left out, because the marks don't depend on it.
pub fn of_challenge(challenge: &Challenge, start: &Scenario) -> u32 {
    hash(&format!("{} {}", fingerprint_text(start, None), challenge.aim.name()))
}

pub(super) fn of_keys(keys: impl IntoIterator<Item = impl ToString>) -> u32 {
    hash(&joined(keys))
}

/// Returns what a part adds to its exercise's fingerprint. Only [older](super::older) hand-ins need a `digest`.
pub(super) fn key(part: &Part, digest: Option<u32>) -> String {
    if let Some(start) = start_of(part) {
        // Many runs are right, so what counts is where they start, and whether any run is right.
        return format!("{} {}", fingerprint_text(&start, digest), part.model_run().is_some());
    }
    let accepted = serde_json::to_string(&part.accepted).expect("answers are plain data");
    format!("{} {accepted}", part.form.options().len())
}

/// Returns the run from which the reader starts, if the part is answered with a run.
pub(super) fn start_of(part: &Part) -> Option<Scenario> {
    let Form::Run { start } = &part.form else { return None };
    let Ok(Route::Lab(run)) = route::parse(start) else { return None };
    Some(Scenario { caption: String::new(), ..*run })
}
