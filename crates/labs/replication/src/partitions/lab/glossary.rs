//! The glossary of the CAP lab.

use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::SERVER,
    glossary::CLIENT,
    glossary::REPLICA,
    glossary::SPLIT,
    glossary::MAJORITY,
    (
        "CAP theorem",
        "During a network partition, a system can't be both consistent (that is, linearizable) and \
         available. It has to give up one of them.",
    ),
    (
        "PACELC",
        "If there is a partition (P), choose between availability (A) and consistency (C); else (E), between \
         latency (L) and consistency (C).",
    ),
    ("available", "Every request that reaches a running server gets a reply that isn't an error."),
    glossary::LINEARIZABLE,
    glossary::SIBLING,
    glossary::MESSAGE,
    glossary::AVAILABILITY,
    (
        "consistency",
        "In the CAP theorem, the guarantee that all replicas together behave like a single copy, so no \
         read returns stale data. The precise term is linearizability.",
    ),
    (
        "partition tolerance",
        "A system is partition tolerant if its guarantees hold even when the network loses all messages \
         between some of its nodes.",
    ),
    glossary::QUORUM,
    glossary::STALE,
    glossary::LATENCY,
    glossary::LAST_WRITE_WINS,
    glossary::ANTI_ENTROPY,
    ("CP", "A CP system stays consistent during a network partition, so it has to refuse some requests."),
    ("AP", "An AP system stays available during a network partition, so it can return stale data."),
    (
        "consistency level",
        "The guarantee that a client chooses for a single request, usually by saying how many replicas must \
         reply: one, a majority or all.",
    ),
    (
        "local read",
        "A read that a server answers from its own replica, without contacting the others. It's fast, but it \
         can return stale data.",
    ),
    (
        "write-back",
        "The second phase of a read in the ABD algorithm: the value is stored on a quorum before it's \
         returned, so no later read can return an older one.",
    ),
];
