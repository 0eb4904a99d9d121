//! Remote procedure calls: a program calls a procedure on another machine as if it were local. This lab shows
//! the failures that a local call can't have.
//!
//! Source: Andrew Birrell and Bruce Nelson, *Implementing Remote Procedure Calls*, ACM TOCS 1984. Read these
//! modules alongside the paper:
//!
//! | in the paper | modules |
//! |---|---|
//! | §1.4, the user-stub and the server-stub: packing and unpacking | `stubs` |
//! | §2, binding: the unique identifier of an export, which lets a restarted callee refuse old calls | `caller`, `callee` |
//! | §3.2, simple calls: call identifiers, retransmission, the callee's table of last calls | `caller`, `callee` |
//! | §3.1, the guarantees when a call returns and when it fails | `properties` |
//!
//! Some features aren't from the paper: retransmission without a table of last calls (*at least once*:
//! Spector 1982), and *idempotency keys*, which let a callee recognise a repeated order even after a crash.
//! *Deadlines* follow gRPC (its guide *Deadlines*, and the header `grpc-timeout`). As in the paper's simple
//! calls, each caller has one call outstanding.

mod callee;
mod caller;
mod disk;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
pub mod story;
pub mod stubs;

pub use callee::{Callee, Execution, LastCall};
pub use caller::{Caller, Deadline, PendingCall};
pub use disk::{Disk, Receipt};
pub use message::Message;
pub use parameters::{Config, Semantics, param};
pub use properties::{Monitors, OrderStatus};
pub use stubs::{Call, CallId, Packet, Procedure, Reply};

use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Rpc {
    Callee(Callee),
    Caller(Caller),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Callee,
    Caller,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A call has had no reply in time.
    Timeout,
    Workload,
    /// The execution with this number finishes, and its procedure returns.
    Return(u32),
    /// The execution with this number has reached the front of the queue.
    Dequeue(u32),
    Deadline,
}

pub type Context<'a> = netsplit_sim::Context<'a, Rpc>;

/// The payment server's node ID. The customers come after it.
pub const PAYMENT: NodeId = NodeId(0);

const FIRST_CUSTOMER: NodeId = NodeId(1);

impl Protocol for Rpc {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Procedure;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let server = NodeSpec::side("payment", Kind::Callee, noun!("server"));
        let customers = CUSTOMERS.iter().map(|name| NodeSpec::side(*name, Kind::Caller, noun!("customer")));
        std::iter::once(server).chain(customers.take(config.customers as usize)).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        cx.disk.starts += 1;
        match kind {
            Kind::Callee => Rpc::Callee(Callee::start(cx)),
            Kind::Caller => Rpc::Caller(Caller::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Rpc::Callee(callee), Message::Import) => callee.on_import(from, cx),
            (Rpc::Callee(callee), Message::Call(packet, left)) => callee.on_call(from, &packet, left, cx),
            (Rpc::Caller(caller), Message::Export { export }) => caller.on_export(export, cx),
            (Rpc::Caller(caller), Message::Reply(packet)) => caller.on_reply(&packet, cx),
            (Rpc::Caller(caller), Message::Unknown { id }) => caller.on_unknown(id, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Rpc::Callee(callee), Timer::Return(execution)) => callee.on_return(execution, cx),
            (Rpc::Callee(callee), Timer::Dequeue(execution)) => callee.on_dequeue(execution, cx),
            (Rpc::Caller(caller), Timer::Deadline) => caller.on_deadline(cx),
            (Rpc::Caller(caller), Timer::Timeout) => caller.on_timeout(cx),
            (Rpc::Caller(caller), Timer::Workload) => caller.on_workload(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, procedure: Procedure, cx: &mut Context) {
        if let Rpc::Caller(caller) = self {
            caller.enqueue(procedure, cx);
        }
    }

    /// Real identifiers don't repeat after the loss of a disk: the paper derives them from a clock, and
    /// idempotency keys are random.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.starts = old.starts;
        new.orders = old.orders;
    }
}
