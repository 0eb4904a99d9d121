//! Applies a handler's effects (messages, timers, client operations and lines of the story), then checks the
//! properties and updates the trace.

use super::erased::{MessageLocation, MonitoredEvent};
use super::runtime::ArmedTimer;
use super::{Engine, InFlightMessage, OptionalTrace};
use crate::clock::LogicalClock;
use crate::display::story::StoryLine;
use crate::history::{OperationUpdates, Outcome};
use crate::ids::{Micros, NodeId};
use crate::input::MessageId;
use crate::network::LinkKind;
use crate::properties::{PropertyReport, Violation};
use crate::protocol::UntypedEffects;
use crate::queue::QueuedEvent;
use crate::rng::MessageRandomDraws;
use crate::trace::{
    AppearanceChange, DeliveryStatus, EventKind, EventRecord, LossReason, MessageRecord, StoryRecord, Trace,
};
use std::rc::Rc;

/// The maximum number of times an adversary can hold back the same message.
const HOLDS_MAX: u8 = 8;

/// A message's fate, as decided by the network at send time.
struct DeliveryPlan {
    delay: Micros,
    /// If the message is lost, how long after sending that happens, and why.
    lost: Option<(Micros, LossReason)>,
}

impl Engine {
    /// Adds the latest event to the trace, with the node's resulting appearance.
    pub(super) fn record_event(
        &self,
        node: NodeId,
        kind: EventKind,
        cause: Option<u64>,
        trace: &mut OptionalTrace,
    ) {
        let Some(trace) = trace.as_deref_mut().and_then(Trace::if_detailed) else { return };
        let appearance = self.appearance(node);
        trace.events.push(EventRecord {
            at: self.now,
            node,
            kind,
            cause,
            clock: self.nodes[node.index()].clock.clone(),
            own: self.protocol.protocol_logical_clock(node).map(Box::new),
            glyph: appearance.glyph,
        });
        trace.push_appearance(&appearance);
    }

    /// Finishes an event at `node`: applies the handler's effects, runs the monitors and updates the story.
    pub(super) fn apply_effects(&mut self, node: NodeId, trace: &mut OptionalTrace) {
        self.apply_each(|all| &mut all.timers, |world, (index, after)| world.set_timer(node, index, after));
        self.send_all(node, trace);
        let first_new = self.history.len() as u32;
        self.apply_each(
            |all| &mut all.invoked,
            |world, mut operation| {
                operation.invoked = world.now;
                operation.events.0 = world.events;
                world.history.push(operation);
            },
        );
        self.apply_each(
            |all| &mut all.answered,
            |world, (operation, outcome)| world.end_operation(operation, outcome),
        );
        let lines = self.check_properties(node, first_new);
        if let Some(trace) = trace
            && !(lines.is_empty() && self.protocol.pending_effects().lines.is_empty())
        {
            let when = self.when();
            let inputs = self.inputs;
            let event = Some(self.events);
            for line in self.protocol.pending_effects().lines.drain(..).chain(lines) {
                trace.push_story(StoryRecord { when, inputs, event, node: Some(node), line });
            }
        }
    }

    /// Applies the pending effects of one kind and keeps their buffer for reuse. Returns early in the common
    /// case where there are none.
    fn apply_each<E>(
        &mut self,
        pick: fn(&mut UntypedEffects) -> &mut Vec<E>,
        mut act: impl FnMut(&mut Self, E),
    ) {
        let effects = pick(self.protocol.pending_effects());
        if effects.is_empty() {
            return;
        }
        let mut effects = std::mem::take(effects);
        effects.drain(..).for_each(|effect| act(self, effect));
        *pick(self.protocol.pending_effects()) = effects;
    }

    fn send_all(&mut self, from: NodeId, trace: &mut OptionalTrace) {
        if self.protocol.pending_effects().receivers.is_empty() {
            return;
        }
        let mut receivers = std::mem::take(&mut self.protocol.pending_effects().receivers);
        let clock = Rc::new(self.nodes[from.index()].clock.clone());
        for (nth, to) in receivers.iter().enumerate() {
            self.send(from, *to, nth, clock.clone(), trace);
        }
        receivers.clear();
        self.protocol.pending_effects().receivers = receivers;
    }

    fn end_operation(&mut self, number: u32, outcome: Outcome) {
        self.run_hash.add_result(&outcome);
        let operation = self.history.get_mut(number as usize);
        if let Some(operation) = operation.or_else(|| self.forgotten.pending_operation_mut(number)) {
            operation.ended = Some((self.now, outcome));
            operation.events.1 = self.events;
            self.protocol.pending_effects().ended.push(number);
        }
    }

    /// Runs the monitors after an event at `node` and returns the lines that they add to the story. `first_new`
    /// is the number of the first operation that began in the event.
    pub(super) fn check_properties(&mut self, node: NodeId, first_new: u32) -> Vec<StoryLine> {
        let lines = if self.checks_properties { self.observe(node, first_new) } else { Vec::new() };
        self.protocol.pending_effects().ended.clear();
        lines
    }

