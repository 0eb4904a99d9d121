//! The guarantees of a call, checked by comparing the server's payments with the replies that customers
//! received. A call that returns was executed exactly once; a call that fails was executed once or not at
//! all.

use super::parameters::Semantics;
use super::stubs::{OrderId, Procedure};
use super::{Config, PAYMENT, PendingCall, Receipt, Rpc, param, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::liveness::UNANSWERED;
use netsplit_sim::prelude::*;
use netsplit_sim::{SharedMap, amount_value, format_amount};

/// The liveness deadline, in µs after the last fault. From then on, a call must not keep being retransmitted
/// for longer than `REPEATED_FOR` µs.
const RETURNS_WITHIN: Micros = 5_000_000;
const REPEATED_FOR: Micros = 3_000_000;

netsplit_sim::properties! {
    AT_MOST_ONCE "At Most Once": "No call to pay() is executed more than once, however often it is sent.";
    RETURNED "Returned Means Done":
        "When a call to pay() returns, the payment has been made, and the returned total includes it.";
    AT_LEAST_ONCE "At Least Once":
        "Unless its caller crashes, every call is repeated until it eventually returns.", eventually RETURNS_WITHIN;
    NOT_EXPIRED "No Expired Call Runs":
        "The server never takes money for a call that has waited in the queue for all the time that it had \
         left when it was sent. Time spent in transit doesn't count.";
    DURABILITY "Durability": "The server never loses a payment that it has reported to a customer.",
        durability;
}

#[derive(Clone, Copy, Debug, Default)]
pub struct OrderStatus {
    pub paid: u32,
    /// Whether the customer has received confirmation of the payment.
    pub confirmed: bool,
}

/// How much the server has said that a customer has paid. It includes payments whose own replies were lost.
#[derive(Clone, Copy, Debug)]
struct Total {
    customer: NodeId,
    euros: u32,
}

impl Durable for Total {
    fn loss(&self, _: NodeId) -> Loss {
        Loss::acknowledged(self.customer, t!("a total payment of {euros}", euros = format_amount(self.euros)))
    }
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    receipts_checked: u64,
    /// Every order that a customer has tried to pay for.
    pub orders: SharedMap<OrderId, OrderStatus>,
    /// The calls that have taken money, by order and attempt.
    executed: SharedMap<(OrderId, u32), ()>,
    totals: DurabilityMonitor<Total>,
    /// When each waiting customer began its call, in µs.
    open_calls: SortedMap<NodeId, Micros>,
}

impl Properties for Rpc {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.note_open_call(seen);
        let slot = &seen.nodes[seen.node.index()];
        match &slot.state {
            Some(Rpc::Caller(caller)) => {
                if let Some(pending) = caller.pending.filter(|pending| pending.procedure == Procedure::Pay) {
                    monitors.on_call((seen.node, pending.order));
                }
                if let Some(order) = caller.confirmed {
                    monitors.on_confirmation(seen.node, order, report);
                }
            }
            _ if seen.node == PAYMENT => {
                let (end, receipts) = slot.disk.receipts.appended_since(monitors.receipts_checked);
                monitors.receipts_checked = end;
                for receipt in receipts {
                    monitors.on_payment(*receipt, seen.config.semantics, report);
                }
            }
            _ => {}
        }
        monitors.check_totals(seen, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            AT_LEAST_ONCE => {
                config.deadline == 0 && matches!(config.semantics, Semantics::AtLeastOnce | Semantics::ByKey)
            }
            NOT_EXPIRED => config.deadline > 0,
            _ => true,
        }
    }

    /// The deadline doesn't apply if messages are lost at random or are very slow, since a call can then take
    /// arbitrarily long and still return.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && 4 * network.delay_max + config.queueing + config.work < REPEATED_FOR
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        let is_overdue = |call: PendingCall| call.last_sent.saturating_sub(call.began) > REPEATED_FOR;
        !slots.iter().filter_map(pending_call).any(is_overdue)
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["server"]);
        if Self::is_violation_expected(AT_MOST_ONCE, config) {
            run.give_up(&[AT_MOST_ONCE], &[param::semantics.key]);
        }
    }

    /// A server that doesn't filter duplicates executes every copy of a request.
    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == AT_MOST_ONCE && !matches!(config.semantics, Semantics::AtMostOnce | Semantics::ByKey)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (customer, since) = *monitors.open_calls.iter().min_by_key(|(_, since)| *since)?;
        (property == AT_LEAST_ONCE).then(|| sentence!(UNANSWERED, customer, Value::Time(since)))
    }
}

