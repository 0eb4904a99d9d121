//! The ids under which nodes number their updates.
//!
//! A node that has lost its disk numbers its updates from 1 again, so the other nodes would take them for
//! duplicates. Like Riak and Yjs, these labs therefore give each new disk a new replica id.

use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::{NodeId, Value};

/// Returns the replica id of a node that has lost this many disks. The first id is the node's own.
pub fn replica_id(node: NodeId, wipes: u8) -> NodeId {
    NodeId(u16::from_be_bytes([wipes, node.0 as u8]))
}

/// Returns the node that has, or once had, this replica id.
pub fn host(replica: NodeId) -> NodeId {
    NodeId(replica.0 & 0xff)
}

/// Formats a version vector. A node that has lost its disk has one entry for each of its replica ids.
pub fn vector(versions: &VersionSet) -> Value {
    let mut vector = versions.vector();
    if let Value::Map(entries) = &mut vector {
        for ((name, _), (replica, ..)) in entries.iter_mut().zip(versions.parts()) {
            *name = host(replica).into();
        }
    }
    vector
}
