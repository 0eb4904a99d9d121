//! Consensus where messages may take any time: nobody can promise that it ends, and a coin ends it all the same.
//!
//! Sources: Michael Fischer, Nancy Lynch and Michael Paterson, *Impossibility of Distributed Consensus with One Faulty Process*, 1985, and Michael
//! Ben-Or, *Another Advantage of Free Choice*, 1983. Read beside them `process`, which is Ben-Or's Protocol A step by step, and `valence`, which is
//! §2 of the first paper: whether a configuration is still bivalent. `adversary` is its §3.
//!
//! Without the coin the protocol is a deterministic one, of which Fischer, Lynch and Paterson speak: a process that has heard of no majority
//! gives way, and takes what it has heard from another one, as people do who meet in a corridor. The paper's messages are never lost. Here they may be, so everybody says again what nobody answers; and a process writes
//! everything down, so that one that has crashed is the same as one that is very slow.

mod adversary;
pub mod lab;
mod message;
pub mod parameters;
mod process;
mod properties;
pub mod story;
mod valence;

pub use message::{Message, Value, Vote};
pub use parameters::Config;
pub use process::{Disk, Process};
pub use properties::Monitors;
pub use valence::{Outcomes, Valence, only_value, valence};

use netsplit_sim::{NodeId, NodeSpec, NodeState, Protocol, StagePosition};
use netsplit_text::noun;
use serde::Serialize;

/// A process's only timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// It says once more what it has said.
    Again,
}

/// What handlers are given.
pub type Context<'a> = netsplit_sim::Context<'a, Process>;

impl Protocol for Process {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = ();
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let seat = |(place, disk): (usize, Disk)| NodeSpec {
            name: format!("p{}", place + 1),
            kind: (),
            role: noun!("process"),
            place: StagePosition::Ring,
            disk,
        };
        config.initial_disks().enumerate().map(seat).collect()
    }

    fn start((): (), cx: &mut Context) -> Self {
        Process::start(cx)
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.on_vote(from, message, cx);
    }

    fn on_timer(&mut self, Timer::Again: Timer, cx: &mut Context) {
        self.repeat_vote(cx);
    }

    fn on_command(&mut self, (): (), _: &mut Context) {}

    fn holds_back(
        from: NodeId,
        to: NodeId,
        message: &Message,
        nodes: &[NodeState<Self>],
        config: &Config,
    ) -> bool {
        adversary::holds_back(from, to, message, nodes, config)
    }

    fn holds_messages(config: &Config) -> bool {
        config.by_hand
    }
}
