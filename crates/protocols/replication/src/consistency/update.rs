//! The updates that servers replicate.

use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::Micros;
use serde::Serialize;
use std::fmt;

/// A write or, in a linearizable store, also a read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Update {
    /// The client's request.
    pub origin: RequestId,
    /// The operation.
    pub op: Op,
    /// The server that created it, and its number there.
    pub dot: Dot,
    /// Its dependencies: the updates that this server had applied.
    pub past: VersionSet,
    /// Its timestamp for last write wins, µs; 0 if the sequencer has numbered it.
    pub stamp: Micros,
    /// When it was created, by its server's clock, µs.
    pub made: Micros,
}

impl Update {
    /// Of two writes to a key, the one with the higher rank prevails, in every model.
    pub fn rank(&self) -> (Micros, Dot) {
        (self.stamp, self.dot)
    }
}

/// `x←5`.
impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.op.fmt(f)
    }
}
