//! What a world asks of its protocol. All else of a world knows no protocol; where the size of the program counts it is
//! compiled once, over `dyn ErasedProtocol`.

use crate::byzantine::ByzantineFault;
use crate::clock::{LogicalClock, LogicalClockDisplay};
use crate::command::CommandError;
use crate::history::OperationUpdates;
use crate::ids::{Micros, NodeId, When};
use crate::input::CommandCall;
use crate::network::{DelayRule, LinkKind, NetworkConfig};
use crate::panel::Panel;
use crate::param::Param;
use crate::properties::{PropertyDescription, PropertyReport};
use crate::protocol::UntypedEffects;
use crate::rng::RandomStream;
use crate::value::{Glyph, Health, InspectorField, NodeView};
use crate::view::MessageStyle;

/// What happens to a node.
#[derive(Clone, Copy, Debug)]
pub enum HandlerCall {
    /// It boots.
    Start,
    /// The message in this slot, which leaves it, arrives from this node.
    Message(NodeId, u32),
    /// The timer in this place fires.
    Timer(u16),
    /// The command that was read last is given.
    Command,
    /// The stream to this node broke.
    Disconnect(NodeId),
}

/// What the world lends a node for a call.
pub struct HandlerCallContext<'a> {
    /// The node's own clock, µs.
    pub now: Micros,
    /// Its random numbers.
    pub stream: &'a mut RandomStream,
    /// The number of the next operation.
    pub next_operation: u32,
    /// Whether anybody reads the story.
    pub listening: bool,
    /// Places of timers that are over, where there are many.
    pub idle: Vec<u16>,
}

/// What the world tells monitors of the node at which something has happened.
#[derive(Clone, Copy)]
pub struct MonitoredEvent<'a> {
    /// The instant just after it.
    pub when: When,
    /// The node.
    pub node: NodeId,
    /// What its own clock says, µs.
    pub own: Micros,
    /// Its logical clocks, as the world counts them.
    pub clock: &'a LogicalClock,
    /// Whether anything has gone wrong so far.
    pub faulty: bool,
}

/// Where a message is.
#[derive(Clone, Copy, Debug)]
pub enum MessageLocation {
    /// The n-th that the last call sent; it is not asked for again when this is its `last` use.
    Sent {
        /// Its index among the messages sent.
        nth: usize,
        /// Whether it may be taken.
        last: bool,
    },
    /// In a slot, on its way.
    Flying(u32),
}

/// A part of the state, for the digest.
#[derive(Clone, Copy, Debug)]
pub enum DigestPart {
    /// A node's slot.
    Slot(NodeId),
    /// The name of the timer in this place.
    Timer(NodeId, u16),
    /// The message in this slot.
    Message(u32),
}

/// A protocol's side of a world: the nodes' states, messages in flight, timers' names, monitors, configuration.
pub trait ErasedProtocol {
    /// What kind of channel links nodes.
    fn link_kind(&self) -> LinkKind;
    /// The protocol's own delay rules.
    fn delay_rules(&self) -> Vec<DelayRule>;
    /// Whether messages wait until they are delivered by hand.
    fn holds_messages(&self) -> bool;
    /// Whether nodes ever have badges.
    fn has_badges(&self) -> bool;
    /// Whether an adversary holds back the message in this slot.
    fn holds_back(&self, from: NodeId, to: NodeId, slot: u32) -> bool;
    /// Which clock stands at every event, where nodes keep clocks of their own.
    fn clock_display(&self) -> Option<LogicalClockDisplay>;
    /// The clocks that a node keeps itself, where they do.
    fn protocol_logical_clock(&self, node: NodeId) -> Option<LogicalClock>;
    /// How many nodes there are.
    fn node_count(&self) -> usize;

