use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "trace",
        "A trace records the path of one request through a system, as a tree of spans. The span at the top \
         of the tree is called the root span.",
    ),
    (
        "span",
        "A span records the work that one service does to handle one call, with its start and end times. Its \
         parent span belongs to the service that made the call.",
    ),
    (
        "trace context",
        "The information that is sent with every call: the trace ID, the span ID and the sampled flag, which \
         says whether to record the trace. In HTTP, it travels in the traceparent header.",
    ),
    (
        "head sampling",
        "Deciding at random, when a request begins, whether to record its trace. It's cheap, but it can miss \
         the slow and failed requests that you are looking for.",
    ),
    (
        "tail sampling",
        "Deciding after a request has ended whether to keep its trace. That way, the traces of all slow and \
         failed requests can be kept.",
    ),
    (
        "collector",
        "The node that receives the spans of all services and assembles them into traces. Tail sampling \
         happens here.",
    ),
    glossary::CLOCK_DRIFT,
    glossary::LATENCY,
    glossary::CLOCK_SKEW,
    (
        "context propagation",
        "Passing the trace context on with every call, so that the spans of all services can be joined \
         into one trace.",
    ),
    (
        "waterfall",
        "A chart of a trace, with one bar for each span. Here, amber spans are still running, blue ones have \
         reached the collector, and red ones have reached it with an error. Pink spans have ended, but the \
         collector doesn't have them.",
    ),
    (
        "self time",
        "The time that a service spends on its own work: the span's duration minus the time spent waiting \
         for child spans. A long self time shows that the service itself is slow.",
    ),
    (
        "critical path",
        "The chain of work that determines how long a request takes. Speeding up anything else doesn't make \
         the request faster.",
    ),
];
