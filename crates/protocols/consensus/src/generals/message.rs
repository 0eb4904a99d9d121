//! What generals say to each other: who says that who said what.

use netsplit_sim::NodeId;
use netsplit_text::msg;
use serde::Serialize;
use smallvec::SmallVec;

/// What can be ordered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Plan {
    /// To go home. It is also what counts when nothing was heard.
    #[default]
    Retreat,
    /// To attack the city.
    Attack,
}

impl Plan {
    /// What a liar makes of it.
    #[must_use]
    pub fn opposite(self) -> Self {
        match self {
            Plan::Retreat => Plan::Attack,
            Plan::Attack => Plan::Retreat,
        }
    }

    /// In a word.
    pub fn word(self) -> &'static str {
        match self {
            Plan::Retreat => msg!("retreat"),
            Plan::Attack => msg!("attack"),
        }
    }
}

/// Through whom an order has come, the commander first.
pub type Path = SmallVec<[NodeId; 4]>;

/// An order and the chain of generals who vouch for it, back to the commander. In SM(m) each of them has signed it.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// Who says that who said it, the one that sends it last.
    pub path: Path,
    /// What the commander is said to have ordered.
    pub plan: Plan,
    /// The sequence number of §6, which stops a signed order from being used again on a later day. The digest leaves it out, so that
    /// older links stay valid.
    #[serde(skip)]
    pub day: u64,
}
