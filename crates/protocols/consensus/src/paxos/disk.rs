//! What survives a crash (§2.5). An acceptor writes its promise and its vote here before it answers.

use serde::Serialize;
use std::rc::Rc;

/// A value under a number. The number says which of two proposals is newer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Proposal {
    /// Its number, which no other proposal has.
    pub n: u64,
    /// Its value.
    pub v: Rc<str>,
}

/// What a node keeps; of each kind of node only its own part is used.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest number that an acceptor has promised or accepted; 0 = none (`maxBal`).
    pub max_bal: u64,
    /// The newest proposal that an acceptor has accepted (`maxVBal` and `maxVal`).
    pub accepted: Option<Proposal>,
    /// The highest number that a proposer has used or heard of. It must survive a crash, because the next attempt has to be higher
    /// (§2.5).
    pub highest: u64,
    /// What a proposer would like to be chosen.
    pub wish: Rc<str>,
    /// What a learner has found out to be chosen.
    pub learned: Option<Proposal>,
}
