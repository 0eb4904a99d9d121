//! Retries: they help an individual caller, but can overload the service that all callers share.
//!
//! Sources: Marc Brooker, *Exponential Backoff and Jitter*, AWS Architecture Blog 2015; Michael Nygard,
//! *Release It!*, 2007; Nathan Bronson et al., *Metastable Failures in Distributed Systems*, `HotOS` 2021.
//! Read these modules alongside them:
//!
//! | in the source | modules |
//! |---|---|
//! | Brooker: exponential backoff; full, equal and decorrelated jitter | `backoff` |
//! | Brooker: clients that contend for one row with a read and a compare-and-set | `contention` |
//! | Nygard, chapter 5: timeouts, the circuit breaker | `caller`, `breaker` |
//! | Bronson: an overload that sustains itself; goodput | `service`, `traffic`, `properties` |
//! | Brooker 2022, *Fixing retries with token buckets and circuit breakers*: the retry budget | `budget` |
//!
//! `crowd` represents many independent users. `layer` is a service that calls the next service in a chain,
//! with retries of its own.

mod backoff;
mod breaker;
mod budget;
mod caller;
mod contention;
mod crowd;
pub mod lab;
mod layer;
mod message;
pub mod parameters;
mod properties;
mod service;
pub mod story;
mod traffic;

pub use backoff::Backoff;
pub use breaker::{Breaker, Circuit};
pub use budget::Budget;
pub use caller::{Call, Caller, Origin};
pub use contention::{Contender, Row};
pub use crowd::Crowd;
pub use layer::Layer;
pub use message::Message;
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use service::{Service, Waiting};
pub use traffic::Sample;

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Retries {
    Crowd(Crowd),
    Layer(Layer),
    Service(Service),
    Row(Row),
    Contender(Contender),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Crowd,
    Layer,
    Service,
    Row,
    Contender,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Arrival,
    /// The call with this number has timed out.
    Timeout(u32),
    /// The backoff for the call with this number is over, so it's retried.
    Again(u32),
    Done,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Order,
    /// A contender starts a new update of the row.
    Update,
}

pub type Context<'a> = netsplit_sim::Context<'a, Retries>;

/// The names of the services, in call order. The last service in a chain does the actual work.
const SERVICES: [&str; 4] = ["orders", "payment", "bank", "ledger"];

/// Returns the service that node `me` calls: each service calls the next in the chain, and crowds call the
/// first.
pub fn callee_of(me: NodeId, config: &Config) -> NodeId {
    if u64::from(me.0) < config.layers { NodeId(me.0 + 1) } else { NodeId(0) }
}

pub fn last_service(config: &Config) -> NodeId {
    NodeId(config.layers as u16 - 1)
}

impl Protocol for Retries {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    /// The number of a caller's latest call, or of a contender's latest attempt.
    type Disk = u32;

    const TIMEOUTS: Timeouts = &[&[param::patience]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        if config.contend {
            let row = NodeSpec::peer("row", Kind::Row, noun!("database"));
            let contenders = NodeSpec::peer("c", Kind::Contender, noun!("client")).numbered(config.clients);
            return std::iter::once(row).chain(contenders).collect();
        }
        // If there is only one service, it's named `payment`.
        let names = if config.layers == 1 { &SERVICES[1..2] } else { &SERVICES[..config.layers as usize] };
        let (service, layers) = names.split_last().expect("there is at least one layer");
        let layers = layers.iter().map(|name| NodeSpec::side(*name, Kind::Layer, noun!("layer")));
        let service = NodeSpec::side(*service, Kind::Service, noun!("service"));
        let crowds = NodeSpec::side("crowd", Kind::Crowd, noun!("crowd")).numbered(2);
        layers.chain([service]).chain(crowds).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Crowd => Retries::Crowd(Crowd::start(cx)),
            Kind::Layer => Retries::Layer(Layer::default()),
            Kind::Service => Retries::Service(Service::default()),
            Kind::Row => Retries::Row(Row::default()),
            Kind::Contender => Retries::Contender(Contender::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Retries::Crowd(crowd), Message::Answer { call, attempt }) => crowd.on_answer(call, attempt, cx),
            (Retries::Layer(layer), message) => layer.on_message(from, message, cx),
            (Retries::Service(service), Message::Call { call, attempt, .. }) => {
                service.on_call(from, call, attempt, cx);
            }
            (Retries::Row(row), message) => row.on_message(from, message, cx),
            (Retries::Contender(contender), message) => contender.on_message(message, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Retries::Crowd(crowd), Timer::Arrival) => crowd.on_arrival(cx),
            (Retries::Crowd(crowd), timer) => crowd.on_timer(timer, cx),
            (Retries::Layer(layer), timer) => layer.on_timer(timer, cx),
            (Retries::Service(service), _) => service.on_done(cx),
            (Retries::Contender(contender), _) => contender.read(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (Retries::Crowd(crowd), Command::Order) => crowd.request(true, cx),
            (Retries::Contender(contender), Command::Update) => contender.start_over(cx),
            _ => {}
        }
    }

    /// The counter stands for identifiers that never repeat, so an old reply can't match a new call.
    fn finish_wipe(new: &mut u32, old: u32) {
        *new = old;
    }
}
