use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "saga",
        "A long-lived transaction that is split into a sequence of local transactions. If one of them fails, \
         compensating transactions undo the earlier ones.",
    ),
    glossary::TRANSACTION,
    ("step", "One of a saga's local transactions: it changes only one service's database."),
    (
        "compensating transaction",
        "A transaction that undoes the effect of an earlier step, as a refund undoes a payment. It isn't a \
         rollback: other sagas might already have seen that effect.",
    ),
    (
        "orchestration",
        "Coordination by one service, the orchestrator, which tells the others what to do next.",
    ),
    ("choreography", "Coordination without an orchestrator: each service reacts to events from the others."),
    (
        "outbox",
        "A table of outgoing messages. With a transactional outbox, a service saves a message in the same \
         transaction as its work, then keeps sending the message until it's acknowledged.",
    ),
    glossary::IDEMPOTENT,
    ("forward recovery", "Completing a saga that a crash has interrupted."),
    ("backward recovery", "Undoing an interrupted saga with compensating transactions."),
    (
        "two-phase commit",
        "A protocol for atomic transactions: all services vote, then either all of them commit or all \
         abort.",
    ),
    glossary::LOCK,
    glossary::LOG,
    (
        "orchestrator",
        "The service that runs a saga. It requests each step, logs the progress and starts the \
         compensations if a step fails.",
    ),
    glossary::ISOLATED,
    ("compensate", "To make up for a committed step with a new transaction, such as a refund for a payment."),
    (
        "pivot transaction",
        "A saga's point of no return, such as a step that can't be undone. Every earlier step needs a \
         compensating transaction, and every later step must eventually succeed if it's retried.",
    ),
    (
        "local transaction",
        "A transaction in a single service's database. It commits without waiting for the other services.",
    ),
];
