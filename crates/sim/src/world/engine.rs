//! The protocol-independent event loop.

use super::erased::{ErasedProtocol, HandlerCall, HandlerCallContext, Occasion};
use super::live::InputTimes;
use super::run_hash::RunHash;
use super::runtime::NodeRuntime;
use crate::assumptions::{FaultHistory, Risk};
use crate::cause::Cause;
use crate::clock::{LogicalClock, LogicalClockDisplay};
use crate::collections::shared_vec::SharedVec;
use crate::display::pseudocode::Execution;
use crate::display::story::StoryLine;
use crate::display::value::{Health, StagePosition};
use crate::facade::{FLIGHTS_MAX, RunOutcome};
use crate::given_names::{GivenNames, NameScope};
use crate::history::{Operation, PrunedOperations};
use crate::ids::{Micros, NodeId, When};
use crate::input::MessageId;
use crate::network::{LinkKind, Network};
use crate::properties::Violation;
use crate::queue::{Queue, QueueEntry, QueuedEvent};
use crate::trace::{DeliveryStatus, EventKind, LossReason, Trace};
use std::rc::Rc;

pub(super) type OptionalTrace<'a> = Option<&'a mut Trace>;

/// The metadata of a message in flight. The protocol stores the payload under the same slot number.
#[derive(Clone, Debug)]
pub(super) struct InFlightMessage {
    pub name: MessageId,
    /// The message's number within the run.
    pub number: u64,
    /// The sequence number of the queue entry that delivers this message, or 0 while it is held. Any other
    /// entry for the message is stale.
    pub seq: u64,
    pub due: Micros,
    pub sent_at: Micros,
    pub sent_by: u64,
    /// The sender's clock. All messages of one event share it, as do all copies of the world.
    pub clock: Rc<LogicalClock>,
    /// How many more times an adversary can hold this message back.
    pub holds_left: u8,
}

/// A node's static display information.
#[derive(Debug)]
pub(crate) struct NodeRoleAndPosition {
    pub role: &'static str,
    pub place: StagePosition,
}

/// The base limit on the number of events caused at a single instant. The limit grows by 100 for each node
/// and for each event that was already due. After a long pause, many events can already be due.
const ZERO_DELAY_EVENTS_MAX: u64 = 20_000;

/// Counts the events caused at one instant, to detect a loop in which time never advances.
#[derive(Clone, Copy, Debug, Default)]
struct ZeroDelayLoopGuard {
    at: Micros,
    /// Queue entries with a higher sequence number than this were scheduled with zero delay.
    since: u64,
    /// The number of processed events that were already due. Events scheduled with zero delay are counted in
    /// `followed`.
    due: u64,
    followed: u64,
    /// Whether the run has been found to be stuck.
    endless: bool,
}

/// The state of a simulation. The last field holds the protocol-specific part. A world stores it as `ProtocolState<P>`,
/// but the methods see it as `dyn ErasedProtocol`, so they are compiled once instead of for each protocol.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub(super) struct Engine<T: ?Sized = dyn ErasedProtocol> {
    pub seed: u64,
    pub now: Micros,
    pub events: u64,
    pub messages: u64,
    pub inputs: u64,
    pub run_hash: RunHash,
    pub network: Network,
    pub queue: Queue,
    pub flights: Vec<Option<InFlightMessage>>,
    pub free_flight_slots: Vec<u32>,
    pub nodes: Vec<NodeRuntime>,
    pub infos: Rc<[NodeRoleAndPosition]>,
    pub names: Rc<[String]>,
    /// The names that an example has given, indexed by id. Nodes can't see them. Empty without `given` lines.
    pub given_names: GivenNames,
    /// See [`crate::Sim::short_titles`].
    pub short_titles: Rc<[String]>,
    pub sites: Rc<[crate::Site]>,
    /// See [`Settings::with_defaults`](crate::Settings::with_defaults).
    pub defaults: Rc<[(String, i64)]>,
    /// The keys of the settings that were given a value, at the start or later.
    pub chosen: Rc<Vec<String>>,
    /// By how much the distances between sites have lengthened the timeouts.
    pub timeout_factor: u64,
    pub is_state_given: bool,
    pub given_writes: Rc<[crate::GivenWrite]>,
    pub violations: Vec<(Violation, Vec<Cause>)>,
    /// How many of the violations aren't expected under the settings.
    pub unexpected_violations: usize,
    /// The indices of the properties that can no longer be decided.
    pub undecided: Vec<usize>,
    /// The time of the last input that had an effect. Deadlines for `eventually` properties are measured from
    /// this time.
    pub last_input_at: Micros,
    pub input_times: InputTimes,
    /// See [`Live::times_each_request`](crate::Live::times_each_request).
    pub times_each_request: bool,
    /// Whether any fault has occurred so far.
    pub faulty: bool,
    pub faults: FaultHistory,
    /// The longest delay of the messages that are no longer in flight.
    pub longest_delay: Micros,
    /// The risks from before the latest change to a setting or a clock.
    pub earlier_risks: Vec<Risk>,
    pub risks_saved_at: Option<When>,
    pub occasion: Occasion,
    /// The receiver of a lost message, until the monitors have been told of the loss.
    unchecked_loss: Option<NodeId>,
    pub history: SharedVec<Operation>,
    pub forgotten: PrunedOperations,
    pub checks_properties: bool,
    /// The reason the protocol halted the run, if it has.
    pub halt_reason: Option<StoryLine>,
    loop_guard: ZeroDelayLoopGuard,
    pub protocol: T,
}

