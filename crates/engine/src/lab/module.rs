//! What the engine needs from a lab whose nodes run a user's WebAssembly module.

use netsplit_sim::{
    Frame, Micros, NodeSet, Param, ServiceState, SettingError, Sim, TimedInput, Trace, Violation, When,
};
use std::any::Any;

/// The short id that the labs of all modules share.
pub const MODULE_ID: &str = "program";
/// The prefix of their full ids.
pub const MODULE_PREFIX: &str = "wasm:";

/// A run as the player sees it.
pub struct Playhead<'a> {
    pub world: &'a dyn Sim,
    pub frame: &'a Frame,
    pub state: ServiceState,
    /// The inputs and the trace go on beyond the playhead.
    pub inputs: &'a [TimedInput],
    pub trace: &'a Trace,
    pub recorded_until: Micros,
}

/// A module with its workload. This trait keeps the sandbox out of the engine, and out of the page's first download.
pub trait UserModule: Any + Sync {
    /// Spends a few milliseconds on computing the events of `world` up to `until`. Returns the event count up to which
    /// the world can now run quickly, which stays the same while a process is being restored. Running further gives
    /// the right result too, but can block for seconds.
    fn prepare(&self, world: &mut dyn Sim, until: When) -> u64;

    /// Builds a new world at time 0.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    fn build(&self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError>;

    /// Returns the lab's settings, including those of the network that apply.
    fn params(&self) -> &'static [Param];

    /// Returns the automatic speed at the playhead, and the time (µs) at which it must be recomputed.
    fn speed(&self, playhead: &Playhead) -> (f64, f64);

    /// Returns the events at which the operations that demonstrate a violation began, were misled and ended.
    fn witnesses(&self, violation: &Violation, trace: &Trace) -> Vec<u64>;

    /// Returns the inputs of the finished test that a run begins with, if any.
    fn test_inputs<'a>(&self, inputs: &'a [TimedInput]) -> &'a [TimedInput];

    /// Turns the sides that the reader has chosen into those of the partition that they mean.
    fn adjust_cut(&self, on_stage: &NodeSet, sides: &mut [NodeSet]);
}
