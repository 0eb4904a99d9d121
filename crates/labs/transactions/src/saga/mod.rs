//! Sagas: a long-lived transaction split into a sequence of short transactions, each paired with a
//! compensating transaction.
//!
//! Source: Hector Garcia-Molina and Kenneth Salem, *Sagas*, SIGMOD 1987. The paper runs a saga in one
//! database. Here, as in modern systems, each transaction runs in a service with its own database. The
//! modules correspond to the paper as follows:
//!
//! | in the paper | here |
//! |---|---|
//! | a saga, T1 to Tn | `work` |
//! | a transaction T and its compensating transaction C | `service` |
//! | the saga execution component; backward and forward recovery | `orchestration` |
//! | the log; saving the state needed to resume | `disk`, `outbox` |
//! | other errors: a compensating transaction that fails | `service`, `outbox` |
//! | T1 … Tn, or T1 … Tj Cj … C1 | `properties` |
//!
//! Three modules go beyond the paper. `choreography` has no coordinator, and each service notifies the next.
//! `two_phase` does the same work in one atomic transaction (Gray 1978; see also the `atomic_commit` lab).
//! `pivot` deals with a step that has no compensating transaction.
//!
//! `order_service` begins and ends all sagas, however they are coordinated. `books` holds the services' data,
//! and `customer` places the orders.

mod books;
mod choreography;
mod customer;
mod disk;
pub mod lab;
mod message;
mod orchestration;
mod order_service;
mod outbox;
pub mod parameters;
mod pivot;
mod properties;
mod service;
pub mod story;
mod two_phase;
mod work;

pub use books::{Account, Books};
pub use customer::Customer;
pub use disk::{Disk, Event, History, Lock, Record};
pub use message::{Message, Signal};
pub use outbox::OutboxEntry;
pub use parameters::{Config, Coordination, param};
pub use properties::Monitors;
pub use service::Service;
pub use work::{Purpose, Saga, Step};

use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{NodeId, NodeSpec, Protocol, StagePosition, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Shop {
    /// The order service, which keeps all of its state on disk.
    Orders,
    Service(Service),
    Customer(Customer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Orders,
    Service(Step),
    Customer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Time to resend the unanswered message about the given saga to the given node.
    Resend {
        saga: u32,
        to: NodeId,
    },
    Answer,
    /// Time to place a random order.
    Workload,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Buy,
    Restock,
    /// Makes a service refuse the next step that it is asked to execute.
    Refuse,
    /// Brings in money or lamps from outside, so that a long run doesn't exhaust them.
    Refill,
}

pub type Context<'a> = netsplit_sim::Context<'a, Shop>;

/// The order service's node id. The services that execute the steps come next, followed by the customers.
pub const ORDER_SERVICE: NodeId = NodeId(0);

const FIRST_CUSTOMER: NodeId = NodeId(Step::ALL.len() as u16 + 1);

impl Protocol for Shop {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::retry]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let spec = |name: &str, kind, role, accounts: &[(Account, i64)]| NodeSpec {
            name: name.to_owned(),
            kind,
            role,
            place: StagePosition::Side,
            disk: Disk { books: Books::of(accounts), ..Disk::default() },
        };
        let customers = || CUSTOMERS.iter().take(config.customers as usize).zip(FIRST_CUSTOMER.0..);
        let mut money = vec![(Account::Till, 0)];
        money.extend(customers().map(|(_, place)| (Account::Customer(NodeId(place)), config.money as i64)));
        let service = |step: Step| {
            let (name, accounts) = match step {
                Step::Payment => ("payment", &money[..]),
                Step::Inventory => ("inventory", &[(Account::Shelf, config.lamps as i64)][..]),
                Step::Shipping => ("shipping", &[(Account::Sent, 0)][..]),
            };
            spec(name, Kind::Service(step), noun!("service"), accounts)
        };
        let customer = |(name, _): (&&str, u16)| spec(name, Kind::Customer, noun!("customer"), &[]);
        std::iter::once(spec("orders", Kind::Orders, noun!("order service"), &[]))
            .chain(Step::ALL.map(service))
            .chain(customers().map(customer))
            .collect()
    }

    /// Real orders and sagas have globally unique ids, so no service takes a new one for a duplicate.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.begun = old.begun;
        new.books = Books::of(&new.books.iter().map(|(account, _)| (account, 0)).collect::<Vec<_>>());
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Orders => {
                order_service::start(cx);
                Shop::Orders
            }
            Kind::Service(step) => Shop::Service(Service::start(step, cx)),
            Kind::Customer => Shop::Customer(Customer::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Shop::Orders, Message::Order { serial }) => order_service::on_order(from, serial, cx),
            (Shop::Orders, Message::Step { saga, signal, .. }) => {
                order_service::on_answer(from, saga, signal, cx);
            }
            (Shop::Service(service), Message::Step { saga, signal, .. }) => {
                service.on_message(from, saga, signal, cx);
            }
            (Shop::Customer(customer), Message::Answer { serial, done }) => {
                customer.on_answer(serial, done, cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Shop::Orders, Timer::Resend { saga, to }) => order_service::on_answer_timeout(saga, to, cx),
            (_, Timer::Resend { saga, to }) => outbox::resend(saga, to, cx),
            (Shop::Customer(customer), _) => customer.on_timer(timer, cx),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (Shop::Orders, Command::Restock) => order_service::restock(cx),
            (Shop::Service(service), Command::Refuse) => service.refuses = true,
            (Shop::Service(service), Command::Refill) => service.refill(cx),
            (Shop::Customer(customer), Command::Buy) => customer.order_lamp(cx),
            _ => {}
        }
    }
}