impl<T> Engine<T> {
    /// Creates a world at time 0, before its nodes have booted.
    pub fn new(
        seed: u64,
        network: Network,
        infos: Vec<NodeRoleAndPosition>,
        names: Vec<String>,
        typed: T,
    ) -> Self {
        let node_count = infos.len();
        let faulty = network.config.loss > 0;
        let names: Rc<[String]> = names.into();
        let mut queue = Queue::default();
        for node in 0..node_count {
            let seq = queue.next_seq();
            queue.push(0, seq, QueuedEvent::Start(NodeId::from(node)));
        }
        Engine {
            seed,
            now: 0,
            events: 0,
            messages: 0,
            inputs: 0,
            run_hash: RunHash::default(),
            network,
            queue,
            flights: Vec::new(),
            free_flight_slots: Vec::new(),
            nodes: (0..node_count).map(|i| NodeRuntime::new(seed, NodeId::from(i), node_count)).collect(),
            infos: infos.into(),
            short_titles: names.clone(),
            names,
            given_names: GivenNames::default(),
            sites: Rc::default(),
            defaults: Rc::default(),
            chosen: Rc::default(),
            timeout_factor: 1,
            is_state_given: false,
            given_writes: Rc::default(),
            violations: Vec::new(),
            unexpected_violations: 0,
            undecided: Vec::new(),
            last_input_at: 0,
            input_times: InputTimes::default(),
            times_each_request: false,
            faulty,
            faults: FaultHistory::default(),
            longest_delay: 0,
            earlier_risks: Vec::new(),
            risks_saved_at: None,
            occasion: Occasion::Event,
            unchecked_loss: None,
            history: SharedVec::new(),
            forgotten: PrunedOperations::default(),
            checks_properties: true,
            halt_reason: None,
            loop_guard: ZeroDelayLoopGuard::default(),
            protocol: typed,
        }
    }
}

impl Engine {
    pub fn when(&self) -> When {
        When { at: self.now, events: self.events }
    }

    /// Runs until `until`; see [`crate::Sim::run`].
    pub fn run(&mut self, until: When, mut trace: Option<&mut Trace>) -> RunOutcome {
        let _names = NameScope::of(&self.given_names);
        let violated = self.unexpected_violations;
        while self.halt_reason.is_none()
            && let Some(key) = self.peek_next_event().filter(|key| key.at <= until.at)
        {
            if self.events >= until.events && self.is_event(key) {
                // The event limit was reached before `until.at`, so stop just before the next event.
                self.now = self.now.max(key.at.min(until.at));
                return RunOutcome::ReachedTarget;
            }
            let is_endless =
                key.at == self.loop_guard.at && self.loop_guard.followed >= self.zero_delay_event_limit();
            if is_endless || self.flight_count() > FLIGHTS_MAX {
                self.loop_guard.endless = true;
                return RunOutcome::Stuck;
            }
            self.queue.pop();
            self.now = key.at;
            self.count_for_loop_guard(key);
            self.process(key, &mut trace);
            if self.unexpected_violations > violated {
                return RunOutcome::Violated;
            }
        }
        if self.halt_reason.is_some() {
            return RunOutcome::Stuck;
        }
        if until.at != Micros::MAX {
            self.now = self.now.max(until.at);
        }
        RunOutcome::ReachedTarget
    }

