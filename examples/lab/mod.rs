//! The alternating bit protocol, which delivers every message exactly once and in order over a network that
//! loses messages.
//!
//! Source: Keith Bartlett, Roger Scantlebury and Peter Wilkinson, *A note on reliable full-duplex
//! transmission over half-duplex links*, 1969. Read `sender` first, then `receiver`. In the paper, each end
//! plays both roles.

mod disk;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod receiver;
mod sender;
pub mod story;

// Only rustfmt follows this declaration. `tests/labs` compiles the tests.
#[cfg(false)]
mod tests;

pub use disk::Disk;
pub use message::Message;
pub use parameters::{Config, param};
pub use sender::Sender;

use netsplit_sim::{NodeId, NodeSpec, Protocol};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Station {
    /// The node that sends messages.
    Sender(Sender),
    /// The node that delivers messages. All its state is on disk.
    Receiver,
}

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Sends messages and retransmits them until they are acknowledged.
    Sender,
    /// Delivers and acknowledges messages.
    Receiver,
}

/// The sender's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Fires when the next message is ready to send.
    Next,
    /// Fires when an acknowledgement hasn't arrived in time.
    Timeout,
}

/// The context passed to every handler.
pub type Context<'a> = netsplit_sim::Context<'a, Station>;

/// The sender's id, which is its position in the roster.
const SENDER: NodeId = NodeId(0);
const RECEIVER: NodeId = NodeId(1);

impl Protocol for Station {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = ();
    type Config = Config;
    type Disk = Disk;

    fn roster(_: &Config) -> Vec<NodeSpec<Self>> {
        vec![
            NodeSpec::peer("A", Kind::Sender, noun!("sender")),
            NodeSpec::peer("B", Kind::Receiver, noun!("receiver")),
        ]
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Sender => Station::Sender(Sender::start(cx)),
            Kind::Receiver => Station::Receiver,
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Station::Receiver, Message::Data { bit, number }) => receiver::on_data(from, bit, number, cx),
            (Station::Sender(sender), Message::Ack { bit }) => sender.on_ack(bit, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Station::Sender(sender), Timer::Next) => sender.on_next(cx),
            (Station::Sender(_), Timer::Timeout) => sender::on_timeout(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, (): (), cx: &mut Context) {
        if let Station::Sender(sender) = self {
            sender.send_now(cx);
        }
    }
}
