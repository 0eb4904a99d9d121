//! The state that survives a server's crash.

use crate::replica_ids::replica_id;
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use netsplit_sim::{Micros, NodeId, SortedMap};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The current versions of each key.
    pub store: SortedMap<Rc<str>, Siblings>,
    /// For each key, the versions that this server has seen. A new local write supersedes all of them.
    pub seen: SortedMap<Rc<str>, VersionSet>,
    /// For each key, the number of versions that this server has created.
    pub made: SortedMap<Rc<str>, u32>,
    /// The number of rounds that this server has started. Persisting it keeps round numbers unique across
    /// restarts.
    pub rounds: u32,
    /// The highest timestamp seen.
    pub latest: u64,
    /// The last request of each client session, to filter out duplicates.
    pub last_request: SortedMap<(NodeId, u32), u32>,
    /// When this server last received a client's write, in µs on its local clock. Only the liveness check
    /// uses this.
    pub changed: Micros,
    /// How many disks the node has lost. This stands in for a random replica id.
    pub wipes: u8,
}

impl Disk {
    /// Creates a version of `key` that supersedes every version that this server has seen.
    pub fn version(&mut self, node: NodeId, key: &Rc<str>, value: Rc<str>, stamp: u64) -> Rc<Version> {
        let node = replica_id(node, self.wipes);
        let count = self.made.get_or_insert_default(key.clone());
        *count += 1;
        let dot = Dot { node, count: *count };
        let past = self.seen.get(key).cloned().unwrap_or_default();
        Rc::new(Version { value, dot, past, stamp })
    }
}
