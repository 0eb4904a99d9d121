//! The result of a test.

use crate::cluster::{Exchange, Node, ProgramError};
use crate::{Plan, Statistics};
use netsplit_logs::{CheckStatus, Judgement};
use netsplit_sim::{Micros, NodeId, Sim, TimedInput, Trace, When, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

pub struct Report {
    /// The plan with only the requests that were sent. They match the first operations one to one.
    pub plan: Plan,
    /// The simulated time from which the plan and the operations count.
    pub origin: Micros,
    pub names: Rc<[String]>,
    /// Whether the nodes ran in simulated time, rather than as native processes.
    pub is_repeatable: bool,
    pub operations: Vec<Operation>,
    pub judgement: Judgement,
    /// What is worth knowing, but is no violation.
    pub notes: Vec<String>,
    pub statistics: Statistics,
    pub error: Option<ProgramError>,
    /// A hash of the final state, which covers every line that a node has read or sent.
    pub digest: u64,
    /// The check for a link to the end of the run.
    pub run_hash: u32,
    /// See [`Test::work`](crate::Test::work).
    pub work: u64,
    /// What the driver did to the world. The list stops once it is too long for a scenario.
    pub(crate) inputs: Vec<TimedInput>,
    pub(crate) end: When,
    pub trace: Option<Trace>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    Pass,
    Violation,
    /// The history shows too little, for example because no request succeeded.
    Inconclusive,
    /// The program couldn't be run to the end.
    Error,
}

impl Report {
    /// Returns the kind of the first violation, if a final read shows it.
    pub(crate) fn wrong_final_read(&self) -> Option<&'static str> {
        let violation = self.judgement.violations.first()?;
        let mut witnesses =
            violation.operations.iter().filter_map(|number| self.operations.get(*number as usize));
        witnesses.any(|operation| operation.is_final).then_some(violation.kind)
    }

    pub fn verdict(&self) -> Verdict {
        if self.error.is_some() {
            Verdict::Error
        } else if self.judgement.checks.iter().any(|check| check.status == CheckStatus::Violated) {
            Verdict::Violation
        } else if self.judgement.holds() {
            Verdict::Pass
        } else {
            Verdict::Inconclusive
        }
    }
}

/// A finished request, with its place in the run.
#[derive(Clone, Debug)]
pub struct Operation {
    pub client: NodeId,
    pub server: NodeId,
    pub invoked: When,
    pub ended: When,
    pub exchange: Rc<Exchange>,
    pub is_final: bool,
}

impl Operation {
    /// Returns the operations in the order in which they began, with times that count from `origin`.
    pub(crate) fn all(world: &World<Node>, origin: Micros, first_final: usize) -> Vec<Self> {
        let locate = |exchange: &Rc<Exchange>| {
            let record = world.client_operations().get(exchange.number as usize)?;
            Some(Operation {
                client: record.client,
                server: world.config().server_of(record.client),
                invoked: When { at: record.invoked - origin, events: record.events.0 },
                ended: When { at: record.ended.as_ref()?.0 - origin, events: record.events.1 },
                exchange: exchange.clone(),
                is_final: exchange.number as usize >= first_final,
            })
        };
        let mut all: Vec<_> =
            world.nodes().iter().flat_map(|node| node.disk.exchanges.iter()).filter_map(locate).collect();
        all.sort_by_key(|operation| operation.invoked);
        all
    }

    pub(crate) fn is_write(&self) -> bool {
        self.exchange.request.is_write()
    }

    pub(crate) fn is_served(&self) -> bool {
        self.exchange.reply.serves(&self.exchange.request)
    }
}
