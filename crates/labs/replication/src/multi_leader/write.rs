//! A write in the replication log.

use netsplit_kit::dotted_versions::Version;
use netsplit_kit::kv::RequestId;
use netsplit_sim::Micros;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// A replicated write. The version's dot counts the leader's writes to all keys, not just this one, and the
/// version's past is that leader's whole version vector. Causal order therefore holds across keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Write {
    /// The ID of the client's request, so that any leader that has this write can recognise a retry.
    pub origin: RequestId,
    pub key: Rc<str>,
    /// The value, with its origin and timestamp.
    pub version: Rc<Version>,
    /// When the write was accepted, in µs on its leader's clock. Only the liveness check uses this.
    pub made: Micros,
}

/// Formats the write as, for example, `x←5`.
impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}←{}", self.key, self.version.value)
    }
}
