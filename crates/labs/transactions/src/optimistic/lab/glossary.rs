use netsplit_kit::glossary::Word;

pub static GLOSSARY: &[Word] = &[
    (
        "optimistic concurrency control",
        "A transaction reads without taking locks, and it buffers its writes. At commit time, the \
         transaction is checked for conflicts, and it aborts if there are any.",
    ),
    ("timestamp oracle", "A service that hands out strictly increasing timestamps."),
    (
        "start timestamp",
        "The timestamp of the snapshot that a transaction reads. The transaction stores its data and locks \
         under this timestamp.",
    ),
    (
        "prewrite",
        "The first phase of a commit in Percolator. The client stores the new data and a lock in each row, \
         unless the row is already locked or has a newer commit.",
    ),
    (
        "primary lock",
        "The one lock that decides whether a transaction commits. Each secondary lock points to this lock.",
    ),
    (
        "write record",
        "An entry in a row's write column that makes new data visible. The record is stored under the commit \
         timestamp and points to the data.",
    ),
    (
        "commit point",
        "The moment at which a write record replaces the primary lock. From then on, the transaction can't \
         be rolled back.",
    ),
    (
        "roll forward",
        "To finish a committed transaction by replacing each of its leftover locks with a write record.",
    ),
    (
        "read validation",
        "A check at commit time that makes sure that no other transaction has changed or locked a row that \
         this transaction read. The check turns snapshot isolation into serializability.",
    ),
    (
        "snapshot isolation",
        "Each transaction reads one snapshot. If two concurrent transactions write the same row, at most one \
         of them commits.",
    ),
    (
        "write skew",
        "Two transactions read the same rows but write different ones. Together, their changes can break a \
         constraint.",
    ),
    ("contention", "Several clients competing for the same resource, for example to update one row."),
];
