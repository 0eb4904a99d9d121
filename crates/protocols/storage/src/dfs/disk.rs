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
    /// The latest version that a replica has confirmed. No lease has been granted for a later one.
    pub confirmed: u32,
    /// The servers that should have a replica, the primary first.
    pub members: Vec<NodeId>,
    /// The members that are known to have every acknowledged record.
    pub up_to_date: SortedSet<NodeId>,
    /// When the lease expires, by the master's clock, µs. `None` until the first lease is granted.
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
    /// The master: all chunks of the file, in order.
    pub chunks: Vec<Chunk>,
    /// A chunkserver: its replicas, by the chunk's number.
    pub replicas: SortedMap<u32, Replica>,
    /// A client: how many lines it has begun to write.
    pub lines: u32,
    /// The NFS server: the whole file.
    pub file: Vec<Record>,
}
