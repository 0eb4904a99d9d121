//! What a replica knows: the service's state, the messages that it has accepted, and its view (§4.2). All of it
//! survives a crash.

use super::Config;
use super::message::{Certificate, Checkpoint, NewView, Phase, Request, Stable, Vote};
use super::signature::{Digest, Signed};
use netsplit_kit::kv::Store;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, SharedVec, SortedMap};
use serde::Serialize;
use std::rc::Rc;

/// What survives a crash.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The view that it is in, or wants.
    pub view: u64,
    /// Whether it waits for that view to begin: then it accepts no PRE-PREPARE, PREPARE or COMMIT (§4.4).
    pub changing: bool,
    /// The message log, by sequence number.
    pub log: SortedMap<u64, Entry>,
    /// The requests that it has received, but for those that it no longer needs.
    pub requests: SortedMap<Digest, Signed<Request>>,
    /// The service.
    pub service: Store,
    /// The last number that it has executed.
    pub last_executed: u64,
    /// The last stable checkpoint: its number is the low water mark h.
    pub stable: Stable,
    /// The CHECKPOINTs with higher numbers.
    pub checkpoints: Vec<Signed<Checkpoint>>,
    /// The states at checkpoints, from the last stable one on.
    pub states: SortedMap<u64, Store>,
    /// What began the view, for replicas that missed it.
    pub new_view: Option<Signed<Rc<NewView>>>,
    /// What it has executed, by number from 1; none where it took over a state. A ghost: for those who judge and for
    /// those who watch, no rule reads it.
    #[serde(skip)]
    pub executed: SharedVec<Option<Executed>>,
}

/// What was executed at a number.
#[derive(Clone, Debug)]
pub struct Executed {
    /// In which view it was committed.
    pub v: u64,
    /// The request.
    pub d: Digest,
    /// Whether the PRE-PREPARE was a lie.
    pub lie: bool,
    /// Whether it was a client's second request with one timestamp, and so had no effect.
    pub skipped: bool,
}

/// What a replica has accepted for one sequence number.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Entry {
    /// The messages of the current view: first the PRE-PREPARE, if it has come.
    pub votes: Vec<Signed<Vote>>,
    /// The latest certificate of a request that prepared here, of whatever view.
    pub prepared: Option<Rc<Certificate>>,
}

impl Entry {
    /// The PRE-PREPARE that it has accepted.
    pub fn pre_prepare(&self) -> Option<&Signed<Vote>> {
        self.votes.iter().find(|vote| vote.phase == Phase::PrePrepare)
    }

    /// The votes of this phase for this request.
    pub fn matching(&self, phase: Phase, d: &Digest) -> impl Iterator<Item = &Signed<Vote>> {
        self.votes.iter().filter(move |vote| vote.phase == phase && vote.d == *d)
    }

    /// Who has voted so.
    pub fn voters(&self, phase: Phase, d: &Digest) -> Tally {
        self.matching(phase, d).fold(Tally::default(), |voters, vote| voters.with(vote.author()))
    }

    /// Whether it is about this request.
    pub fn mentions(&self, d: &Digest) -> bool {
        let prepared = self.prepared.as_ref().map(|certificate| &certificate.pre_prepare);
        self.votes.iter().chain(prepared).any(|vote| vote.d == *d)
    }

    /// Whether this very vote is there.
    pub fn has_vote(&self, by: NodeId, vote: &Vote) -> bool {
        self.votes.iter().any(|known| known.author() == by && **known == *vote)
    }
}

impl Disk {
    /// The low water mark.
    pub fn low_water_mark(&self) -> u64 {
        self.stable.n
    }

    /// Whether a number lies between the water marks, so that a faulty primary can't use up all numbers by giving out a
    /// huge one (§4.2).
    pub fn is_between_marks(&self, n: u64, config: &Config) -> bool {
        (self.low_water_mark() + 1..=self.low_water_mark() + config.water_mark_distance()).contains(&n)
    }

    /// The requests that it has received and not executed: as long as there are any, it times the primary (§4.4).
    pub fn waiting(&self) -> impl Iterator<Item = (&Digest, &Signed<Request>)> {
        let requests = self.requests.iter().map(|(d, request)| (d, request));
        requests.filter(|(_, request)| self.service.answered(request.t).is_none())
    }

    /// Whether a request has prepared here, with whatever number.
    pub fn has_prepared(&self, d: &Digest) -> bool {
        let mut certificates = self.log.iter().filter_map(|(_, entry)| entry.prepared.as_ref());
        certificates.any(|certificate| certificate.pre_prepare.d == *d)
    }

    /// Whether it has the request of this digest.
    pub fn has_request(&self, d: &Digest) -> bool {
        d.is_null() || self.requests.contains(d)
    }
}
