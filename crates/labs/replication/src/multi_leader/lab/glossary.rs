//! The glossary of the multi-leader lab.

use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::TIMESTAMP,
    glossary::CONCURRENT,
    glossary::LEADER,
    glossary::SERVER,
    glossary::CLIENT,
    (
        "data centre",
        "A building that houses many servers. Here, each data centre has its own leader, which serves the \
         clients nearby.",
    ),
    (
        "multi-leader replication",
        "Several replicas, the leaders, accept writes and pass them on to each other. Also called \
         multi-master or active-active replication.",
    ),
    (
        "conflict",
        "Two concurrent writes to the same key: each was accepted by a leader that hadn't yet seen \
        the other.",
    ),
    glossary::LAST_WRITE_WINS,
    ("convergence", "The guarantee that replicas that have received the same writes hold the same data."),
    glossary::SIBLING,
    glossary::ANTI_ENTROPY,
    glossary::VERSION_VECTOR,
    glossary::SPLIT,
    glossary::MESSAGE,
    glossary::CONVERGE,
    glossary::ASYNCHRONOUS,
    glossary::CLOCK_SKEW,
    glossary::ACKNOWLEDGED,
    glossary::LATENCY,
    (
        "conflict resolution",
        "The rule that decides what replicas keep after concurrent writes. It must give the same result on \
         every replica, whichever write arrives first.",
    ),
    (
        "conflict avoidance",
        "Sending all writes for a given item to the same leader, so that they can't conflict as long as that \
         leader is reachable.",
    ),
    (
        "recovery point objective",
        "RPO: how much recent data, measured in time, you can afford to lose in a disaster. Asynchronous \
         replication can't achieve an RPO of zero.",
    ),
];
