use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "consistent hashing",
        "Nodes and keys are hashed to positions on a ring, and a key belongs to the next node clockwise. \
         When a node joins or leaves, only its own share of the keys moves.",
    ),
    ("hash ring", "The range of hash values, bent into a circle so that the largest value is followed by 0."),
    (
        "cluster map",
        "The list of nodes and their weights. With it, any client can calculate where a key is stored.",
    ),
    (
        "failure domain",
        "A group of machines that a single fault can take down together, such as a rack with one power \
         supply. Replicas belong in different failure domains.",
    ),
    glossary::REPLICA,
    (
        "virtual node",
        "One of several points that a node has on the hash ring. The more points each node has, the more \
         evenly the keys are spread.",
    ),
    (
        "rendezvous hashing",
        "Each node gets a score for a key: a hash of node and key. The node with the highest score has the \
         key. Also called highest random weight (HRW).",
    ),
    (
        "CRUSH",
        "The placement algorithm of the storage system Ceph. It chooses a rack for the key, then a node in \
         that rack. That way, replicas can be placed in separate failure domains.",
    ),
    (
        "rebalancing",
        "Moving keys to other nodes after nodes have joined or left, or their weights have changed.",
    ),
    glossary::HASH,
    glossary::CLIENT,
    (
        "modulo",
        "The remainder after division. If a key's node is its hash modulo the number of nodes, most keys \
         move when that number changes.",
    ),
];