fn pending_call(slot: &NodeState<Rpc>) -> Option<PendingCall> {
    match &slot.state {
        Some(Rpc::Caller(caller)) => caller.pending,
        _ => None,
    }
}

impl Monitors {
    fn note_open_call(&mut self, seen: &MonitorContext<Rpc>) {
        match pending_call(&seen.nodes[seen.node.index()])
            .and_then(|call| seen.operations.operation_by_number(call.operation))
        {
            Some(call) => self.open_calls.insert(seen.node, call.invoked),
            None => {
                self.open_calls.remove(&seen.node);
            }
        }
    }

    fn check_totals(&mut self, seen: &MonitorContext<Rpc>, report: &mut PropertyReport) {
        let customer = seen.node;
        for call in
            seen.operations.ended.iter().filter_map(|number| seen.operations.operation_by_number(*number))
        {
            if let Some((_, Outcome::Ok(Some(result)))) = &call.ended
                && let Ok(euros @ 1..) = result.parse::<u32>()
            {
                let is_outdated = |old: &Total| old.customer == customer && old.euros >= euros;
                if call.f == "pay" && !self.totals.has_lost() && self.totals.items().any(is_outdated) {
                    let line = sentence!(story::OLD_TOTAL, customer, amount_value(euros));
                    report.add_violation(RETURNED, &[customer], line);
                }
                self.totals.release(|old| old.customer == customer && old.euros <= euros);
                self.totals.watch(Total { customer, euros });
            }
        }

        let paid = &seen.nodes[PAYMENT.index()].disk.paid;
        self.totals.unsettle();
        let is_stored = |total: &Total| paid.get(&total.customer) >= Some(&total.euros);
        self.totals.check(seen.node, is_stored, DURABILITY, report);
    }

    fn on_call(&mut self, order: OrderId) {
        if self.orders.get(&order).is_none() {
            self.orders.get_or_insert_default(order);
        }
    }

    fn on_payment(&mut self, receipt: Receipt, semantics: Semantics, report: &mut PropertyReport) {
        let Receipt { order, attempt, waited, true_time_left } = receipt;
        let status = self.orders.get_or_insert_default(order);
        status.paid += 1;
        let (caller, order_number) = order;
        let customer = || Value::from(caller);
        let number = || Value::from(order_number);
        if let Some(left) = true_time_left.map(Micros::from).filter(|left| waited >= *left) {
            let line =
                sentence!(story::RAN_EXPIRED, customer(), number(), Value::Time(waited), Value::Time(left));
            report.add_violation(NOT_EXPIRED, &[PAYMENT, caller], line);
        }
        if status.paid > 1 {
            report.add_story_line(sentence!(story::PAID_TWICE, customer(), number(), status.paid));
            // An idempotency key covers all calls for an order; a call identifier covers only one.
            if self.executed.get(&(order, attempt)).is_some() || semantics == Semantics::ByKey {
                let line = sentence!(story::EXECUTED_TWICE, customer(), number());
                report.add_violation(AT_MOST_ONCE, &[PAYMENT, caller], line);
            }
        }
        self.executed.get_or_insert_default((order, attempt));
    }

    fn on_confirmation(&mut self, customer: NodeId, order: u32, report: &mut PropertyReport) {
        if self.orders.get(&(customer, order)).is_some_and(|status| status.confirmed) {
            return;
        }
        let status = self.orders.get_or_insert_default((customer, order));
        status.confirmed = true;
        if status.paid == 0 {
            let line = sentence!(story::NEVER_PAID, customer, order);
            report.add_violation(RETURNED, &[customer, PAYMENT], line);
        }
    }
}
