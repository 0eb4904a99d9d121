//! Helpers for judges that learn from the story what users saw.

use super::judge::Ruling;
use super::schedule::Run;
use netsplit_sim::{PropertyStatus, StoryRecord};
use std::fmt::Debug;

pub fn text(told: &StoryRecord, argument: usize) -> String {
    told.line.args[argument].display_text(&[])
}

/// Reads a count or an amount of money.
pub fn number(told: &StoryRecord, argument: usize) -> u64 {
    text(told, argument).trim_start_matches('€').parse().expect("the argument is a number")
}

/// Rules a property broken if there is evidence against it and the run's settings claim it.
pub fn broken_by(run: &Run, property: &'static [&str], evidence: Option<impl Debug>) -> Option<Ruling> {
    evidence.filter(|_| run.claims(property[0])).map(|it| Ruling::Broken(property, format!("{it:?}")))
}

/// Like [`broken_by`], for a judge that sees every violation, so that no evidence means that the property holds.
pub fn rule_on(run: &Run, property: &'static [&str], evidence: Option<impl Debug>) -> Option<Ruling> {
    if evidence.is_none() { Some(Ruling::Kept(property[0])) } else { broken_by(run, property, evidence) }
}

/// Like [`broken_by`], for a liveness property, which promises nothing while a fault lasts.
pub fn overdue(run: &Run, property: &'static [&str], evidence: Option<impl Debug>) -> Option<Ruling> {
    let is_calm = run.world.verdicts().iter().all(|verdict| verdict.standing != PropertyStatus::Pending);
    broken_by(run, property, evidence.filter(|_| is_calm))
}
