use netsplit_kit::glossary::Word;

pub static GLOSSARY: &[Word] = &[
    (
        "TrueTime",
        "Spanner's clock. The call TT.now() returns an interval, [earliest, latest], that contains the true \
         time. The uncertainty ε is half the width of this interval.",
    ),
    (
        "time master",
        "A server that has a GPS receiver or an atomic clock. Other machines poll it for the time.",
    ),
    (
        "uncertainty",
        "A bound on a clock's error, written ε. The bound grows until the machine next polls a time master.",
    ),
    (
        "commit timestamp",
        "The timestamp that fixes a transaction's place in the serial order. Every version that the \
         transaction writes carries it.",
    ),
    (
        "commit wait",
        "The coordinator keeps a commit hidden until the commit timestamp is definitely in the past. The \
         wait lasts about twice the uncertainty ε.",
    ),
    (
        "external consistency",
        "Transactions are serializable, and a transaction that starts after another has committed comes \
         later in the serial order. This guarantee is also called strict serializability.",
    ),
    (
        "read-only transaction",
        "A transaction that declares in advance that it won't write anything. It picks one timestamp and \
         reads every shard as of that timestamp, without taking locks.",
    ),
    ("snapshot read", "A read that returns the newest version at or before a given timestamp."),
    (
        "safe time",
        "A replica knows about every commit up to this timestamp. A read at a later timestamp has to wait.",
    ),
    (
        "wound-wait",
        "A rule that prevents deadlock. An older transaction aborts (wounds) a younger one that holds a lock \
         it needs. A younger transaction waits for an older one.",
    ),
];
