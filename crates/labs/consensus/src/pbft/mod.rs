//! Practical Byzantine Fault Tolerance: agreement among replicas, some of which might lie.
//!
//! Source: Miguel Castro and Barbara Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999. The modules
//! follow its §4: `client` is §4.1, `normal_case` is §4.2, `checkpoints` is §4.3 (Garbage Collection),
//! `view_changes` and `new_view` are §4.4, and `timers` is §4.5.2 (Liveness). `properties` checks the claims
//! of §4.5. `retransmission`, which recovers from message loss, follows the same authors' *Practical
//! Byzantine Fault Tolerance and Proactive Recovery*, 2002.
//!
//! **Signatures** are unforgeable by construction and involve no cryptography. Only [`Signed::new`] and
//! [`Signed::new_lie`] create a [`Signed`] statement, and both take the author from the running node's
//! context. Any node can forward a statement that another has signed, but not even a Byzantine node can sign
//! in another's name.
//!
//! **Lies** are implemented in [`byzantine`] and sent as ordinary messages. Each lie is flagged for display
//! ([`Signed::is_lie`]), but the protocol never acts on that flag.
//!
//! The paper counts a crash as one of the f tolerated faults. Here a replica's view, log and state are on
//! disk, so a replica that restarts has forgotten nothing and merely looks slow.

pub mod byzantine;
mod checkpoints;
mod client;
mod disk;
mod given;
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
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use replica::Replica;
pub use signature::{Digest, Signed};
pub use timers::TimerReason;

use netsplit_kit::kv::Op;
use netsplit_sim::{ByzantineFault, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Pbft {
    /// Runs a copy of the service.
    Replica(Replica),
    /// Sends requests.
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Runs a copy of the service.
    Replica,
    /// Sends requests.
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A replica's view-change timeout, which runs while it waits for a request to be executed or for a new
    /// view.
    View,
    /// Fires when a replica that is missing messages should send a STATUS.
    Status,
    /// A client's timeout while it waits for replies.
    Retry,
    /// Fires when a client may generate its next request.
    Workload,
    /// Fires when a slow primary must stop stalling to avoid a view change.
    Stall,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes a client request an operation.
    Request {
        /// The replica to ask, or `None` for the client's presumed primary.
        to: Option<NodeId>,
        op: Op,
    },
    /// Makes a replica act as if its view-change timer had expired.
    TimeOutNow,
}

pub type Context<'a> = netsplit_sim::Context<'a, Pbft>;

impl Protocol for Pbft {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::resend, param::view_timeout], &[param::client_timeout]];
    const BYZANTINE_FAULTS: &'static [ByzantineFault] = byzantine::BYZANTINE_FAULTS;

    /// Numbers the replicas from 0, so that the primary follows directly from the view number (§4).
    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let replica = |index| NodeSpec::peer(format!("r{index}"), Kind::Replica, noun!("replica"));
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        (0..config.replicas()).map(replica).chain(clients).collect()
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
            // Only a client can sign a request.
            (Pbft::Replica(_), Command::Request { .. }) | (Pbft::Client(_), Command::TimeOutNow) => {}
        }
    }
}
