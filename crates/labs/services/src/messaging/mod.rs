//! Message queues: a shop takes orders, and packers pack them. A queue decouples the two, so that neither has
//! to wait for the other.
//!
//! The lab combines several widely used mechanisms:
//!
//! | source | modules |
//! |---|---|
//! | RFC 9293 (TCP), §3.4 and 3.8: sequence numbers, a window, cumulative acknowledgements, retransmission | `window`, `shop` |
//! | AMQP 0-9-1, *Consumer Acknowledgements*; Amazon SQS, *visibility timeout*, *dead-letter queues* | `queue`, `packer` |
//! | Kafka's documentation, *Consumers*: partitions shared within a group; order within a partition | `sharing` |
//! | Richardson, *Microservices Patterns*, §3.3.6: idempotent consumers track the IDs of handled messages | `packer`, `database` |
//!
//! Congestion control and timeout estimation are left out: the window and the timeout are settings here.
//! Unlike a TCP connection, this channel survives crashes: the shop keeps its orders on disk until they are
//! acknowledged, and the queue stores which order comes next.

mod database;
mod disk;
pub mod lab;
mod message;
mod packer;
pub mod parameters;
mod properties;
mod queue;
mod sharing;
mod shop;
pub mod story;
pub mod window;

pub use disk::{Disk, Job, Order};
pub use message::Message;
pub use packer::{Delivery, Packer};
pub use parameters::{Config, Deduplication, param};
pub use properties::Monitors;
pub use queue::Queue;
pub use shop::Shop;
pub use window::ReorderBuffer;

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts, ran};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Messaging {
    Shop(Shop),
    Queue(Queue),
    Packer(Packer),
    Database,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Shop,
    Queue,
    Packer,
    Database,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Workload,
    Resend,
    /// This order's visibility timeout has expired without an acknowledgement.
    Overdue(u32),
    /// This packer hasn't asked for more work in time. The queue uses this timer when the packer has no
    /// acknowledgement outstanding.
    Silent(NodeId),
    Packed,
    /// An idle packer asks for work again.
    Idle,
    /// The database stores this order's ID, separately from its shipment.
    StoreId(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Places an order for a lamp on behalf of the customer at this index in `CUSTOMERS`.
    Order(u8),
}

pub type Context<'a> = netsplit_sim::Context<'a, Messaging>;

pub const SHOP: NodeId = NodeId(0);
/// The queue's node ID. The packers come next, and then the database, if there is one.
pub const QUEUE: NodeId = NodeId(1);

impl Protocol for Messaging {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::resend, param::patience]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let shop = NodeSpec::side("shop", Kind::Shop, noun!("shop"));
        let queue = NodeSpec::side("queue", Kind::Queue, noun!("queue"));
        let mut nodes = vec![shop, queue];
        nodes.extend(NodeSpec::side("pack", Kind::Packer, noun!("packer")).numbered(config.packers));
        if config.deduplication == Deduplication::Shared {
            nodes.push(NodeSpec::side("database", Kind::Database, noun!("database")));
        }
        nodes
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Shop => Messaging::Shop(Shop::start(cx)),
            Kind::Queue => Messaging::Queue(Queue::start(cx)),
            Kind::Packer => Messaging::Packer(Packer::start(cx)),
            Kind::Database => Messaging::Database,
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Messaging::Shop(shop), Message::Acknowledge { next }) => shop.on_acknowledge(next, cx),
            (Messaging::Shop(_), Message::Reset) => {
                ran!(cx, "on-reset", cx.disk.acknowledged);
                cx.disk.resumes_after = Some(cx.disk.acknowledged);
            }
            (Messaging::Queue(queue), message) => queue.on_message(from, message, cx),
            (Messaging::Packer(packer), Message::Job { order, acknowledged }) => {
                packer.on_order(order, acknowledged, cx);
            }
            (Messaging::Packer(packer), Message::Shipped { serial }) => packer.on_shipped(serial, cx),
            (Messaging::Database, Message::Ship { serial }) => database::on_ship(from, serial, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Messaging::Shop(shop), Timer::Workload) => shop.on_workload(cx),
            (Messaging::Shop(shop), Timer::Resend) => shop.on_resend(cx),
            (Messaging::Queue(queue), Timer::Overdue(serial)) => queue.on_overdue(serial, cx),
            (Messaging::Queue(queue), Timer::Silent(packer)) => queue.on_silence(packer, cx),
            (Messaging::Packer(packer), Timer::Packed) => packer.on_packed(cx),
            (Messaging::Packer(packer), Timer::Idle) => packer.ask(cx),
            (Messaging::Packer(packer), Timer::Resend) => packer.commit(cx),
            (Messaging::Database, Timer::StoreId(serial)) => database::store_id(serial, cx),
            _ => {}
        }
    }

    fn on_command(&mut self, Command::Order(customer): Command, cx: &mut Context) {
        if let Messaging::Shop(shop) = self {
            shop.take_order(customer, cx);
        }
    }

    /// A wiped shop opens a new connection. As in TCP, its sequence numbers don't repeat those of the old one, so
    /// the queue can't take new orders for duplicates.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.is_replacement = true;
        new.acknowledged = old.last_serial();
        new.resumes_after = (new.acknowledged > 0).then_some(new.acknowledged);
    }
}
