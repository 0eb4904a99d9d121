//! The distributed transaction log, or DT log (Bernstein et al. 1987, 7.4), and the database.
//!
//! The `two_phase` module shows which process writes each record, and whether it does so before or after
//! sending a message.

use super::paxos_commit_acceptor::Acceptor;
use super::transaction::{Decision, Transfer, Tx};
use netsplit_kit::wal::Wal;
use netsplit_sim::{Micros, SharedMap};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    pub tx: Tx,
    pub event: Event,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// A coordinator has started the protocol for this transfer and its participants (`start-2PC`,
    /// `start-3PC`).
    Start(Transfer),
    Yes(Prepared),
    /// This process has made or learnt the decision.
    Decided(Decision),
    /// All participants have acknowledged the decision, so the coordinator may forget it (presumed abort).
    End,
    /// Quorum-based commit: a bank has become committable or abortable.
    Ready(Decision),
    /// Paxos Commit: a coordinator has promised a ballot or accepted votes.
    Acceptor(Acceptor),
}

/// The state that a participant must persist to honour its Yes vote after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Prepared {
    pub transfer: Transfer,
    /// The balance if the transaction commits (the after-image), in euros.
    pub after: i64,
    /// When the account was locked, in µs on the participant's clock.
    pub locked: Micros,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub log: Wal<Record>,
    /// An index of each transaction's newest record.
    #[serde(skip)]
    pub(super) newest: SharedMap<Tx, Event>,
    /// An index of each transaction's newest acceptor record. Kept separately, because acceptor records don't
    /// reflect the transaction's progress at this node.
    #[serde(skip)]
    pub(super) acceptors: SharedMap<Tx, Acceptor>,
    /// A bank's balance, in euros.
    pub balance: i64,
    /// The number of transactions that a coordinator has begun. Kept on disk so that no transaction number is
    /// reused.
    pub begun: u32,
    /// The transfers whose clients are still waiting for this coordinator's reply, with their operation
    /// numbers in the history. Kept here because clients survive the coordinator's crash and ask again.
    pub asked: Vec<(Tx, u32)>,
}

impl Disk {
    /// Appends a record; `force` makes it durable before the function returns.
    pub fn write(&mut self, tx: Tx, event: Event, force: bool) {
        self.log.append(Record { tx, event });
        self.index(Record { tx, event });
        if force {
            self.log.force();
        }
    }

    /// Discards the unforced records after a crash, and rebuilds the indexes.
    pub fn recover(&mut self) {
        self.log.recover();
        self.newest = SharedMap::default();
        self.acceptors = SharedMap::default();
        for record in self.log.clone().iter() {
            self.index(*record);
        }
    }

    fn index(&mut self, Record { tx, event }: Record) {
        if let Event::Acceptor(acceptor) = event {
            self.acceptors.insert(tx, acceptor);
        } else {
            self.newest.insert(tx, event);
        }
    }

    pub fn acceptor(&self, tx: Tx) -> Acceptor {
        self.acceptors.get(&tx).copied().unwrap_or_default()
    }

    pub fn latest(&self, tx: Tx) -> Option<Event> {
        self.newest.get(&tx).copied()
    }

    /// Returns the decision that this log records for a transaction, if any.
    pub fn decision(&self, tx: Tx) -> Option<Decision> {
        match self.latest(tx) {
            Some(Event::Decided(decision)) => Some(decision),
            _ => None,
        }
    }

    /// Returns what a bank logged when it voted Yes on a transaction, even if it has decided since.
    pub fn prepared(&self, tx: Tx) -> Option<Prepared> {
        self.log.iter().find_map(|record| match record.event {
            Event::Yes(prepared) if record.tx == tx => Some(prepared),
            _ => None,
        })
    }

    /// Returns the undecided transactions that have a start or yes record, in log order.
    pub fn open(&self) -> Vec<(Tx, Event)> {
        let mut open: Vec<(Tx, Event)> = Vec::new();
        for record in self.log.iter() {
            let known = open.iter().position(|(tx, _)| *tx == record.tx);
            match (record.event, known) {
                (Event::Start(_) | Event::Yes(_), None) => open.push((record.tx, record.event)),
                (Event::Decided(_), Some(place)) => {
                    open.remove(place);
                }
                _ => {}
            }
        }
        open
    }

    /// Presumed abort: returns this coordinator's committed transactions that some participants haven't
    /// acknowledged, in the order they began.
    pub fn unacknowledged(&self) -> Vec<(Tx, Transfer)> {
        let mut begun: Vec<(Tx, Transfer, bool)> = Vec::new();
        for record in self.log.iter() {
            match record.event {
                Event::Start(transfer) => begun.push((record.tx, transfer, false)),
                Event::Decided(Decision::Commit) => {
                    begun
                        .iter_mut()
                        .filter(|(tx, ..)| *tx == record.tx)
                        .for_each(|(.., committed)| *committed = true);
                }
                _ => begun.retain(|(tx, ..)| *tx != record.tx),
            }
        }
        begun
            .into_iter()
            .filter(|(.., committed)| *committed)
            .map(|(tx, transfer, _)| (tx, transfer))
            .collect()
    }
}
