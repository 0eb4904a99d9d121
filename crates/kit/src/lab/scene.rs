//! Scenes: the ready-made scenarios that a lab offers.

use super::{Aim, WrittenSettings};
use netsplit_sim::Micros;

/// A run's start and its timed actions, as text. The engine parses them (`preset::settings`, `preset::inputs`).
#[derive(Clone, Copy, Debug)]
pub struct Script {
    /// The settings that differ from the lab's defaults.
    pub settings: WrittenSettings,
    /// The nodes' starting state, with a line such as `n1 term=3` for each `given` line.
    pub given: &'static str,
    /// A line for each action, with its time in µs: `550000 kill n1`. A single string keeps the script in its
    /// lab's download, whereas the linker would share a common action such as `heal` among labs.
    pub lines: &'static str,
}

impl Script {
    /// Returns the actions and their times, in chronological order. Each is applied after all other events
    /// that are due at its time.
    pub fn actions(self) -> impl Iterator<Item = (Micros, &'static str)> {
        self.lines.lines().filter_map(|line| {
            let (at, action) = line.split_once(' ')?;
            Some((at.parse().ok()?, action))
        })
    }
}

/// A ready-made scenario: settings, a seed and a script of timed inputs, with a title and a caption.
#[derive(Debug)]
pub struct Scene {
    /// The identifier used in links, such as `leader-dies`.
    pub id: &'static str,
    /// The title shown on the page, such as `The leader dies`.
    pub title: &'static str,
    /// A sentence or two telling the learner what to watch for.
    pub about: &'static str,
    pub seed: u64,
    pub script: Script,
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
