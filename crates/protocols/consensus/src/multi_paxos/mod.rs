//! Multi-Paxos: a log of which each slot is chosen by Paxos, with one leader for all slots.
//!
//! Source: Leslie Lamport, *Paxos Made Simple*, 2001, §3, "Implementing a State Machine"; what a slot is to him is an *instance*. Read
//! beside it `leader` and `acceptor`; `replica` executes what has been chosen. Robbert van Renesse and Deniz Altinbuken, *Paxos Made
//! Moderately Complex*, 2015, have the same in pseudocode; from there are slots, and that each server is leader, acceptor and replica at once.
//! `members` is the end of §3: how the servers change.
//!
//! What the papers leave open: who leads. Here a server that hears from no leader for a random time tries to, as in Raft.

mod acceptor;
mod client;
mod disk;
pub mod lab;
mod leader;
mod members;
mod message;
pub mod parameters;
mod properties;
mod replica;
mod server;
pub mod story;

pub use client::Client;
pub use disk::{Command, Disk, Entry, Log};
pub use leader::{Leader, Proposal};
pub use members::Members;
pub use message::{Message, Promise};
pub use parameters::Config;
pub use properties::Monitors;
pub use server::Server;

use netsplit_kit::kv::Op;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, NodeSpec, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum MultiPaxos {
    /// Keeps the log.
    Server(Server),
    /// Sends requests.
    Client(Client),
}

/// Kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Keeps the log.
    Server,
    /// Sends requests.
    Client,
}

/// Timers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server has waited for a leader long enough, or for promises.
    Patience,
    /// A leader speaks again.
    Heartbeat,
    /// A client has waited for an answer long enough.
    Retry,
    /// A client considers a request of its own.
    Workload,
}

/// What people can tell a node to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// Ask this server, or whichever the client chooses, for an operation.
    Request {
        /// The server, if one is named.
        to: Option<NodeId>,
        /// The operation.
        op: Op,
    },
    /// Act as if the patience had ended.
    TimeOutNow,
    /// Make these servers the members.
    Reconfigure(Tally),
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, MultiPaxos>;

impl Protocol for MultiPaxos {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = UserCommand;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let server = |place: u64| NodeSpec {
            name: format!("n{}", place + 1),
            kind: Kind::Server,
            role: noun!("server"),
            place: StagePosition::Ring,
            disk: disk::initial(config.preset, place),
        };
        let client = |place: u64| NodeSpec {
            name: format!("c{}", place + 1),
            kind: Kind::Client,
            role: noun!("client"),
            place: StagePosition::Side,
            disk: Disk::default(),
        };
        (0..config.total_servers()).map(server).chain((0..config.clients).map(client)).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => MultiPaxos::Server(Server::start(cx)),
            Kind::Client => MultiPaxos::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (MultiPaxos::Server(server), message) => server.on_message(from, message, cx),
            (MultiPaxos::Client(client), Message::ClientReply { origin, answer }) => {
                client.on_answer(from, origin, answer, cx);
            }
            (MultiPaxos::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            MultiPaxos::Server(server) => server.on_timer(timer, cx),
            MultiPaxos::Client(client) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, order: UserCommand, cx: &mut Context) {
        match (self, order) {
            (MultiPaxos::Server(server), UserCommand::TimeOutNow) => server.on_timeout_command(cx),
            (MultiPaxos::Server(server), UserCommand::Reconfigure(members)) => {
                server.on_reconfigure(members, cx);
            }
            (MultiPaxos::Client(client), UserCommand::Request { to, op }) => client.on_command(to, op, cx),
            _ => {}
        }
    }
}
