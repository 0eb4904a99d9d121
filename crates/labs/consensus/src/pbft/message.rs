//! The messages that replicas and clients exchange, named as in the paper.

use super::signature::{Digest, Signed};
use netsplit_kit::kv::{Op, RequestId, Response, Store};
use netsplit_sim::SharedVec;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A client's request (§4.1).
    Request(Signed<Request>),
    /// The primary assigns a sequence number to a request (§4.2). The request is attached if the sender has
    /// it.
    PrePrepare(Signed<Vote>, Option<Signed<Request>>),
    /// A PREPARE or a COMMIT (§4.2).
    Vote(Signed<Vote>),
    /// The result of a request, sent to the client (§4.1).
    Reply(Signed<Reply>),
    /// The digest of a replica's state after a given sequence number (§4.3).
    Checkpoint(Signed<Checkpoint>),
    /// A replica asks to move to a new view, and so to a new primary (§4.4).
    ViewChange(Signed<Rc<ViewChange>>),
    /// The new primary starts its view (§4.4).
    NewView(Signed<Rc<NewView>>),
    /// A replica that is missing messages reports its progress (*Proactive Recovery*, 2002).
    Status(Status),
    /// A state transfer to a replica that has missed a stable checkpoint (end of §4.4).
    State(Rc<State>),
}

/// ⟨REQUEST, o, t, c⟩. The client's identity c is part of the timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// The operation to execute.
    pub o: Op,
    /// The timestamp, which identifies the request. A client's later requests have higher timestamps.
    pub t: RequestId,
}

/// The three phases of agreement on a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    /// The primary proposes a sequence number for the request.
    PrePrepare,
    /// A backup accepts the primary's proposal.
    Prepare,
    /// A replica announces that it has prepared the request.
    Commit,
}

/// ⟨PRE-PREPARE, v, n, d⟩, ⟨PREPARE, v, n, d, i⟩ or ⟨COMMIT, v, n, D(m), i⟩. The replica i is the signer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Vote {
    /// Whether this is a PRE-PREPARE, a PREPARE or a COMMIT.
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
    /// The current view, from which the client derives the primary.
    pub v: u64,
    /// The timestamp of the request.
    pub t: RequestId,
    /// The result.
    pub r: Response,
    /// Whether the executed request was a Byzantine client's second request with this timestamp. Set only in
    /// a replica's first reply for the timestamp. This is ghost state for the history, and the protocol never
    /// reads it.
    #[serde(skip)]
    pub is_for_twin: Option<bool>,
}

/// ⟨CHECKPOINT, n, d, i⟩.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Checkpoint {
    /// The sequence number of the last request that is reflected in the state.
    pub n: u64,
    /// The digest of the state.
    pub d: u64,
}

/// A stable checkpoint and its proof.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Stable {
    /// The checkpoint's sequence number. Checkpoint 0 is the initial state, which needs no proof.
    pub n: u64,
    /// Matching CHECKPOINTs from a quorum of replicas: the paper's C.
    pub proof: Rc<Vec<Signed<Checkpoint>>>,
    /// The quorum size that applied when the proof was collected, as in a [`Certificate`].
    #[serde(skip)]
    pub quorum: u64,
}

/// A prepared certificate, which proves that a request prepared: the paper's `P_m`.
#[derive(Clone, Debug, Serialize)]
pub struct Certificate {
    /// The primary's PRE-PREPARE for the request.
    pub pre_prepare: Signed<Vote>,
    /// Matching PREPAREs from different backups.
    pub prepares: Vec<Signed<Vote>>,
    /// The quorum size that applied when the certificate was collected. If the user switches the `quorums`
    /// rule back on, requests that prepared while it was off must stay prepared, or no VIEW-CHANGE that
    /// includes them would ever be valid.
    #[serde(skip)]
    pub quorum: u64,
}

/// ⟨VIEW-CHANGE, v + 1, n, C, P, i⟩.
#[derive(Clone, Debug, Serialize)]
pub struct ViewChange {
    /// The view that the sender wants to move to.
    pub v: u64,
    /// The sender's last stable checkpoint: the paper's n and C.
    pub stable: Stable,
    /// P: a certificate for each request that prepared with a sequence number higher than n.
    pub prepared: Vec<Rc<Certificate>>,
}

/// ⟨NEW-VIEW, v + 1, V, O⟩.
#[derive(Clone, Debug, Serialize)]
pub struct NewView {
    /// The number of the new view.
    pub v: u64,
    /// V: the VIEW-CHANGEs that justify the new view.
    pub view_changes: Vec<Signed<Rc<ViewChange>>>,
    /// O: a PRE-PREPARE for every sequence number that might have committed in an earlier view.
    pub pre_prepares: Vec<Signed<Vote>>,
}

/// A replica's progress, from which the others can tell which messages it is missing.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Status {
    /// The replica's current view, or the view that it is moving to.
    pub v: u64,
    /// Whether the replica is still waiting for view `v` to start.
    pub changing: bool,
    /// The sequence number of the replica's last stable checkpoint.
    pub h: u64,
    /// The last sequence number that the replica has executed.
    pub executed: u64,
}

/// The state at a stable checkpoint.
#[derive(Clone, Debug, Serialize)]
pub struct State {
    /// The checkpoint, with its proof.
    pub stable: Stable,
    /// The service state at that checkpoint.
    pub service: Store,
    /// The sender's [`Disk::applied`](super::Disk::applied), for the monitors.
    #[serde(skip)]
    pub applied: SharedVec<Option<Signed<Request>>>,
}