    fn observe(&mut self, node: NodeId, first_new: u32) -> Vec<StoryLine> {
        let mut report = PropertyReport::default();
        let ended = std::mem::take(&mut self.protocol.pending_effects().ended);
        let operations = OperationUpdates {
            history: &self.history,
            forgotten: &self.forgotten,
            first_new_operation: first_new,
            ended: &ended,
        };
        let runtime = &self.nodes[node.index()];
        let event = MonitoredEvent {
            when: self.when(),
            node,
            own: runtime.skew.local_time(self.now),
            clock: &runtime.clock,
            faulty: self.faulty,
            faults: &self.faults,
            cuts: &self.network.cuts,
            occasion: self.occasion,
            runtimes: &self.nodes,
        };
        self.protocol.check_after_event(event, operations, &mut report);
        self.protocol.pending_effects().ended = ended;
        if report.is_empty() { Vec::new() } else { self.record_findings(report) }
    }

    #[cold]
    fn record_findings(&mut self, report: PropertyReport) -> Vec<StoryLine> {
        if report.halt.is_some() {
            self.halt_reason = report.halt;
        }
        for property in report.undecided {
            if !self.undecided.contains(&property) {
                self.undecided.push(property);
            }
        }
        for (property, nodes, line) in report.found {
            let is_recorded = self.violations.iter().any(|(old, _)| old.property == property);
            // Ignore violations of properties that are disabled by the settings.
            if !is_recorded && self.protocol.is_property_enabled(property) {
                let violation = Violation { property, when: self.when(), nodes, line };
                self.violations.push((violation, self.causes_for(property)));
                self.unexpected_violations += usize::from(!self.protocol.is_violation_expected(property));
            }
        }
        report.story_lines
    }

    pub(super) fn record_appearance(&self, node: NodeId, trace: &mut OptionalTrace) {
        if let Some(trace) = trace.as_deref_mut().and_then(Trace::if_detailed) {
            trace.push_appearance(&self.appearance(node));
        }
    }

    fn appearance(&self, node: NodeId) -> AppearanceChange {
        AppearanceChange {
            at: self.now,
            events: self.events,
            inputs: self.inputs,
            node,
            glyph: self.protocol.glyph(node),
            health: self.protocol.health(node),
        }
    }

    pub(super) fn narrate(&self, node: Option<NodeId>, line: StoryLine, trace: &mut OptionalTrace) {
        if let Some(trace) = trace {
            trace.push_story(StoryRecord { when: self.when(), inputs: self.inputs, event: None, node, line });
        }
    }

    /// Sets the timer in slot `index`, or cancels it if `after` is `None`.
    fn set_timer(&mut self, node: NodeId, index: u16, after: Option<Micros>) {
        let by = self.events;
        let runtime = &mut self.nodes[node.index()];
        let Some(after) = after else {
            runtime.timer_slot_mut(index).set = None;
            return;
        };
        // A non-zero wait must last at least 1 µs, however fast the node's clock runs. Otherwise, a node
        // could keep setting a timer for the remaining time, and time would never advance.
        let whole = runtime.skew.true_duration(after).max(after.min(1));
        let set = ArmedTimer { due: self.now.saturating_add(whole), whole, seq: self.queue.next_seq(), by };
        self.arm_timer(node, index, set);
    }

    /// Arms a timer. Pushes a queue entry unless the timer already has one that is due early enough.
    pub(super) fn arm_timer(&mut self, node: NodeId, index: u16, set: ArmedTimer) {
        let slot = self.nodes[node.index()].timer_slot_mut(index);
        slot.set = Some(set);
        if slot.queued == 0 || slot.queued_due > set.due {
            slot.queued_due = set.due;
            slot.queued = set.seq;
            self.queue.push(set.due, set.seq, QueuedEvent::Timer(node, index));
        }
    }

