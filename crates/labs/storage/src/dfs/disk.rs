use netsplit_sim::{Micros, NodeId, SortedMap, SortedSet};
use serde::Serialize;

/// A line of the file. Its author and serial number identify it, so readers can recognise duplicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Record {
    pub by: NodeId,
    pub serial: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Chunk {
    /// Increases whenever the chunk's members change, so that a stale replica can be recognised (§4.5).
    pub version: u32,
    /// The latest version that a replica has confirmed. No lease has been granted for a later version.
    pub confirmed: u32,
    /// The servers that should have a replica, the primary first.
    pub members: Vec<NodeId>,
    /// The members that are known to have every acknowledged record.
    pub up_to_date: SortedSet<NodeId>,
    /// The lease's expiry time on the master's clock, in µs. `None` until the first lease is granted.
    pub expires: Option<Micros>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    pub version: u32,
    /// Records by offset; `None` is padding.
    pub records: Vec<Option<Record>>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// All chunks of the file, in order (master only).
    pub chunks: Vec<Chunk>,
    /// The stored replicas, keyed by chunk number (chunkservers only).
    pub replicas: SortedMap<u32, Replica>,
    /// The number of lines that the client has started to write (clients only).
    pub lines: u32,
    /// The whole file (NFS server only).
    pub file: Vec<Record>,
    /// Tells this disk from the wiped ones that it replaces.
    pub serial: u32,
    /// How often records have been deleted or overwritten. Read only by the property checks.
    #[serde(skip)]
    pub erasures: u32,
}
