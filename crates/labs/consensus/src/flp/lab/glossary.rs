//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CONFIGURATION,
    glossary::MESSAGE,
    glossary::MAJORITY,
    glossary::CONSENSUS,
    (
        "asynchronous system",
        "A system in which messages can take any amount of time, so a crashed process can't be told apart \
         from a slow one.",
    ),
    (
        "bivalent",
        "A configuration is bivalent if both 0 and 1 can still be decided, and univalent if only one can.",
    ),
    ("adversary", "The worst case, imagined as an opponent who chooses when each message arrives."),
    ("termination", "The guarantee that every process that doesn't crash eventually decides."),
    (
        "FLP",
        "The result of Fischer, Lynch and Paterson: in an asynchronous system, no deterministic protocol \
         can guarantee to reach consensus if even one process might crash.",
    ),
    (
        "deterministic",
        "Leaving nothing to chance: a process's next step depends only on its state and the message that \
         it receives.",
    ),
    (
        "randomized",
        "A randomized protocol makes some choices at random, for example by flipping a coin. It can reach \
         consensus with probability 1, even in an asynchronous system.",
    ),
    (
        "safety",
        "A safety property says that something bad never happens, such as two processes deciding \
         differently.",
    ),
    (
        "liveness",
        "A liveness property says that something good eventually happens, such as every running process \
         deciding.",
    ),
];
