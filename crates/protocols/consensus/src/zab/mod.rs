//! Zab, the broadcast under ZooKeeper: a primary changes the data, and backups take over its changes in exactly its order.
//!
//! Source: Flavio Junqueira, Benjamin Reed and Marco Serafini, *Zab: High-performance broadcast for primary-backup systems*, 2011. Read
//! beside its §IV-B `discovery`, `synchronization` and `broadcast`: its three phases, whose headings are the steps. `properties` is §II-B and §III. The
//! paper leaves open who is to lead; `election` is ZooKeeper's, as André Medeiros describes it (*ZooKeeper's atomic broadcast protocol: Theory
//! and practice*, 2012, §3.1). `reads`, with sessions and `sync`, is from Hunt and others, *ZooKeeper: Wait-free coordination for
//! Internet-scale systems*, 2010, §2.3 and §4.4.
//!
//! Channels are as in the paper: what one sends to another arrives in order, or the channel breaks and both know.

mod broadcast;
mod client;
mod discovery;
mod disk;
mod election;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod reads;
mod server;
pub mod story;
mod synchronization;

pub use client::{Client, Session};
pub use disk::{Change, Disk, History, Transaction, Zxid, zxid};
pub use election::{Election, Vote};
pub use message::Message;
pub use parameters::Config;
pub use properties::Monitors;
pub use server::{FollowerState, LeaderState, Phase, Server, Step};

use netsplit_kit::kv::Op;
use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Zab {
    /// Keeps the data.
    Server(Server),
    /// Sends requests.
    Client(Client),
}

/// Kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Keeps the data.
    Server,
    /// Sends requests.
    Client,
}

/// Timers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server has waited long enough: for a leader, for backups, or for votes.
    Patience,
    /// No better candidate has been named for a while.
    Settled,
    /// A leader speaks again.
    Ping,
    /// A client has waited for an answer long enough.
    Retry,
    /// A client considers a request of its own.
    Workload,
}

/// What people can tell a node to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Ask this server, or whichever the client chooses, for an operation.
    Request {
        /// The server, if one is named.
        to: Option<NodeId>,
        /// The operation.
        op: Op,
    },
    /// Act as if the patience had ended.
    TimeOutNow,
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, Zab>;

impl Protocol for Zab {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const LINK_KIND: LinkKind = LinkKind::Stream;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let seat =
            |name: String, kind, role, place| NodeSpec { name, kind, role, place, disk: Disk::default() };
        let server =
            |nth: u64| seat(format!("n{}", nth + 1), Kind::Server, noun!("server"), StagePosition::Ring);
        let client =
            |nth: u64| seat(format!("c{}", nth + 1), Kind::Client, noun!("client"), StagePosition::Side);
        (0..config.servers).map(server).chain((0..config.clients).map(client)).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => Zab::Server(Server::start(cx)),
            Kind::Client => Zab::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Zab::Server(server), message) => server.on_message(from, message, cx),
            (Zab::Client(client), Message::ClientReply { origin, answer, zxid }) => {
                client.memory.last_zxid = client.memory.last_zxid.max(zxid);
                client.on_answer(from, origin, answer, cx);
            }
            (Zab::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Zab::Server(server) => server.on_timer(timer, cx),
            Zab::Client(client) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, order: Command, cx: &mut Context) {
        match (self, order) {
            (Zab::Server(server), Command::TimeOutNow) => server.look_for_leader(cx),
            (Zab::Client(client), Command::Request { to, op }) => client.on_command(to, op, cx),
            _ => {}
        }
    }

    fn on_disconnect(&mut self, peer: NodeId, cx: &mut Context) {
        if let Zab::Server(server) = self {
            server.on_disconnect(peer, cx);
        }
    }
}
