//! The protocol's messages, named as in Bernstein et al. 1987, chapter 7, and the extra messages that the
//! protocol's variants use.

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
    /// A participant's vote: `true` for Yes, `false` for No.
    Vote(bool),
    /// Three-phase commit: all participants have voted Yes.
    PreCommit,
    /// Acknowledges a `PRE-COMMIT` or, with presumed abort, a `COMMIT`.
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
    /// Paxos Commit: a leader starts the given ballot.
    Phase1a(u64),
    /// Paxos Commit: a promise, or a rejection if the promised ballot is higher than the leader's.
    Phase1b(Acceptor),
    /// Paxos Commit: a leader proposes the given votes.
    Phase2a(Proposal),
    /// Paxos Commit: an acceptor has accepted the votes proposed in the given ballot.
    Phase2b(u64),
}

/// The states in the termination protocol of three-phase commit (7.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    /// The participant has decided Abort, or is still free to abort.
    Aborted,
    /// The participant has voted Yes and has received nothing since.
    Uncertain,
    /// The participant has received a `PRE-COMMIT`.
    Committable,
    /// The participant has decided Commit.
    Committed,
    /// The participant crashed while in doubt, and stays out of the protocol until it learns the decision.
    Recovering,
    /// Quorum-based commit: the participant has received a `PRE-ABORT`.
    Abortable,
}
