//! Primary-backup replication: one server orders all updates, and the others copy them.
//!
//! Sources: Peter Alsberg and John Day, *A Principle for Resilient Sharing of Distributed Resources*, 1976,
//! for how many hosts must have an update before it is acknowledged (`primary`) and for the fixed order of
//! succession. Brian Oki and Barbara Liskov, *Viewstamped Replication*, 1988, for the view change
//! (`take_over`). `MySQL`'s manual, *Semisynchronous Replication*, for when a write becomes visible (`reads`)
//! and for the timeout (`fallback`).
//!
//! Read `primary` first, then `backup`, `take_over` and `reads`.

mod backup;
mod client;
mod disk;
mod fallback;
mod given;
pub mod lab;
mod message;
pub mod parameters;
mod primary;
mod properties;
mod reads;
mod server;
pub mod story;
mod take_over;
mod work;

pub use client::Client;
pub use disk::{Disk, Log, view};
pub use message::{Message, State};
pub use parameters::{Config, param};
pub use primary::Primary;
pub use properties::Monitors;
pub use server::{Role, Server};
pub use take_over::Candidate;

use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum PrimaryBackup {
    /// A server, which stores a replica of the data.
    Server(Server),
    /// A client. The second field, which is for the monitors, records which server sent the last reply and
    /// which write that reply acknowledged or returned.
    Client(Client, #[serde(skip)] Option<(NodeId, RequestId)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A server, which stores a replica of the data.
    Server,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A backup has had no heartbeat for too long, or a view change has stalled.
    Timeout,
    /// The primary's next heartbeat is due.
    Heartbeat,
    /// A client's request has timed out.
    Retry,
    /// Drives a client's random workload.
    Workload,
    /// A write has waited too long for the backups.
    Fallback,
    /// A server has finished its current piece of work.
    Work,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Request {
        /// The server to send the request to, or `None` to let the client choose.
        to: Option<NodeId>,
        op: Op,
    },
    /// Makes a server start a view change to become the primary.
    TakeOver,
}

pub type Context<'a> = netsplit_sim::Context<'a, PrimaryBackup>;

impl Protocol for PrimaryBackup {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::heartbeat, param::patience], &[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let servers = NodeSpec::peer("n", Kind::Server, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        servers.chain(clients).collect()
    }

    /// A server with a new disk comes back as a backup, and never reuses a view. The view number stands in for
    /// Redis's random replication id.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.view = old.view;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Server => PrimaryBackup::Server(Server::start(cx)),
            Kind::Client => PrimaryBackup::Client(Client::start(cx), None),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (PrimaryBackup::Server(server), message) => server.on_message(from, message, cx),
            (PrimaryBackup::Client(client, told), Message::ClientReply { origin, answer, source }) => {
                *told = Some((from, source.unwrap_or(origin)));
                client.on_answer(from, origin, answer, cx);
            }
            (PrimaryBackup::Client(..), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            PrimaryBackup::Server(server) => server.on_timer(timer, cx),
            PrimaryBackup::Client(client, _) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (PrimaryBackup::Server(server), Command::TakeOver) => server.on_switchover(cx),
            (PrimaryBackup::Client(client, _), Command::Request { to, op }) => client.on_command(to, op, cx),
            _ => {}
        }
    }
}
