use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "remote procedure call",
        "An RPC looks like a local call, but the procedure runs on another machine. The caller waits until \
         the call returns or fails.",
    ),
    (
        "stub",
        "Code that hides the network. The client stub packs the arguments into a message (marshalling); the \
         server stub unpacks them and calls the procedure.",
    ),
    ("binding", "Before its first call, a caller connects to a server that offers (exports) the procedure."),
    glossary::AT_LEAST_ONCE,
    (
        "at most once",
        "The server recognises repeated calls and doesn't execute them again. A call that fails was executed \
         once or not at all.",
    ),
    (
        "exactly once",
        "Every call takes effect once, as if nothing ever failed. Retries alone can't guarantee that; \
         together with idempotency keys, they come close.",
    ),
    glossary::IDEMPOTENT,
    (
        "idempotency key",
        "A unique identifier that a client sends with every attempt at the same request. The server stores \
         it and executes the request only once.",
    ),
    glossary::SERVER,
    glossary::TIMEOUT,
    glossary::RETRY,
    (
        "at-most-once",
        "With at-most-once semantics, a call is never executed twice, even if it's sent again. If no \
         reply comes, the caller doesn't know whether it was executed.",
    ),
    (
        "at-least-once",
        "With at-least-once semantics, a reply tells the caller that the call was executed, but not how \
         many times.",
    ),
    glossary::ATOMIC,
    (
        "deadline",
        "The time after which a caller no longer wants the result. Unlike the timeout before a retry, it \
         covers the whole call.",
    ),
    (
        "deadline propagation",
        "Sending the remaining time with a call, and with any further calls that it causes, so that servers \
         can drop work whose caller has given up.",
    ),
    ("orphan call", "A call that a server still executes although its caller has crashed or given up."),
    (
        "marshalling",
        "Packing a call's arguments or its result into the bytes of a message. Also called serialization.",
    ),
    (
        "call identifier",
        "A number that all copies of one call share, so that the server can recognise a retransmission.",
    ),
    (
        "maybe semantics",
        "A call is sent only once. If no reply comes, it might or might not have been executed.",
    ),
    (
        "two generals problem",
        "Two nodes must either both act or both do nothing, but any message between them can be lost. No \
         finite exchange of messages can make both nodes certain.",
    ),
    (
        "common knowledge",
        "Every node knows a fact, every node knows that every node knows it, and so on without end.",
    ),
];
