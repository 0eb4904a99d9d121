use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::SPLIT,
    (
        "distributed hash table",
        "A distributed hash table (DHT) is a key-value store spread over many nodes. Any node can find out \
         which node is responsible for a key, without a central directory.",
    ),
    (
        "identifier",
        "The position of a node or key on the ring: the hash of the node's address or of the key.",
    ),
    glossary::SUCCESSOR,
    (
        "predecessor",
        "A node's predecessor is the node just before it on the ring: its neighbour in the anticlockwise \
         direction.",
    ),
    (
        "finger table",
        "A node's table of shortcuts across the ring. Its entries, called fingers, point to the nodes \
         responsible for the positions 1, 2, 4, 8… steps ahead, up to halfway round the ring.",
    ),
    (
        "successor list",
        "Each node keeps a list of the next few nodes clockwise. If its successor fails, the next node in \
         the list becomes its successor.",
    ),
    glossary::HASH,
    ("lookup", "Finding the node that is responsible for a key."),
    ("churn", "The constant joining, leaving and failing of nodes in a peer-to-peer system."),
    ("hop", "One step of a lookup, from one node to the next."),
    (
        "stabilize",
        "To check and repair the ring. Each node regularly asks its successor, “Who is your predecessor?” If \
         the answer is a node between the two, that node becomes its new successor. Each node also tells its \
         successor, “I might be your predecessor.”",
    ),
];
