use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::ATOMIC_BROADCAST,
    glossary::CONCURRENT,
    glossary::CONSENSUS,
    glossary::SEQUENCE_NUMBER,
    ("sequencer", "The server that gives each operation a number. All servers apply them in that order."),
    (
        "deliver",
        "To hand a message to the application. A member can receive a message from the network long before \
         delivering that message.",
    ),
    (
        "hold-back queue",
        "The place where a member keeps the messages that it has received but can't deliver yet.",
    ),
    ("correct member", "A member that doesn't crash during the run."),
    (
        "best-effort broadcast",
        "The sender sends its message to every member. If the sender crashes part-way through, only some \
         members deliver the message.",
    ),
    (
        "reliable broadcast",
        "All correct members deliver a correct sender's message. If the sender crashes, either all of them \
         deliver the message or none does.",
    ),
    (
        "eager relaying",
        "Each member forwards every new message to all the others, without waiting to see whether the \
         original sender has crashed.",
    ),
    (
        "FIFO broadcast",
        "Each sender's messages are delivered in the order in which that sender broadcast them.",
    ),
    (
        "causal broadcast",
        "If one broadcast happened before another, every member delivers the two messages in that order. \
         Concurrent messages can be delivered in different orders.",
    ),
    (
        "total order broadcast",
        "All members deliver the messages in the same order. That order need not be causal, or even FIFO.",
    ),
    (
        "vector timestamp",
        "In causal broadcast, a list with one counter per member. Each counter says how many messages from \
         that member the sender had delivered. The sender's own counter includes the new message.",
    ),
    (
        "agreed priority",
        "The highest of the priorities that the members propose for a message. Messages with lower \
         priorities are delivered first. A priority such as 2.3 consists of a counter (2) and the proposer's \
         number (3), which breaks ties.",
    ),
];
