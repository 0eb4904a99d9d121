//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    ("critical section", "The part of a program that uses a shared resource, such as a printer or a file."),
    ("mutual exclusion", "The guarantee that at most one process is in the critical section at a time."),
    ("starvation", "A process starves if its request is never granted."),
    glossary::DEADLOCK,
    glossary::COORDINATOR,
    ("single point of failure", "A node whose crash stops the whole system."),
    (
        "token ring",
        "The processes pass a single message, the token, round a logical ring. Only the process that holds the \
         token can enter the critical section.",
    ),
    glossary::TIMESTAMP,
    (
        "request queue",
        "In Lamport's algorithm, the list of pending requests that each process keeps. The list is sorted by \
         timestamp, and ties are broken by process number.",
    ),
    (
        "deferred reply",
        "In Ricart-Agrawala, a reply that a process holds back until it has left the critical section.",
    ),
    (
        "voting set",
        "In Maekawa's algorithm, the processes whose votes a given process needs. Each set has about √N \
         members, and any two sets overlap.",
    ),
    (
        "synchronisation delay",
        "The time between one process leaving the critical section and the next process entering it. This \
         takes one message delay with Lamport's algorithm or Ricart-Agrawala, and two with a coordinator or \
         Maekawa's algorithm.",
    ),
];