    /// Whether time can no longer advance. See [`RunOutcome::Stuck`].
    pub fn is_stuck(&self) -> bool {
        self.loop_guard.endless || self.halt_reason.is_some()
    }

    pub fn flight_count(&self) -> usize {
        self.flights.len() - self.free_flight_slots.len()
    }

    fn zero_delay_event_limit(&self) -> u64 {
        ZERO_DELAY_EVENTS_MAX + 100 * (self.nodes.len() as u64 + self.loop_guard.due)
    }

    /// Counts a popped entry as either already due or scheduled with zero delay.
    fn count_for_loop_guard(&mut self, key: QueueEntry) {
        if key.at != self.loop_guard.at {
            self.reset_loop_guard(key.at);
        }
        let follows = key.seq > self.loop_guard.since;
        *(if follows { &mut self.loop_guard.followed } else { &mut self.loop_guard.due }) += 1;
    }

    /// Restarts the count, because time has advanced or an input might have broken the loop.
    pub fn reset_loop_guard(&mut self, at: Micros) {
        self.loop_guard =
            ZeroDelayLoopGuard { at, since: self.queue.last_seq(), due: 0, followed: 0, endless: false };
    }

    /// Returns the next valid queue entry, first clearing stale entries for lost messages and for timers that
    /// were reset or cancelled.
    pub fn peek_next_event(&mut self) -> Option<QueueEntry> {
        loop {
            let key = self.queue.peek()?;
            match key.due {
                QueuedEvent::Flight(slot) => {
                    if matches!(&self.flights[slot as usize], Some(flight) if flight.seq == key.seq) {
                        return Some(key);
                    }
                    self.queue.pop();
                }
                QueuedEvent::Timer(node, place) => {
                    let slot = &mut self.nodes[node.index()].timers[usize::from(place)];
                    let ours = slot.queued == key.seq;
                    match slot.set {
                        Some(set) if ours && set.seq == key.seq => return Some(key),
                        Some(set) if ours => {
                            slot.queued_due = set.due;
                            slot.queued = set.seq;
                            self.queue.pop();
                            self.queue.push(set.due, set.seq, key.due);
                        }
                        _ => {
                            if ours {
                                slot.queued = 0;
                            }
                            self.queue.pop();
                        }
                    }
                }
                QueuedEvent::Start(_) | QueuedEvent::Disconnect(..) => return Some(key),
            }
        }
    }

    /// Whether processing this entry would run a handler. No handler runs if the node is crashed or paused,
    /// or if the message is held back.
    fn is_event(&self, key: QueueEntry) -> bool {
        let node = match key.due {
            QueuedEvent::Flight(slot) if self.is_held_back(slot) => None,
            QueuedEvent::Flight(slot) => self.flights[slot as usize].as_ref().map(|flight| flight.name.to),
            QueuedEvent::Timer(node, _) | QueuedEvent::Start(node) | QueuedEvent::Disconnect(node, _) => {
                Some(node)
            }
        };
        let starting = matches!(key.due, QueuedEvent::Start(_));
        node.is_some_and(|node| {
            self.protocol.health(node) == Health::Up && !(starting && self.protocol.has_booted(node))
        })
    }

