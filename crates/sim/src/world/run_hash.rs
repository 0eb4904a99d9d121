//! A running hash of what has happened, by which a link notices that it plays differently.
//!
//! It covers the events, the types of the messages and the clients' results. The nodes' state, the story and the
//! properties can change freely. Links store the hash, so what it covers must never change.

use crate::history::Outcome;
use crate::ids::{Micros, NodeId, When};
use twox_hash::XxHash64;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct RunHash(u64);

impl RunHash {
    pub fn add_event(&mut self, at: Micros, node: NodeId) {
        self.add(node.0.into(), &at.to_le_bytes());
    }

    pub fn add_message(&mut self, to: NodeId, kind: &str) {
        self.add(to.0.into(), kind.as_bytes());
    }

    /// The reason for a failure is left out, because it is a sentence.
    pub fn add_result(&mut self, outcome: &Outcome) {
        match outcome {
            Outcome::Ok(Some(value)) => self.add(0, value.as_bytes()),
            Outcome::Ok(None) => self.add(1, &[]),
            Outcome::Fail(_) => self.add(2, &[]),
            Outcome::Unknown => self.add(3, &[]),
        }
    }

    /// Returns the hash of a run that has reached `when`.
    pub fn at(mut self, when: When) -> u32 {
        self.add(when.events, &when.at.to_le_bytes());
        self.0 as u32
    }

    fn add(&mut self, number: u64, bytes: &[u8]) {
        self.0 = XxHash64::oneshot(self.0 ^ number, bytes);
    }
}
