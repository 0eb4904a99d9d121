//! The glossary of this lab.

use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::LOST_UPDATE,
    glossary::SPLIT,
    glossary::SPLIT_BRAIN,
    glossary::LEADER,
    glossary::LEASE,
    ("holder", "The worker that has the lease. It is the leader, and only the leader should make deposits."),
    (
        "fencing token",
        "A number that increases with each new lease and is sent with every request. The storage rejects a \
         request if it has already seen a higher token.",
    ),
    ("fencing", "Preventing a former leader from doing harm, with fencing tokens or by cutting its power."),
    (
        "STONITH",
        "“Shoot the other node in the head”: before a new leader starts, it powers off the old one. Here, \
         the storage also ignores the old leader's requests, because one might still be on its way.",
    ),
    ("power switch", "A device that cuts a worker's power at a new leader's request."),
    glossary::MAJORITY,
    glossary::REPLICA,
    glossary::WORKER,
    ("storage", "The bank's server. It keeps the balance, which workers read and write."),
    (
        "lock service",
        "A service that grants the lease to one worker at a time. It has several replicas, so it survives a \
         crash.",
    ),
    glossary::ACKNOWLEDGED,
    (
        "clock uncertainty",
        "How far two clocks can move apart during one lease. To be safe, a leader stops relying on \
         its lease this much earlier. A constant offset between clocks does no harm.",
    ),
    (
        "ε",
        "How far two clocks can move apart during one lease. To be safe, a leader stops relying on \
         its lease this much earlier. A constant offset between clocks does no harm.",
    ),
    (
        "process pause",
        "An interruption that the process itself doesn't notice, for example during garbage collection.",
    ),
    (
        "conditional write",
        "A write that succeeds only if the data hasn't changed since it was read. It is also called \
         compare-and-set. It prevents lost updates, but it doesn't keep a former leader out.",
    ),
];
