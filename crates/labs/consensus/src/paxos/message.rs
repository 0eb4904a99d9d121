//! The messages that proposers, acceptors and learners exchange.

use super::disk::Proposal;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A prepare request (phase 1a).
    Prepare {
        /// The proposal number that the proposer wants to use.
        n: u64,
    },
    /// The response to a prepare request (phase 1b).
    Promise {
        /// The number of the prepare request. The acceptor will no longer accept a proposal with a lower
        /// number.
        n: u64,
        /// The highest-numbered proposal that the acceptor has accepted, if any.
        accepted: Option<Proposal>,
    },
    /// An accept request (phase 2a).
    Accept(Proposal),
    /// The acceptor has accepted this proposal (phase 2b).
    Accepted(Proposal),
    /// Rejects a request because the acceptor has promised a higher number. This is only an optimisation
    /// (§2.2), which saves the proposer from waiting for its timeout.
    Refusal {
        /// The number of the refused request.
        n: u64,
        /// The higher number that the acceptor has promised.
        promised: u64,
    },
    /// Asks a proposer to issue a proposal. Sent by a learner that hasn't learned a value yet (§2.3).
    Query,
}