    fn process(&mut self, key: QueueEntry, trace: &mut OptionalTrace) {
        match key.due {
            QueuedEvent::Flight(slot) if self.is_held_back(slot) => self.hold_back(slot, trace),
            QueuedEvent::Flight(slot) => self.arrive(slot, key, trace),
            QueuedEvent::Timer(node, place) => self.fire_timer(node, place, key, trace),
            QueuedEvent::Start(node) => match self.protocol.health(node) {
                Health::Up if !self.protocol.has_booted(node) => self.start_node(node, trace),
                Health::Paused => self.nodes[node.index()].backlog.push(key),
                // The node started out down, or crashed before it could boot.
                Health::Crashed => self.record_appearance(node, trace),
                // Already restarted.
                Health::Up => {}
            },
            QueuedEvent::Disconnect(node, peer) => {
                match self.health_for(node, HandlerCall::Disconnect(peer), trace) {
                    Health::Up => {
                        self.run_handler(
                            node,
                            HandlerCall::Disconnect(peer),
                            EventKind::Disconnect(peer),
                            None,
                            trace,
                        );
                    }
                    Health::Paused => self.nodes[node.index()].backlog.push(key),
                    Health::Crashed => {}
                }
            }
        }
    }

    /// Whether an adversary prevents the message in `slot` from arriving now.
    fn is_held_back(&self, slot: u32) -> bool {
        self.flights[slot as usize].as_ref().is_some_and(|flight| {
            flight.holds_left > 0 && self.protocol.holds_back(flight.name.from, flight.name.to, slot)
        })
    }

    /// Postpones the message in `slot` by the network's maximum delay.
    fn hold_back(&mut self, slot: u32, trace: &mut OptionalTrace) {
        let Some(flight) = &mut self.flights[slot as usize] else { return };
        flight.holds_left -= 1;
        let due = self.now.saturating_add(self.network.config.delay_max);
        if let Some(trace) = trace {
            trace.update_delivery(flight.number, due, due, DeliveryStatus::Flying);
        }
        self.schedule_delivery(slot, due);
    }

    /// Delivers a message. If the receiver is paused, the message joins its backlog. If the receiver has
    /// crashed, the message is lost.
    fn arrive(&mut self, slot: u32, key: QueueEntry, trace: &mut OptionalTrace) {
        let Some(flight) = &self.flights[slot as usize] else { return };
        let node = flight.name.to;
        let call = HandlerCall::Message(flight.name.from, slot);
        match self.health_for(node, call, trace) {
            Health::Paused => self.nodes[node.index()].backlog.push(key),
            Health::Crashed => {
                self.lose_message(slot, LossReason::Dead, trace);
                self.check_message_losses(trace);
            }
            Health::Up => {
                let Some(flight) = self.take_flight(slot) else { return };
                self.nodes[node.index()].clock.merge(&flight.clock);
                if let Some(trace) = trace {
                    let fate = DeliveryStatus::Arrived(self.events + 1);
                    trace.update_delivery(flight.number, flight.due, self.now, fate);
                }
                self.run_handler(node, call, EventKind::Deliver(flight.number), Some(flight.sent_by), trace);
            }
        }
    }

    /// Fires a timer, or adds it to the backlog if the node is paused.
    pub fn fire_timer(&mut self, node: NodeId, place: u16, key: QueueEntry, trace: &mut OptionalTrace) {
        let paused = self.health_for(node, HandlerCall::Timer(place), trace) == Health::Paused;
        let runtime = &mut self.nodes[node.index()];
        if paused {
            runtime.backlog.push(key);
            return;
        }
        let slot = runtime.timer_slot_mut(place);
        slot.queued = 0;
        let Some(set) = slot.set.take() else { return };
        let what = EventKind::Timer(self.protocol.timer_name(node, place));
        self.run_handler(node, HandlerCall::Timer(place), what, Some(set.by), trace);
    }

    /// Boots a node from its disk.
    pub fn start_node(&mut self, node: NodeId, trace: &mut OptionalTrace) {
        self.protocol.set_health(node, Health::Up);
        if self.health_for(node, HandlerCall::Start, trace) == Health::Up {
            return self.run_handler(node, HandlerCall::Start, EventKind::Start, None, trace);
        }
        let start = QueueEntry { at: self.now, seq: self.queue.next_seq(), due: QueuedEvent::Start(node) };
        self.nodes[node.index()].backlog.push(start);
    }

    /// See [`Context::timestamp`](crate::Context::timestamp).
    pub fn timestamp(&self, node: NodeId) -> Micros {
        /// More than the 1 µs by which a lab raises a timestamp above one that it has seen.
        const REQUEST_US: Micros = 10;
        let is_time_still = self.network.held || self.now == 0;
        let requests = if is_time_still {
            self.history.iter().rev().take_while(|operation| operation.invoked == self.now).count()
        } else {
            0
        };
        self.nodes[node.index()].skew.local_time(self.now + requests as Micros * REQUEST_US)
    }

