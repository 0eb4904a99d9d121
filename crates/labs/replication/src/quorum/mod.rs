//! A replicated key–value store with quorums: each key has N replicas, a read waits for R replies, and a
//! write waits for W acknowledgements.
//!
//! Source: Giuseppe DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, 2007. Read these
//! files alongside the paper, in this order:
//! - §4.2, partitioning: `partitioning`
//! - §4.3, replication: `replication`
//! - §4.4, data versioning: `versioning`; reconciliation by clients: `client`
//! - §4.5, execution of `get()` and `put()`: `get_and_put`
//! - §4.6, sloppy quorums and hinted handoff: `hinted_handoff`
//! - §4.7, anti-entropy with Merkle trees: `anti_entropy`
//! - §5, the coordinator's state machine and timeout: `coordinator`; read repair: `read_repair`
//! - deletes, as in Cassandra: `tombstones`; its consistency levels, data centres and hints: `cassandra`; its
//!   clients: `driver`
//!
//! The condition R + W > N is from David Gifford, *Weighted Voting for Replicated Data*, 1979. The analysis
//! of staleness under smaller quorums is from Peter Bailis et al., *Probabilistically Bounded Staleness for
//! Practical Partial Quorums*, 2012. That paper's model is in `wars`, and its experiment is in
//! `lab::experiments`.

mod activity;
mod anti_entropy;
mod cassandra;
mod client;
mod coordinator;
mod disk;
mod driver;
mod failure_detector;
mod get_and_put;
mod given;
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
pub mod wars;

pub use client::{Client, ClientOutcome, Memory};
pub use coordinator::{ActiveRequest, RequestKind};
pub use disk::Disk;
pub use message::{AcknowledgedVersion, Answer, Message, Purpose, RequestId};
pub use parameters::{Config, param};
pub use partitioning::Range;
pub use properties::Monitors;
pub use replica::Replica;

use netsplit_kit::kv::Op;
use netsplit_sim::{DelayRule, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Quorum {
    /// A storage node, which holds data and coordinates requests.
    Replica(Replica),
    Client(Box<Client>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A storage node, which holds data and coordinates requests.
    Replica,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A request times out at its coordinator.
    Deadline,
    /// A node tries to hand off its hints.
    Handoff,
    /// A node starts comparing its Merkle trees with a peer's.
    Compare,
    /// A client's request times out.
    Patience,
    /// Drives a client's random workload.
    Workload,
    /// A Cassandra node sends its heartbeats.
    Heartbeat,
}

/// A request that the user can make a client send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The node that should coordinate the request, or `None` for a random node.
    to: Option<NodeId>,
    op: Op,
}

pub type Context<'a> = netsplit_sim::Context<'a, Quorum>;

impl Protocol for Quorum {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::handoff_every, param::patience], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let nodes = NodeSpec::peer("n", Kind::Replica, noun!("node")).numbered(config.nodes);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        nodes.chain(clients).collect()
    }

    fn delay_rules(config: &Config) -> Vec<DelayRule> {
        wars::delays(config.distribution)
    }

    /// A node with a new disk never reuses the id of a version or an operation. Riak gives it a new actor id; here,
    /// its counters carry on. The monitors' fields aren't really on the disk.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.made = old.made;
        new.operations = old.operations;
        new.changes = old.changes + 1;
        new.deleted = old.deleted;
        new.purged = old.purged;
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

    /// Passes a command to a client. Storage nodes ignore commands.
    fn on_command(&mut self, order: Command, cx: &mut Context) {
        if let Quorum::Client(client) = self {
            client::on_command(client, order.to, order.op, cx);
        }
    }
}
