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

/// The order service logs the progress of a saga, as the paper's saga execution component does; every other
/// service logs what it has done itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// begin-saga.
    Begin,
    /// begin-transaction: this step was requested, and might be executed from now on.
    Asked(Step),
    Done(Step),
    Refused(Step),
    /// abort-saga: from now on the saga is undone.
    Abort,
    /// This step was undone, or must never be executed.
    Undone(Step),
    /// This step could not be undone.
    Stuck(Step),
    /// end-saga.
    End,
}

/// Two-phase commit: a service's books are locked for this saga.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Lock {
    /// The saga whose decision it waits for.
    pub saga: Saga,
    /// By the service's clock, µs.
    pub since: Micros,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct History {
    pub saga: Saga,
    pub records: Vec<Event>,
}

/// Whatever a handler writes here is one transaction: all of it survives a crash.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub log: Wal<Record>,
    /// The same records by the saga's number.
    pub sagas: SharedMap<u32, History>,
    /// Messages that are repeated until they are answered.
    pub outbox: Vec<OutboxEntry>,
    pub books: Books,
    pub lock: Option<Lock>,
    /// How many sagas the order service, or how many orders a customer, has begun, so that no number is
    /// used twice.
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

    /// The records of a saga, the oldest first.
    fn of(&self, saga: Saga) -> &[Event] {
        self.sagas.get(&saga.number).map_or(&[], |history| &history.records)
    }

    pub fn latest(&self, saga: Saga) -> Option<Event> {
        self.of(saga).last().copied()
    }

    /// The newest saga that this customer has begun, and the number of that order.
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

    /// The steps of a saga that might have been executed and are not known to be undone, in their order.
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