    /// Whether a node runs.
    fn health(&self, node: NodeId) -> Health;
    /// Says whether it runs; memory goes with a crash.
    fn set_health(&mut self, node: NodeId, health: Health);
    /// Whether it has booted.
    fn has_booted(&self, node: NodeId) -> bool;
    /// Whether it is down when the run begins.
    fn is_initially_down(&self, node: NodeId) -> bool;
    /// The ways in which nodes can lie.
    fn byzantine_faults(&self) -> &'static [ByzantineFault];
    /// How a node lies, if it does.
    fn byzantine_fault(&self, node: NodeId) -> Option<&'static ByzantineFault>;
    /// Gives the node a Byzantine fault; 0 makes it honest.
    fn set_byzantine_fault(&mut self, node: NodeId, lie: u8);

    /// Calls a handler of a node; what it left is in [`ErasedProtocol::pending_effects`].
    fn call_handler(&mut self, node: NodeId, call: HandlerCall, local: HandlerCallContext);
    /// What the last call left.
    fn pending_effects(&mut self) -> &mut UntypedEffects;
    /// Whether a command can be read.
    fn check_command(&self, line: &CommandCall, names: &[String]) -> Result<(), CommandError>;
    /// Reads a command and keeps it for [`HandlerCall::Command`].
    fn parse_and_store_command(&mut self, line: &CommandCall, names: &[String]) -> Result<(), CommandError>;
    /// A timer's name.
    fn timer_name(&self, node: NodeId, place: u16) -> &'static str;

    /// What a message looks like.
    fn message_style(&self, source: MessageLocation) -> MessageStyle;
    /// Its label.
    fn message_label(&self, source: MessageLocation) -> String;
    /// The length of its postcard bytes.
    fn message_size(&self, source: MessageLocation) -> u32;
    /// Its fields; none when it is gone.
    fn message_fields(&self, slot: u32) -> Vec<InspectorField>;
    /// Puts a message into a slot.
    fn store_message(&mut self, source: MessageLocation, slot: u32);
    /// Forgets the message in a slot.
    fn discard_message(&mut self, slot: u32);

    /// The properties.
    fn properties(&self) -> &'static [PropertyDescription];
    /// Whether crashed nodes are expected to stay down.
    fn is_crash_stop(&self) -> bool;
    /// Whether the monitors are told when a node is paused or resumes.
    fn observes_pauses(&self) -> bool;
    /// Lets the monitors look at what a node has become.
    fn check_after_event(
        &mut self,
        moment: MonitoredEvent,
        asked: OperationUpdates,
        report: &mut PropertyReport,
    );
    /// The work that the run has taken, if the protocol counts it.
    fn steps_taken(&self) -> Option<u64>;
    /// Whether the property at this position is promised.
    fn is_property_enabled(&self, property: usize) -> bool;
    /// Whether what the `eventually` properties assume is the case.
    fn do_liveness_assumptions_hold(&self, network: &crate::NetworkConfig) -> bool;
    /// Whether the `eventually` property at this position is fulfilled now.
    fn is_liveness_fulfilled(&self, property: usize) -> bool;
    /// Since when the `eventually` property at this position has been waited for, if it is.
    fn waiting_since(&self, property: usize) -> Option<Micros>;
    /// What is missing during that wait, if the protocol says.
    fn describe_wait(&self, property: usize) -> Option<crate::StoryLine>;

    /// The protocol's parameters.
    fn params(&self) -> &'static [Param];
    /// The value of one of them.
    fn setting(&self, key: &str) -> Option<i64>;
    /// Sets one of them; false when there is none of this name.
    fn set_setting(&mut self, key: &str, value: i64) -> bool;
    /// Why the settings would be incompatible after this change, if they would.
    fn describe_setting_conflict(&self, key: &str, value: i64) -> Option<String>;
    /// What is questionable about them.
    fn setting_warnings(&self, network: &NetworkConfig) -> Vec<String>;

    /// How a node looks.
    fn glyph(&self, node: NodeId) -> Glyph;
    /// What the inspector shows of it.
    fn fill_node_view(&self, node: NodeId, out: &mut NodeView);
    /// Further panels.
    fn panels(&self) -> Vec<Panel>;
    /// Adds the postcard bytes of a part of the state.
    fn append_state_bytes(&self, part: DigestPart, out: Vec<u8>) -> Vec<u8>;
}
