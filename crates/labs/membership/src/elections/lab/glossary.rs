//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::LEADER,
    (
        "Bully algorithm",
        "An election algorithm in which a process asks all higher-numbered processes whether they are \
         running. If none of them answers in time, the process declares itself the leader (or coordinator).",
    ),
    (
        "ring election",
        "An election in which process numbers travel in one direction round a logical ring. In the \
         Chang-Roberts algorithm, lower numbers are discarded, so only the highest number returns to its \
         sender.",
    ),
    (
        "synchronous system",
        "A system with known limits on how long messages and processing take. Only in such a system does a \
         timeout prove that a process has crashed.",
    ),
    glossary::SUCCESSOR,
    glossary::TIMEOUT,
    glossary::HEARTBEAT,
    glossary::SPLIT,
    glossary::SPLIT_BRAIN,
    glossary::MAJORITY,
];
