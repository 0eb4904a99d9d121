//! What the world keeps of each node besides its state: clock, timers, stream, links, backlog.

use crate::clock::LogicalClock;
use crate::ids::{Micros, NodeId};
use crate::queue::QueueEntry;
use crate::rng::RandomStream;

/// A node's place in the world.
#[derive(Clone, Debug)]
pub(super) struct NodeRuntime {
    /// Its logical clocks, which survive a crash.
    pub clock: LogicalClock,
    /// Its random numbers.
    pub stream: RandomStream,
    /// Its own clock.
    pub skew: SkewedClock,
    /// Its timers, each in a place of its own while it is set.
    pub timers: Vec<TimerSlot>,
    /// What came due while it was paused, in due order.
    pub backlog: Vec<QueueEntry>,
    /// Its outgoing links, by receiver.
    links: Vec<(NodeId, OutgoingLink)>,
}

/// An outgoing link.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct OutgoingLink {
    /// Messages sent so far.
    pub sent: u64,
    /// When the newest arrives: a stream never overtakes itself.
    pub last_due: Micros,
}

/// A timer.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TimerSlot {
    /// Its setting, while it is set.
    pub set: Option<ArmedTimer>,
    /// The key in the queue that looks at this timer, 0 = none. Setting a timer later than this key only changes
    /// `set`: the key finds that out when it comes up. That halves the work of a queue full of heartbeats.
    pub queued: u64,
    /// When that key comes up.
    pub queued_due: Micros,
}

/// A timer's setting.
#[derive(Clone, Copy, Debug)]
pub(super) struct ArmedTimer {
    /// When it fires, simulated time.
    pub due: Micros,
    /// How long it was set for, simulated time.
    pub whole: Micros,
    /// The key that fires it.
    pub seq: u64,
    /// The event that set it.
    pub by: u64,
}

/// A node's clock against true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct SkewedClock {
    since: Micros,
    local: i64,
    /// Offset when it was set, µs.
    pub offset: i64,
    /// Drift, ppm.
    pub drift: i32,
}

impl SkewedClock {
    /// A clock set at true time `now` to be off by `offset` and to drift from there.
    pub fn new(now: Micros, offset: i64, drift: i32) -> Self {
        SkewedClock { since: now, local: now as i64 + offset, offset, drift }
    }

    /// What the clock shows at true time `now`; never below 0.
    pub fn local_time(self, now: Micros) -> Micros {
        let passed = (now - self.since) as i64;
        let drifted = if self.drift == 0 { 0 } else { mul_div(passed, i64::from(self.drift), 1_000_000) };
        (self.local + passed + drifted).max(0) as Micros
    }

    /// The true time at which the clock showed or will show `own`, seen from true time `now`.
    pub fn true_time(self, own: Micros, now: Micros) -> Micros {
        let local = self.local_time(now);
        now.saturating_sub(self.true_duration(local.saturating_sub(own)))
            + self.true_duration(own.saturating_sub(local))
    }

    /// How long `span` µs of this clock take in truth.
    pub fn true_duration(self, span: Micros) -> Micros {
        if self.drift == 0 { span } else { mul_div(span as i64, 1_000_000, self.rate()) as Micros }
    }

    /// How much this clock counts in `span` true µs.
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
    /// The lane of a node that has not booted yet.
    pub fn new(seed: u64, node: NodeId, lanes: usize) -> Self {
        NodeRuntime {
            clock: LogicalClock::new(lanes),
            stream: RandomStream::new(seed, node),
            skew: SkewedClock::default(),
            timers: Vec::new(),
            backlog: Vec::new(),
            links: Vec::new(),
        }
    }

    /// The timer in this place.
    pub fn timer_slot_mut(&mut self, place: u16) -> &mut TimerSlot {
        let place = usize::from(place);
        if place >= self.timers.len() {
            self.timers.resize(place + 1, TimerSlot::default());
        }
        &mut self.timers[place]
    }

    /// The link to `to`.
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

    /// How many messages were sent on each link.
    pub fn messages_sent_per_link(&self) -> impl Iterator<Item = (NodeId, u64)> + '_ {
        self.links.iter().map(|(to, out)| (*to, out.sent))
    }

    /// The timer that fires next.
    pub fn next_timer(&self) -> Option<ArmedTimer> {
        self.timers.iter().filter_map(|alarm| alarm.set).min_by_key(|set| (set.due, set.seq))
    }
}
