//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CLIENT,
    glossary::CONSENSUS,
    glossary::LEADER,
    glossary::LOG,
    glossary::MAJORITY,
    glossary::MESSAGE,
    glossary::NO_OP,
    glossary::SERVER,
    glossary::SPLIT,
    (
        "slot",
        "A numbered place in the log. Paxos chooses one command for each slot. Lamport calls a slot an \
         instance.",
    ),
    (
        "gap",
        "A slot whose command a server doesn't know, although it knows a later one. The server can't execute \
         later commands until the gap is filled.",
    ),
    (
        "window",
        "The number of slots that a leader can work on at the same time. Lamport calls this number α.",
    ),
    glossary::PREPARE_REQUEST,
    glossary::PROMISE,
    glossary::CHOSEN,
    glossary::ADOPT,
    (
        "state machine replication",
        "Keeping replicas identical by having them all start in the same state and execute the same \
         deterministic commands in the same order.",
    ),
];
