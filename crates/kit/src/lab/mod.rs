//! The types with which a protocol's `lab` folder describes its lab: title, scenes, challenges, comparisons and fault model.

mod challenge;
mod comparison;
mod fault_model;
mod scene;

pub use challenge::{Aim, Challenge, GOAL_TIMEOUT};
pub use comparison::Comparison;
pub use fault_model::{FaultModel, Faults, Participants, Prologue};
pub use scene::Scene;

use crate::experiment::Experiment;
use crate::model::Model;
use netsplit_sim::StoryTemplate;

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
