//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::SERVER,
    glossary::CLIENT,
    (
        "chain replication",
        "Replication along a chain of servers. Updates enter at the head and are passed on to the tail, \
         which replies.",
    ),
    ("head", "The first server of the chain. It receives all updates and puts them in order."),
    (
        "tail",
        "The last server of the chain. It acknowledges updates and answers reads, because any update that \
         has reached it has already passed through all the other servers.",
    ),
    glossary::MASTER,
    (
        "fail-stop",
        "A failure model in which a server fails only by stopping, and the other servers can reliably detect \
         that it has stopped. In a real network, they can't be sure.",
    ),
    glossary::LEASE,
    glossary::SPLIT,
    glossary::SPLIT_BRAIN,
    glossary::MESSAGE,
    (
        "strongly consistent",
        "Behaving like a single copy of the data: a read never misses a write that was acknowledged \
         before the read began. It usually means linearizable.",
    ),
    glossary::SUCCESSOR,
    glossary::LATENCY,
    ("throughput", "The number of requests that a system completes per second."),
    ("bottleneck", "The busiest part of a system, which limits the throughput of the whole."),
];
