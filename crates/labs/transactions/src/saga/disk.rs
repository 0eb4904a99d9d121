use super::books::Books;
use super::outbox::OutboxEntry;
use super::work::{Purpose, Saga, Step};
use netsplit_kit::wal::Wal;
use netsplit_sim::{Micros, NodeId, SharedMap};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    pub saga: Saga,
    pub event: Event,
}

/// A logged event. The order service logs each saga's progress, like the paper's saga execution component.
/// The other services log only their own steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// The paper's begin-saga.
    Begin,
    /// The paper's begin-transaction: the step has been requested and might be executed at any time.
    Asked(Step),
    Done(Step),
    Refused(Step),
    /// The paper's abort-saga: from this point on, the saga's steps are compensated.
    Abort,
    /// The step was undone, or must never be executed.
    Undone(Step),
    /// The step could not be undone.
    Stuck(Step),
    /// The paper's end-saga.
    End,
}

/// Two-phase commit: the lock that a saga holds on a service's books.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Lock {
    /// The saga that holds the lock until its decision arrives.
    pub saga: Saga,
    /// When the lock was acquired, in µs on the service's clock.
    pub since: Micros,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct History {
    pub saga: Saga,
    pub records: Vec<Event>,
}

/// A node's durable state. A handler's writes form one transaction, and all of them survive a crash.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub log: Wal<Record>,
    /// The log's records, indexed by saga number.
    pub sagas: SharedMap<u32, History>,
    /// Messages that are resent until a reply arrives.
    pub outbox: Vec<OutboxEntry>,
    pub books: Books,
    pub lock: Option<Lock>,
    /// The number of sagas (for the order service) or orders (for a customer) begun so far. Kept on disk so
    /// that no number is reused.
    pub begun: u32,
}

impl Disk {
    pub fn write(&mut self, saga: Saga, event: Event) {
        self.log.append(Record { saga, event });
        self.log.force();
        if let Some(history) = self.sagas.get_mut(&saga.number) {
            history.records.push(event);
        } else {
            self.sagas.insert(saga.number, History { saga, records: vec![event] });
        }
    }

    /// Returns a saga's records, oldest first.
    fn of(&self, saga: Saga) -> &[Event] {
        self.sagas.get(&saga.number).map_or(&[], |history| &history.records)
    }

    pub fn latest(&self, saga: Saga) -> Option<Event> {
        self.of(saga).last().copied()
    }

    /// Returns the customer's newest saga and the serial number of its order.
    pub fn newest_of(&self, buyer: NodeId) -> Option<(Saga, u32)> {
        self.sagas.iter().rev().find_map(|(_, History { saga, .. })| match saga.purpose {
            Purpose::Buy { customer, serial } if customer == buyer => Some((*saga, serial)),
            _ => None,
        })
    }

    pub fn is_aborted(&self, saga: Saga) -> bool {
        self.of(saga).contains(&Event::Abort)
    }

    pub fn is_over(&self, saga: Saga) -> bool {
        self.latest(saga) == Some(Event::End)
    }

    /// Returns, in order, the steps of a saga that might have been executed and are not known to be undone.
    pub fn steps_in_effect(&self, saga: Saga) -> Vec<Step> {
        let mut steps = Vec::new();
        for record in self.of(saga) {
            match record {
                Event::Asked(step) => steps.push(*step),
                Event::Refused(step) | Event::Undone(step) => steps.retain(|other| other != step),
                _ => {}
            }
        }
        steps
    }
}
