//! The messages, with the names of Bernstein et al. 1987, chapter 7, and those of the variants.

use super::paxos_commit_acceptor::{Acceptor, Proposal};
use super::transaction::{Decision, Transfer, Tx};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    pub tx: Tx,
    pub body: Body,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Body {
    /// The coordinator asks for a vote.
    VoteReq(Transfer),
    /// True: Yes.
    Vote(bool),
    /// Three-phase commit: all participants have voted Yes.
    PreCommit,
    /// Answers a `PRE-COMMIT`; with presumed abort also a `COMMIT`.
    Ack,
    Decision(Decision),
    /// A process in doubt asks for the decision, as in the cooperative termination protocol.
    DecisionReq,
    /// Three-phase commit: the receiver should become the new coordinator.
    UrElected,
    /// Three-phase commit: the new coordinator asks for the receiver's state.
    StateReq,
    State(State),
    /// Quorum-based commit: the new coordinator asks an uncertain bank to become abortable.
    PreAbort,
    /// Paxos Commit: a bank's Yes, sent to every coordinator.
    Prepared(Transfer),
    /// Paxos Commit: a bank in doubt asks the receiver to become the leader.
    TakeOver(Transfer),
    /// Paxos Commit: a leader starts this ballot.
    Phase1a(u64),
    /// Paxos Commit: a promise, or a rejection if the promised ballot is higher than the leader's.
    Phase1b(Acceptor),
    /// Paxos Commit: a leader proposes these votes.
    Phase2a(Proposal),
    /// Paxos Commit: the votes of this ballot were accepted.
    Phase2b(u64),
}

/// The states in the termination protocol of three-phase commit (7.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    /// Has decided Abort, or still can.
    Aborted,
    /// Has voted Yes, and received nothing since.
    Uncertain,
    /// Has received a `PRE-COMMIT`.
    Committable,
    /// Has decided Commit.
    Committed,
    /// Crashed in doubt, and takes no part until it is told the decision.
    Recovering,
    /// Quorum-based commit: has received a `PRE-ABORT`.
    Abortable,
}
