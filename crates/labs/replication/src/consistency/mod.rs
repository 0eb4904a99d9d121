//! Shared memory under four consistency models: linearizable, sequential, causal and eventual. Every server
//! is a full replica, and the model determines when it can reply.
//!
//! - `ordered`: Hagit Attiya and Jennifer Welch, *Sequential Consistency versus Linearizability*, 1994.
//! - `causal`: Mustaque Ahamad et al., *Causal Memory: Definitions, Implementation, and Programming*, 1995.
//!   Convergent conflict handling is from Wyatt Lloyd et al., *Don't Settle for Eventual* (COPS), 2011.
//! - `tokens`: Douglas Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, 1994.
//! - `server`: the propagation of updates to every replica, which is common to all models.

mod causal;
mod client;
mod disk;
mod durability;
mod given;
pub mod lab;
mod message;
mod ordered;
pub mod parameters;
mod properties;
mod server;
mod sessions;
pub mod story;
mod tokens;
mod update;

pub use client::{Client, Memory};
pub use disk::Disk;
pub use message::{Message, Reply};
pub use parameters::{Config, Promise, param};
pub use properties::Monitors;
pub use server::Server;
pub use tokens::Deferred;
pub use update::Update;

use netsplit_kit::kv::Op;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum SharedMemory {
    /// Stores a replica.
    Server(Server),
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Stores a replica.
    Server,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server asks the others for updates that it has missed.
    CatchUp,
    /// A client's request has timed out.
    Retry,
    /// A client might send its next request.
    Workload,
}

pub type Context<'a> = netsplit_sim::Context<'a, SharedMemory>;

impl Protocol for SharedMemory {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    /// The server to send the request to, if specified, and the operation.
    type Command = (Option<NodeId>, Op);
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.wipes = old.wipes.wrapping_add(1);
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => SharedMemory::Server(Server::start(cx)),
            Kind::Client => SharedMemory::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (SharedMemory::Server(server), message) => server.on_message(from, message, cx),
            (SharedMemory::Client(client), Message::ClientReply(reply)) => {
                client::on_reply(client, from, reply, cx);
            }
            (SharedMemory::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            SharedMemory::Server(server) => server.catch_up(cx),
            SharedMemory::Client(client) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, (to, op): (Option<NodeId>, Op), cx: &mut Context) {
        if let SharedMemory::Client(client) = self {
            client.on_command(to, op, cx);
        }
    }
}
