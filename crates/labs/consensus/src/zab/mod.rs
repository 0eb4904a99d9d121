//! Zab, ZooKeeper's atomic broadcast protocol: a primary generates state changes, and the backups apply them
//! in exactly the same order.
//!
//! Source: Flavio Junqueira, Benjamin Reed and Marco Serafini, *Zab: High-performance broadcast for
//! primary-backup systems*, 2011. The modules `discovery`, `synchronization` and `broadcast` implement the
//! three phases of §IV, and their comments give the step numbers. `properties` covers §II and §III. The
//! paper leaves leader election open, so `election` follows ZooKeeper's algorithm as described by André
//! Medeiros (*ZooKeeper's atomic broadcast protocol: Theory and practice*, 2012, §3.1). `reads`, which covers
//! sessions and `sync`, follows Hunt and others, *ZooKeeper: Wait-free coordination for Internet-scale
//! systems*, 2010, §2.3 and §4.4.
//!
//! As in the paper, a channel either delivers messages in order or breaks, in which case both ends are
//! notified.

mod broadcast;
mod client;
mod discovery;
mod disk;
mod election;
mod given;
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
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use server::{FollowerState, LeaderState, Phase, Server, Step};

use netsplit_kit::kv::Op;
use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Zab {
    /// A server, which holds a replica of the data.
    Server(Server),
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A server, which holds a replica of the data.
    Server,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server's timeout while waiting for its leader, for its followers or for votes.
    Patience,
    /// Ends the wait for a better candidate.
    Settled,
    /// The leader's next heartbeat is due.
    Ping,
    /// A client's request has timed out.
    Retry,
    /// A client may generate its next request.
    Workload,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes a client send a request.
    Request {
        /// The server to send the request to, or `None` to let the client choose.
        to: Option<NodeId>,
        op: Op,
    },
    /// Makes a server act as if its timeout had expired.
    TimeOutNow,
}

pub type Context<'a> = netsplit_sim::Context<'a, Zab>;

impl Protocol for Zab {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[
        &[param::settle, param::heartbeat, param::timeout_min, param::timeout_max],
        &[param::client_timeout],
    ];
    const LINK_KIND: LinkKind = LinkKind::Stream;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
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
