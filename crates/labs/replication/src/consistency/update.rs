//! The updates that servers replicate.

use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::Micros;
use serde::Serialize;
use std::fmt;

/// A replicated operation. This is always a write, except in a linearizable store, where it can also be a
/// read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Update {
    pub origin: RequestId,
    pub op: Op,
    /// The server that created the update, and the update's sequence number on that server.
    pub dot: Dot,
    /// The update's dependencies: all updates that its server had applied when creating it.
    pub past: VersionSet,
    /// The last-write-wins timestamp in µs, or 0 if the sequencer numbered the update.
    pub stamp: Micros,
    /// When the update was created, in µs by its server's clock.
    pub made: Micros,
}

impl Update {
    /// Returns the rank that orders writes to the same key. In every model, the higher rank wins.
    pub fn rank(&self) -> (Micros, Dot) {
        (self.stamp, self.dot)
    }
}

/// Formats the update as, for example, `x←5`.
impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.op.fmt(f)
    }
}
