//! What survives a server's crash.

use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use netsplit_sim::{Micros, NodeId, SortedMap};
use serde::Serialize;
use std::rc::Rc;

/// Persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The current versions of each key.
    pub store: SortedMap<Rc<str>, Siblings>,
    /// All versions of each key that it has received, which a new local write supersedes.
    pub seen: SortedMap<Rc<str>, VersionSet>,
    /// The number of versions of each key that it has created.
    pub made: SortedMap<Rc<str>, u32>,
    /// The number of rounds that it has started. Keeping this on disk makes round numbers unique.
    pub rounds: u32,
    /// The highest timestamp seen.
    pub latest: u64,
    /// The last request of each client session, to filter out duplicates.
    pub last_request: SortedMap<(NodeId, u32), u32>,
    /// When it last received a client's write, by its own clock, µs. Only the liveness check uses this.
    pub changed: Micros,
}

impl Disk {
    /// Creates a version of the key that supersedes all those seen here.
    pub fn version(&mut self, node: NodeId, key: &Rc<str>, value: Rc<str>, stamp: u64) -> Rc<Version> {
        let count = self.made.get_or_insert_default(key.clone());
        *count += 1;
        let (dot, past) = (Dot { node, count: *count }, self.seen.get(key).cloned().unwrap_or_default());
        Rc::new(Version { value, dot, past, stamp })
    }
}
