//! A coordination service, and three recipes that its clients build from znodes and watches.
//!
//! Source: Hunt, Konar, Junqueira and Reed 2010, *ZooKeeper: Wait-free Coordination for Internet-scale Systems*.
//!
//! | in the paper | here |
//! |---|---|
//! | §2.1 and §2.2: znodes, watches, sessions and the API | `service` |
//! | §2.1: a client's end of a session | `client` |
//! | §2.3: a configuration with a `ready` znode | `configuration` |
//! | §2.4: the simple lock, and the lock without the herd effect | `lock` |
//!
//! One node stands for the whole replicated service. The Zab lab shows its inside.

mod client;
mod configuration;
mod durability;
mod given;
pub mod lab;
mod lock;
mod message;
pub mod parameters;
mod properties;
mod service;
pub mod story;

pub use client::{Client, PUBLISHER, Phase};
pub use message::{Answer, Body, Call, Message, Path};
pub use parameters::{Config, Recipe, param};
pub use properties::Monitors;
pub use service::{Service, Tree, Znode};

use netsplit_sim::{LinkKind, Micros, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Client,
    Service,
}

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Node {
    Client(Client),
    Service(Service),
}

/// A node's persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// How many sessions a client has opened, so that each gets a new number.
    pub sessions: u64,
    /// The service's replicated state.
    pub tree: Tree,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A client has something new to do.
    NextJob,
    /// A client has finished the work for which it took the lock.
    WorkDone,
    Heartbeat,
    /// The service looks for sessions that have timed out.
    SessionTimeout,
    /// The service sends the notifications that it has held back.
    LateNotifications,
}

#[derive(Clone, Copy, Debug)]
pub enum Command {
    /// Takes the lock and holds it for this many µs.
    Lock(Micros),
    Unlock,
    /// Publishes the address of the database with this number.
    Publish(u64),
    /// Reads the configuration.
    Read,
}

pub type Context<'a> = netsplit_sim::Context<'a, Node>;

impl Protocol for Node {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::timeout]];
    const LINK_KIND: LinkKind = LinkKind::Fifo;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let client = |id| {
            let is_publisher = config.recipe == Recipe::Configuration && id == PUBLISHER;
            NodeSpec::peer(
                name(id),
                Kind::Client,
                if is_publisher { noun!("publisher") } else { noun!("client") },
            )
        };
        let disk = Disk { sessions: 0, tree: Tree::new(config) };
        let service = NodeSpec { disk, ..NodeSpec::side("ZK", Kind::Service, noun!("service")) };
        config.all_clients().map(client).chain([service]).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Client => Node::Client(Client::start(cx)),
            Kind::Service => Node::Service(Service::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Node::Client(client) => client.on_message(message, cx),
            Node::Service(service) => service.on_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Node::Client(client) => client.on_timer(timer, cx),
            Node::Service(service) => service.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        if let Node::Client(client) = self {
            client.on_command(command, cx);
        }
    }

    /// In ZooKeeper, it is the service that numbers the sessions, and it rejects any session that it doesn't know.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk { sessions: old.sessions, tree: old.tree.emptied() };
    }
}

impl Node {
    pub fn as_client(&self) -> Option<&Client> {
        if let Node::Client(client) = self { Some(client) } else { None }
    }
}

/// Returns a client's name, such as `C1`.
fn name(client: NodeId) -> String {
    format!("C{}", client.0 + 1)
}
