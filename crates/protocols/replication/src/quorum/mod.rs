//! A replicated key–value store with quorums: N replicas of a key, R answers to a read, W acknowledgements of a write.
//!
//! Source: Giuseppe DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, 2007. Read these files beside
//! it, in this order:
//! - §4.2, partitioning: `partitioning`
//! - §4.3, replication: `replication`
//! - §4.4, data versioning: `versioning`, and where clients reconcile what nodes cannot, `client`
//! - §4.5, execution of `get()` and `put()`: `get_and_put`
//! - §4.6, sloppy quorums and hinted handoff: `hinted_handoff`
//! - §4.7, anti-entropy by Merkle trees: `anti_entropy`
//! - §5, the coordinator's state machine and its time limit: `coordinator`; read repair: `read_repair`
//! - deletes, as in Cassandra: `tombstones`
//!
//! The condition R + W > N is from David Gifford, *Weighted Voting for Replicated Data*, 1979. The staleness of smaller
//! quorums is from Peter Bailis et al., *Probabilistically Bounded Staleness for Practical Partial Quorums*,
//! 2012: its model is in `wars`, its experiment in `lab::experiments::staleness`.

mod anti_entropy;
mod client;
mod coordinator;
mod disk;
mod get_and_put;
mod hinted_handoff;
pub mod lab;
mod message;
pub mod parameters;
mod partitioning;
mod properties;
mod read_repair;
mod replica;
mod replication;
mod session;
pub mod story;
mod tombstones;
mod versioning;
mod wars;

pub use client::{Client, ClientOutcome, Memory};
pub use coordinator::{ActiveRequest, RequestKind};
pub use disk::Disk;
pub use message::{AcknowledgedVersion, Answer, Message, Purpose, RequestId};
pub use parameters::Config;
pub use properties::Monitors;
pub use replica::Replica;

use netsplit_kit::kv::Op;
use netsplit_sim::{DelayRule, NodeId, NodeSpec, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Quorum {
    /// Stores and coordinates.
    Replica(Replica),
    /// Sends requests.
    Client(Box<Client>),
}

/// Kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Stores and coordinates.
    Replica,
    /// Sends requests.
    Client,
}

/// Timers of nodes and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A coordinator's timeout.
    Deadline,
    /// A node tries to hand over its hints.
    Handoff,
    /// A node compares its Merkle trees with another's.
    Compare,
    /// A client's timeout.
    Patience,
    /// A client might send its next request.
    Workload,
}

/// What people can tell a client to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The node that is to coordinate, if one is named.
    to: Option<NodeId>,
    /// The operation.
    op: Op,
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, Quorum>;

impl Protocol for Quorum {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let seat =
            |name: String, kind, role, place| NodeSpec { name, kind, role, place, disk: Disk::default() };
        let node = |i: u64| seat(format!("n{}", i + 1), Kind::Replica, noun!("node"), StagePosition::Ring);
        let client = |i: u64| seat(format!("c{}", i + 1), Kind::Client, noun!("client"), StagePosition::Side);
        (0..config.nodes).map(node).chain((0..config.clients).map(client)).collect()
    }

    fn delay_rules(config: &Config) -> Vec<DelayRule> {
        wars::delays(config.distribution)
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Replica => Quorum::Replica(Replica::start(cx)),
            Kind::Client => Quorum::Client(Box::new(Client::start(cx))),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Quorum::Replica(replica) => replica.on_message(from, message, cx),
            Quorum::Client(client) => client::on_message(client, from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Quorum::Replica(replica) => replica.on_timer(timer, cx),
            Quorum::Client(client) => client.on_timer(timer, cx),
        }
    }

    /// Only clients take commands.
    fn on_command(&mut self, order: Command, cx: &mut Context) {
        if let Quorum::Client(client) = self {
            client::on_command(client, order.to, order.op, cx);
        }
    }
}
