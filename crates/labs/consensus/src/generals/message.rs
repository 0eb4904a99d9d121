//! The messages that generals exchange: an order and the path along which it was relayed.

use netsplit_sim::{NodeId, Value};
use netsplit_text::{msg, tr};
use serde::Serialize;
use smallvec::SmallVec;

/// An order that the commander can give.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Plan {
    /// Retreat. This is also the default when no order arrives.
    #[default]
    Retreat,
    Attack,
}

impl Plan {
    /// Returns the other plan, which is what a lying traitor reports.
    #[must_use]
    pub fn opposite(self) -> Self {
        match self {
            Plan::Retreat => Plan::Attack,
            Plan::Attack => Plan::Retreat,
        }
    }

    pub fn word(self) -> &'static str {
        match self {
            Plan::Retreat => msg!("retreat"),
            Plan::Attack => msg!("attack"),
        }
    }
}

impl From<Plan> for Value {
    fn from(plan: Plan) -> Self {
        tr(plan.word()).into()
    }
}

/// The generals that an order has passed through, starting with the commander.
pub type Path = SmallVec<NodeId, 4>;

/// An order and the chain of generals who vouch for it, back to the commander. In SM(m) each of them has signed it.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The generals that the order has passed through, from the commander to the sender.
    pub path: Path,
    /// What the commander is said to have ordered.
    pub plan: Plan,
    /// The sequence number of §6, which stops a signed order from being replayed on a later day.
    pub day: u64,
}

impl Report {
    /// Returns the path for display.
    pub fn path_value(&self) -> Value {
        Value::List(self.path.iter().copied().map(NodeId::into).collect())
    }
}
