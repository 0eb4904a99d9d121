use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    glossary::CLOCK_DRIFT,
    ("clock offset", "The difference between two clocks. NTP estimates it as θ = ½[(T2 − T1) + (T3 − T4)]."),
    (
        "round-trip delay",
        "The time that a request and its reply spend on the network: δ = (T4 − T1) − (T3 − T2).",
    ),
    ("error bound", "The most that a measured time can differ from the true time."),
    (
        "clock filter",
        "NTP keeps a server's last eight replies and uses the best one, usually the one with the shortest \
         round trip.",
    ),
    ("falseticker", "A time server that gives the wrong time. A correct one is called a truechimer."),
    (
        "Cristian's algorithm",
        "A computer asks a time server for the time, then adds half the round trip to the time in the \
         reply.",
    ),
    (
        "selection algorithm",
        "How NTP finds the correct servers, or truechimers. Each reply gives an interval that should contain \
         the true time. If the intervals from a majority of the servers overlap, NTP trusts those servers.",
    ),
    (
        "slew",
        "To correct a clock gradually by running it faster or slower. NTP changes a clock's speed by at most \
         500 parts per million. If the clock is more than 128 ms off, NTP steps it straight to the right \
         time instead.",
    ),
    (
        "Berkeley algorithm",
        "A master averages the clocks that roughly agree and tells each computer how much to adjust its \
         clock.",
    ),
    glossary::LATENCY,
    (
        "quartz",
        "A computer's clock counts the vibrations of a quartz crystal. Their frequency varies slightly from \
         one crystal to another and with temperature, so the clock drifts.",
    ),
    (
        "time server",
        "A server that tells clients the time, which it gets from a reference clock or from another time \
         server.",
    ),
    (
        "NTP",
        "The Network Time Protocol, which synchronises clocks over the internet. A client asks several \
         time servers, allows for the delay and ignores servers that disagree with the majority.",
    ),
    (
        "wall clock",
        "The clock that tells a program the time of day. Synchronisation can step it, even backwards, so it \
         is unsafe for measuring durations.",
    ),
    (
        "monotonic clock",
        "A clock that is never stepped. It doesn't tell the time of day, but it is safe for measuring \
         timeouts and leases.",
    ),
    glossary::LEASE,
];
