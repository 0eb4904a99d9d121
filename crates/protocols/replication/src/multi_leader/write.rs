//! A write in the replication log.

use netsplit_kit::dotted_versions::Version;
use netsplit_kit::kv::RequestId;
use netsplit_sim::Micros;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// A write. Its version's dot counts all writes of its leader, and its past is that leader's whole version
/// vector, so causal order holds across keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Write {
    /// The client's request, so that any leader with this write can recognise a retry.
    pub origin: RequestId,
    /// The key.
    pub key: Rc<str>,
    /// The value, with its origin and timestamp.
    pub version: Rc<Version>,
    /// When it was accepted, by its leader's clock, µs. Only the liveness check uses this.
    pub made: Micros,
}

/// `x←5`.
impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}←{}", self.key, self.version.value)
    }
}
