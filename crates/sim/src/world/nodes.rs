//! The protocol-specific part of a world.

use super::Scratch;
use super::erased::{
    DigestPart, ErasedProtocol, HandlerCall, HandlerCallContext, MessageLocation, MonitoredEvent, Occasion,
};
use super::runtime::TimerSlot;
use crate::assumptions::Assumptions;
use crate::byzantine::ByzantineFault;
use crate::clock::{LogicalClock, LogicalClockDisplay};
use crate::command::CommandError;
use crate::display::panel::Panel;
use crate::display::value::{Glyph, Health, InspectorField, NodeView};
use crate::display::view::{Message, MessageStyle, NodeContext, ProtocolView};
use crate::given::GivenState;
use crate::history::OperationUpdates;
use crate::ids::{Micros, NodeId};
use crate::input::CommandCall;
use crate::network::{DelayRule, LinkKind, NetworkConfig};
use crate::param::{Config, Param};
use crate::properties::{MonitorContext, PropertyDescription, PropertyReport};
use crate::protocol::{Context, HandlerEffects, NodeState, UntypedEffects};
use serde::Serialize;
use std::rc::Rc;

/// The number of timer slots that a node must have before any of them are reused.
const TIMER_SLOTS_KEPT: usize = 16;

/// All the state in a world that depends on the protocol type `P`.
#[derive(Clone)]
pub struct ProtocolState<P: ProtocolView> {
    pub config: P::Config,
    pub slots: Vec<NodeState<P>>,
    pub kinds: Rc<[P::Kind]>,
    /// Each node's timers, indexed by slot.
    pub timers: Vec<Vec<P::Timer>>,
    /// Messages in flight, by slot.
    messages: Vec<Option<P::Message>>,
    pub monitors: P::Monitors,
    /// The given state, for each node that has never crashed. Empty if no state is given.
    pub given: Vec<Option<Rc<GivenState>>>,
    /// The disks in the roster, once a wipe has needed one.
    initial_disks: Option<Rc<[P::Disk]>>,
    effects: Scratch<HandlerEffects<P>>,
}

impl<P: ProtocolView> ProtocolState<P> {
    pub fn new(config: P::Config, kinds: Rc<[P::Kind]>, disks: Vec<P::Disk>) -> Self {
        let slot = |(i, disk)| {
            let down = P::is_initially_down(NodeId::from(i), &config);
            let health = if down { Health::Crashed } else { Health::Up };
            let fault = P::initial_byzantine_fault(NodeId::from(i), &config);
            let index =
                fault.and_then(|fault| P::BYZANTINE_FAULTS.iter().position(|other| other.id == fault.id));
            NodeState { state: None, disk, health, fault: index.map_or(0, |index| index as u8 + 1) }
        };
        ProtocolState {
            timers: vec![Vec::new(); disks.len()],
            slots: disks.into_iter().enumerate().map(slot).collect(),
            config,
            kinds,
            messages: Vec::new(),
            monitors: P::Monitors::default(),
            given: Vec::new(),
            initial_disks: None,
            effects: Scratch::default(),
        }
    }

    fn slot(&self, node: NodeId) -> &NodeState<P> {
        &self.slots[node.index()]
    }

    fn slot_mut(&mut self, node: NodeId) -> &mut NodeState<P> {
        &mut self.slots[node.index()]
    }

    pub(super) fn node_context(&self, me: NodeId) -> NodeContext<'_, P> {
        let slot = self.slot(me);
        NodeContext {
            me,
            kind: self.kinds[me.index()],
            state: slot.state.as_ref(),
            disk: &slot.disk,
            config: &self.config,
            fault: slot.byzantine_fault(),
        }
    }

    pub(super) fn message(&self, source: MessageLocation) -> Option<&P::Message> {
        match source {
            MessageLocation::Sent { nth, .. } => self.effects.0.sends.get(nth)?.as_ref(),
            MessageLocation::Flying(slot) => self.messages.get(slot as usize)?.as_ref(),
        }
    }

    fn existing_message(&self, source: MessageLocation) -> &P::Message {
        self.message(source).expect("the world asks only for messages that are there")
    }

    /// Assigns one of the node's `slots`, or a new one, to each timer that the latest handler call set or cancelled.
    fn place_timers(&mut self, node: NodeId, slots: &[TimerSlot]) {
        let effects = &mut self.effects.0;
        let timers = &mut self.timers[node.index()];
        for (timer, after) in effects.timers.drain(..) {
            let slot = match timers.iter().position(|other| *other == timer) {
                Some(slot) => slot as u16,
                None => reusable_slot(slots, &effects.outbox.timers).unwrap_or(timers.len() as u16),
            };
            match timers.get_mut(usize::from(slot)) {
                Some(old) => *old = timer,
                None => timers.push(timer),
            }
            effects.outbox.timers.push((slot, after));
        }
    }
}

