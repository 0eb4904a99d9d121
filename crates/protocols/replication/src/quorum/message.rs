//! The messages. Write, Ack, Read and Response are the W, A, R and S of Bailis et al. 2012 (§4).

use super::session::OwnWrites;
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
pub use netsplit_kit::kv::RequestId;
use netsplit_kit::merkle::TreeIndex;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

/// A key and what is stored there.
pub type Entry = (Rc<str>, Siblings);

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A client reads a key: `get(key)` (§4.1).
    Get {
        /// The client's request.
        origin: RequestId,
        /// The key.
        key: Rc<str>,
        /// The client's own writes, if it asks to read them.
        own: OwnWrites,
    },
    /// A client writes a value: `put(key, context, object)` (§4.1).
    Put {
        /// The client's request.
        origin: RequestId,
        /// The key.
        key: Rc<str>,
        /// The value.
        value: Rc<str>,
        /// The versions that the client has seen, which this value replaces.
        context: VersionSet,
    },
    /// The coordinator answers a client.
    Answer {
        /// The client's request.
        origin: RequestId,
        /// The result.
        result: Answer,
    },
    /// A coordinator asks a node to store versions.
    Write {
        /// The operation's number at the coordinator.
        op: u64,
        /// The key.
        key: Rc<str>,
        /// The versions.
        versions: Siblings,
        /// Why they are sent.
        purpose: Purpose,
    },
    /// Acknowledges a `Write`.
    Ack {
        /// The operation's number at the coordinator.
        op: u64,
    },
    /// A coordinator asks a node for its versions of a key.
    Read {
        /// The operation's number at the coordinator.
        op: u64,
        /// The key.
        key: Rc<str>,
    },
    /// The reply to a `Read`.
    Response {
        /// The operation's number at the coordinator.
        op: u64,
        /// The versions.
        versions: Siblings,
    },
    /// Hands over what was stored for the receiver while it could not be reached (§4.6).
    Handoff {
        /// The hints.
        entries: Vec<Entry>,
    },
    /// Acknowledges a `Handoff`.
    Handed {
        /// Keys, and fingerprints of what was stored there.
        entries: Vec<(Rc<str>, u64)>,
    },
    /// Hashes of Merkle trees, to be compared (§4.7).
    Hashes {
        /// The home of a range, a node of its tree, the hash.
        hashes: Vec<(NodeId, TreeIndex, u64)>,
    },
    /// What is stored under leaves that differ (§4.7).
    Leaves {
        /// The homes of ranges, and leaves of their trees.
        leaves: Vec<(NodeId, TreeIndex)>,
        /// Everything that the sender has there.
        entries: Vec<Entry>,
        /// Whether the receiver should reply with its own entries.
        mutual: bool,
    },
}

/// Why a coordinator sends a `Write`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Purpose {
    /// A client's write.
    Client,
    /// A client's write, on behalf of a replica that does not answer (§4.6).
    Hint(NodeId),
    /// Read repair (§5).
    Repair,
}

/// What a client is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// Stored, as this version.
    Stored(Rc<Version>),
    /// The versions that a read has found.
    Found(Siblings),
    /// Too few nodes answered.
    Failed,
}

/// A write that was acknowledged to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcknowledgedVersion {
    /// Identifies the version.
    pub dot: Dot,
    /// The value.
    pub value: Rc<str>,
}
