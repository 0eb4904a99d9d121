//! What the engine needs from a lab whose nodes run a user's WebAssembly module.

use netsplit_sim::{Param, SettingError, Sim, When};
use std::any::Any;

/// The short id that the labs of all modules share.
pub const MODULE_ID: &str = "program";
/// The prefix of their full ids.
pub const MODULE_PREFIX: &str = "wasm:";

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

    /// Returns the lab's settings, without the network's.
    fn params(&self) -> &'static [Param];
}
