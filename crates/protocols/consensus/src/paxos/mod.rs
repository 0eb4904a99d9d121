//! Paxos: several propose, one value is chosen, and it stays chosen. Here is the part that agrees on a single value, the synod.
//!
//! Source: Leslie Lamport, *Paxos Made Simple*, 2001. Read beside its §2.2 `proposer` and `acceptor`, whose headings are the steps of
//! the algorithm, beside §2.3 `learner`, and beside §2.5 `disk`. §2.4, how two proposers can keep each other from ever coming to an
//! end, is in `proposer`, too. `properties` is Lamport's TLA+ specification *Voting*, from which the names of an acceptor's variables
//! come.
//!
//! What the paper leaves open: an acceptor tells whoever asked it, and not only the learners, that it has accepted, so that a
//! proposer knows when to stop.

mod acceptor;
mod disk;
pub mod lab;
mod learner;
mod message;
pub mod parameters;
mod properties;
mod proposer;
pub mod story;

pub use disk::{Disk, Proposal};
pub use learner::Learner;
pub use message::Message;
pub use parameters::Config;
pub use properties::Monitors;
pub use proposer::{Proposer, Step};

use netsplit_sim::{NodeId, NodeSpec, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;
use std::rc::Rc;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Paxos {
    /// Wants a value to be chosen.
    Proposer(Proposer),
    /// Helps to choose. All that it knows is on its disk.
    Acceptor,
    /// Finds out what has been chosen.
    Learner(Learner),
}

/// Kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Wants a value to be chosen.
    Proposer,
    /// Helps to choose.
    Acceptor,
    /// Finds out what has been chosen.
    Learner,
}

/// Timers of proposers and learners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// It is time to propose.
    Propose,
    /// No majority has answered in time.
    Patience,
    /// A learner has learned nothing in time.
    Query,
}

/// What people can tell a proposer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Propose this value.
    Propose(Rc<str>),
    /// Leave it to others.
    GiveWay,
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, Paxos>;

/// The columns of the stage: a value goes from the left to the right.
const PROPOSERS: StagePosition = StagePosition::Column(0);
const ACCEPTORS: StagePosition = StagePosition::Column(1);
const LEARNERS: StagePosition = StagePosition::Column(2);

/// What proposers would like to be chosen: each its own entry for the same line of an account's book.
const WISHES: [&str; 5] = ["debit 500", "credit 80", "debit 20", "credit 300", "debit 7"];

impl Protocol for Paxos {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let seat =
            |name: String, kind, role, place| NodeSpec { name, kind, role, place, disk: Disk::default() };
        let proposer = |nth: u64| NodeSpec {
            disk: Disk { wish: WISHES[nth as usize % WISHES.len()].into(), ..Disk::default() },
            ..seat(format!("p{}", nth + 1), Kind::Proposer, noun!("proposer"), PROPOSERS)
        };
        let acceptor = |nth: u64| seat(format!("a{}", nth + 1), Kind::Acceptor, noun!("acceptor"), ACCEPTORS);
        let learner = |nth: u64| seat(format!("l{}", nth + 1), Kind::Learner, noun!("learner"), LEARNERS);
        let proposers = (0..config.proposers).map(proposer);
        proposers
            .chain((0..config.acceptors).map(acceptor))
            .chain((0..config.learners).map(learner))
            .collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Proposer => Paxos::Proposer(Proposer::start(cx)),
            Kind::Acceptor => {
                acceptor::start(cx);
                Paxos::Acceptor
            }
            Kind::Learner => Paxos::Learner(Learner::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Paxos::Proposer(proposer), message) => proposer.on_message(from, message, cx),
            (Paxos::Acceptor, Message::Prepare { n }) => acceptor::on_prepare(from, n, cx),
            (Paxos::Acceptor, Message::Accept(proposal)) => acceptor::on_accept(from, &proposal, cx),
            (Paxos::Learner(learner), Message::Accepted(proposal)) => learner.on_accepted(from, proposal, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Paxos::Proposer(proposer) => proposer.on_timer(timer, cx),
            Paxos::Learner(_) => Learner::on_timeout(cx),
            Paxos::Acceptor => {}
        }
    }

    fn on_command(&mut self, order: Command, cx: &mut Context) {
        if let Paxos::Proposer(proposer) = self {
            proposer.on_command(order, cx);
        }
    }
}

impl Config {
    /// The proposers, which have the first ids.
    pub fn proposers(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(0, self.proposers)
    }

    /// The acceptors.
    pub fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.proposers, self.acceptors)
    }

    /// The learners.
    pub fn learners(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.proposers + self.acceptors, self.learners)
    }

    /// How many acceptors must answer a proposer, or have accepted a proposal: a majority, because any two majorities have an acceptor
    /// in common.
    pub fn quorum_size(&self) -> u64 {
        if self.majority {
            netsplit_kit::quorum::majority(self.acceptors)
        } else {
            (self.acceptors / 2).max(1)
        }
    }
}

fn ids(first: u64, count: u64) -> impl Iterator<Item = NodeId> {
    (first..first + count).map(|place| NodeId(place as u16))
}
