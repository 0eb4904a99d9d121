//! Scenes: the ready-made scenarios that a lab offers.

use super::Aim;
use netsplit_sim::{Input, Micros};

/// A scenario: settings, a seed, and what is done when.
#[derive(Debug)]
pub struct Scene {
    /// Its name in links: `leader-dies`.
    pub id: &'static str,
    /// Its name on the page: `The leader dies`.
    pub title: &'static str,
    /// What to watch, in a sentence or two for a learner.
    pub about: &'static str,
    /// Settings that differ from the lab's own, as stored values (see [`netsplit_sim::Param`]).
    pub settings: &'static [(&'static str, i64)],
    /// The seed.
    pub seed: u64,
    /// What is done, each at a time (µs), in order of time; applied after everything else due then.
    pub script: fn() -> Vec<(Micros, Input)>,
    /// When the scenario is over (µs): the transcript and the tests run until here.
    pub until: Micros,
    /// What it is named for: a milestone or another sentence of the story, or a property that is violated.
    pub point: Aim<&'static str>,
    /// From when on it is shown (µs): so late that its point comes within ten seconds of watching. If its first
    /// crash, pause or cut comes earlier, a lab's page shows that first and fast-forwards from there.
    pub opens: Micros,
}
