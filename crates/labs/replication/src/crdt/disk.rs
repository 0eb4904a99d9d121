//! A device's persistent state. Everything survives a crash except the undo history and any held-back
//! operations.

use super::{Note, Operation};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::SharedVec;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The device's replica of the note.
    pub note: Note,
    /// The replica's version vector.
    pub known: VersionSet,
    /// The operations in the order in which they were applied. A state-based replica logs only its own.
    pub log: SharedVec<Rc<Operation>>,
    /// The number of operations that this device has created.
    pub made: u32,
    /// How many disks the node has lost. This stands in for a random replica id.
    pub wipes: u8,
}
