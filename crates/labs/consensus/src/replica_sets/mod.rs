//! MongoDB's replica sets: Raft's elections, with secondaries that pull the log from any member.
//!
//! Sources: Siyuan Zhou and Shuai Mu, *Fault-Tolerant Replication with Pull-Based Consensus in MongoDB*, NSDI 2021,
//! for the protocol. The manual of version 8.0, for write concerns, read concerns and their defaults, and for
//! the rules that make a primary step down or an arbiter refuse its vote.
//!
//! Read `member` first, then `heartbeats`, `election`, `catch_up`, `replication` and `requests`.

mod catch_up;
mod client;
mod disk;
mod election;
mod given;
mod heartbeats;
pub mod lab;
mod member;
mod message;
pub mod parameters;
mod properties;
mod replication;
mod requests;
pub mod story;

pub use client::Client;
pub use disk::{Disk, OpTime, Oplog, OplogEntry};
pub use heartbeats::Report;
pub use member::{Member, Role};
pub use message::Message;
pub use parameters::{Config, param};
pub use properties::Monitors;

use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum ReplicaSet {
    Member(Member),
    /// The second field tells the monitors which request the latest reply was for.
    Client(Client, #[serde(skip)] Option<RequestId>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Server,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Election,
    Heartbeat,
    /// The winner of an election stops looking for newer entries.
    CatchUp,
    /// The primary's newest entries are ready to be pulled.
    Batch,
    /// A client's request has timed out.
    Retry,
    /// Drives a client's random workload.
    Workload,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Without `to`, the client chooses which member to ask first.
    Request {
        to: Option<NodeId>,
        op: Op,
    },
    StepUp,
    StepDown,
    SyncFrom(NodeId),
}

pub type Context<'a> = netsplit_sim::Context<'a, ReplicaSet>;

impl ReplicaSet {
    pub fn as_member(&self) -> Option<&Member> {
        if let ReplicaSet::Member(member) = self { Some(member) } else { None }
    }
}

impl Protocol for ReplicaSet {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts =
        &[&[param::catch_up_timeout, param::heartbeat, param::timeout], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
    }

    /// A member with a new disk joins the existing set. It doesn't found another.
    fn finish_wipe(new: &mut Disk, _: Disk) {
        new.is_initiated = true;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => ReplicaSet::Member(Member::start(cx)),
            Kind::Client => ReplicaSet::Client(Client::start(cx), None),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (ReplicaSet::Member(member), message) => member.on_message(from, message, cx),
            (ReplicaSet::Client(client, answered), Message::ClientReply { origin, answer }) => {
                *answered = Some(origin);
                client.on_answer(from, origin, answer, cx);
            }
            (ReplicaSet::Client(..), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            ReplicaSet::Member(member) => member.on_timer(timer, cx),
            ReplicaSet::Client(client, _) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (ReplicaSet::Member(member), Command::StepUp) => member.start_election(cx),
            (ReplicaSet::Member(member), Command::StepDown) => member.hand_over(cx),
            (ReplicaSet::Member(member), Command::SyncFrom(source)) => member.sync_from(source, cx),
            (ReplicaSet::Client(client, _), Command::Request { to, op }) => client.on_command(to, op, cx),
            _ => {}
        }
    }
}
