//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    (
        "coordination service",
        "A small replicated store, such as ZooKeeper, etcd or Chubby, that other systems use for locks, \
         leader election and shared configuration.",
    ),
    (
        "znode",
        "An entry in ZooKeeper's tree. Like a file, a znode has a path and holds a small amount of data.",
    ),
    (
        "sequential znode",
        "A znode whose name ends in a sequence number. ZooKeeper makes each number higher than the last.",
    ),
    (
        "ephemeral znode",
        "A znode that ZooKeeper deletes when the session of the client that created it ends.",
    ),
    (
        "session timeout",
        "How long ZooKeeper waits to hear from a client. If ZooKeeper hears nothing in that time, the \
         session expires, and the client's ephemeral znodes and watches are removed.",
    ),
    glossary::HEARTBEAT,
    (
        "watch",
        "A client's request to be notified of the next change to a znode. A watch fires only once, and the \
         notification doesn't include the new data.",
    ),
    ("herd effect", "A single event wakes many waiting clients, although only one client can proceed."),
    ("recipe", "A pattern of ZooKeeper calls that clients use to build a higher-level tool, such as a lock."),
];
