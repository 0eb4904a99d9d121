//! What the engine needs from a lab whose nodes run a user's WebAssembly module.

use netsplit_sim::{Param, SettingError, Sim};
use std::any::Any;

/// The short id that the labs of all modules share.
pub const MODULE_ID: &str = "program";
/// The prefix of their full ids.
pub const MODULE_PREFIX: &str = "wasm:";

/// A module with its workload. This trait keeps the sandbox out of the engine, and out of the page's first download.
pub trait UserModule: Any + Sync {
    /// Builds a new world at time 0.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    fn build(&self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError>;

    /// Returns the lab's settings, without the network's.
    fn params(&self) -> &'static [Param];
}
