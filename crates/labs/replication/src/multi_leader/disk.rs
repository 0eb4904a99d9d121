//! A leader's persistent data, which survives a crash but not the destruction of its data centre.

use super::write::Write;
use netsplit_kit::dotted_versions::{Siblings, VersionSet};
use netsplit_sim::{Micros, NodeId, SharedVec, SortedMap};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// Every write that this leader has applied, in the order applied.
    pub log: SharedVec<Rc<Write>>,
    /// The version vector of the log.
    pub known: VersionSet,
    /// The current versions of each key.
    pub store: SortedMap<Rc<str>, Siblings>,
    /// The number of writes that this leader has accepted from clients.
    pub made: u32,
    /// The highest write timestamp seen so far, in µs.
    pub latest: Micros,
    /// For each client session, the last request known to have been executed by any leader.
    pub answered: SortedMap<(NodeId, u32), u32>,
    /// Whether the data centre has been destroyed. If so, all other fields are empty.
    pub is_destroyed: bool,
    /// How many disks the node has lost. This stands in for a random replica id.
    pub wipes: u8,
}
