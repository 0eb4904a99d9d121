//! The simulator's bookkeeping for each node: clocks, timers, random stream, links and backlog.

use super::disks::DiskStall;
use crate::clock::LogicalClock;
use crate::ids::{Micros, NodeId};
use crate::queue::QueueEntry;
use crate::rng::RandomStream;

/// The simulator's bookkeeping for one node.
#[derive(Clone, Debug)]
pub(crate) struct NodeRuntime {
    /// The node's logical clock, which survives a crash.
    pub clock: LogicalClock,
    pub stream: RandomStream,
    /// The node's physical clock.
    pub skew: SkewedClock,
    /// The node's timers. Each occupies its own slot while it is set.
    pub timers: Vec<TimerSlot>,
    /// The events that fell due while the node was paused, in order.
    pub backlog: Vec<QueueEntry>,
    /// Set while the node's disk is stalled.
    pub stall: Option<DiskStall>,
    /// The outgoing links, sorted by receiver.
    links: Vec<(NodeId, OutgoingLink)>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OutgoingLink {
    /// The number of messages sent so far.
    pub sent: u64,
    /// The arrival time of the newest message, used to keep a stream in order.
    pub last_due: Micros,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TimerSlot {
    /// The timer's deadline, if it is set.
    pub set: Option<ArmedTimer>,
    /// The sequence number of this timer's queue entry, or 0 if there is none. Postponing the timer only
    /// updates `set`, and the entry is requeued when it reaches the front. This halves the work when the
    /// queue is full of heartbeats.
    pub queued: u64,
    /// The due time of the timer's queue entry.
    pub queued_due: Micros,
}

impl TimerSlot {
    /// Whether the timer is neither set nor in the queue.
    pub fn is_idle(&self) -> bool {
        self.set.is_none() && self.queued == 0
    }
}

/// A running timer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ArmedTimer {
    /// The simulated time at which the timer fires.
    pub due: Micros,
    /// The timer's full duration, in simulated time.
    pub whole: Micros,
    /// The sequence number of the queue entry that fires the timer.
    pub seq: u64,
    /// The number of the event that set the timer.
    pub by: u64,
}

/// A node's physical clock, with an offset and a drift relative to true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SkewedClock {
    pub since: Micros,
    pub local: i64,
    /// The offset at the time the clock was set, in µs.
    pub offset: i64,
    /// The drift, in ppm.
    pub drift: i32,
}

impl SkewedClock {
    /// Creates a clock that is off by `offset` at true time `now` and drifts from then on.
    pub fn new(now: Micros, offset: i64, drift: i32) -> Self {
        SkewedClock { since: now, local: now as i64 + offset, offset, drift }
    }

    /// Returns the clock's reading at true time `now`, clamped at 0.
    pub fn local_time(self, now: Micros) -> Micros {
        let passed = (now - self.since) as i64;
        let drifted = if self.drift == 0 { 0 } else { mul_div(passed, i64::from(self.drift), 1_000_000) };
        (self.local + passed + drifted).max(0) as Micros
    }

    /// Converts the clock reading `own` to true time, extrapolating from true time `now`.
    pub fn true_time(self, own: Micros, now: Micros) -> Micros {
        let local = self.local_time(now);
        now.saturating_sub(self.true_duration(local.saturating_sub(own)))
            + self.true_duration(own.saturating_sub(local))
    }

    /// Converts `span` µs on this clock to a true duration.
    pub fn true_duration(self, span: Micros) -> Micros {
        if self.drift == 0 { span } else { mul_div(span as i64, 1_000_000, self.rate()) as Micros }
    }

    /// Converts a true duration of `span` µs to a duration on this clock.
    pub fn local_duration(self, span: Micros) -> Micros {
        if self.drift == 0 { span } else { mul_div(span as i64, self.rate(), 1_000_000) as Micros }
    }

    fn rate(self) -> i64 {
        1_000_000 + i64::from(self.drift)
    }
}

fn mul_div(a: i64, b: i64, c: i64) -> i64 {
    (i128::from(a) * i128::from(b) / i128::from(c)) as i64
}

impl NodeRuntime {
    /// Creates the bookkeeping for a node that has not yet booted.
    pub fn new(seed: u64, node: NodeId, node_count: usize) -> Self {
        NodeRuntime {
            clock: LogicalClock::new(node_count),
            stream: RandomStream::new(seed, node),
            skew: SkewedClock::default(),
            timers: Vec::new(),
            backlog: Vec::new(),
            stall: None,
            links: Vec::new(),
        }
    }

    /// Returns the timer slot at index `place`, growing the table if necessary.
    pub fn timer_slot_mut(&mut self, place: u16) -> &mut TimerSlot {
        let place = usize::from(place);
        if place >= self.timers.len() {
            self.timers.resize(place + 1, TimerSlot::default());
        }
        &mut self.timers[place]
    }

    /// Returns the link to `to`, creating it if necessary.
    pub fn outgoing_link_mut(&mut self, to: NodeId) -> &mut OutgoingLink {
        let place = match self.links.binary_search_by_key(&to, |link| link.0) {
            Ok(place) => place,
            Err(place) => {
                self.links.insert(place, (to, OutgoingLink::default()));
                place
            }
        };
        &mut self.links[place].1
    }

    /// Iterates over the receivers, with the number of messages sent to each.
    pub fn messages_sent_per_link(&self) -> impl Iterator<Item = (NodeId, u64)> + '_ {
        self.links.iter().map(|(to, out)| (*to, out.sent))
    }

    /// The timer that fires next.
    pub fn next_timer(&self) -> Option<ArmedTimer> {
        self.timers.iter().filter_map(|slot| slot.set).min_by_key(|set| (set.due, set.seq))
    }
}
