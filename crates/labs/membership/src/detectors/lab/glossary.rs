//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    (
        "failure detector",
        "A failure detector tells a member which other members have probably crashed. It can be wrong, \
         because a slow member looks just like a crashed one.",
    ),
    ("strong completeness", "Eventually, every running member permanently suspects every crashed one."),
    ("strong accuracy", "No member is ever suspected before it has crashed."),
    ("eventual accuracy", "There is a time after which no running member is ever suspected."),
    (
        "φ",
        "The level of suspicion in φ accrual detection. φ = −log₁₀ P, where P is the probability \
         that a running member stays silent for this long. φ = 1 means 10%, φ = 2 means 1%, and so on.",
    ),
    (
        "φ accrual",
        "A failure detector that reports a level of suspicion, φ, instead of just “alive” or “crashed”. Each \
         application compares φ with its own threshold.",
    ),
    (
        "φ threshold",
        "The value of φ at which an application treats a member as crashed. With a low threshold, it reacts \
         sooner but is wrong more often.",
    ),
    (
        "eventually perfect",
        "A failure detector is eventually perfect (◇P) if it eventually suspects every crashed member and \
         eventually stops suspecting running ones.",
    ),
    (
        "SWIM",
        "SWIM is a membership protocol. In each period, every member pings one other member. If no ack \
         arrives, it asks others to ping that member (ping-req). News about members is piggybacked on these \
         messages.",
    ),
    (
        "incarnation",
        "A counter that a member increases to refute a suspicion. Only the member itself can increase it, \
         and news with a higher incarnation number overrides older news.",
    ),
    (
        "Lifeguard",
        "Lifeguard is an extension of SWIM. A member that isn't getting acks in time might be slow itself, \
         so it waits longer before it suspects others.",
    ),
    glossary::SPLIT,
    glossary::LATENCY,
    glossary::HEARTBEAT,
    glossary::TIMEOUT,
    (
        "suspect",
        "To assume that a member has crashed because it has been silent for too long. In fact, the member \
         might just be slow or unreachable.",
    ),
    (
        "suspicion",
        "A failure detector's belief that a member has crashed. It's a false suspicion if the member is \
         still running.",
    ),
    ("complete", "A failure detector is complete if it eventually suspects every member that has crashed."),
    ("accurate", "A failure detector is accurate if it doesn't suspect members that are still running."),
    ("ping", "A message that asks a member whether it's still running. The reply is called an ack."),
    (
        "ping-req",
        "In SWIM, a message that asks another member to ping the target and pass the ack back. That way, a \
         single bad link doesn't cause a false suspicion.",
    ),
    (
        "refute",
        "To prove a suspicion wrong. In SWIM, the suspected member announces that it's alive, with a \
         higher incarnation number.",
    ),
];
