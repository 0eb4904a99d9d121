//! What survives a device's crash: everything but its undo history and the operations that it's holding back.

use super::{Note, Operation};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::SharedVec;
use serde::Serialize;
use std::rc::Rc;

/// Persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// Its replica of the note.
    pub note: Note,
    /// The version vector of that replica.
    pub known: VersionSet,
    /// The operations in the order in which they were applied. A state-based replica logs only its own.
    pub log: SharedVec<Rc<Operation>>,
    /// The number of operations that this device has created.
    pub made: u32,
}
