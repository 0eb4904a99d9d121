use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "message queue",
        "Stores messages until consumers have processed them. Producers don't have to wait, even if the \
         consumers are slow or down.",
    ),
    (
        "at-least-once delivery",
        "A message is redelivered until it's acknowledged, so it's never lost but can arrive more than once.",
    ),
    (
        "at-most-once delivery",
        "A message counts as acknowledged before it's handled and is never redelivered. It can be lost, \
         but the work isn't repeated.",
    ),
    (
        "visibility timeout",
        "How long a delivered message is hidden from other consumers. Unless it's acknowledged by then, it's \
         delivered again.",
    ),
    (
        "dead-letter queue",
        "Where a message goes after too many failed deliveries, so that it can be examined instead of being \
         tried for ever.",
    ),
    (
        "sliding window",
        "The messages that a sender can have in flight: sent but not yet acknowledged. Acknowledgements move \
         the window forward.",
    ),
    glossary::ACKNOWLEDGED,
    glossary::IDEMPOTENT,
    glossary::MESSAGE,
    glossary::PRODUCER,
    glossary::CONSUMER,
    glossary::SEQUENCE_NUMBER,
    (
        "acknowledgement",
        "A reply which confirms that a message has been received or handled, so it needn't be sent again.",
    ),
    (
        "redelivered",
        "Delivered again, possibly to another consumer, because no acknowledgement came in time.",
    ),
    (
        "duplicate",
        "A further copy of a message that has already arrived, for example because its acknowledgement \
         was lost.",
    ),
    (
        "idempotent consumer",
        "A consumer that can safely receive the same message twice. It usually stores each message's ID \
         in the same transaction as the effect, and skips IDs that it already has.",
    ),
    ("poison message", "A message that fails every time a consumer tries to handle it."),
    (
        "head-of-line blocking",
        "Messages that have arrived must wait, because an earlier one is missing or stuck.",
    ),
    (
        "consumer group",
        "Consumers that share the work. In Kafka, each partition is read by one member of the group, which \
         keeps its messages in order.",
    ),
];
