//! The CAP theorem: one replicated store with five strategies for handling a network partition. Two keep the
//! store consistent, and three keep it available.
//!
//! Sources: Seth Gilbert and Nancy Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services*, 2002, for the theorem. Daniel Abadi, *Consistency Tradeoffs in Modern
//! Distributed Database System Design*, 2012, for PACELC. Hagit Attiya, Amotz Bar-Noy and Danny Dolev,
//! *Sharing Memory Robustly in Message-Passing Systems*, 1995, for a linearizable register without a leader.
//!
//! Read `atomic` alongside Attiya et al., then `available`. `server` decides which of the two modules handles
//! a request.

mod atomic;
mod available;
mod client;
mod disk;
mod durability;
mod given;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod server;
pub mod story;

pub use atomic::Round;
pub use client::Client;
pub use disk::Disk;
pub use message::{Answer, Level, Message};
pub use parameters::{Config, Coordination, Strategy, param};
pub use properties::Monitors;
pub use server::Server;

use netsplit_kit::client::PendingRequest;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Register {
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
    /// The round with this number times out.
    Timeout(u32),
    /// A server starts a round of anti-entropy.
    Spread,
    /// A client's request times out.
    Retry,
    /// Drives a client's random workload.
    Workload,
}

pub type Context<'a> = netsplit_sim::Context<'a, Register>;

impl Protocol for Register {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    /// A request for a client to send.
    type Command = PendingRequest<Level>;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.wipes = old.wipes.wrapping_add(1);
        // A real server wouldn't get the replies to its earlier rounds, because its connections are new.
        new.rounds = old.rounds;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => Register::Server(Server::start(cx)),
            Kind::Client => Register::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Register::Server(server), message) => server.on_message(from, message, cx),
            (Register::Client(client), Message::ClientReply { origin, answer }) => {
                client::on_answer(client, from, origin, &answer, cx);
            }
            (Register::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Register::Server(server), Timer::Timeout(number)) => server.on_timeout(number, cx),
            (Register::Server(server), _) => server.send_all_to_next(cx),
            (Register::Client(client), timer) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, request: PendingRequest<Level>, cx: &mut Context) {
        if let Register::Client(client) = self {
            client::on_command(client, request, cx);
        }
    }
}
