//! A lab: a protocol together with its description. The rest of the engine reaches a protocol only through one.

mod commands;
mod module;
mod program;

pub use commands::{CommandUsage, RejectedInput, command_usages};
pub use module::{MODULE_ID, MODULE_PREFIX, Playhead, UserModule};
pub use program::{Compression, PLAYGROUND_ID, UserProgram};

use netsplit_kit::lab::{About, Challenge, Faults, Scene};
use netsplit_sim::{
    ByzantineFault, Config, Factory, Input, Label, NetworkConfig, Param, PropertyStatus, Setting,
    SettingError, Sim, Verdict, When,
};
use netsplit_text::t;
use std::fmt;

/// Settings as pairs of key and raw value. A missing key takes the lab's default.
pub type Settings = Vec<(String, i64)>;

/// Settings that a lab fixes for its protocol, so that the user cannot change them.
type Fixed = &'static [Setting];

/// A protocol together with its scenes and challenges.
pub struct Lab {
    /// The lab's description and teaching material.
    pub about: &'static About,
    protocol: Protocol,
}

/// The protocol that a lab runs.
#[derive(Clone, Copy)]
enum Protocol {
    BuiltIn(&'static Factory, Fixed),
    /// A user's own protocol, written in the playground.
    Program(&'static dyn UserProgram),
    /// A user's own program, compiled to WebAssembly.
    Module(&'static dyn UserModule),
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
    pub const fn new(about: &'static About, factory: &'static Factory, fixed: Fixed) -> Self {
        Lab { about, protocol: Protocol::BuiltIn(factory, fixed) }
    }

    /// Creates the lab of a playground program.
    pub fn for_program(about: &'static About, program: &'static dyn UserProgram) -> Self {
        Lab { about, protocol: Protocol::Program(program) }
    }

    /// Creates the lab of a WebAssembly module.
    pub fn for_module(about: &'static About, module: &'static dyn UserModule) -> Self {
        Lab { about, protocol: Protocol::Module(module) }
    }

    /// Returns an id that is short enough for a file name. A program's full id contains its source code.
    pub fn short_id(&self) -> &'static str {
        match self.protocol {
            Protocol::BuiltIn(..) => self.about.id,
            Protocol::Program(_) => PLAYGROUND_ID,
            Protocol::Module(_) => MODULE_ID,
        }
    }

    /// Returns how the lab's links are compressed, if they are.
    pub fn compression(&self) -> Option<Compression> {
        self.program().map(UserProgram::compression)
    }

    /// Returns the program if this is a playground lab.
    pub fn program(&self) -> Option<&'static dyn UserProgram> {
        if let Protocol::Program(program) = self.protocol { Some(program) } else { None }
    }

    /// Returns the WebAssembly module that the lab runs, if any.
    pub fn module(&self) -> Option<&'static dyn UserModule> {
        if let Protocol::Module(module) = self.protocol { Some(module) } else { None }
    }

    /// If the lab's events are slow, returns the event count at which `world` should next offer a pause on its way to
    /// `until`. See [`UserModule::prepare`].
    pub(crate) fn prepare_slow_events(&self, world: &mut dyn Sim, until: When) -> u64 {
        match self.module() {
            Some(module) => module.prepare(world, until),
            None => world.when().events + 1,
        }
    }

    /// Returns the verdicts to show. A module's property gets no tick while it [awaits](Verdict::awaited) evidence.
    pub fn verdicts(&self, world: &dyn Sim) -> Vec<Verdict> {
        let mut verdicts = world.verdicts();
        for verdict in &mut verdicts {
            if self.module().is_some()
                && verdict.standing == PropertyStatus::Holds
                && verdict.awaited.is_some()
            {
                verdict.standing = PropertyStatus::Unknown;
            }
        }
        verdicts
    }

    /// Whether the lab comes with Netsplit, and so has a chapter and pseudocode.
    pub fn is_built_in(&self) -> bool {
        matches!(self.protocol, Protocol::BuiltIn(..))
    }

    /// Formats a property name for use in a sentence. A program's property names are quoted, because they can
    /// be sentences themselves.
    pub fn property_in_sentence(&self, name: &str) -> String {
        if self.program().is_some() { t!("“{rule}”", rule = name) } else { name.to_owned() }
    }

    /// Returns the faults under which the lab's properties are guaranteed, given the settings of `world`.
    pub fn tolerated_faults(&self, world: &dyn Sim) -> Faults {
        self.program().map_or_else(|| (self.about.fault_model.tolerated)(world), UserProgram::faults)
    }

    /// Returns the Byzantine faults that the lab's nodes support.
    pub fn byzantine_faults(&self) -> &'static [ByzantineFault] {
        match self.protocol {
            Protocol::BuiltIn(factory, _) => factory.byzantine_faults,
            Protocol::Program(_) | Protocol::Module(_) => &[],
        }
    }

    /// Returns the protocol's adjustable parameters, followed by the network's.
    pub fn params(&self) -> impl Iterator<Item = &'static Param> {
        let own = match self.protocol {
            Protocol::BuiltIn(factory, _) => (factory.params)(),
            Protocol::Program(program) => program.params(),
            Protocol::Module(module) => module.params(),
        };
        let network = if self.module().is_some() { &[] } else { NetworkConfig::params() };
        own.iter().filter(|param| !self.is_fixed(param.key)).chain(network)
    }

    /// Returns whether the lab fixes the value of this setting.
    fn is_fixed(&self, key: &str) -> bool {
        matches!(self.protocol, Protocol::BuiltIn(_, fixed) if fixed.iter().any(|setting| setting.key == key))
    }

    /// Looks up a parameter by key.
    ///
    /// # Errors
    /// Fails if the lab has no such parameter.
    pub fn param(&self, key: &str) -> Result<&'static Param, SettingError> {
        self.params().find(|param| param.key == key).ok_or_else(|| SettingError::unknown(key, self.params()))
    }

    /// Looks up a scene by id.
    pub fn scene(&self, id: &str) -> Option<&'static Scene> {
        self.about.scenes.iter().find(|scene| scene.id == id)
    }

    /// Looks up a challenge by id.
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
            Input::Set { key, .. }
                if self.is_fixed(key) || self.module().is_some() && self.param(key).is_err() =>
            {
                Err(SettingError::unknown(key, self.params().filter(|param| param.live)).into())
            }
            _ => world.check_input(input),
        }
        .map_err(|why| RejectedInput::new(why, world))
    }

    /// Builds a new world at time 0.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn build(&self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        for (key, _) in settings {
            self.param(key)?;
        }
        match self.protocol {
            Protocol::BuiltIn(factory, fixed) => {
                let fixed = fixed.iter().map(Setting::to_pair);
                (factory.build)(&fixed.chain(settings.iter().cloned()).collect::<Settings>(), seed)
            }
            Protocol::Program(program) => program.build(settings, seed),
            Protocol::Module(module) => module.build(settings, seed),
        }
    }
}
