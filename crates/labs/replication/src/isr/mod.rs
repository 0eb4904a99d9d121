//! In-sync replicas: how Kafka replicates one partition's log on several brokers.
//!
//! A partition has a leader, which takes all writes, and followers, which fetch from it. A record is
//! committed once all *in-sync replicas* (the ISR) have it. The ISR shrinks and grows as followers fall
//! behind and catch up. Each module has its own sources:
//!
//! - `leader`, `fetching`, `follower`: Kafka's documentation, *Design*, §4.8 (Replication): the high
//!   watermark, the ISR, acks and `min.insync.replicas`.
//! - `epochs`: KIP-101 and KIP-279: a follower truncates its log by leader epoch, not by its high watermark.
//!   KIP-320's fencing of requests from other epochs is in `broker` and `controller`.
//! - `controller`: sessions and `AlterPartition`. KIP-380: messages for a broker's earlier incarnation are
//!   ignored. KIP-903: records fetched by an earlier incarnation don't qualify a broker for the ISR.
//! - `election`: the choice of a leader, with KIP-966's eligible leader replicas.
//! - `properties`: the invariants of Jason Gustafson's TLA+ specification `kafka-specification`, and of Jack
//!   Vanlightly's `kafka-tlaplus`, whose `maximal_isr` is in `leader`.
//!
//! The controller pushes the partition's state in `LeaderAndIsr`, whereas `KRaft`'s brokers fetch it as a
//! log. Offsets count from 0, as in Kafka. Leader epochs count from 1, so that 0 can mean none.

mod acknowledgements;
mod broker;
mod consumer;
mod controller;
mod disk;
mod election;
pub mod epochs;
mod fetcher;
mod fetching;
mod follower;
mod given;
pub mod lab;
mod leader;
mod message;
mod metadata;
pub mod parameters;
mod partition;
mod producer;
mod properties;
pub mod story;

pub use broker::{Broker, Role};
pub use consumer::Consumer;
pub use controller::{Cluster, Controller};
pub use disk::{Disk, Entry, Log, Record};
pub use epochs::EpochEnd;
pub use fetcher::{Fetcher, Step};
pub use leader::{Leader, Pending, Replica};
pub use message::{Batch, Fetch, Joiner, Message, Refusal};
pub use metadata::Metadata;
pub use parameters::{Acks, Config, param};
pub use partition::Partition;
pub use producer::{Acknowledged, Producer};
pub use properties::Monitors;

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;
use std::rc::Rc;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Isr {
    /// Stores a replica of the log.
    Broker(Broker),
    Producer(Producer),
    Consumer(Consumer),
    /// Elects the leader.
    Controller(Controller),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Stores a replica of the log.
    Broker,
    Producer,
    Consumer,
    /// Elects the leader.
    Controller,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A broker's next heartbeat is due.
    Heartbeat,
    /// A broker writes its log to disk.
    Flush,
    /// A leader checks for lagging followers.
    Lag,
    /// This node's fetch request has been held for the maximum time.
    Wait(NodeId),
    /// A fetch request has timed out, or its retry is due.
    Fetch,
    /// This broker's session with the controller has expired.
    Session(NodeId),
    /// A produce request has timed out, or its retry is due.
    Request,
    /// A metadata request has timed out, or its retry is due.
    Metadata,
    /// A producer might send a new record.
    Workload,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Write a record with this value.
    Produce(Rc<str>),
    /// Read again from this offset on.
    Seek(u64),
    /// Make this broker the leader.
    Elect(NodeId),
}

pub type Context<'a> = netsplit_sim::Context<'a, Isr>;

impl Protocol for Isr {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[
        &[param::heartbeat, param::session_timeout],
        &[param::fetch_wait_max, param::lag_time_max],
        &[param::retry_backoff, param::request_timeout],
    ];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let brokers = NodeSpec::peer("b", Kind::Broker, noun!("broker")).numbered(config.brokers);
        let producers = NodeSpec::side("p", Kind::Producer, noun!("producer")).numbered(config.producers);
        let consumers = NodeSpec::side("k", Kind::Consumer, noun!("consumer")).numbered(config.consumers);
        let mut controller = NodeSpec::<Self>::side("ctrl", Kind::Controller, noun!("controller"));
        controller.disk.cluster = Cluster::new(config);
        brokers.chain(producers).chain(consumers).chain([controller]).collect()
    }

    /// A Kafka broker registers with a new random incarnation id whenever it starts, whatever is on its disk
    /// (KIP-631). The number of boots stands in for that id.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.boots = old.boots;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Broker => Isr::Broker(Broker::start(cx)),
            Kind::Producer => Isr::Producer(Producer::start(cx)),
            Kind::Consumer => Isr::Consumer(Consumer::start(cx)),
            Kind::Controller => Isr::Controller(Controller::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Isr::Broker(broker) => broker.on_message(from, message, cx),
            Isr::Producer(producer) => producer.on_message(message, cx),
            Isr::Consumer(consumer) => consumer.on_message(message, cx),
            Isr::Controller(controller) => controller.on_message(from, &message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Isr::Broker(broker) => broker.on_timer(timer, cx),
            Isr::Producer(producer) => producer.on_timer(timer, cx),
            Isr::Consumer(consumer) => consumer.on_timer(timer, cx),
            Isr::Controller(controller) => controller.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (Isr::Producer(producer), Command::Produce(value)) => producer.on_command(value, cx),
            (Isr::Consumer(consumer), Command::Seek(offset)) => consumer.on_seek(offset, cx),
            (Isr::Controller(controller), Command::Elect(broker)) => controller.on_elect(broker, cx),
            _ => {}
        }
    }
}
