use super::work::{Saga, Step};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Order {
        /// The order's per-customer sequence number.
        serial: u32,
    },
    /// The order service's reply to a customer, with the order's outcome.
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
    /// Orchestration: asks a service to execute its step (T).
    Do,
    /// Orchestration: asks a service to undo its step (C).
    Undo,
    /// The step was executed. Sent in reply to `Do` or, in choreography, to the next service.
    Done,
    /// The step can't be executed. In choreography this goes to the previous service.
    Refused,
    /// The step was undone. Sent in reply to `Undo` or, in choreography, to the previous service.
    Undone,
    /// Choreography: a customer has placed an order.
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
