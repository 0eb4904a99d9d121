//! The Raft lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CONFIGURATION,
    glossary::SPLIT,
    ("term", "A numbered period of time. It begins with an election and has at most one leader."),
    glossary::LEADER,
    glossary::FOLLOWER,
    ("candidate", "A server that has started an election and is asking the others for votes."),
    (
        "election timeout",
        "How long a server waits to hear from a leader before it starts an election. The timeout is random, \
         so that split votes are rare.",
    ),
    glossary::HEARTBEAT,
    (
        "split vote",
        "An election in which no candidate gets a majority. After a timeout, a new election starts.",
    ),
    glossary::MAJORITY,
    glossary::LOG,
    ("entry", "A command in the log."),
    ("index", "The position of an entry in the log."),
    glossary::COMMIT,
    glossary::COMMITTED,
    (
        "up to date",
        "Of two logs, the one whose last entry has the higher term is more up to date. If those terms are \
         equal, the longer log is more up to date.",
    ),
    (
        "state machine",
        "Here, the key-value store on every server. All servers execute the same commands in the same \
         order.",
    ),
    glossary::NO_OP,
    ("currentTerm", "The latest term that the server knows of."),
    (
        "votedFor",
        "The candidate that this server has voted for in the current term. The vote is kept on disk, so it \
         survives a crash.",
    ),
    ("commitIndex", "Index of the last entry that the server knows to be committed."),
    ("lastApplied", "Index of the last entry applied to the state machine."),
    ("nextIndex", "For each follower, the index of the next entry that the leader will send it."),
    ("matchIndex", "For each follower, the index up to which its log is known to match the leader's."),
    ("RequestVote", "The RPC that a candidate sends to ask for votes."),
    ("AppendEntries", "The leader's RPC for replicating entries. Without entries, it's a heartbeat."),
    (
        "pre-vote",
        "A trial vote: before a server raises its term, it asks whether the others would vote for it.",
    ),
    ("CheckQuorum", "The rule that a leader steps down when it no longer hears from a majority."),
    (
        "partial partition",
        "A network fault in which two servers can't reach each other, although a third one reaches both.",
    ),
    ("TimeoutNow", "The message that a leader sends to make its successor start an election."),
    (
        "leadership transfer",
        "A planned change of leader. The old leader first brings its successor's log up to date, then hands \
         over.",
    ),
    (
        "readIndex",
        "The leader's commitIndex when a read arrives. The reply must reflect every entry up to that index.",
    ),
    glossary::LEASE,
    glossary::CLOCK_DRIFT,
    glossary::SNAPSHOT,
    ("lastIncludedIndex", "Index of the last entry that the snapshot replaces."),
    ("lastIncludedTerm", "Term of the snapshot's last entry."),
    (
        "InstallSnapshot",
        "The RPC for sending a snapshot to a follower that needs entries the leader has discarded.",
    ),
    ("member", "A server that counts towards a majority."),
    (
        "joint consensus",
        "A membership change during which every decision needs a majority of the old members and a majority \
         of the new ones.",
    ),
    glossary::SPLIT_BRAIN,
    (
        "cluster",
        "All servers that replicate the same log. A cluster is available as long as a majority of its \
         servers can communicate.",
    ),
    glossary::SERVER,
    glossary::CLIENT,
    (
        "election restriction",
        "The rule that a server votes only for a candidate whose log is at least as up to date as its \
         own.",
    ),
    (
        "consistency check",
        "A follower accepts new entries only if its log has the entry just before them, with the same \
         term.",
    ),
    (
        "truncated",
        "Cut off at the end. A follower whose log conflicts with the leader's deletes the first \
         conflicting entry and all entries after it.",
    ),
];
