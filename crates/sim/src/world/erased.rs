//! The type-erased interface through which a world calls its protocol. The rest of the world is
//! protocol-independent, so it is compiled only once, against `dyn ErasedProtocol`.

use super::runtime::TimerSlot;
use crate::assumptions::{Assumptions, FaultHistory};
use crate::byzantine::ByzantineFault;
use crate::clock::{LogicalClock, LogicalClockDisplay};
use crate::command::CommandError;
use crate::display::panel::Panel;
use crate::display::value::{Glyph, Health, InspectorField, NodeView};
use crate::display::view::MessageStyle;
use crate::history::OperationUpdates;
use crate::ids::{Micros, NodeId, When};
use crate::input::CommandCall;
use crate::network::{DelayRule, LinkKind, NetworkConfig};
use crate::param::Param;
use crate::properties::{PropertyDescription, PropertyReport};
use crate::protocol::UntypedEffects;
use crate::rng::RandomStream;

/// Selects the handler to call on a node.
#[derive(Clone, Copy, Debug)]
pub enum HandlerCall {
    Start,
    /// A message arrives from the given node. The message is taken out of the given slot.
    Message(NodeId, u32),
    /// The timer in this slot fires.
    Timer(u16),
    /// The node executes the most recently parsed command.
    Command,
    /// The stream to the given node has broken.
    Disconnect(NodeId),
}

/// The per-node state that the world passes to a handler.
pub struct HandlerCallContext<'a> {
    /// The time on the node's own clock, in µs.
    pub now: Micros,
    /// See [`Context::timestamp`](crate::Context::timestamp).
    pub timestamp: Micros,
    /// The longest usual message delay, in µs.
    pub delay_max: Micros,
    pub sites: &'a [crate::Site],
    pub stream: &'a mut RandomStream,
    /// The number of the next operation.
    pub next_operation: u32,
    /// Whether the story is being recorded.
    pub listening: bool,
    pub(super) timer_slots: &'a [TimerSlot],
}

/// Why the monitors are being run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// An event, or a change in a node's health.
    Event,
    Wipe,
    MessageLoss,
}

/// The details of an event that the world passes to the monitors.
#[derive(Clone, Copy)]
pub struct MonitoredEvent<'a> {
    /// The instant just after the event.
    pub when: When,
    pub node: NodeId,
    /// The time on the node's own clock, in µs.
    pub own: Micros,
    /// The simulator's logical clock for the node.
    pub clock: &'a LogicalClock,
    /// Whether any fault has occurred so far.
    pub faulty: bool,
    pub faults: &'a FaultHistory,
    pub cuts: &'a [crate::Cut],
    pub occasion: Occasion,
    pub(super) runtimes: &'a [super::NodeRuntime],
}

#[derive(Clone, Copy, Debug)]
pub enum MessageLocation {
    /// Among the messages sent by the latest handler call.
    Sent {
        /// The message's index among those sent.
        nth: usize,
        /// Whether this is the message's last use, so that it can be moved instead of cloned.
        last: bool,
    },
    /// In flight, in the given slot.
    Flying(u32),
}

/// A part of the state, for the digest.
#[derive(Clone, Copy, Debug)]
pub enum DigestPart {
    /// A node's state.
    Slot(NodeId),
    /// The name of the timer in this slot.
    Timer(NodeId, u16),
    /// The message in this slot.
    Message(u32),
}

/// The protocol-specific part of a world: node states, message payloads, timer names, monitors and
/// configuration.
pub trait ErasedProtocol {
    fn link_kind(&self) -> LinkKind;
    /// The protocol's own delay rules.
    fn delay_rules(&self) -> Vec<DelayRule>;
    /// Whether messages wait until they are delivered by hand.
    fn holds_messages(&self) -> bool;
    /// Whether an adversary holds back the message in this slot.
    fn holds_back(&self, from: NodeId, to: NodeId, slot: u32) -> bool;
    /// Returns which clock to show beside each event, if the nodes keep their own logical clocks.
    fn clock_display(&self) -> Option<LogicalClockDisplay>;
    /// Returns the node's own logical clock, if it keeps one.
    fn protocol_logical_clock(&self, node: NodeId) -> Option<LogicalClock>;
    fn node_count(&self) -> usize;

