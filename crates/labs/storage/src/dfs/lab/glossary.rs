use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    ("chunk", "A fixed-size piece of a file, stored and replicated as a unit. HDFS calls it a block."),
    (
        "rack awareness",
        "Placing replicas on more than one rack. Servers on the same rack share power and a network switch, \
         so they can fail together.",
    ),
    (
        "record append",
        "An append whose offset the system chooses. It is atomic and happens at least once, so a retry can \
         leave duplicates.",
    ),
    (
        "re-replication",
        "Making new replicas of a chunk that has too few, for example after a server has failed.",
    ),
    (
        "close-to-open consistency",
        "NFS guarantees that a client that opens a file sees all writes by clients that have already closed \
         it. While the file is open, cached data can be stale.",
    ),
    ("chunkserver", "A server that stores replicas of chunks on its disks. HDFS calls it a DataNode."),
    (
        "secondary",
        "Any replica of a chunk other than the primary. It writes each record at the offset that the \
         primary has chosen.",
    ),
    (
        "padding",
        "A part of a chunk that holds no valid record, for example where a replica has missed an append. \
         Readers skip it.",
    ),
    (
        "version number",
        "A counter that the master raises when a chunk's servers change (in GFS, with every new lease). A \
         replica that was unreachable at the time keeps the old number, which shows that it is stale.",
    ),
    glossary::REPLICA,
    glossary::PRIMARY,
    glossary::LEASE,
    glossary::STALE,
    glossary::ACKNOWLEDGED,
    glossary::HEARTBEAT,
    glossary::MASTER,
    (
        "metadata",
        "Data about files rather than their contents: their names, which chunks they consist of and where \
         the replicas are.",
    ),
    glossary::AT_LEAST_ONCE,
    (
        "NFS",
        "The Network File System, in which clients use files on a server as if they were local. It has no \
         atomic append, so concurrent appends can overwrite each other.",
    ),
    glossary::OFFSET,
];
