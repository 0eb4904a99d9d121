//! One-click scenarios, as data beside the protocol they show.

use super::challenge::{Aim, Challenge};
use super::comparison::Comparison;
use super::experiment::Experiment;
use super::fault_model::FaultModel;
use super::model::Model;
use netsplit_sim::{Input, Micros, StoryTemplate};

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

/// Settings by name, as stored values.
pub type Settings = &'static [(&'static str, i64)];

/// What a reader sees who opens a lab and asks for nothing in particular.
#[derive(Clone, Copy, Debug)]
pub struct Opening {
    /// The scenario that plays, if the lab's default run wouldn't show its subject. The run goes on when it ends.
    pub scene: Option<&'static str>,
    /// What the reader must see within ten seconds: the id of a milestone or of another sentence of the story.
    pub subject: &'static str,
    /// Whether the lab's first panel, a chart or a waterfall, is always shown below the nodes.
    pub features_panel: bool,
}

impl Opening {
    /// The lab's default run, which shows this subject.
    pub const fn plain(subject: &'static str) -> Self {
        Opening { scene: None, subject, features_panel: false }
    }

    /// This scenario, which shows this subject.
    pub const fn scene(scene: &'static str, subject: &'static str) -> Self {
        Opening { scene: Some(scene), subject, features_panel: false }
    }

    /// The same with the lab's first panel below the nodes.
    #[must_use]
    pub const fn with_first_panel(self) -> Self {
        Opening { features_panel: true, ..self }
    }
}

/// What the page that measures itself runs of a lab.
pub struct Measured {
    /// How long runs are sought in: idle, busy.
    pub loads: &'static [(&'static str, Settings)],
    /// For how many nodes frames are drawn.
    pub sizes: &'static [(&'static str, Settings)],
}

impl About {
    /// Every sentence that its story can tell.
    pub fn sentences(&self) -> impl Iterator<Item = &'static StoryTemplate> {
        self.story.iter().copied().flatten().copied()
    }
}

/// What a protocol's folder says of the lab that shows it.
pub struct About {
    /// Its name in links: `raft`.
    pub id: &'static str,
    /// Its name on the page.
    pub title: &'static str,
    /// The heading over it on the first page: one of those in `src/page/catalogue/mod.rs`.
    pub group: &'static str,
    /// What makes somebody curious who has never heard of it, in at most ten words.
    pub hook: &'static str,
    /// Other words by which people look for it: systems that have it in them, abbreviations.
    pub also: &'static str,
    /// What it is, in a sentence or two.
    pub about: &'static str,
    /// Where it comes from: author, title, year.
    pub source: &'static str,
    /// What it leaves out of its source or does differently, a sentence or two each.
    pub simplifications: &'static [&'static str],
    /// What it opens on.
    pub opening: Opening,
    /// One-click scenarios.
    pub scenes: &'static [Scene],
    /// The labs with which it can be compared side by side: those of the same family. By default they seat nodes of
    /// the same names, and their clients ask the same.
    pub family: Option<&'static str>,
    /// One-click comparisons with another lab of the family, or with other settings.
    pub comparisons: &'static [Comparison],
    /// Things to bring about by hand, in rising difficulty.
    pub challenges: &'static [Challenge],
    /// The sentences of its story, in tables: its own, and those of what it shares with other labs.
    pub story: &'static [&'static [&'static StoryTemplate]],
    /// What can be measured over many runs.
    pub experiments: &'static [Experiment],
    /// How a search tries to break it.
    pub fault_model: FaultModel,
    /// How its clients' histories are judged, if it has clients.
    pub judged: Option<Model>,
    /// What `#/bench` measures: a name and the settings.
    pub measured: Measured,
}
