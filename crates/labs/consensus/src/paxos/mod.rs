//! Single-decree Paxos, also called the synod protocol: several nodes propose values, one value is chosen,
//! and it stays chosen.
//!
//! Source: Leslie Lamport, *Paxos Made Simple*, 2001. `proposer` and `acceptor` follow §2.2 step by step,
//! `learner` follows §2.3, and `disk` follows §2.5. `proposer` also covers §2.4, in which two proposers keep
//! each other from ever finishing. `properties` follows Lamport's TLA+ specification *Voting*, which is also
//! the source of the acceptor's variable names.
//!
//! The paper leaves open how a proposer knows when to stop. Here an acceptor reports its acceptance to the
//! proposer as well as to the learners.

mod acceptor;
mod disk;
mod given;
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
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use proposer::{Proposer, Step};

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;
use std::rc::Rc;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Paxos {
    /// Tries to get a value chosen.
    Proposer(Proposer),
    /// Votes on proposals. An acceptor keeps all its state on disk.
    Acceptor,
    /// Finds out which value was chosen.
    Learner(Learner),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Tries to get a value chosen.
    Proposer,
    /// Votes on proposals.
    Acceptor,
    /// Finds out which value was chosen.
    Learner,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Fires when a proposer should start its next attempt.
    Propose,
    /// A proposer's timeout while it waits for a majority to reply.
    Patience,
    /// A learner's timeout while it waits to learn a value.
    Query,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Propose(Rc<str>),
    /// Stop proposing, so that another proposer can finish.
    GiveWay,
}

pub type Context<'a> = netsplit_sim::Context<'a, Paxos>;

/// Each proposer's initial value: competing entries for the same line of an account's ledger.
const WISHES: [&str; 5] = ["debit 500", "credit 80", "debit 20", "credit 300", "debit 7"];
/// The values that stand in until the reader gives their own.
const PLAIN_WISHES: [&str; 5] = ["v1", "v2", "v3", "v4", "v5"];

impl Protocol for Paxos {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::backoff, param::timeout], &[param::learner_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let proposers = NodeSpec::side("p", Kind::Proposer, noun!("proposer")).numbered(config.proposers);
        let wishes = if config.by_itself { WISHES } else { PLAIN_WISHES };
        let proposers = proposers.zip(wishes.iter().cycle()).map(|(proposer, wish)| NodeSpec {
            disk: Disk { wish: (*wish).into(), ..Disk::default() },
            ..proposer
        });
        let acceptors = NodeSpec::peer("a", Kind::Acceptor, noun!("acceptor")).numbered(config.acceptors);
        let learners = NodeSpec::side("l", Kind::Learner, noun!("learner")).numbered(config.learners);
        proposers.chain(acceptors).chain(learners).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Proposer => Paxos::Proposer(Proposer::start(false, cx)),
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
    /// Returns the IDs of the proposers, which come first.
    pub fn proposers(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(0, self.proposers)
    }

    pub fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.proposers, self.acceptors)
    }

    pub fn learners(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.proposers + self.acceptors, self.learners)
    }

    /// Returns how many acceptors must give their promise in phase 1, or accept the proposal in phase 2. This
    /// is normally a majority, because any two majorities have an acceptor in common.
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
