//! Distributed tracing: one order passes through eight services. Where was the time spent, and which service
//! was slow?
//!
//! How the sources map to the code:
//!
//! | in the sources | here |
//! |---|---|
//! | Sigelman et al. 2010, *Dapper*, §2.1: trace trees and spans | `span` |
//! | Dapper, §2.2: trace contexts are propagated with each call | `service`, `message` |
//! | W3C, *Trace Context*, §3: the `traceparent` header | `span` |
//! | Dapper, §2.4 and 4: whole traces are sampled, not spans | `service`, `collector` |
//! | Jaeger, *Clock Skew Adjustment* | `skew` |
//!
//! As in Dapper, the caller chooses the span ID for each call. Dapper's depot is called the collector here.
//! *Tail sampling*, which decides whether to keep a trace after it has ended, is a later technique used by
//! OpenTelemetry's collector.

mod collector;
mod customer;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod service;
pub mod skew;
mod span;
pub mod story;

pub use collector::{Collector, Trace};
pub use customer::Customer;
pub use message::Message;
pub use parameters::{Config, Times, param};
pub use properties::{Monitors, Progress, TrueSpan};
pub use service::{FAR_LONGER, OpenSpan, Service, SpanEvent};
pub use span::{Context as SpanContext, Span};

use netsplit_kit::wal::Wal;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Tracing {
    Customer(Customer),
    Service(Service),
    Collector(Collector),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Customer,
    Service,
    Collector,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Workload,
    /// A service has finished a step of its own work for this span.
    Worked(u64),
    /// The call with this span ID has timed out.
    Overdue(u64),
    /// Tail sampling stops waiting for the spans of this trace.
    Decide(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Order,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct LogLine {
    /// The timestamp on the service's own clock, in µs.
    pub at: netsplit_sim::Micros,
    /// The trace ID, used to correlate log lines across services.
    pub trace: u64,
    /// `true` if this line marks the start of a span, `false` if it marks the end.
    pub begins: bool,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The log (services only).
    pub log: Wal<LogLine>,
    /// The stored traces (collector only).
    pub kept: Vec<Trace>,
    /// The number of orders placed so far (customer only).
    pub orders: u32,
}

pub type Context<'a> = netsplit_sim::Context<'a, Tracing>;

pub const CUSTOMER: NodeId = NodeId(0);
/// The first service, which receives the customers' requests.
pub const WEB: NodeId = NodeId(1);

pub struct ServiceSpec {
    pub name: &'static str,
    /// The services that this service calls, in order, as indices into `SERVICES`.
    pub calls: &'static [u16],
}

const fn service(name: &'static str, calls: &'static [u16]) -> ServiceSpec {
    ServiceSpec { name, calls }
}

pub const SERVICES: [ServiceSpec; 8] = [
    service("web", &[1, 2]),
    service("cart", &[3]),
    service("orders", &[4, 5, 6]),
    service("prices", &[]),
    service("stock", &[]),
    service("payment", &[7]),
    service("shipping", &[]),
    service("bank", &[]),
];

/// The last service, which the settings can make slow.
pub const BANK: NodeId = NodeId(COLLECTOR.0 - 1);
pub const COLLECTOR: NodeId = NodeId(WEB.0 + SERVICES.len() as u16);

pub fn service_spec(node: NodeId) -> Option<&'static ServiceSpec> {
    SERVICES.get(usize::from(node.0.checked_sub(WEB.0)?))
}

/// How far each service's clock is ahead, in quarters of the configured maximum.
const CLOCKS_AHEAD: [i64; 8] = [2, 0, 4, 1, 3, 0, 4, 2];

impl Tracing {
    /// Clears the span events, so that the property checks see only those of the latest event.
    fn begin_event(&mut self) {
        if let Tracing::Service(service) = self {
            service.span_events.clear();
        }
    }
}

impl Protocol for Tracing {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience]];

    fn roster(_: &Config) -> Vec<NodeSpec<Self>> {
        let customer = NodeSpec::side("ann", Kind::Customer, noun!("customer"));
        let services = SERVICES.iter().map(|part| NodeSpec::side(part.name, Kind::Service, noun!("service")));
        let collector = NodeSpec::side("collector", Kind::Collector, noun!("collector"));
        std::iter::once(customer).chain(services).chain([collector]).collect()
    }

    fn initial_clock_skew(node: NodeId, config: &Config) -> (i64, i32) {
        let place = usize::from(node.0.wrapping_sub(WEB.0));
        (CLOCKS_AHEAD.get(place).map_or(0, |quarters| quarters * config.off as i64 / 4), 0)
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Customer => Tracing::Customer(Customer::start(cx)),
            Kind::Service => Tracing::Service(Service::default()),
            Kind::Collector => Tracing::Collector(Collector::default()),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.begin_event();
        match (self, message) {
            (Tracing::Customer(customer), Message::Answer { span, failed }) => {
                customer.on_answer(span, failed, cx);
            }
            (Tracing::Service(service), Message::Ask { context, order }) => {
                service.on_ask(from, context, order, cx);
            }
            (Tracing::Service(service), Message::Answer { span, failed }) => {
                service.on_answer(span, failed, cx);
            }
            (Tracing::Collector(collector), Message::Report(span)) => collector.on_report(span, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        self.begin_event();
        match (self, timer) {
            (Tracing::Customer(customer), Timer::Workload) => customer.on_workload(cx),
            (Tracing::Customer(customer), Timer::Overdue(span)) => customer.on_answer(span, true, cx),
            (Tracing::Service(service), Timer::Worked(span)) => service.on_worked(span, cx),
            (Tracing::Service(service), Timer::Overdue(span)) => service.on_overdue(span, cx),
            (Tracing::Collector(collector), Timer::Decide(trace)) => collector.decide(trace, cx),
            _ => {}
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Context) {
        if let Tracing::Customer(customer) = self {
            customer.order(cx);
        }
    }

    /// Order numbers only tell the orders of a run apart, so they never repeat.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.orders = old.orders;
    }
}
