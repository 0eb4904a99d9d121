//! A transaction: a transfer of money from one bank to others, with its name and outcome.

use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, Value};
use serde::Serialize;
use std::fmt;

/// Names a transaction: its coordinator, and its number there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Tx {
    pub coordinator: NodeId,
    /// From 1.
    pub number: u32,
}

/// The letters of the first, second and third coordinator's transactions.
const LETTERS: [char; 3] = ['T', 'U', 'V'];

impl Tx {
    /// This coordinator's transaction with a name such as `T1`.
    pub(super) fn named(name: &str, coordinator: NodeId) -> Option<Self> {
        Some(Tx { coordinator, number: name.strip_prefix(LETTERS)?.parse().ok()? })
    }
}

/// For example `T1`, the first coordinator's first one.
impl fmt::Display for Tx {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", LETTERS[self.coordinator.index() % LETTERS.len()], self.number)
    }
}

impl From<Tx> for Value {
    fn from(tx: Tx) -> Self {
        Value::Text(tx.to_string())
    }
}

/// Money that goes from one bank to others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Transfer {
    pub from: NodeId,
    pub to: Tally,
    /// How much each receiver gets, €.
    pub amount: u32,
}

impl Transfer {
    /// `p1 → p2 p3, €30`. The banks' ids follow those of this many coordinators.
    pub fn text(&self, coordinators: u64) -> String {
        let name = |bank: NodeId| format!("p{}", u64::from(bank.0) + 1 - coordinators);
        let to: Vec<String> = self.to.iter().map(name).collect();
        format!("{} → {}, €{}", name(self.from), to.join(" "), self.amount)
    }

    /// All banks whose balance it changes.
    pub fn participants(&self) -> Tally {
        self.to.with(self.from)
    }

    /// How much it adds to the balance of `bank`, €.
    pub fn change(&self, bank: NodeId) -> i64 {
        let amount = i64::from(self.amount);
        if bank == self.from {
            -amount * self.to.count() as i64
        } else if self.to.contains(bank) {
            amount
        } else {
            0
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Decision {
    Commit,
    Abort,
}
