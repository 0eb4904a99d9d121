//! What nodes say to each other, under the paper's names.

use super::signature::{Digest, Signed};
use netsplit_kit::kv::{Op, RequestId, Response, Store};
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A client's request (§4.1).
    Request(Signed<Request>),
    /// The primary gives a request its number (§4.2); with the request, unless its receiver must have it.
    PrePrepare(Signed<Vote>, Option<Signed<Request>>),
    /// PREPARE and COMMIT (§4.2).
    Vote(Signed<Vote>),
    /// The result, for the client (§4.1).
    Reply(Signed<Reply>),
    /// Which state a replica has after a number (§4.3).
    Checkpoint(Signed<Checkpoint>),
    /// A replica wants another primary (§4.4).
    ViewChange(Signed<Rc<ViewChange>>),
    /// The new primary begins its view (§4.4).
    NewView(Signed<Rc<NewView>>),
    /// How far a replica is that lacks something (*Proactive Recovery*, 2002).
    Status(Status),
    /// The state at a stable checkpoint, for a replica that lacks it (§4.4, end).
    State(Rc<State>),
}

/// ⟨REQUEST, o, t, c⟩. The client c is in the timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// The operation.
    pub o: Op,
    /// The timestamp: which of the client's requests it is. Later ones have higher numbers.
    pub t: RequestId,
}

/// The three phases of agreement on a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    /// The primary proposes it.
    PrePrepare,
    /// A backup agrees.
    Prepare,
    /// A replica knows that enough agree.
    Commit,
}

/// ⟨PRE-PREPARE, v, n, d⟩, ⟨PREPARE, v, n, d, i⟩ or ⟨COMMIT, v, n, D(m), i⟩; i is who signs it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Vote {
    /// Which of the three.
    pub phase: Phase,
    /// The view.
    pub v: u64,
    /// The sequence number.
    pub n: u64,
    /// The digest of the request.
    pub d: Digest,
}

/// ⟨REPLY, v, t, c, i, r⟩.
#[derive(Clone, Debug, Serialize)]
pub struct Reply {
    /// The current view, by which the client knows the primary.
    pub v: u64,
    /// The timestamp of the request.
    pub t: RequestId,
    /// The result.
    pub r: Response,
    /// In the first reply for a timestamp: whether the request that took effect was a Byzantine client's second one. A ghost:
    /// it is for the history, and no rule reads it.
    #[serde(skip)]
    pub is_for_twin: Option<bool>,
}

/// ⟨CHECKPOINT, n, d, i⟩.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Checkpoint {
    /// The last number whose execution is in the state.
    pub n: u64,
    /// The digest of the state.
    pub d: u64,
}

/// A stable checkpoint: one with its proof.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Stable {
    /// Its number; 0 is the beginning, which needs no proof.
    pub n: u64,
    /// CHECKPOINTs of enough replicas with the same digest: the paper's C.
    pub proof: Rc<Vec<Signed<Checkpoint>>>,
    /// The quorum in force when the proof was collected, as in a [`Certificate`].
    #[serde(skip)]
    pub quorum: u64,
}

/// What proves that a request prepared: the paper's `P_m`.
#[derive(Clone, Debug, Serialize)]
pub struct Certificate {
    /// The PRE-PREPARE.
    pub pre_prepare: Signed<Vote>,
    /// Matching PREPAREs of different backups.
    pub prepares: Vec<Signed<Vote>>,
    /// The quorum in force when it was collected. If the reader switches the rule `quorums` back on, what prepared in
    /// the meantime stays prepared; otherwise no VIEW-CHANGE that mentions it would ever be valid.
    #[serde(skip)]
    pub quorum: u64,
}

/// ⟨VIEW-CHANGE, v + 1, n, C, P, i⟩.
#[derive(Clone, Debug, Serialize)]
pub struct ViewChange {
    /// The view that is wanted.
    pub v: u64,
    /// The last stable checkpoint, n and C.
    pub stable: Stable,
    /// P: a certificate for each request that prepared with a higher number than n.
    pub prepared: Vec<Rc<Certificate>>,
}

/// ⟨NEW-VIEW, v + 1, V, O⟩.
#[derive(Clone, Debug, Serialize)]
pub struct NewView {
    /// The view that begins.
    pub v: u64,
    /// V: the VIEW-CHANGEs that allow it.
    pub view_changes: Vec<Signed<Rc<ViewChange>>>,
    /// O: PRE-PREPAREs for all numbers that may have been committed before.
    pub pre_prepares: Vec<Signed<Vote>>,
}

/// How far a replica is.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Status {
    /// Its view, or the one that it wants.
    pub v: u64,
    /// Whether it waits for that view to begin.
    pub changing: bool,
    /// Its last stable checkpoint.
    pub h: u64,
    /// The last number that it has executed.
    pub executed: u64,
}

/// The state at a stable checkpoint.
#[derive(Clone, Debug, Serialize)]
pub struct State {
    /// The checkpoint, with its proof.
    pub stable: Stable,
    /// The service.
    pub service: Store,
}
