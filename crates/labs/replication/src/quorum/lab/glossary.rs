//! The glossary of this lab.

use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::QUORUM,
    glossary::DISTRIBUTED_SYSTEM,
    glossary::FALLACIES,
    glossary::MESSAGE,
    glossary::LATENCY,
    glossary::TOPOLOGY,
    glossary::REPLICA,
    (
        "ring",
        "The circle of all hash values, divided into one range for each node. A key's hash determines its \
         range (consistent hashing).",
    ),
    (
        "preference list",
        "The nodes that can store a key, in ring order. The first N are its replicas; the others can stand \
         in for them.",
    ),
    glossary::COORDINATOR,
    ("read quorum", "The replicas whose replies a read waits for: R of them."),
    ("write quorum", "The replicas whose acknowledgements a write waits for: W of them."),
    ("N", "Number of replicas of each key."),
    (
        "R",
        "How many replicas must reply before a read returns. If R + W > N and quorums are strict, every \
         read quorum overlaps with every write quorum.",
    ),
    ("W", "How many replicas must acknowledge a write before it succeeds."),
    ("strict quorum", "A quorum made up of the key's own replicas only."),
    ("sloppy quorum", "A quorum that also counts nodes standing in for replicas that don't answer."),
    ("hint", "A write that a node keeps for an unreachable replica, together with that replica's name."),
    (
        "hinted handoff",
        "Passing a hint on to the replica it's meant for, once that replica can be reached again.",
    ),
    (
        "read repair",
        "After a read, the coordinator sends the newest version to replicas that replied with an old one.",
    ),
    glossary::ANTI_ENTROPY,
    (
        "Merkle tree",
        "A tree of hashes: each leaf is a hash of some data, and every other node is a hash of its children. \
         Two replicas compare their trees from the root down and exchange only the data that differs.",
    ),
    glossary::VERSION_VECTOR,
    glossary::SIBLING,
    (
        "context",
        "A record of which versions of a key a client has seen. The client sends it with a write, which \
         replaces exactly those versions.",
    ),
    glossary::LAST_WRITE_WINS,
    (
        "tombstone",
        "A marker that takes the place of deleted data, so that replicas can tell a delete from an update \
         that they have missed. In a shared text, it also holds the deleted letter's position.",
    ),
    (
        "grace period",
        "How long a tombstone is kept before it's purged. A replica that misses the delete for longer can \
         bring the value back.",
    ),
    (
        "resurrection",
        "The return of deleted data, copied from a replica that has missed the delete. Such data is also \
         called a zombie.",
    ),
    glossary::LINEARIZABLE,
    glossary::STALE,
    glossary::ACKNOWLEDGED,
    glossary::CONSENSUS,
    glossary::EVENTUALLY_CONSISTENT,
    (
        "partial failure",
        "Some parts of a system fail while the rest keeps running, often without knowing what has failed.",
    ),
    (
        "homogeneous",
        "Made of parts that are all alike, with the same hardware, software and speed. Real networks \
         rarely are.",
    ),
    ("bandwidth", "The amount of data that a link can carry per second."),
    glossary::AVAILABILITY,
];