    /// Runs one event: calls a handler on `node` and applies the handler's effects.
    pub fn run_handler(
        &mut self,
        node: NodeId,
        call: HandlerCall,
        what: EventKind,
        cause: Option<u64>,
        trace: &mut OptionalTrace,
    ) {
        let timestamp = self.timestamp(node);
        let runtime = &mut self.nodes[node.index()];
        if ticks_logical_clock(call, self.protocol.clock_display()) {
            runtime.clock.tick(node);
        }
        self.events += 1;
        self.run_hash.add_event(self.now, node);
        let local = HandlerCallContext {
            now: runtime.skew.local_time(self.now),
            timestamp,
            delay_max: self.network.config.delay_max,
            sites: &self.sites,
            stream: &mut runtime.stream,
            next_operation: self.history.len() as u32,
            listening: trace.is_some(),
            timer_slots: &runtime.timers,
        };
        match trace {
            Some(trace) if trace.first_execution.is_some_and(|first| first <= self.events) => {
                self.protocol.pending_effects().executed = Some(Vec::new());
                self.protocol.call_handler(node, call, local);
                if let Some(lines) =
                    self.protocol.pending_effects().executed.take().filter(|it| !it.is_empty())
                {
                    trace.executions.push(Execution { when: self.when(), node, lines });
                }
            }
            _ => self.protocol.call_handler(node, call, local),
        }
        self.record_event(node, what, cause, trace);
        self.apply_effects(node, trace);
        if std::mem::take(&mut self.protocol.pending_effects().has_exited) {
            self.take_down(node, trace);
            self.show_to_monitors(node, trace);
        }
    }

    /// Removes the in-flight message from `slot` and frees the slot.
    fn take_flight(&mut self, slot: u32) -> Option<InFlightMessage> {
        let flight = self.flights[slot as usize].take();
        if let Some(flight) = &flight {
            self.longest_delay = self.longest_delay.max(self.now - flight.sent_at);
            self.free_flight_slots.push(slot);
        }
        flight
    }

    /// Removes an in-flight message and records it as lost.
    pub fn lose_message(&mut self, slot: u32, loss: LossReason, trace: &mut OptionalTrace) {
        let Some(flight) = self.take_flight(slot) else { return };
        self.protocol.discard_message(slot);
        self.unchecked_loss = Some(flight.name.to);
        if let Some(trace) = trace {
            trace.update_delivery(flight.number, flight.due, self.now, DeliveryStatus::Lost(loss));
        }
        let links = self.protocol.link_kind();
        if links == LinkKind::Stream || links == LinkKind::QuietStream && loss == LossReason::Dead {
            self.schedule_disconnect(flight.name.from, flight.name.to);
        }
    }

    /// Runs the monitors if messages have been lost. A fault must have had its full effect by then.
    pub fn check_message_losses(&mut self, trace: &mut OptionalTrace) {
        let Some(receiver) = self.unchecked_loss.take() else { return };
        self.occasion = Occasion::MessageLoss;
        self.show_to_monitors(receiver, trace);
        self.occasion = Occasion::Event;
    }

    /// Schedules an immediate notification to `node` that its stream to `peer` has broken.
    pub fn schedule_disconnect(&mut self, node: NodeId, peer: NodeId) {
        let seq = self.queue.next_seq();
        self.queue.push(self.now, seq, QueuedEvent::Disconnect(node, peer));
    }

    /// Returns the slot of the in-flight message with this id.
    pub fn find_in_flight_slot(&self, name: MessageId) -> Option<u32> {
        let found = self.flights.iter().position(|flight| flight.as_ref().is_some_and(|f| f.name == name));
        found.map(|slot| slot as u32)
    }
}

/// Whether a call ticks the logical clock. If the nodes keep their own clocks, booting doesn't tick it.
fn ticks_logical_clock(call: HandlerCall, face: Option<LogicalClockDisplay>) -> bool {
    face.is_none() || !matches!(call, HandlerCall::Start)
}
