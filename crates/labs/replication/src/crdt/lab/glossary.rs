//! The terms that this lab uses.

use netsplit_kit::glossary::{self, Word};

/// Terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CONCURRENT,
    (
        "CRDT",
        "Conflict-free replicated data type. Its replicas always converge: either concurrent operations are \
         commutative (their order doesn't matter), or the replicas merge their states.",
    ),
    glossary::MERGE,
    (
        "tombstone",
        "A marker that takes the place of deleted data, so that replicas can tell a delete from an update \
         that they have missed. In a shared text, it also holds the deleted letter's position.",
    ),
    (
        "strong eventual consistency",
        "Replicas that have received the same updates have the same state, and every update eventually \
         reaches every replica.",
    ),
    (
        "causal delivery",
        "An operation is applied only after all operations that its author had already seen.",
    ),
    glossary::IDEMPOTENT,
    glossary::LAST_WRITE_WINS,
    glossary::REPLICA,
    glossary::VERSION_VECTOR,
    glossary::MESSAGE,
    (
        "operation-based",
        "An operation-based CRDT sends each update to the other replicas. Every update must be applied \
         exactly once, usually in causal order.",
    ),
    (
        "state-based",
        "A state-based CRDT sends its whole state, which the receiver merges with its own. Messages can \
         be lost, duplicated or reordered, as long as a later one gets through.",
    ),
    glossary::CONVERGE,
    (
        "commutative",
        "An operation is commutative if order doesn't matter: merging a with b gives the same result as \
         merging b with a.",
    ),
    (
        "associative",
        "An operation is associative if grouping doesn't matter: (a + b) + c is the same as a + (b + c).",
    ),
    (
        "PN-counter",
        "A CRDT that counts up and down. It keeps each replica's increments and decrements separately, \
         and its value is all increments minus all decrements.",
    ),
    (
        "OR-set",
        "An observed-remove set: a CRDT in which each add gets a unique tag, and a remove deletes only \
         the tags that it has seen. So an add wins against a concurrent remove.",
    ),
    glossary::ANTI_ENTROPY,
    (
        "G-counter",
        "A grow-only counter: a CRDT with one entry per replica. Each replica increments only its own entry, \
         the value is the sum, and a merge takes the maximum of each entry.",
    ),
    (
        "semilattice",
        "A partially ordered set in which any two elements have a least upper bound. The states of a \
         state-based CRDT form one, and merging computes that bound.",
    ),
    (
        "LWW register",
        "A last-writer-wins register: a CRDT that holds one value and keeps the assignment with the latest \
         timestamp.",
    ),
    ("invariant", "A condition that must hold in every state that a system can reach."),
    (
        "escrow",
        "Dividing a limited resource among the replicas in advance, so that each can use its own share \
         without coordinating with the others.",
    ),
];
