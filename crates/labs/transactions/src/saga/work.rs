//! A saga: its purpose and its steps.

use super::ORDER_SERVICE;
use netsplit_sim::{NodeId, Value};
use serde::Serialize;
use std::fmt;

/// A step of a saga: a transaction in the database of one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    /// Money changes hands.
    Payment,
    /// A lamp is taken from the shelf or added to it.
    Inventory,
    Shipping,
}

impl Step {
    /// All steps, ordered by their services' node ids.
    pub const ALL: [Step; 3] = [Step::Payment, Step::Inventory, Step::Shipping];

    /// Returns the step that the node executes, or `None` if the node isn't one of the steps' services.
    pub fn of(service: NodeId) -> Option<Step> {
        Step::ALL.into_iter().find(|step| step.service() == service)
    }

    /// Returns the steps of a customer's purchase, in order.
    pub fn of_purchase(ships_early: bool) -> &'static [Step] {
        if ships_early { &[Step::Inventory, Step::Shipping, Step::Payment] } else { &Step::ALL }
    }

    pub fn service(self) -> NodeId {
        NodeId(ORDER_SERVICE.0 + 1 + self as u16)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Purpose {
    /// A customer buys a lamp.
    Buy {
        customer: NodeId,
        /// The order's per-customer sequence number, starting at 1. Used to detect duplicate messages.
        serial: u32,
    },
    /// The shop buys a lamp from its supplier.
    Restock,
}

/// A saga's number and purpose: everything a service must know to execute its step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Saga {
    /// The saga's sequence number, starting at 1.
    pub number: u32,
    pub purpose: Purpose,
    /// Whether shipping comes before payment. The order of a saga's steps is fixed when the saga begins.
    pub ships_early: bool,
}

impl Saga {
    /// Returns the saga's steps, T1 to Tn.
    pub fn steps(self) -> &'static [Step] {
        match self.purpose {
            Purpose::Buy { .. } => Step::of_purchase(self.ships_early),
            Purpose::Restock => &[Step::Payment, Step::Inventory],
        }
    }

    /// Returns the steps that follow `step`, in order.
    pub fn later_steps(self, step: Step) -> impl Iterator<Item = Step> {
        self.steps().iter().copied().skip_while(move |other| *other != step).skip(1)
    }

    /// Returns the service that executes the next step, or the order service if `step` is the last.
    pub fn after(self, step: Step) -> NodeId {
        self.later_steps(step).next().map_or(ORDER_SERVICE, Step::service)
    }

    /// Returns the service that executes the previous step, or the order service if `step` is the first.
    pub fn before(self, step: Step) -> NodeId {
        self.steps()
            .iter()
            .take_while(|other| **other != step)
            .last()
            .map_or(ORDER_SERVICE, |last| last.service())
    }
}

/// Formats the saga as its number, such as `#1`.
impl fmt::Display for Saga {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.number)
    }
}

impl From<Saga> for Value {
    fn from(saga: Saga) -> Self {
        Value::Text(saga.to_string())
    }
}
