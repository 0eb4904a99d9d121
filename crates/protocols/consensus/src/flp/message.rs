//! What processes say to each other.

use serde::Serialize;

/// What is to be decided: 0 (false) or 1 (true).
pub type Value = bool;

/// What a process says in a step: a value, or that it has heard of no majority (`?`).
pub type Vote = Option<Value>;

/// A message: (1, r, x), (2, r, v, D) or (2, r, ?).
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    /// Which step, counted through all rounds from 0: two make a round.
    pub step: u64,
    /// What is said in it.
    pub vote: Vote,
    /// Whether it is said again, because nobody has answered.
    pub again: bool,
}

impl Message {
    /// Which round, from 1.
    pub fn round(&self) -> u64 {
        self.step / 2 + 1
    }

    /// Whether it is of the first kind: what a process has, and not what it has found out.
    pub fn is_first(&self) -> bool {
        self.step.is_multiple_of(2)
    }
}

/// A value as it is written: 0 or 1.
pub fn digit(value: Value) -> u64 {
    u64::from(value)
}
