use super::work::{Saga, Step};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Order {
        /// Counts the customer's orders.
        serial: u32,
    },
    /// The order service tells the customer how the order ended.
    Answer {
        serial: u32,
        /// Whether the lamp is on its way.
        done: bool,
    },
    Step {
        saga: Saga,
        step: Step,
        signal: Signal,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Signal {
    /// Orchestration: execute your step (T).
    Do,
    /// Orchestration: undo your step (C).
    Undo,
    /// The step was executed. Answers `Do`; in choreography it goes to the next service.
    Done,
    /// The step can't be executed. In choreography this goes to the previous service.
    Refused,
    /// The step was undone. Answers `Undo`; in choreography it goes to the previous service.
    Undone,
    /// Choreography: a customer has ordered.
    Ordered,
    /// Choreography: acknowledges a message, once the receiver has acted on it.
    Heard,
    /// Two-phase commit: asks whether the step can be executed.
    VoteReq,
    /// The step can be executed, and the books are locked.
    Yes,
    No,
    Commit,
    Abort,
    /// Acknowledges the decision.
    Ack,
}