    /// Hands the `nth` message from the latest handler call to the network.
    fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        nth: usize,
        clock: Rc<LogicalClock>,
        trace: &mut OptionalTrace,
    ) {
        let link = self.nodes[from.index()].outgoing_link_mut(to);
        link.sent += 1;
        let name = MessageId { from, to, nth: link.sent, copy: 0 };
        let message = MessageLocation::Sent { nth, last: true };
        let kind = self.protocol.message_style(message).kind.id();
        self.run_hash.add_message(to, kind);
        let unreliable = self.network.config.loss > 0 || self.network.config.duplicate > 0;
        if self.protocol.link_kind() != LinkKind::Datagram || !unreliable {
            let draw = MessageRandomDraws::delay_draw(self.seed, from, to, name.nth);
            let delay = self.network.sample_delay(from, to, kind, draw);
            let plan = self.plan_delivery(name, delay, None);
            return self.put_in_flight(name, message, clock, self.events, &plan, trace);
        }

        let draws = MessageRandomDraws::for_message(self.seed, from, to, name.nth);
        if self.network.config.duplicate > 0
            && self.network.duplication_chance().is_hit_by_draw(draws.duplicate)
        {
            let delay = self.network.sample_delay(from, to, kind, draws.duplicate_delay);
            let copy = MessageId { copy: 1, ..name };
            let plan = self.plan_delivery(name, delay, None);
            let twin = MessageLocation::Sent { nth, last: false };
            self.put_in_flight(copy, twin, clock.clone(), self.events, &plan, trace);
        }
        let delay = self.network.sample_delay(from, to, kind, draws.delay);
        let plan = self.plan_delivery(name, delay, Some(draws));
        self.put_in_flight(name, message, clock, self.events, &plan, trace);
    }

    fn plan_delivery(
        &self,
        name: MessageId,
        delay: Micros,
        draws: Option<MessageRandomDraws>,
    ) -> DeliveryPlan {
        let lost = if self.network.blocks(name.from, name.to) && self.protocol.link_kind() != LinkKind::Fifo {
            Some((delay / 2, LossReason::Cut))
        } else if let Some(draws) = draws
            && self.network.loss_chance().is_hit_by_draw(draws.loss)
        {
            let permille = 300 + u64::from(draws.progress) % 500;
            Some((delay * permille / 1000, LossReason::Network))
        } else {
            None
        };
        DeliveryPlan { delay, lost }
    }

    /// Puts a message in flight. If the message is going to be lost, it is merely recorded in the trace.
    fn put_in_flight(
        &mut self,
        name: MessageId,
        message: MessageLocation,
        clock: Rc<LogicalClock>,
        sent_by: u64,
        plan: &DeliveryPlan,
        trace: &mut OptionalTrace,
    ) {
        let number = self.messages;
        self.messages += 1;
        self.faults.was_message_lost |= matches!(plan.lost, Some((_, LossReason::Network)));
        self.faults.was_message_duplicated |= name.copy > 0;
        let held = (self.network.held || self.network.blocks(name.from, name.to)) && plan.lost.is_none();
        let due = if held { Micros::MAX } else { self.arrival(name, plan.delay) };
        if let Some(trace) = trace {
            let bytes = self.protocol.message_size(message);
            if let Some(trace) = trace.if_detailed() {
                let (ends, fate) = match plan.lost {
                    Some((after, loss)) => (self.now + after, DeliveryStatus::Lost(loss)),
                    None => (due, DeliveryStatus::Flying),
                };
                let style = self.protocol.message_style(message);
                let label = self.protocol.message_label(message).into_boxed_str();
                let sent = self.now;
                trace.push_message(MessageRecord {
                    name,
                    sent_by,
                    style,
                    label,
                    bytes,
                    sent,
                    due,
                    ends,
                    fate,
                });
            } else {
                trace.add_message_bytes(bytes);
            }
        }

        if plan.lost.is_some() {
            if self.protocol.link_kind() == LinkKind::Stream {
                self.schedule_disconnect(name.from, name.to);
            }
            return;
        }
        let flight = InFlightMessage {
            name,
            number,
            seq: 0,
            due,
            sent_at: self.now,
            sent_by,
            clock,
            holds_left: HOLDS_MAX,
        };
        let slot = self.free_flight_slots.pop().unwrap_or_else(|| {
            self.flights.push(None);
            self.flights.len() as u32 - 1
        });
        self.flights[slot as usize] = Some(flight);
        self.protocol.store_message(message, slot);
        if !held {
            self.schedule_delivery(slot, due);
        }
    }

    /// Returns the arrival time of a message with this `delay`. Only a datagram can overtake an earlier
    /// message.
    fn arrival(&mut self, name: MessageId, delay: Micros) -> Micros {
        let due = self.now.saturating_add(delay);
        if self.protocol.link_kind() == LinkKind::Datagram {
            return due;
        }
        let link = self.nodes[name.from.index()].outgoing_link_mut(name.to);
        link.last_due = due.max(link.last_due + 1);
        link.last_due
    }

    /// Schedules or reschedules the arrival of the message in `slot`.
    pub(super) fn schedule_delivery(&mut self, slot: u32, due: Micros) {
        let seq = self.queue.next_seq();
        if let Some(flight) = &mut self.flights[slot as usize] {
            flight.seq = seq;
            flight.due = due;
            self.queue.push(due, seq, QueuedEvent::Flight(slot));
        }
    }

    /// Duplicates the message in `slot`. The copy arrives 1 µs after the original.
    pub(super) fn duplicate_message(&mut self, slot: u32, trace: &mut OptionalTrace) {
        let Some(flight) = self.flights[slot as usize].clone() else { return };
        let names = self.flights.iter().flatten().map(|other| other.name);
        let copies = names.filter(|name| *name == MessageId { copy: name.copy, ..flight.name });
        let copy = copies.map(|name| name.copy).max().unwrap_or(0).saturating_add(1);
        let name = MessageId { copy, ..flight.name };
        let delay = if flight.due == Micros::MAX { 0 } else { flight.due - self.now + 1 };
        let plan = DeliveryPlan { delay, lost: None };
        self.put_in_flight(name, MessageLocation::Flying(slot), flight.clock, flight.sent_by, &plan, trace);
    }
}
