//! Multi-leader replication: each data centre has a leader that acknowledges writes immediately and
//! replicates them asynchronously.
//!
//! Sources: Douglas Terry et al., *Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage
//! System*, 1995, for uncoordinated writes, anti-entropy and merging. Paul Johnson and Robert Thomas, *The
//! Maintenance of Duplicate Databases* (RFC 677), 1975, for last write wins.
//!
//! Start with `leader`, which follows a write from its client to every replica. Conflicts are resolved in
//! `netsplit_kit::conflicts`, and `durability` finds the acknowledged writes that a failure loses.

mod client;
mod disk;
mod durability;
mod given;
pub mod lab;
mod leader;
mod message;
pub mod parameters;
mod properties;
pub mod story;
mod write;

pub use client::Client;
pub use disk::Disk;
pub use leader::Leader;
pub use message::Message;
pub use parameters::{Config, Topology, param};
pub use properties::Monitors;
pub use write::Write;

use netsplit_kit::kv::Op;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts, narrate};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum MultiLeader {
    /// A leader, which accepts writes in its data centre.
    Leader(Leader),
    Client(Client),
    /// A data centre that has been permanently destroyed.
    Destroyed,
}

#[derive(Clone, Debug)]
pub enum Command {
    /// Makes a client send an operation to the given leader or, if none is given, to its usual leader.
    Request(Option<NodeId>, Op),
    /// Destroys a data centre. Unlike a crash, this erases the leader's disk.
    Destroy,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A data centre's leader, which accepts writes.
    Leader,
    Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A leader starts a round of anti-entropy.
    CatchUp,
    /// A client's request times out.
    Retry,
    /// Drives a client's random workload.
    Workload,
}

pub type Context<'a> = netsplit_sim::Context<'a, MultiLeader>;

impl Protocol for MultiLeader {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::client_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let leaders = NodeSpec::peer("n", Kind::Leader, noun!("server")).numbered(config.servers);
        let clients = NodeSpec::side("c", Kind::Client, noun!("client")).numbered(config.clients);
        leaders.chain(clients).collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.wipes = old.wipes.wrapping_add(1);
        new.is_destroyed = old.is_destroyed;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Leader if cx.disk.is_destroyed => MultiLeader::Destroyed,
            Kind::Leader => MultiLeader::Leader(Leader::start(cx)),
            Kind::Client => MultiLeader::Client(Client::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (MultiLeader::Leader(leader), message) => leader.on_message(from, message, cx),
            (MultiLeader::Client(client), Message::ClientReply { origin, answer }) => {
                client.on_answer(from, origin, answer, cx);
            }
            (MultiLeader::Client(_) | MultiLeader::Destroyed, _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            MultiLeader::Leader(leader) => leader.catch_up(cx),
            MultiLeader::Client(client) => client.on_timer(timer, cx),
            MultiLeader::Destroyed => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (&mut *self, command) {
            (MultiLeader::Client(client), Command::Request(to, op)) => client.on_command(to, op, cx),
            (MultiLeader::Leader(_), Command::Destroy) => {
                narrate!(cx, story::DESTROYED);
                cx.cancel_timer(Timer::CatchUp);
                *cx.disk = Disk { is_destroyed: true, ..Disk::default() };
                *self = MultiLeader::Destroyed;
            }
            _ => {}
        }
    }
}
