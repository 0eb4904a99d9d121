use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "load balancer",
        "A node that distributes requests among several servers and avoids those that have failed.",
    ),
    ("round robin", "Sending requests to the servers in turn, however busy they are."),
    ("queue", "Requests that are waiting while a server handles earlier ones."),
    (
        "load",
        "The work that arrives, relative to what the servers can handle. As the load nears 100%, queues get \
         much longer; above 100%, they grow without limit.",
    ),
    (
        "percentile",
        "The value below which a given percentage of measurements lie. If the 99th percentile of the latency \
         is 2 s, 1% of requests take longer. An average hides these slow requests.",
    ),
    (
        "health check",
        "A regular test of whether a server works. A server that doesn't answer in time gets no requests \
         until it answers again, unless too few servers would be left (panic threshold).",
    ),
    (
        "autoscaling",
        "Starting more servers when the load rises, and stopping them when it falls. New servers take time \
         to start.",
    ),
    glossary::SERVER,
    glossary::CLIENT,
    glossary::LATENCY,
    (
        "least connections",
        "Sending each request to the server with the fewest open requests, so a slow server gets less \
         work.",
    ),
    (
        "power of two choices",
        "Picking two servers at random and sending the request to the less busy one. That spreads the \
         load far more evenly than picking just one.",
    ),
    (
        "panic threshold",
        "If the share of healthy servers falls below this limit, the load balancer ignores the health \
         checks and uses all servers.",
    ),
    (
        "black hole",
        "A server that fails so quickly that it looks like the least busy one. It attracts far more than \
         its share of the requests, and they all fail.",
    ),
    (
        "outlier detection",
        "Judging servers by their replies to real requests, and ejecting one that keeps returning errors. \
         Also called a passive health check.",
    ),
    (
        "cascading failure",
        "A failure that spreads: when one server drops out, its load moves to the others and overloads \
         them in turn.",
    ),
];
