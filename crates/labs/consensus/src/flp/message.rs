//! The messages that processes exchange.

use super::Instance;
use serde::Serialize;

/// A value to agree on: 0 (`false`) or 1 (`true`).
pub type Value = bool;

/// A process's vote in one step: a value, or `None` (written `?`) if the process saw no majority.
pub type Vote = Option<Value>;

/// A message: (1, r, x), (2, r, v, D) or (2, r, ?).
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    /// The step number, counted from 0 across all rounds. Each round has two steps.
    pub step: u64,
    pub vote: Vote,
    /// Whether this is a retransmission, which asks the receiver to resend its own vote for the step.
    pub again: bool,
    pub instance: Instance,
}

impl Message {
    /// Returns the message's round, counted from 1.
    pub fn round(&self) -> u64 {
        self.step / 2 + 1
    }

    /// Returns whether this is a phase 1 message (a report of the sender's value) rather than a phase 2
    /// message (a proposal or `?`).
    pub fn is_first(&self) -> bool {
        self.step.is_multiple_of(2)
    }
}

/// Converts a value to 0 or 1 for display.
pub fn digit(value: Value) -> u64 {
    u64::from(value)
}

/// Lists votes for display, with `?` for “not sure”.
pub fn digits(votes: &[Vote]) -> netsplit_sim::Value {
    let shown = |vote: &Vote| vote.map_or("?".into(), |value| digit(value).into());
    netsplit_sim::Value::List(votes.iter().map(shown).collect())
}
