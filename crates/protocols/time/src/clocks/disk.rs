//! The clocks survive a crash, because a clock that went back would order new events before old ones.

use super::{Cart, Change, HybridClock};
use netsplit_sim::{LogicalClock, NodeId};
use serde::Serialize;

/// How many events a process remembers.
const MAX_RECENT: usize = 24;

#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// Lamport's C and the vector V.
    pub clock: LogicalClock,
    pub hybrid: HybridClock,
    /// Counted independently of the clocks.
    pub events: u32,
    /// The newest events.
    pub recent: Vec<Event>,
    pub cart: Cart,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    pub clock: LogicalClock,
    pub hybrid: HybridClock,
    /// What the process's physical clock showed, ms.
    pub physical: u64,
    /// Which of the process's events it was, from 1.
    pub number: u32,
    pub kind: EventKind,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum EventKind {
    /// An internal event.
    Local,
    /// To this process.
    Send(NodeId),
    /// From this process; the number is that of the sending event, from 1.
    Receive(NodeId, u32),
    Write(Change),
}

impl Disk {
    pub fn new(processes: u64) -> Self {
        let clock = LogicalClock::new(processes as usize);
        Disk { clock, hybrid: HybridClock::default(), events: 0, recent: Vec::new(), cart: Cart::default() }
    }

    pub fn newest(&self) -> Option<&Event> {
        self.recent.last()
    }

    /// Records an event. The clocks must already show its time.
    pub fn remember(&mut self, kind: EventKind, physical: u64) {
        self.events += 1;
        if self.recent.len() == MAX_RECENT {
            self.recent.remove(0);
        }
        let (clock, hybrid) = (self.clock.clone(), self.hybrid);
        self.recent.push(Event { clock, hybrid, physical, number: self.events, kind });
    }
}
