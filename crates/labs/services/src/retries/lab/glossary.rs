use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::RETRY,
    glossary::TIMEOUT,
    ("backoff", "Waiting before a retry. Exponential backoff doubles the wait after each failure."),
    (
        "jitter",
        "Randomness added to the backoff, so that callers whose calls failed at the same moment don't all \
         retry at the same moment.",
    ),
    (
        "retry budget",
        "A limit on retries, often a token bucket: each success adds a fraction of a token, and each retry \
         takes a whole one. When the bucket is empty, failed calls aren't retried.",
    ),
    (
        "circuit breaker",
        "A safeguard for calls to a service. After several failures in a row, it opens and blocks all calls. \
         After a pause, it goes half-open and lets a single trial call (a probe) through. If the probe \
         succeeds, the breaker closes.",
    ),
    (
        "metastable failure",
        "A failure that persists after its trigger has gone, because a feedback loop sustains it: here, \
         overload causes retries, and retries cause overload.",
    ),
    (
        "retry storm",
        "A flood of retries that hits a service when it's already struggling, and makes the overload worse.",
    ),
    (
        "goodput",
        "The rate of useful work: requests per second that are answered while the caller is still waiting. \
         Throughput also counts the replies that come too late.",
    ),
    ("capacity", "The highest rate of requests that a service can handle."),
    (
        "load shedding",
        "Dropping or rejecting some requests during an overload, so that the others are answered in time.",
    ),
    glossary::IDEMPOTENT,
    ("contention", "Several clients competing for the same resource, for example to update one row."),
    (
        "overloaded",
        "A server is overloaded when requests arrive faster than it can handle them. Its queue grows, and \
         its replies come later and later.",
    ),
];
