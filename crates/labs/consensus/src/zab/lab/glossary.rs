//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::QUORUM,
    glossary::ATOMIC_BROADCAST,
    glossary::STALE,
    glossary::CLIENT,
    glossary::COMMIT,
    glossary::CONSENSUS,
    glossary::LEADER,
    glossary::MAJORITY,
    glossary::MESSAGE,
    glossary::NO_OP,
    glossary::SERVER,
    glossary::SPLIT,
    glossary::TRANSACTION,
    ("epoch", "A leader's period in office. Each epoch has a higher number than the last."),
    (
        "zxid",
        "A transaction's id, made up of its epoch and its number within that epoch. Zxids define the order \
         of all transactions.",
    ),
    ("history", "All transactions that a server has accepted, in order."),
    ("sync", "A request that makes a server catch up with its leader before it answers a read."),
    glossary::FOLLOWER,
];
