//! Chain replication: updates enter at the head and pass through every server to the tail, which acknowledges
//! them and answers all queries.
//!
//! Source: Robbert van Renesse and Fred Schneider, *Chain Replication for Supporting High Throughput and
//! Availability*, 2004. `updates` and `queries` are the normal case of §3. `master` and `neighbours` handle
//! the failure of a server and extend the chain again. `work` is the cost model of §5.
//!
//! The paper assumes fail-stop servers. Here a server might only be cut off, so the tail answers queries only
//! while it has a lease from the master (Gray and Cheriton 1989).
//!
//! Read `updates` first, then `queries`, `master` and `neighbours`.

mod client;
mod disk;
mod durability;
mod given;
pub mod lab;
mod master;
mod message;
mod neighbours;
pub mod parameters;
mod properties;
mod queries;
mod server;
pub mod story;
mod updates;
mod work;

pub use client::{ChainEnds, Client};
pub use disk::{Disk, Log};
pub use master::{Chain, Master, Member};
pub use message::{Message, Status};
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use server::{Server, Successor};

use netsplit_kit::kv::Op;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum ChainReplication {
    /// Stores a replica of the data.
    Server(Server),
    Client(Client),
    /// Configures the chain.
    Master(Master),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Stores a replica of the data.
    Server,
    Client,
    /// Configures the chain.
    Master,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A server sends a heartbeat and resends unconfirmed updates.
    Heartbeat,
    /// The master has had no heartbeat from this server for too long.
    Silence(NodeId),
    /// A client's request has timed out.
    Retry,
    /// A client might send a new request.
    Workload,
    /// A server has finished its current piece of work.
    Work,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes a client send a request.
    Request {
        /// The server to send the request to. Defaults to the head for updates and the tail for reads.
        to: Option<NodeId>,
        op: Op,
    },
}

pub type Context<'a> = netsplit_sim::Context<'a, ChainReplication>;

/// Returns the master's id, which comes after all servers and clients.
pub fn master(config: &Config) -> NodeId {
    NodeId((config.servers + config.clients) as u16)
}

impl Protocol for ChainReplication {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts =
        &[&[param::heartbeat, param::lease, param::patience], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        let mut master = NodeSpec::<Self>::side("m", Kind::Master, noun!("master"));
        master.disk.chain = Chain::new(config.servers);
        servers.chain(clients).chain([master]).collect()
    }

    /// The master starts out down if the `master` rule is off.
    fn is_initially_down(node: NodeId, config: &Config) -> bool {
        node == master(config) && !config.master
    }

    /// The master never takes a server with a new disk for its former self. The count stands in for a random id.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.incarnation = old.incarnation;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => ChainReplication::Server(Server::start(cx)),
            Kind::Client => ChainReplication::Client(Client::start(cx)),
            Kind::Master => ChainReplication::Master(Master::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            ChainReplication::Server(server) => server.on_message(from, message, cx),
            ChainReplication::Client(client) => client::on_message(client, from, message, cx),
            ChainReplication::Master(master) => master.on_message(from, &message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            ChainReplication::Server(server) => server.on_timer(timer, cx),
            ChainReplication::Client(client) => client.on_timer(timer, cx),
            ChainReplication::Master(master) => master.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        let Command::Request { to, op } = command;
        if let ChainReplication::Client(client) = self {
            client.on_command(to, op, cx);
        }
    }
}
