//! Practical Byzantine Fault Tolerance: agreement among replicas of which some may lie.
//!
//! Source: Miguel Castro and Barbara Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999. Read these files beside
//! its section 4: `client` is 4.1, `normal_case` 4.2, `checkpoints` 4.3 (Garbage Collection), `view_changes` and
//! `new_view` 4.4, `timers` 4.5.2 (Liveness); `properties` is what 4.5 proves. How lost messages are made up for is from
//! their *Practical Byzantine Fault Tolerance and Proactive Recovery*, 2002: `retransmission`.
//!
//! **Signatures** cannot be forged here by construction: only [`Signed::new`] and [`Signed::new_lie`] make a [`Signed`]
//! statement, and both take its author from the context of the node that runs. Anybody can pass on what another has
//! signed; nobody, whatever it lies, can say something in another's name. No bytes are encrypted for that.
//!
//! **Lies** are data and a few functions in [`byzantine`]: what a liar says are messages like all others. That a message is a
//! lie is written on it for those who watch ([`Signed::is_lie`]): no rule reads it.
//!
//! The paper counts a crash among the faults of which f are borne. Here a replica's view, log and state are on its disk,
//! so that one that restarts has forgotten nothing, and has only been slow.

pub mod byzantine;
mod checkpoints;
mod client;
mod disk;
pub mod lab;
mod message;
mod new_view;
mod normal_case;
pub mod parameters;
mod properties;
mod replica;
mod retransmission;
mod signature;
pub mod story;
mod timers;
mod view_changes;

pub use byzantine::Twin;
pub use client::{Client, Replies};
pub use disk::{Disk, Entry, Executed};
pub use message::{
    Certificate, Checkpoint, Message, NewView, Phase, Reply, Request, Stable, State, Status, ViewChange, Vote,
};
pub use parameters::Config;
pub use properties::Monitors;
pub use replica::Replica;
pub use signature::{Digest, Signed};
pub use timers::TimerReason;

use netsplit_kit::kv::Op;
use netsplit_sim::{ByzantineFault, NodeId, NodeSpec, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Pbft {
    /// Keeps a copy of the service.
    Replica(Replica),
    /// Sends requests.
    Client(Client),
}

/// Kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Keeps a copy of the service.
    Replica,
    /// Sends requests.
    Client,
}

/// Timers of replicas and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A replica has waited for a request to be executed, or for a new view, long enough.
    View,
    /// A replica that lacks something says how far it is.
    Status,
    /// A client has waited for an answer long enough.
    Retry,
    /// A client considers a request of its own.
    Workload,
    /// A slow primary can't safely stall any longer.
    Stall,
}

/// What people can tell a node to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Ask this replica, or the one that the client believes to be the primary, for an operation.
    Request {
        /// The replica, if one is named.
        to: Option<NodeId>,
        /// The operation.
        op: Op,
    },
    /// Act as if the timer of the view had expired.
    TimeOutNow,
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, Pbft>;

impl Protocol for Pbft {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const BYZANTINE_FAULTS: &'static [ByzantineFault] = byzantine::BYZANTINE_FAULTS;

    /// Replicas are numbered from 0, so that the view number says who is the primary (§4).
    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let replica = |place: u64| NodeSpec {
            name: format!("r{place}"),
            kind: Kind::Replica,
            role: noun!("replica"),
            place: StagePosition::Ring,
            disk: Disk::default(),
        };
        let client = |place: u64| NodeSpec {
            name: format!("c{}", place + 1),
            kind: Kind::Client,
            role: noun!("client"),
            place: StagePosition::Side,
            disk: Disk::default(),
        };
        (0..config.replicas()).map(replica).chain((0..config.clients).map(client)).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Replica => Pbft::Replica(Replica::start(cx)),
            Kind::Client => Pbft::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Pbft::Replica(replica), message) => replica.on_message(from, message, cx),
            (Pbft::Client(client), Message::Reply(reply)) => client::on_reply(client, reply, cx),
            (Pbft::Client(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Pbft::Replica(replica) => replica.on_timer(timer, cx),
            Pbft::Client(client) => client.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, order: Command, cx: &mut Context) {
        match (self, order) {
            (Pbft::Client(client), Command::Request { to, op }) => client.on_command(to, op, cx),
            (Pbft::Replica(replica), Command::TimeOutNow) => replica.on_timeout_command(cx),
            // Nobody but a client can sign a request.
            (Pbft::Replica(_), Command::Request { .. }) | (Pbft::Client(_), Command::TimeOutNow) => {}
        }
    }
}
