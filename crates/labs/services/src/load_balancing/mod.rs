//! Load balancing: choosing which of several servers gets each request.
//!
//! Source: Michael Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing*, IEEE TPDS 2001.
//! Read these modules alongside the paper:
//!
//! | in the paper | module |
//! |---|---|
//! | §1, the supermarket model: customers arrive at random, and each joins the shortest of d queues | `choice` |
//! | first in, first out; exponentially distributed service times | `server` |
//! | §2, the expected time in the system | `lab::experiments` |
//!
//! Two modules go beyond the paper. `balancer` reassigns the requests of servers that fail. `rotation` uses
//! health checks (with Envoy's *panic threshold* and *outlier detection*) to decide which servers are in use,
//! and starts standby servers. The black hole, a server that attracts requests by failing fast, is described
//! in Beyer et al., *Site Reliability Engineering*, 2016, chapter 20.

mod balancer;
mod choice;
mod client;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod rotation;
mod server;
pub mod story;

pub use balancer::{Assignment, Balancer};
pub use choice::Algorithm;
pub use client::Client;
pub use message::{Job, Message, Reply};
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use rotation::{Backend, Rotation, Status};
pub use server::{Phase, Server};

use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, Timeouts, ran};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Balancing {
    Client(Client),
    Balancer(Balancer),
    Server(Server),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Client,
    Balancer,
    Server,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Arrival,
    /// The next round of health checks is due.
    Check,
    /// The given server hasn't answered its health check in time.
    Overdue(NodeId),
    /// On a server, the worker with this index has finished its request.
    Served(u8),
    Started,
    Broken(NodeId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Ask,
}

pub type Context<'a> = netsplit_sim::Context<'a, Balancing>;

/// The balancer's node ID. The active servers come next, then the standby servers, then the clients.
pub const BALANCER: NodeId = NodeId(0);
/// The first server, which the settings can make slow or broken.
pub const FIRST_SERVER: NodeId = NodeId(1);

impl Protocol for Balancing {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    /// The serial number of a client's last request.
    type Disk = u32;

    const TIMEOUTS: Timeouts = &[&[param::check, param::patience]];
    const LINK_KIND: LinkKind = LinkKind::Stream;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let balancer = NodeSpec::side("balancer", Kind::Balancer, noun!("balancer"));
        let servers =
            NodeSpec::side("shop", Kind::Server, noun!("server")).numbered(config.servers + config.reserve);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        std::iter::once(balancer).chain(servers).chain(clients).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Client => Balancing::Client(Client::start(cx)),
            Kind::Balancer => Balancing::Balancer(Balancer::start(cx)),
            Kind::Server => Balancing::Server(Server::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Balancing::Client(client), Message::Answer(job, reply)) => {
                client.on_answer(job, reply, cx);
            }
            (Balancing::Client(client), Message::Closed) => client.on_closed(cx),
            (Balancing::Balancer(balancer), message) => balancer.on_message(from, message, cx),
            (Balancing::Server(server), message) => server.on_message(message, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (node, Timer::Broken(peer)) => {
                ran!(cx, "notify");
                cx.send(peer, Message::Closed);
                match node {
                    Balancing::Balancer(balancer) => balancer.on_closed(peer, cx),
                    Balancing::Server(server) => server.on_closed(cx),
                    Balancing::Client(_) => {}
                }
            }
            (Balancing::Client(client), _) => client.on_arrival(cx),
            (Balancing::Balancer(balancer), Timer::Overdue(server)) => balancer.on_overdue(server, cx),
            (Balancing::Balancer(balancer), _) => balancer.on_check(cx),
            (Balancing::Server(server), Timer::Served(worker)) => server.on_served(worker, cx),
            (Balancing::Server(server), _) => server.on_started(cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        if let (Balancing::Client(client), Command::Ask) = (self, command) {
            client.request(true, cx);
        }
    }

    /// Handles a broken link, which only the sender notices. A node that owes a reply notifies its peer once
    /// the link works again, much as TCP sends a reset. Otherwise, the peer would wait for ever.
    fn on_disconnect(&mut self, peer: NodeId, cx: &mut Context) {
        // All connections go through the balancer.
        if ![cx.me, peer].contains(&BALANCER) {
            return;
        }
        match self {
            Balancing::Client(client) => return client.on_closed(cx),
            Balancing::Balancer(balancer) => balancer.on_closed(peer, cx),
            Balancing::Server(_) => {}
        }
        cx.set_timer(Timer::Broken(peer), cx.config.check);
    }

    /// The counter stands for identifiers that never repeat, so an old reply can't match a new request.
    fn finish_wipe(new: &mut u32, old: u32) {
        *new = old;
    }
}