/// Returns an idle slot that the latest handler call hasn't `taken`, but only once a node has many slots. Reuse matters
/// because a protocol might create timers for every transaction.
fn reusable_slot(slots: &[TimerSlot], taken: &[(u16, Option<Micros>)]) -> Option<u16> {
    if slots.len() < TIMER_SLOTS_KEPT {
        return None;
    }
    let is_taken = |slot: u16| taken.iter().any(|(other, _)| *other == slot);
    (0..slots.len() as u16).rfind(|slot| slots[usize::from(*slot)].is_idle() && !is_taken(*slot))
}

/// What a handler call needs to know about a node, besides its state.
struct Callee<'a, P: ProtocolView> {
    node: NodeId,
    kind: P::Kind,
    timers: &'a [P::Timer],
    config: &'a P::Config,
    /// The state to boot from, if one is given and the node has never crashed.
    given: Option<&'a GivenState>,
}

impl<P: ProtocolView> Callee<'_, P> {
    /// Calls a handler on `slot`. A command is taken from `effects`, which receives the handler's effects.
    #[inline]
    fn handle(
        self,
        slot: &mut NodeState<P>,
        call: HandlerCall,
        message: Option<P::Message>,
        local: HandlerCallContext,
        effects: &mut HandlerEffects<P>,
    ) {
        let HandlerCallContext {
            now, timestamp, delay_max, sites, stream, next_operation, listening, ..
        } = local;
        let command = effects.command.take();
        effects.sends.clear();
        effects.outbox.receivers.clear();
        effects.outbox.listening = listening;
        effects.outbox.next_operation = next_operation;
        let mut cx = Context {
            me: self.node,
            now,
            timestamp,
            delay_max,
            config: self.config,
            sites,
            fault: slot.byzantine_fault(),
            disk: &mut slot.disk,
            rng: stream,
            out: effects,
        };
        match (call, &mut slot.state) {
            (HandlerCall::Start, state) => {
                *state = Some(match self.given {
                    Some(given) => (P::STARTING_STATE.start)(self.kind, given, &mut cx),
                    None => P::start(self.kind, &mut cx),
                });
            }
            (HandlerCall::Message(from, _), Some(state)) => {
                if let Some(message) = message {
                    state.on_message(from, message, &mut cx);
                }
            }
            (HandlerCall::Timer(index), Some(state)) => {
                state.on_timer(self.timers[usize::from(index)], &mut cx);
            }
            (HandlerCall::Command, Some(state)) => {
                if let Some(command) = command {
                    state.on_command(command, &mut cx);
                }
            }
            (HandlerCall::Disconnect(peer), Some(state)) => state.on_disconnect(peer, &mut cx),
            (_, None) => {}
        }
    }
}

impl<P: ProtocolView> ErasedProtocol for ProtocolState<P> {
    fn link_kind(&self) -> LinkKind {
        P::link_kind(&self.config)
    }

    fn delay_rules(&self) -> Vec<DelayRule> {
        P::delay_rules(&self.config)
    }

    fn holds_messages(&self) -> bool {
        P::holds_messages(&self.config)
    }

    fn holds_back(&self, from: NodeId, to: NodeId, slot: u32) -> bool {
        let message = self.message(MessageLocation::Flying(slot));
        message.is_some_and(|message| P::holds_back(from, to, message, &self.slots, &self.config))
    }

    fn clock_display(&self) -> Option<LogicalClockDisplay> {
        P::clock_display(&self.config)
    }

    fn protocol_logical_clock(&self, node: NodeId) -> Option<LogicalClock> {
        self.clock_display().map(|_| P::logical_clock(&self.slot(node).disk))
    }

    fn node_count(&self) -> usize {
        self.slots.len()
    }

