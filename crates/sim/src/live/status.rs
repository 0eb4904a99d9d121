//! The status: whether a system still works, why, and what would repair it.

use crate::{Input, NodeSet};
use serde::Serialize;

/// What a system can do for its users if nothing else is done to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ServiceState {
    /// Every running client is served, or the job is under way.
    Working,
    /// Service is interrupted, but will resume without help.
    Recovering,
    /// Only some clients are served, or the service is worse than usual.
    Partial,
    /// No client is served until a fault ends.
    Blocked,
    /// A safety property has been violated.
    Violated,
    /// The protocol has done its one job.
    Finished,
    /// There is a fault, and the status can't tell what it does.
    Unknown,
}

impl ServiceState {
    /// Whether users suffer until somebody helps.
    pub fn is_outage(self) -> bool {
        matches!(self, ServiceState::Partial | ServiceState::Blocked)
    }

    /// Whether all is well, which the page shows in green.
    pub fn is_green(self) -> bool {
        matches!(self, ServiceState::Working | ServiceState::Finished)
    }

    /// The state's name in JSON and in `data-status-state`.
    pub fn as_str(self) -> &'static str {
        match self {
            ServiceState::Working => "working",
            ServiceState::Recovering => "recovering",
            ServiceState::Partial => "partial",
            ServiceState::Blocked => "blocked",
            ServiceState::Violated => "violated",
            ServiceState::Finished => "finished",
            ServiceState::Unknown => "unknown",
        }
    }
}

/// The state of a system, in words for the reader and in data that tests can check.
///
/// The words should change only when the answer does, because a screen reader announces every change.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    pub state: ServiceState,
    /// The answer in a few words, such as `Partly available.`
    pub headline: String,
    /// The one cause that matters. With the headline, it should have at most [`Status::WORDS_MAX`] words.
    pub detail: String,
    /// A sentence about the votes or replies that are there or missing, for the last step of *Why?*. It can be empty.
    pub evidence: String,
    /// The running nodes that won't be served, or won't learn the result, until a fault ends.
    pub unserved: NodeSet,
    /// Whether no running node wants anything, as when every client is down.
    pub lacks_users: bool,
    /// The inputs that improve the service.
    pub remedy: Vec<Input>,
    /// The remedy in words, such as `Heal the network. Restart n1.` It isn't part of the text.
    pub instruction: String,
    /// The margin that `detail` names, if any.
    pub margin: Option<Margin>,
    /// What each side of a partition can still do.
    pub sides: Vec<SideNote>,
}

impl Status {
    /// A reader takes in this many words at a glance.
    pub const WORDS_MAX: usize = 16;

    pub fn new(state: ServiceState, headline: impl Into<String>, detail: impl Into<String>) -> Self {
        Status {
            state,
            headline: headline.into(),
            detail: detail.into(),
            evidence: String::new(),
            unserved: NodeSet::default(),
            lacks_users: false,
            remedy: Vec::new(),
            instruction: String::new(),
            margin: None,
            sides: Vec::new(),
        }
    }

    /// Returns the headline and the detail as one line.
    pub fn text(&self) -> String {
        if self.detail.is_empty() {
            self.headline.clone()
        } else {
            format!("{} {}", self.headline, self.detail)
        }
    }
}

/// The system survives any `crashes` crashes among these nodes, and there is a way to stop it with one more.
#[derive(Clone, Debug, PartialEq)]
pub struct Margin {
    pub crashes: u64,
    pub among: NodeSet,
}

/// The caption of one side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct SideNote {
    pub nodes: NodeSet,
    /// A few words, such as `2 of 5: can't commit`.
    pub text: String,
    pub is_working: bool,
}

impl SideNote {
    pub fn new(nodes: NodeSet, is_working: bool, text: impl Into<String>) -> Self {
        SideNote { nodes, text: text.into(), is_working }
    }
}
