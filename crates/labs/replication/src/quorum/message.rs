//! The protocol's messages. `Write`, `Ack`, `Read` and `Response` correspond to W, A, R and S in Bailis et
//! al. 2012 (§4).

use super::partitioning::Range;
use super::session::OwnWrites;
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
pub use netsplit_kit::kv::RequestId;
use netsplit_kit::merkle::TreeIndex;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

/// A key and its stored versions.
pub type Entry = (Rc<str>, Siblings);

/// A hash in the Merkle tree of a key range.
#[derive(Clone, Debug, Serialize)]
pub struct TreeHash {
    pub range: Range,
    pub index: TreeIndex,
    pub hash: u64,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A client reads a key: `get(key)` (§4.1).
    Get {
        origin: RequestId,
        key: Rc<str>,
        /// The client's own writes, if the result must include them.
        own: OwnWrites,
    },
    /// A client writes a value: `put(key, context, object)` (§4.1).
    Put {
        origin: RequestId,
        key: Rc<str>,
        value: Rc<str>,
        /// The versions that the client has seen, which this value replaces.
        context: VersionSet,
    },
    /// The coordinator's reply to a client.
    Answer { origin: RequestId, result: Answer },
    /// A coordinator asks a node to store versions.
    Write {
        /// The coordinator's number for this operation.
        op: u64,
        key: Rc<str>,
        versions: Siblings,
        /// Whether this is an ordinary write, a hinted write or a read repair.
        purpose: Purpose,
    },
    Ack {
        /// The operation number from the `Write`.
        op: u64,
    },
    /// A coordinator asks a node for its versions of a key.
    Read {
        /// The coordinator's number for this operation.
        op: u64,
        key: Rc<str>,
    },
    Response {
        /// The operation number from the `Read`.
        op: u64,
        /// The sender's versions of the key.
        versions: Siblings,
    },
    /// Delivers the writes that the sender held for the receiver while the receiver was unreachable (§4.6).
    Handoff {
        /// The hinted keys and their versions.
        entries: Vec<Entry>,
    },
    /// Acknowledges a `Handoff`.
    Handed {
        /// Each key received, with the fingerprint of the versions that were handed off.
        entries: Vec<(Rc<str>, u64)>,
    },
    /// Merkle tree hashes for the receiver to compare with its own (§4.7).
    Hashes { hashes: Vec<TreeHash> },
    /// The entries under Merkle tree leaves whose hashes differ (§4.7).
    Leaves {
        /// The differing leaves, each given as its range and its index in the tree.
        leaves: Vec<(Range, TreeIndex)>,
        /// All of the sender's entries under those leaves.
        entries: Vec<Entry>,
        /// Whether the receiver should reply with its own entries.
        mutual: bool,
    },
    /// Tells a Cassandra node that the sender is up.
    Heartbeat,
}

/// Why a coordinator sends a `Write`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Purpose {
    /// A client's write.
    Client,
    /// A client's write, to be held for the given replica, which isn't responding (§4.6).
    Hint(NodeId),
    /// Read repair (§5).
    Repair,
}

/// The result that a coordinator returns to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// The write was stored as this version.
    Stored(Rc<Version>),
    /// The versions that a read has found.
    Found(Siblings),
    /// Too few nodes replied in time.
    Failed,
    /// Too few replicas are known to be up, so the coordinator hasn't asked any.
    Unavailable,
}

/// A write that was acknowledged to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcknowledgedVersion {
    /// Identifies the version.
    pub dot: Dot,
    pub value: Rc<str>,
}
