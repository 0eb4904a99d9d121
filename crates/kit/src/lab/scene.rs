//! Scenes: the ready-made scenarios that a lab offers.

use super::{Aim, Settings};
use netsplit_sim::{Input, Micros};

/// A ready-made scenario: settings, a seed and a script of timed inputs, with a title and a caption.
#[derive(Debug)]
pub struct Scene {
    /// The identifier used in links, such as `leader-dies`.
    pub id: &'static str,
    /// The title shown on the page, such as `The leader dies`.
    pub title: &'static str,
    /// A sentence or two telling the learner what to watch for.
    pub about: &'static str,
    /// Overrides of the lab's default settings.
    pub settings: Settings,
    pub seed: u64,
    /// Returns the inputs and their times in µs, in chronological order. Each input is applied after all other
    /// events due at that time.
    pub script: fn() -> Vec<(Micros, Input)>,
    /// The end time, in µs. The transcript and the tests run up to this time.
    pub until: Micros,
    /// The event that the scene demonstrates: a milestone, another story sentence, or the violation of a
    /// property.
    pub point: Aim<&'static str>,
    /// The time at which playback starts, in µs, chosen so that the reader sees `point` within ten seconds.
    /// If the first crash, pause or partition comes before this time, the lab's page shows that fault first
    /// and then fast-forwards.
    pub opens: Micros,
}
