//! What nodes say to each other.

use super::disk::Proposal;
use serde::Serialize;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A prepare request (phase 1a).
    Prepare {
        /// The number that the proposer would like to use.
        n: u64,
    },
    /// The response to it (phase 1b).
    Promise {
        /// The number of the request: nothing with a lower one will be accepted any more.
        n: u64,
        /// The newest proposal that the acceptor has accepted.
        accepted: Option<Proposal>,
    },
    /// An accept request (phase 2a).
    Accept(Proposal),
    /// The acceptor has accepted this proposal (phase 2b).
    Accepted(Proposal),
    /// The acceptor has promised a higher number. Saying so is only an optimisation (§2.2): the proposer needn't wait for its timeout.
    Refusal {
        /// The number of the request.
        n: u64,
        /// What it has promised instead.
        promised: u64,
    },
    /// A learner that has learned nothing asks a proposer to issue a proposal (§2.3).
    Query,
}
