//! Multi-Paxos: a replicated log in which Paxos chooses the command for each slot, with one leader for all
//! slots.
//!
//! Source: Leslie Lamport, *Paxos Made Simple*, 2001, §3, "Implementing a State Machine", where a slot is
//! called an *instance*. `leader` and `acceptor` follow that section, `replica` executes the chosen commands,
//! and `members` implements the reconfiguration described at the end of the section. Robbert van Renesse and
//! Deniz Altinbuken give the protocol as pseudocode in *Paxos Made Moderately Complex*, 2015. The term *slot*
//! comes from there, as does the idea that each server is leader, acceptor and replica in one.
//!
//! The papers leave leader election open. Here, as in Raft, a server tries to become leader when it hasn't
//! heard from a leader within a random timeout.

mod acceptor;
mod client;
mod disk;
mod given;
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
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use server::Server;

use netsplit_kit::kv::Op;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Keeps the log.
    Server,
    /// Sends requests.
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server's timeout while it waits for a leader or for promises.
    Patience,
    /// Fires when the leader's next heartbeat is due.
    Heartbeat,
    /// A client's timeout while it waits for a reply.
    Retry,
    /// Fires when a client may generate its next request.
    Workload,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// Makes a client request an operation.
    Request {
        /// The server to ask, or `None` to let the client choose.
        to: Option<NodeId>,
        op: Op,
    },
    /// Makes a server act as if its timeout had expired.
    TimeOutNow,
    /// Makes the leader propose these servers as the new members.
    Reconfigure(Tally),
}

pub type Context<'a> = netsplit_sim::Context<'a, MultiPaxos>;

impl Protocol for MultiPaxos {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = UserCommand;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts =
        &[&[param::heartbeat, param::timeout_min, param::timeout_max], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.total_servers());
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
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
