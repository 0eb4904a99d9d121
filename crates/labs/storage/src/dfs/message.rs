use super::disk::Record;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChunkLocation {
    /// The chunk's zero-based index in the file.
    pub chunk: u32,
    pub version: u32,
    /// The servers with a replica, the primary first.
    pub members: Vec<NodeId>,
}

/// A new or extended lease.
#[derive(Clone, Debug, Serialize)]
pub struct Grant {
    pub at: ChunkLocation,
    /// The expiry time on the primary's clock, in µs.
    pub until: Micros,
    /// The secondaries that still need a copy of the chunk.
    pub missing: Vec<NodeId>,
    /// The serial number of the disk of each server in `missing`.
    pub disks: Vec<u32>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A client asks the master for the location of the file's last chunk.
    Locate {
        /// Keeps a late reply, with old locations, from being used for a later operation.
        operation: u32,
        /// The chunk that turned out to be full, if any.
        full: Option<u32>,
    },
    Located {
        operation: u32,
        at: ChunkLocation,
    },
    /// Carries a record's data along the chain of chunkservers (§3.2).
    Push {
        record: Record,
        /// The remaining servers in the chain.
        rest: Vec<NodeId>,
        client: NodeId,
    },
    /// Tells the client that the record has reached the last server in the chain.
    Pushed {
        record: Record,
    },
    /// A client asks the primary to append the record.
    Append {
        chunk: u32,
        record: Record,
    },
    /// The primary tells a secondary what to write.
    Apply {
        chunk: u32,
        version: u32,
        offset: u32,
        record: Record,
    },
    /// A secondary tells the primary whether it has written the record.
    Applied {
        chunk: u32,
        version: u32,
        offset: u32,
        done: bool,
    },
    /// The primary's reply to the client.
    Appended {
        chunk: u32,
        record: Record,
        /// Whether the append succeeded on all replicas.
        done: bool,
    },
    /// The primary's reply if the chunk has no room for the record.
    Full {
        chunk: u32,
        record: Record,
    },
    Read {
        chunk: u32,
        version: u32,
        /// Identifies the client's operation, since a reply might arrive after the next operation has begun.
        operation: u32,
    },
    Contents {
        operation: u32,
        chunk: u32,
        records: Vec<Option<Record>>,
    },
    Heartbeat {
        /// The send time on the chunkserver's clock, in µs.
        sent: Micros,
        /// The chunk number and version of each of the server's replicas.
        has: Vec<(u32, u32)>,
        /// The server's [`Disk::serial`](super::Disk::serial).
        disk: u32,
    },
    /// The master's reply, which extends the server's leases (§3.1).
    HeartbeatAck {
        leases: Vec<Grant>,
    },
    Lease(Grant),
    /// The master tells an up-to-date replica the chunk's new version number.
    Version {
        chunk: u32,
        version: u32,
    },
    /// The master asks a server to create an empty replica of a new chunk.
    Create {
        chunk: u32,
        version: u32,
        /// The disk that the replica is meant for. On a later one, it would pass for up to date.
        disk: u32,
    },
    /// The primary sends a full copy of a chunk to a new secondary.
    Copy {
        chunk: u32,
        version: u32,
        /// As in `Create`.
        disk: u32,
        records: Vec<Option<Record>>,
    },
    /// A server tells the master that it has a new replica, or has recorded a new version number.
    Stored {
        chunk: u32,
        version: u32,
        disk: u32,
    },
    /// The master tells a server that this version of its replica is stale.
    Discard {
        chunk: u32,
        version: u32,
    },
    /// NFS: asks for the number of lines.
    Size {
        /// Matches the reply to the request, like an RPC's transaction ID.
        operation: u32,
    },
    SizeIs {
        operation: u32,
        lines: u32,
    },
    /// NFS: writes a line at this offset.
    WriteAt {
        offset: u32,
        record: Record,
    },
    Written {
        record: Record,
    },
    /// NFS: reads the whole file.
    Fetch {
        operation: u32,
    },
    File {
        operation: u32,
        lines: Vec<Record>,
    },
}
