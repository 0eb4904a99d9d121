//! A server's persistent state: its replica and the updates that produced it.

use super::update::Update;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::{Micros, NodeId, SharedVec, SortedMap};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The updates, in the order in which they were applied here.
    pub log: SharedVec<Rc<Update>>,
    /// The updates in `log`, summarised as a version vector.
    pub known: VersionSet,
    /// The replica: the current write for each key.
    pub store: SortedMap<Rc<str>, Rc<Update>>,
    /// How many updates this server has created.
    pub made: u32,
    /// The latest timestamp that this server has seen, in µs.
    pub latest: Micros,
    /// The serial number of the latest applied write, by client and session.
    pub written: SortedMap<(NodeId, u32), u32>,
    /// How many disks the node has lost. This stands in for a random replica id.
    pub wipes: u8,
}
