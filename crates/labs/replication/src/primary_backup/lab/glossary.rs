//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::SERVER,
    glossary::CLIENT,
    glossary::REPLICA,
    glossary::PRIMARY,
    glossary::BACKUP,
    glossary::VIEW,
    glossary::LOG,
    (
        "primary-backup replication",
        "One replica, the primary, orders all writes and sends them to the others, its backups.",
    ),
    ("failover", "Replacing a failed primary: one of the backups is promoted and takes over."),
    (
        "asynchronous replication",
        "The primary acknowledges a write before any backup has it. That's fast, but a failover can lose \
         acknowledged writes.",
    ),
    ("semi-synchronous replication", "The primary acknowledges a write once at least one backup has it."),
    (
        "synchronous replication",
        "The primary acknowledges a write once every backup has it. No failover can lose it, but a single \
         crashed backup blocks all writes.",
    ),
    ("replication lag", "How far a backup is behind the primary."),
    (
        "replication timeout",
        "How long a semi-synchronous primary waits for a backup. After that, it falls back to asynchronous \
         replication until a backup has caught up.",
    ),
    ("dirty read", "Reading a change that isn't committed yet and might be rolled back."),
    glossary::STALE,
    glossary::SPLIT_BRAIN,
    glossary::SPLIT,
    glossary::MESSAGE,
    glossary::ASYNCHRONOUS,
    (
        "semi-synchronous",
        "Replication is semi-synchronous if a write is acknowledged as soon as one backup has it.",
    ),
    ("synchronous", "Replication is synchronous if a write is acknowledged only once all backups have it."),
];
