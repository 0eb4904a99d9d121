//! The state that survives a crash (§2.5). An acceptor writes its promise and its vote here before it
//! replies.

use netsplit_sim::Value;
use serde::Serialize;
use std::rc::Rc;

/// A value with a proposal number. Of two proposals, the one with the higher number counts as newer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Proposal {
    /// The proposal number, which is unique to this proposal.
    pub n: u64,
    /// The proposed value.
    pub v: Rc<str>,
}

impl From<&Proposal> for Value {
    fn from(Proposal { n, v }: &Proposal) -> Self {
        format!("#{n} {v}").into()
    }
}

/// A node's persistent state. Each kind of node uses only its own fields.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest number that an acceptor has promised or accepted, or 0 if there is none (`maxBal`).
    pub max_bal: u64,
    /// The newest proposal that an acceptor has accepted (`maxVBal` and `maxVal`).
    pub accepted: Option<Proposal>,
    /// The highest number that a proposer has used or seen. It must survive a crash, because the next attempt
    /// needs a higher number (§2.5).
    pub highest: u64,
    /// The value that a proposer wants to get chosen.
    pub wish: Rc<str>,
    /// The proposal that a learner knows to be chosen.
    pub learned: Option<Proposal>,
    /// The number that an example has given a proposer for its next attempt.
    pub next: Option<u64>,
    /// The highest number in an example. Its numbers needn't follow our scheme, so a proposer picks only higher ones.
    pub highest_given: Option<u64>,
}
