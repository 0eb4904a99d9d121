use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::LOST_UPDATE,
    glossary::CLIENT,
    ("database", "Stores the rows, executes the clients' statements and decides which transactions commit."),
    (
        "row",
        "A record in the database: here, an account with its balance, or a doctor who is on or off call.",
    ),
    glossary::TRANSACTION,
    glossary::COMMIT,
    glossary::COMMITTED,
    (
        "ACID",
        "Atomicity, consistency, isolation and durability: the properties that a database guarantees for \
         transactions.",
    ),
    glossary::ATOMIC,
    (
        "consistent",
        "The data satisfies every constraint. Consistency in the CAP theorem is a different property.",
    ),
    glossary::ISOLATED,
    ("durable", "Once a transaction has committed, its changes survive any crash."),
    ("isolation level", "Defines which anomalies between concurrent transactions a database rules out."),
    ("read uncommitted", "Transactions can read changes that haven't been committed yet (dirty reads)."),
    (
        "read committed",
        "Transactions read only committed data, but a second read of the same row can return a new value. \
         Here, a read locks its row only briefly.",
    ),
    (
        "repeatable read",
        "A row that a transaction has read can't change until that transaction ends. New rows can still \
         appear: phantoms. Some databases use this name for snapshot isolation.",
    ),
    glossary::SNAPSHOT,
    glossary::SERIALISABLE,
    glossary::LOCK,
    glossary::DEADLOCK,
    glossary::LOG,
    (
        "phantom",
        "A row that appears when a transaction repeats a search, because another transaction has inserted \
         it.",
    ),
    (
        "read skew",
        "A transaction reads one row before another transaction changes it, and a second row after that \
         transaction's change. The two values can be inconsistent.",
    ),
    (
        "write skew",
        "Two transactions read the same rows but write different ones. Together, their changes can break a \
         constraint.",
    ),
    ("dirty read", "Reading a change that isn't committed yet and might be rolled back."),
    (
        "dirty write",
        "Overwriting another transaction's uncommitted change. If either is rolled back, it's unclear which \
         value is right.",
    ),
    (
        "cursor",
        "A pointer that moves through rows one at a time. With cursor stability, its current row stays \
         locked.",
    ),
    ("constraint", "A rule that the data must satisfy, such as no negative balances."),
    (
        "write-ahead log",
        "A log that reaches the disk before the changed rows do, so that recovery can undo or redo every \
         change.",
    ),
    ("atomicity", "A transaction takes effect completely or not at all."),
    ("durability", "The changes of a committed transaction survive any crash."),
    (
        "non-repeatable read",
        "A transaction reads a row twice and gets different values, because another one has changed it.",
    ),
    (
        "two-phase locking",
        "A transaction locks what it reads and writes. Once it has released a lock, it can't acquire any \
         more. In the strict form, it keeps its locks until it ends.",
    ),
    (
        "SELECT … FOR UPDATE",
        "A read that locks its rows as a write would, so that no other transaction can change them before \
         this one ends. Here, the command is “lock”.",
    ),
    (
        "read-only anomaly",
        "A read-only transaction sees a state that no serial order can explain, even though the other \
         transactions would be serializable without it. Snapshot isolation allows this.",
    ),
];