    fn health(&self, node: NodeId) -> Health {
        self.slot(node).health
    }

    fn set_health(&mut self, node: NodeId, health: Health) {
        let slot = self.slot_mut(node);
        slot.health = health;
        if health == Health::Crashed {
            slot.state = None;
            if let Some(given) = self.given.get_mut(node.index()) {
                *given = None;
            }
        }
    }

    fn has_booted(&self, node: NodeId) -> bool {
        self.slot(node).state.is_some()
    }

    fn is_initially_down(&self, node: NodeId) -> bool {
        P::is_initially_down(node, &self.config)
    }

    fn byzantine_faults(&self) -> &'static [ByzantineFault] {
        P::BYZANTINE_FAULTS
    }

    fn byzantine_fault(&self, node: NodeId) -> Option<&'static ByzantineFault> {
        self.slot(node).byzantine_fault()
    }

    fn set_byzantine_fault(&mut self, node: NodeId, fault: u8) {
        self.slot_mut(node).fault = fault;
    }

    fn call_handler(&mut self, node: NodeId, call: HandlerCall, local: HandlerCallContext) {
        let timer_slots = local.timer_slots;
        let index = node.index();
        let message = match call {
            HandlerCall::Message(_, slot) => self.messages[slot as usize].take(),
            _ => None,
        };
        let given = self.given.get(index).and_then(Option::as_deref);
        let callee = Callee {
            node,
            kind: self.kinds[index],
            timers: &self.timers[index],
            config: &self.config,
            given,
        };
        callee.handle(&mut self.slots[index], call, message, local, &mut self.effects.0);
        self.place_timers(node, timer_slots);
    }

    fn would_write(&mut self, node: NodeId, call: HandlerCall, local: HandlerCallContext) -> bool {
        let index = node.index();
        let message = match call {
            HandlerCall::Message(_, slot) => self.messages[slot as usize].clone(),
            _ => None,
        };
        let mut trial = self.slots[index].clone();
        let mut effects =
            HandlerEffects { command: self.effects.0.command.take(), ..HandlerEffects::default() };
        let given = self.given.get(index).and_then(Option::as_deref);
        let callee = Callee {
            node,
            kind: self.kinds[index],
            timers: &self.timers[index],
            config: &self.config,
            given,
        };
        callee.handle(&mut trial, call, message, local, &mut effects);
        P::is_write(&self.slots[index].disk, &trial.disk)
    }

    fn wipe_disk(&mut self, node: NodeId) {
        let from_roster = || P::roster(&self.config).into_iter().map(|spec| spec.disk).collect();
        let new = self.initial_disks.get_or_insert_with(from_roster)[node.index()].clone();
        let disk = &mut self.slots[node.index()].disk;
        let old = std::mem::replace(disk, new);
        P::finish_wipe(disk, old);
    }

    fn pending_effects(&mut self) -> &mut UntypedEffects {
        &mut self.effects.0.outbox
    }

    fn check_command(&self, command: &CommandCall, names: &[String]) -> Result<(), CommandError> {
        P::parse_command(&self.config, command, names).map(drop)
    }

    fn parse_and_store_command(
        &mut self,
        command: &CommandCall,
        names: &[String],
    ) -> Result<(), CommandError> {
        self.effects.0.command = Some(P::parse_command(&self.config, command, names)?);
        Ok(())
    }

    fn timer_name(&self, node: NodeId, index: u16) -> &'static str {
        P::timer_name(self.timers[node.index()][usize::from(index)])
    }

    fn message_style(&self, source: MessageLocation) -> MessageStyle {
        self.existing_message(source).style()
    }

    fn message_label(&self, source: MessageLocation) -> String {
        self.existing_message(source).label()
    }

    fn message_size(&self, source: MessageLocation) -> u32 {
        // Messages are plain data, so serialising them can't fail.
        postcard::serialized_size(self.existing_message(source)).map_or(0, |bytes| bytes as u32)
    }

    fn message_fields(&self, slot: u32) -> Vec<InspectorField> {
        self.message(MessageLocation::Flying(slot)).map_or_default(Message::fields)
    }

    fn store_message(&mut self, source: MessageLocation, slot: u32) {
        let message = match source {
            MessageLocation::Sent { nth, last: true } => self.effects.0.sends[nth].take(),
            source => self.message(source).cloned(),
        };
        let index = slot as usize;
        if index == self.messages.len() {
            self.messages.push(message);
        } else {
            self.messages[index] = message;
        }
    }

    fn discard_message(&mut self, slot: u32) {
        self.messages[slot as usize] = None;
    }

    fn properties(&self) -> &'static [PropertyDescription] {
        P::properties(&self.config)
    }

    fn observes_pauses(&self) -> bool {
        P::OBSERVES_PAUSES
    }

    fn is_crash_stop(&self) -> bool {
        P::is_crash_stop(&self.config)
    }

    fn check_after_event(
        &mut self,
        event: MonitoredEvent,
        operations: OperationUpdates,
        report: &mut PropertyReport,
    ) {
        let MonitoredEvent { when, node, own, clock, faulty, faults, cuts, occasion, runtimes } = event;
        let context = MonitorContext {
            when,
            node,
            local_time: own,
            nodes: &self.slots,
            config: &self.config,
            operations,
            faulty,
            faults,
            cuts,
            is_wipe: occasion == Occasion::Wipe,
            clock,
            runtimes,
            messages: &self.messages,
        };
        if occasion == Occasion::MessageLoss {
            P::check_after_message_loss(&mut self.monitors, &context, report);
        } else {
            P::check_after_event(&mut self.monitors, &context, report);
        }
    }

    fn steps_taken(&self) -> Option<u64> {
        P::steps_taken(&self.monitors, &self.slots)
    }

    fn is_property_enabled(&self, property: usize) -> bool {
        P::is_property_enabled(property, &self.config)
    }

    fn check_assumptions(&self, run: &mut Assumptions) {
        P::check_assumptions(run, &self.monitors, &self.slots, &self.config);
    }

    fn is_violation_expected(&self, property: usize) -> bool {
        P::is_violation_expected(property, &self.config)
    }

    fn do_liveness_assumptions_hold(&self, network: &NetworkConfig) -> bool {
        P::do_liveness_assumptions_hold(&self.slots, &self.config, network)
    }

    fn is_liveness_fulfilled(&self, property: usize) -> bool {
        P::is_liveness_fulfilled(property, &self.slots, &self.config)
    }

    fn waiting_since(&self, property: usize) -> Option<Micros> {
        P::waiting_since(property, &self.monitors)
    }

    fn describe_wait(&self, property: usize) -> Option<crate::StoryLine> {
        P::describe_wait(property, &self.monitors)
    }

    fn params(&self) -> &'static [Param] {
        self.config.own_params()
    }

    fn timeouts(&self) -> crate::Timeouts {
        P::TIMEOUTS
    }

    fn setting(&self, key: &str) -> Option<i64> {
        self.config.get(key)
    }

    fn set_setting(&mut self, key: &str, value: i64) -> bool {
        self.config.set(key, value)
    }

    fn describe_setting_conflict(&self, key: &str, value: i64) -> Option<String> {
        let mut config = self.config.clone();
        config.set(key, value);
        config.describe_conflict()
    }

    fn setting_warnings(&self, network: &NetworkConfig) -> Vec<String> {
        P::setting_warnings(&self.config, network)
    }

    fn glyph(&self, node: NodeId) -> Glyph {
        P::glyph(&self.node_context(node))
    }

    fn fill_node_view(&self, node: NodeId, out: &mut NodeView) {
        P::fill_node_view(&self.node_context(node), out);
    }

    fn panels(&self) -> Vec<Panel> {
        P::panels(&self.slots, &self.monitors, &self.config)
    }

    fn append_state_bytes(&self, part: DigestPart, out: Vec<u8>) -> Vec<u8> {
        match part {
            DigestPart::Slot(node) => append_serialized(self.slot(node), out),
            DigestPart::Timer(node, index) => {
                append_serialized(&self.timers[node.index()][usize::from(index)], out)
            }
            DigestPart::Message(slot) => {
                append_serialized(self.existing_message(MessageLocation::Flying(slot)), out)
            }
        }
    }
}

pub fn append_serialized<T: Serialize>(value: &T, mut out: Vec<u8>) -> Vec<u8> {
    postcard::to_extend(value, &mut out).expect("a state is plain data, which postcard can always write");
    out
}
