//! The simulated world for one protocol: its nodes, network and event queue.

mod delay_rules;
mod digest;
mod disks;
mod distance;
mod effects;
mod engine;
mod erased;
mod fifo;
mod given;
mod health;
mod inputs;
mod interference;
mod live;
mod nodes;
mod partitions;
mod picture;
mod risks;
mod run_hash;
mod runtime;
mod timeout;
mod validation;
mod view;

use super::display::view::ProtocolView;
use super::facade::RunOutcome;
use super::ids::When;
use super::input::{Input, InputError};
use super::network::{Network, NetworkConfig};
use super::protocol::NodeState;
use super::trace::Trace;
pub(crate) use engine::NodeRoleAndPosition;
use engine::{Engine, InFlightMessage, OptionalTrace};
use nodes::ProtocolState;
pub(crate) use runtime::NodeRuntime;
use runtime::SkewedClock;

/// The sentences in which the simulator narrates faults and other inputs.
pub const WORLD_STORY: &[&[&crate::StoryTemplate]] = &[
    inputs::STORY,
    health::STORY,
    partitions::STORY,
    delay_rules::STORY,
    interference::STORY,
    disks::STORY,
    given::STORY,
    timeout::STORY,
];

/// A reusable buffer whose contents are not copied when the world is cloned.
#[derive(Debug, Default)]
struct Scratch<T>(T);

impl<T: Default> Clone for Scratch<T> {
    fn clone(&self) -> Self {
        Scratch(T::default())
    }
}

/// A deterministic simulation of protocol `P`.
#[derive(Clone)]
pub struct World<P: ProtocolView>(Engine<ProtocolState<P>>);

impl<P: ProtocolView> std::fmt::Debug for World<P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "World({}, {:?})", self.when(), self.0.protocol.slots)
    }
}

impl<P: ProtocolView> World<P> {
    /// Creates a world at time 0, before its nodes have booted.
    pub fn new(config: P::Config, network: NetworkConfig, seed: u64) -> Self {
        let mut infos = Vec::new();
        let mut kinds = Vec::new();
        let mut names = Vec::new();
        let mut disks = Vec::new();
        for spec in P::roster(&config) {
            infos.push(NodeRoleAndPosition { role: spec.role, place: spec.place });
            kinds.push(spec.kind);
            names.push(spec.name);
            disks.push(spec.disk);
        }
        let usual = P::delay_rules(&config);
        let held = P::holds_messages(&config);
        let network = Network { config: network, usual, held, ..Network::default() };
        let clocks: Vec<_> =
            (0..names.len()).map(|node| P::initial_clock_skew(node.into(), &config)).collect();
        let mut engine =
            Engine::new(seed, network, infos, names, ProtocolState::new(config, kinds.into(), disks));
        for (runtime, (offset, drift)) in engine.nodes.iter_mut().zip(clocks) {
            runtime.skew = SkewedClock::new(0, offset, drift);
        }
        for (node, _) in engine.protocol.slots.iter().enumerate().filter(|(_, slot)| slot.fault != 0) {
            engine.faults.byzantine.insert(node.into());
        }
        engine.times_each_request = P::LIVE.times_each_request;
        World(engine)
    }

    /// Disables the property monitors, so that their overhead can be measured.
    #[must_use]
    pub fn without_monitors(mut self) -> Self {
        self.0.checks_properties = false;
        self
    }

    pub fn nodes(&self) -> &[NodeState<P>] {
        &self.0.protocol.slots
    }

    pub fn config(&self) -> &P::Config {
        &self.0.protocol.config
    }

    pub fn when(&self) -> When {
        self.engine().when()
    }

    /// Runs until `until`; see [`super::Sim::run`].
    pub fn run(&mut self, until: When, trace: Option<&mut Trace>) -> RunOutcome {
        self.engine_mut().run(until, trace)
    }

    /// Applies an input. See [`super::Sim::apply_input`].
    ///
    /// # Errors
    /// Fails if the input can't be parsed or is invalid for this run. The world is then left unchanged.
    pub fn apply_input(&mut self, input: &Input, trace: Option<&mut Trace>) -> Result<(), InputError> {
        self.engine_mut().apply_input(input, trace)
    }

    /// A hash of the whole state; see [`super::Sim::digest`].
    pub fn digest(&self) -> u64 {
        self.engine().digest()
    }

    fn engine(&self) -> &Engine {
        &self.0
    }

    fn engine_mut(&mut self) -> &mut Engine {
        &mut self.0
    }
}
