//! A lab: a protocol together with its description. The rest of the engine reaches a protocol only through one.

mod backend;
mod capabilities;
mod commands;
mod product;

pub use backend::{Backend, Bug, Compression, Pace, Playhead, Symptom};
pub use capabilities::{Capabilities, EventCost, SearchMethod};
pub use commands::{CommandUsage, RejectedInput, command_usages};
pub use netsplit_sim::Settings;

use backend::Compiled;
use netsplit_kit::lab::{About, Challenge, Faults, Scene, WrittenSettings};
use netsplit_sim::{ByzantineFault, Factory, Input, Label, Param, SettingError, Sim, Verdict};
use std::any::Any;
use std::fmt;

/// The prefix of the ids of labs that run a WebAssembly module. It tells the router what to load before the lab exists.
pub const MODULE_PREFIX: &str = "wasm:";

/// New values for some parameters, each as its key and its stored integer. [`Settings::with`] applies them.
pub type SettingChanges = Vec<(String, i64)>;

/// A protocol together with its scenes and challenges.
pub struct Lab {
    /// The lab's description and teaching material.
    pub about: &'static About,
    pub capabilities: Capabilities,
    /// The text of the lab's `composition.txt`, which tells the stage where the cards go. It can be empty.
    pub composition: &'static str,
    backend: StoredBackend,
}

/// A `const fn` can't allocate, so a compiled protocol is stored in its lab.
enum StoredBackend {
    Compiled(Compiled),
    Loaded(&'static dyn Backend),
}

impl PartialEq for Lab {
    fn eq(&self, other: &Self) -> bool {
        self.about.id == other.about.id
    }
}

impl fmt::Debug for Lab {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.short_id())
    }
}

impl Lab {
    /// Creates the lab of a protocol written in Rust. The user can't change the settings in `fixed`.
    pub const fn new(about: &'static About, factory: &'static Factory, fixed: WrittenSettings) -> Self {
        let backend = StoredBackend::Compiled(Compiled { factory, fixed });
        let capabilities =
            Capabilities { is_listed: true, has_pseudocode: about.has_pseudocode, ..Capabilities::PLAIN };
        Lab { about, capabilities, composition: "", backend }
    }

    #[must_use]
    pub const fn with_composition(self, composition: &'static str) -> Self {
        Lab { composition, ..self }
    }

    /// Creates the lab of a protocol that is loaded while Netsplit runs.
    pub fn loaded(about: &'static About, capabilities: Capabilities, backend: &'static dyn Backend) -> Self {
        Lab { about, capabilities, composition: "", backend: StoredBackend::Loaded(backend) }
    }

    pub fn backend(&self) -> &dyn Backend {
        match &self.backend {
            StoredBackend::Compiled(compiled) => compiled,
            StoredBackend::Loaded(loaded) => *loaded,
        }
    }

    /// Gives a [loaded](Lab::loaded) backend back to the code that has made it. All other code asks for
    /// [`Capabilities`].
    pub fn downcast_backend<T: Backend>(&self) -> Option<&'static T> {
        let StoredBackend::Loaded(backend) = self.backend else { return None };
        (backend as &dyn Any).downcast_ref()
    }

    /// Returns an id that is short enough for a file name.
    pub fn short_id(&self) -> &'static str {
        self.backend().short_id().unwrap_or(self.about.id)
    }

    /// Returns how the lab's links are compressed, if they are.
    pub fn compression(&self) -> Option<Compression> {
        self.backend().compression()
    }

    /// Returns the verdicts to show.
    pub fn verdicts(&self, world: &dyn Sim) -> Vec<Verdict> {
        self.backend().verdicts(world)
    }

    /// Whether the lab has a [pace of its own](Backend::pace).
    pub fn runs_in_bursts(&self) -> bool {
        self.backend().pace().is_some()
    }

    /// Returns the faults under which the lab's properties are guaranteed, given the settings of `world`.
    pub fn tolerated_faults(&self, world: &dyn Sim) -> Faults {
        self.backend().claimed_faults().unwrap_or_else(|| (self.about.fault_model.tolerated)(world))
    }

    pub fn byzantine_faults(&self) -> &'static [ByzantineFault] {
        self.backend().byzantine_faults()
    }

    /// Returns the protocol's adjustable parameters, followed by the network's.
    pub fn params(&self) -> impl Iterator<Item = &'static Param> {
        let backend = self.backend();
        let own = backend.params().iter().filter(|param| !backend.is_fixed(param.key));
        own.chain(backend.network_params())
    }

    /// Looks up a parameter by key.
    ///
    /// # Errors
    /// Fails if the lab has no such parameter.
    pub fn param(&self, key: &str) -> Result<&'static Param, SettingError> {
        self.params().find(|param| param.key == key).ok_or_else(|| SettingError::unknown(key, self.params()))
    }

    /// Parses settings from the lab's text files.
    ///
    /// # Errors
    /// Fails if the lab has no such parameter, or a value doesn't fit.
    pub fn parse_settings(&self, written: WrittenSettings) -> Result<SettingChanges, SettingError> {
        let mut values = Vec::new();
        for (key, text) in written {
            values.push(((*key).to_owned(), self.param(key)?.parse(text)?));
        }
        Ok(values)
    }

    pub fn scene(&self, id: &str) -> Option<&'static Scene> {
        self.about.scenes.iter().find(|scene| scene.id == id)
    }

    pub fn challenge(&self, id: &str) -> Option<&'static Challenge> {
        self.about.challenges.iter().find(|challenge| challenge.id == id)
    }

    /// Returns the static id and title of the scene or challenge with the given id.
    pub fn titled(&self, id: &str) -> Option<(&'static str, &'static str)> {
        let scene = self.scene(id).map(|scene| (scene.id, scene.title));
        scene.or_else(|| self.challenge(id).map(|challenge| (challenge.id, challenge.title)))
    }

    /// Returns the ids of the milestones that the lab's story can mark, in story order.
    pub fn milestones(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        for name in self.about.sentences().filter_map(|template| template.milestone).map(Label::id) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Returns the display name of a milestone, or `id` itself if the milestone is unknown.
    pub fn milestone_name<'a>(&self, id: &'a str) -> &'a str {
        let mut labels = self.about.sentences().filter_map(|template| template.milestone);
        labels.find(|label| label.id() == id).map_or(id, |label| label.text())
    }

    /// Checks that `input` is valid in the current state of `world`.
    ///
    /// # Errors
    /// Fails if the input changes a fixed setting or the world rejects it.
    pub fn check(&self, world: &dyn Sim, input: &Input) -> Result<(), RejectedInput> {
        match input {
            Input::Set { key, .. } if self.backend().is_fixed(key) => {
                Err(SettingError::unknown(key, self.params().filter(|param| param.live)).into())
            }
            _ => world.check_input(input),
        }
        .map_err(|why| RejectedInput::new(why, world))
    }

    /// Removes the `given` lines that don't fit this lab with these settings, such as those of a node that has gone.
    pub fn drop_unfit_given_lines(&self, settings: &mut Settings) {
        while settings.has_given()
            && let Err(SettingError::Given(unfit, _)) = self.build(settings, 0)
            && settings.given().any(|line| *line == *unfit)
        {
            settings.retain_given(|line| *line != *unfit);
        }
    }

    /// Builds a new world at time 0.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn build(&self, settings: &Settings, seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        for (key, _) in settings.values() {
            self.param(key)?;
        }
        let Some(product) = self.product(settings) else { return self.backend().build(settings, seed) };
        self.backend().build(&settings.with_defaults(self.parse_settings(product.defaults)?), seed)
    }
}
