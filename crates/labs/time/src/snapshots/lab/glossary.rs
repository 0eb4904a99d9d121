use netsplit_kit::glossary::Word;

pub static GLOSSARY: &[Word] = &[
    ("global state", "The state of every process, together with the messages in every channel."),
    (
        "global snapshot",
        "A global state that the processes record while they keep running. The system could have been in \
         this state, but it might never actually have been.",
    ),
    (
        "Chandy-Lamport algorithm",
        "An algorithm that takes a global snapshot by sending one marker along every FIFO channel.",
    ),
    (
        "FIFO channel",
        "A one-way connection between two processes that delivers messages in the order in which they were \
         sent: first in, first out.",
    ),
    (
        "marker",
        "A message that separates what a process sent before recording its state from what it sent afterwards.",
    ),
    (
        "initiator",
        "A process that starts a snapshot without having received a marker. A snapshot can have several \
         initiators.",
    ),
    (
        "consistent cut",
        "A cut consists of one point on each process's timeline. The cut is consistent if every message that \
         is received before the cut was also sent before the cut.",
    ),
    (
        "orphan message",
        "A message that crosses a cut backwards: it is received before the cut, but sent after the cut. Such \
         a message makes the cut inconsistent.",
    ),
    (
        "in transit",
        "A message is in transit if it was sent before a cut but not received before the cut. The messages \
         in transit on a channel form that channel's state.",
    ),
    (
        "stable property",
        "A property that stays true once it becomes true, such as deadlock or termination. If the property \
         holds in the recorded state, it still holds when the snapshot is complete.",
    ),
];
