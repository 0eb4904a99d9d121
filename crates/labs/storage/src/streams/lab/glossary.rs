use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    ("event time", "The time at which an event happened. This time is part of the event and never changes."),
    (
        "processing time",
        "The time at which the system sees an event. This time depends on delays and failures.",
    ),
    (
        "fixed window",
        "One of a series of equal-length, non-overlapping time intervals, also called a tumbling window. A \
         window includes its start time, but not its end time.",
    ),
    (
        "watermark",
        "In stream processing, an estimate that all events before a certain event time have arrived. When \
         the watermark reaches the end of a window, the window fires (emits its result).",
    ),
    (
        "late event",
        "An event that arrives after the watermark has passed the end of the event's window. A job can drop \
         the event or emit a corrected result.",
    ),
    (
        "checkpoint barrier",
        "A marker that travels in the stream with the events. A checkpoint covers all the events before its \
         barriers and none of the events after them.",
    ),
    (
        "barrier alignment",
        "Once a barrier arrives on one input, an operator holds back that input's events until the barrier \
         has arrived on all the other inputs too.",
    ),
    (
        "replayable source",
        "A source that can go back to an earlier offset and deliver the same events again.",
    ),
    (
        "transactional sink",
        "A sink that makes results visible only when the checkpoint that covers them is complete.",
    ),
    (
        "exactly-once processing",
        "Each event affects the published results exactly once, although the event might be processed again \
         after a crash.",
    ),
    glossary::OFFSET,
];
