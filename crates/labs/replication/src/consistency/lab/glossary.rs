//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::ATOMIC_BROADCAST,
    glossary::SERVER,
    glossary::CLIENT,
    glossary::REPLICA,
    (
        "consistency model",
        "A contract between a store and its clients that says which values a read can return.",
    ),
    glossary::LINEARIZABLE,
    (
        "sequentially consistent",
        "All clients see the operations in one common order. It preserves the order of each client's own \
         requests, but doesn't have to match real time.",
    ),
    (
        "causally consistent",
        "Clients always see a cause before its effect, but can see concurrent writes in different orders.",
    ),
    glossary::EVENTUALLY_CONSISTENT,
    ("sequencer", "The server that gives each operation a number. All servers apply them in that order."),
    (
        "session guarantee",
        "A guarantee about what a single client sees, such as read your writes or monotonic reads.",
    ),
    ("read your writes", "A session guarantee: a client's reads reflect its own earlier writes."),
    ("monotonic reads", "A session guarantee: once a client has read a value, it never reads an older one."),
    ("sticky session", "A session in which all of a client's requests go to the same server."),
    (
        "causal token",
        "A record of the updates that a client might have seen, such as a version vector. The client sends \
         it with each request, and the server waits until it has applied those updates.",
    ),
    glossary::AVAILABILITY,
    glossary::CONCURRENT,
    glossary::SERIALISABLE,
    glossary::STALE,
    glossary::ANTI_ENTROPY,
    glossary::SPLIT,
    glossary::MESSAGE,
];