    fn health(&self, node: NodeId) -> Health;
    /// Sets a node's health. A crash discards its volatile state.
    fn set_health(&mut self, node: NodeId, health: Health);
    fn has_booted(&self, node: NodeId) -> bool;
    fn is_initially_down(&self, node: NodeId) -> bool;
    fn byzantine_faults(&self) -> &'static [ByzantineFault];
    fn byzantine_fault(&self, node: NodeId) -> Option<&'static ByzantineFault>;
    /// Gives the node a Byzantine fault; 0 makes it honest.
    fn set_byzantine_fault(&mut self, node: NodeId, fault: u8);

    /// Calls one of a node's handlers, leaving the effects in [`ErasedProtocol::pending_effects`].
    fn call_handler(&mut self, node: NodeId, call: HandlerCall, local: HandlerCallContext);
    /// Tries a handler on a copy of the node, and returns whether it changed the disk. Uses up a stored command.
    fn would_write(&mut self, node: NodeId, call: HandlerCall, local: HandlerCallContext) -> bool;
    fn wipe_disk(&mut self, node: NodeId);
    /// Returns the effects queued by the latest handler call.
    fn pending_effects(&mut self) -> &mut UntypedEffects;
    /// Checks that a command can be parsed.
    fn check_command(&self, line: &CommandCall, names: &[String]) -> Result<(), CommandError>;
    /// Parses a command and stores it for [`HandlerCall::Command`].
    fn parse_and_store_command(&mut self, line: &CommandCall, names: &[String]) -> Result<(), CommandError>;
    /// Returns the name of the timer in slot `place`.
    fn timer_name(&self, node: NodeId, place: u16) -> &'static str;

    fn message_style(&self, source: MessageLocation) -> MessageStyle;
    fn message_label(&self, source: MessageLocation) -> String;
    /// Returns the message's size in bytes when serialised with postcard.
    fn message_size(&self, source: MessageLocation) -> u32;
    /// Returns the fields of the message in `slot`, or an empty list if the slot is empty.
    fn message_fields(&self, slot: u32) -> Vec<InspectorField>;
    /// Moves or copies a message from `source` into `slot`.
    fn store_message(&mut self, source: MessageLocation, slot: u32);
    /// Drops the message in `slot`.
    fn discard_message(&mut self, slot: u32);

    fn properties(&self) -> &'static [PropertyDescription];
    /// Whether crashed nodes are expected to stay down.
    fn is_crash_stop(&self) -> bool;
    /// Whether the monitors also run when a node is paused or resumed.
    fn observes_pauses(&self) -> bool;
    /// Runs the monitors after an event at one node.
    fn check_after_event(
        &mut self,
        moment: MonitoredEvent,
        asked: OperationUpdates,
        report: &mut PropertyReport,
    );
    /// Returns the number of interpreter steps taken so far, if the protocol counts them.
    fn steps_taken(&self) -> Option<u64>;
    /// Whether the property at this index applies with the current settings.
    fn is_property_enabled(&self, property: usize) -> bool;
    fn check_assumptions(&self, run: &mut Assumptions);
    fn is_violation_expected(&self, property: usize) -> bool;
    /// Whether the assumptions behind the `eventually` properties hold.
    fn do_liveness_assumptions_hold(&self, network: &crate::NetworkConfig) -> bool;
    /// Whether the `eventually` property at this index is currently fulfilled.
    fn is_liveness_fulfilled(&self, property: usize) -> bool;
    /// Returns the start time of the current wait, if any, for the `eventually` property at this index.
    fn waiting_since(&self, property: usize) -> Option<Micros>;
    /// Describes the condition that the property is waiting for, if the protocol provides a description.
    fn describe_wait(&self, property: usize) -> Option<crate::StoryLine>;

    fn params(&self) -> &'static [Param];
    fn timeouts(&self) -> crate::Timeouts;
    /// Returns the value of a protocol parameter.
    fn setting(&self, key: &str) -> Option<i64>;
    /// Sets a protocol parameter. Returns `false` if there is no such key.
    fn set_setting(&mut self, key: &str, value: i64) -> bool;
    /// Describes the conflict that setting `key` to `value` would cause, if any.
    fn describe_setting_conflict(&self, key: &str, value: i64) -> Option<String>;
    fn setting_warnings(&self, network: &NetworkConfig) -> Vec<String>;

    fn glyph(&self, node: NodeId) -> Glyph;
    /// Fills `out` with the node's state for the inspector.
    fn fill_node_view(&self, node: NodeId, out: &mut NodeView);
    /// Returns the protocol's extra panels.
    fn panels(&self) -> Vec<Panel>;
    /// Appends the postcard encoding of one part of the state to `out`.
    fn append_state_bytes(&self, part: DigestPart, out: Vec<u8>) -> Vec<u8>;
}
