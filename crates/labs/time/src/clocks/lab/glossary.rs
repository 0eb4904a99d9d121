use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::TIMESTAMP,
    glossary::CONCURRENT,
    glossary::LAST_WRITE_WINS,
    (
        "logical clock",
        "A clock that counts events instead of telling the time of day. A cause always has a smaller \
         timestamp than its effect.",
    ),
    (
        "partial order",
        "An order that leaves some pairs unordered. The happened-before relation is one: it doesn't order \
         concurrent events.",
    ),
    (
        "happened before",
        "Event a happened before event b (a → b) in three cases: a comes before b in the same process; a \
         sends a message and b receives it; or a chain of such steps leads from a to b. This relation is \
         also called causal order.",
    ),
    ("Clock Condition", "If event a happened before event b, then C(a) < C(b). The converse doesn't hold."),
    (
        "Lamport clock",
        "A counter C in each process. It ticks at every event. If a message arrives with a higher timestamp, \
         C jumps past it.",
    ),
    (
        "vector clock",
        "Each process keeps a vector V with one entry per process. Entry i says how many of process i's \
         events it knows about.",
    ),
    (
        "total order",
        "An order in which any two events can be compared. Lamport's total order (⇒) sorts events by \
         timestamp and breaks ties by process.",
    ),
    (
        "Strong Clock Condition",
        "Event a happened before event b if and only if V(a) < V(b). So vector clocks also reveal concurrent \
         events: neither vector is smaller than the other. Lamport clocks can't do that.",
    ),
    glossary::VERSION_VECTOR,
    glossary::SIBLING,
    glossary::MERGE,
    ("event", "A step of a process, for example sending a message."),
    ("internal event", "An event that neither sends nor receives a message."),
    glossary::MESSAGE,
    glossary::LATENCY,
    glossary::SPLIT,
    (
        "space-time diagram",
        "A picture of a run with one line for each process. Events are points on these lines, and \
         messages lead from one line to another.",
    ),
    (
        "hybrid logical clock",
        "A clock whose timestamp is a pair (l, c). The first part is the highest physical time that the \
         process has seen, on its own clock or in a message. The second is a counter that orders events with \
         the same l. Causes come before effects. Unless a physical clock is set back, l never gets ahead of \
         the fastest one.",
    ),
    ("physical clock", "A clock that tells the time of day. No two of them agree exactly."),
];
