//! What the engine needs from a protocol that is loaded while Netsplit runs.

use netsplit_kit::lab::Faults;
use netsplit_sim::{Param, SettingError, Sim, StoryLine, Trace, Violation};
use std::any::Any;

/// The short id that the labs of all programs share.
pub const PLAYGROUND_ID: &str = "playground";

/// A protocol that a user has written in the playground. This trait keeps the interpreter out of the engine,
/// and out of the page's first download.
pub trait UserProgram: Any + Sync {
    /// Builds a new world at time 0.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    fn build(&'static self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError>;

    /// Returns the program's source code.
    fn source(&self) -> &'static str;

    /// Returns the program's settings.
    fn params(&self) -> &'static [Param];

    /// Returns the faults that the program claims to tolerate.
    fn faults(&self) -> Faults;

    /// Returns the names of the program's handlers, which include every kind of message that it can receive.
    fn handler_names(&self) -> &[&'static str];

    /// Returns the error that prevents the code from loading, if any.
    fn load_error(&self) -> Option<&StoryLine>;

    /// Returns whether the program is meant to solve an exercise.
    fn is_exercise(&self) -> bool;

    /// Returns the events that explain a violation, in no particular order. No causal chain is longer than `most`.
    fn causes(&self, world: &dyn Sim, trace: &Trace, violation: &Violation, most: usize) -> Vec<u64>;

    /// Returns how to compress the program's links, which contain its source code.
    fn compression(&self) -> Compression;
}

/// The functions that compress and decompress the content of a link.
#[derive(Clone, Copy)]
pub struct Compression {
    pub compress: fn(&[u8]) -> Vec<u8>,
    /// Returns no bytes if the data is damaged or grows too large.
    pub decompress: fn(&[u8]) -> Vec<u8>,
}
