//! A service, which executes one step of each saga as a local transaction and undoes it with a second
//! transaction.
//!
//! Undoing a step means compensating for it, for example with a refund. Compensation doesn't turn back time:
//! other sagas might already have seen the step's effect and acted on it.

use super::books::Account;
use super::disk::Event;
use super::message::Signal;
use super::parameters::Coordination;
use super::work::{Purpose, Saga, Step};
use super::{Context, outbox, pivot, story};
use netsplit_sim::{NodeId, Value, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct Service {
    pub step: Step,
    /// Whether the user has told the service to refuse its next step.
    pub refuses: bool,
    /// Two-phase commit: the sagas waiting for this service's lock, in order of arrival.
    pub waiting: Vec<Saga>,
}

impl Service {
    /// Starts the service, resending any messages that were unanswered before a crash.
    pub fn start(step: Step, cx: &mut Context) -> Self {
        for entry in outbox::unanswered(cx) {
            outbox::resend(entry.saga.number, entry.to, cx);
        }
        Service { step, refuses: false, waiting: Vec::new() }
    }

    pub fn on_message(&mut self, from: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
        match (signal, cx.config.way) {
            (Signal::Do, _) => {
                let signal = if self.transact(saga, cx) { Signal::Done } else { Signal::Refused };
                ran!(cx, "reply-step");
                outbox::send_once(from, saga, signal, cx);
            }
            // A service that can't undo its step doesn't reply, so the request is retried.
            (Signal::Undo, _) => {
                if self.compensate(saga, cx) {
                    ran!(cx, "reply-undone");
                    outbox::send_once(from, saga, Signal::Undone, cx);
                }
            }
            (_, Coordination::TwoPhaseCommit) => self.on_coordinator(from, saga, signal, cx),
            _ => self.on_event(from, saga, signal, cx),
        }
    }

    /// Executes the service's step (the paper's T) at most once. Returns whether the step succeeded.
    pub(super) fn transact(&mut self, saga: Saga, cx: &mut Context) -> bool {
        match cx.disk.latest(saga) {
            Some(Event::Done(_) | Event::Stuck(_)) if cx.config.once => {
                ran!(cx, "already-done" => story::REPEATED, saga);
                return true;
            }
            Some(Event::Refused(_)) => {
                ran!(cx, "already-refused");
                return false;
            }
            Some(Event::Undone(_)) if cx.config.remember => {
                ran!(cx, "already-undone" => story::TOO_LATE, saga);
                return false;
            }
            _ => {}
        }
        let refuses = std::mem::take(&mut self.refuses);
        let short =
            if refuses { None } else { cx.disk.books.change(saga, self.step, cx.config.price, false).err() };
        let done = !refuses && short.is_none();
        ran!(cx, if done { "execute" } else { "refuse" });
        cx.disk.write(saga, if done { Event::Done(self.step) } else { Event::Refused(self.step) });
        match short {
            _ if done => self.narrate_done(saga, cx),
            None => narrate!(cx, story::REFUSES, saga),
            Some(Account::Shelf) => narrate!(cx, story::SOLD_OUT, saga),
            Some(account) => {
                let left = Value::Int(cx.disk.books.get(account));
                match account {
                    Account::Customer(customer) => narrate!(cx, story::NO_MONEY, saga, customer, left),
                    _ => narrate!(cx, story::EMPTY_TILL, saga, left),
                }
            }
        }
        done
    }

    /// Undoes the service's step (the paper's C). If the request to execute the step hasn't arrived yet, the
    /// service must refuse that request when it does arrive. Returns whether the step is now undone.
    pub(super) fn compensate(&mut self, saga: Saga, cx: &mut Context) -> bool {
        match cx.disk.latest(saga) {
            Some(Event::Done(_) | Event::Stuck(_)) => {}
            None if cx.config.remember => {
                ran!(cx, "cancel" => story::CANCELS, saga);
                cx.disk.write(saga, Event::Undone(self.step));
                return true;
            }
            _ => return true,
        }
        let irreversible = pivot::is_irreversible(self.step, cx.config);
        if irreversible || cx.disk.books.change(saga, self.step, cx.config.price, true).is_err() {
            ran!(cx, "stuck");
            if cx.disk.latest(saga) != Some(Event::Stuck(self.step)) {
                if irreversible {
                    narrate!(cx, story::IRREVERSIBLE, saga);
                } else {
                    narrate!(cx, story::STUCK, saga);
                }
                cx.disk.write(saga, Event::Stuck(self.step));
            }
            return false;
        }
        cx.disk.write(saga, Event::Undone(self.step));
        ran!(cx, "compensate");
        self.narrate_undone(saga, cx);
        true
    }

    pub(super) fn refill(&self, cx: &mut Context) {
        cx.disk.books.refill(cx.config);
        match self.step {
            Step::Payment => narrate!(cx, story::TOPPED_UP),
            Step::Inventory => narrate!(cx, story::DELIVERY),
            Step::Shipping => {}
        }
    }

    fn narrate_done(&self, saga: Saga, cx: &mut Context) {
        let price = Value::from(cx.config.price);
        let books = &cx.disk.books;
        let till = Value::Int(books.get(Account::Till));
        let shelf = Value::Int(books.get(Account::Shelf));
        match (self.step, saga.purpose) {
            (Step::Payment, Purpose::Buy { customer, .. }) => {
                narrate!(cx, story::PAID, saga, price, customer, till);
            }
            (Step::Payment, Purpose::Restock) => narrate!(cx, story::SUPPLIER_PAID, saga, price, till),
            (Step::Inventory, Purpose::Buy { .. }) => narrate!(cx, story::TAKEN, saga, shelf),
            (Step::Inventory, Purpose::Restock) => narrate!(cx, story::STORED, saga, shelf),
            (Step::Shipping, _) => narrate!(cx, story::SHIPPED, saga),
        }
    }

    fn narrate_undone(&self, saga: Saga, cx: &mut Context) {
        let price = Value::from(cx.config.price);
        let books = &cx.disk.books;
        let till = Value::Int(books.get(Account::Till));
        let shelf = Value::Int(books.get(Account::Shelf));
        match (self.step, saga.purpose) {
            (Step::Payment, Purpose::Buy { customer, .. }) => {
                narrate!(cx, story::REFUNDED, saga, price, customer, till);
            }
            (Step::Payment, Purpose::Restock) => narrate!(cx, story::SUPPLIER_PAYS_BACK, saga, price, till),
            (Step::Inventory, Purpose::Buy { .. }) => narrate!(cx, story::PUT_BACK, saga, shelf),
            (Step::Inventory, Purpose::Restock) => narrate!(cx, story::RETURNED, saga, shelf),
            (Step::Shipping, _) => narrate!(cx, story::CALLED_BACK, saga),
        }
    }
}
