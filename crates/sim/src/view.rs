//! What people see of a protocol, and what they can do with it.

use super::byzantine::ByzantineFault;
use super::clock::{LogicalClock, LogicalClockDisplay};
use super::command::{CommandError, CommandSpec};
use super::ids::NodeId;
use super::input::CommandCall;
use super::network::NetworkConfig;
use super::panel::Panel;
use super::properties::Properties;
use super::protocol::{NodeState, Protocol};
use super::value::{Glyph, InspectorField, NodeView, Tone};
use netsplit_text::Label;
use serde::Serialize;

/// What a message looks like on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct MessageStyle {
    /// The paper's name, if it has one: `AppendEntries`.
    pub kind: Label,
    /// Request, reply or rejection.
    pub form: MessageRole,
    /// Its colour family.
    pub tone: Tone,
    /// Routine traffic (an empty heartbeat) passes quickly, faint and without a label.
    pub routine: bool,
}

/// Whether a message asks, answers or refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum MessageRole {
    /// A filled dot.
    Request,
    /// A diamond.
    Reply,
    /// A hollow diamond.
    Rejection,
}

/// A protocol's messages.
pub trait Message: Clone + Serialize + 'static {
    /// What it looks like.
    fn style(&self) -> MessageStyle;
    /// Its label on the stage: the kind and the one or two fields that matter (`AppendEntries T4`).
    fn label(&self) -> String;
    /// All its fields, under the paper's names.
    fn fields(&self) -> Vec<InspectorField>;
}

/// Reads a command: its arguments, and the nodes' names by id.
///
/// # Errors
/// When the arguments are not readable.
pub type CommandParser<P> = fn(&CommandCall, &[String]) -> Result<<P as Protocol>::Command, CommandError>;

/// The commands that have a shortcut on the stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct CommandGestures {
    /// Given by dragging from a node to another: at the first, with the second in the argument `to`.
    pub drag: Option<&'static str>,
    /// Given by the key E, at the selected node.
    pub key: Option<&'static str>,
}

/// A node that is to be drawn.
#[derive(Debug)]
pub struct NodeContext<'a, P: Protocol> {
    /// Which one.
    pub me: NodeId,
    /// What kind of node it is.
    pub kind: P::Kind,
    /// Volatile state; none while it is crashed.
    pub state: Option<&'a P>,
    /// Persistent state.
    pub disk: &'a P::Disk,
    /// The settings.
    pub config: &'a P::Config,
    /// How it lies, if it does.
    pub fault: Option<&'static ByzantineFault>,
}

/// How a protocol is shown and handled.
pub trait ProtocolView: Properties {
    /// What people can do with it, and how what they say is read.
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)];
    /// Which of the commands have a gesture of their own.
    const GESTURES: CommandGestures = CommandGestures { drag: None, key: None };
    /// Whether room is kept for badges beside the nodes. It is kept from the start, so that no node moves when one appears.
    const BADGES: bool = true;

    /// The commands with this configuration: [`ProtocolView::COMMANDS`], unless the protocol is defined at run time.
    fn commands(_config: &Self::Config) -> Vec<&'static CommandSpec> {
        Self::COMMANDS.iter().map(|(command, _)| command).collect()
    }
    /// Reads one of [`ProtocolView::commands`].
    ///
    /// # Errors
    /// When there is no such command, or its arguments are not readable.
    fn parse_command(
        _config: &Self::Config,
        call: &CommandCall,
        names: &[String],
    ) -> Result<Self::Command, CommandError> {
        let known = Self::COMMANDS.iter().find(|(command, _)| command.name == call.name);
        let (_, parse) = known.ok_or_else(|| CommandError::Unknown(call.name.clone()))?;
        parse(call, names)
    }
    /// A timer's name in the trace: `election timeout`.
    fn timer_name(timer: Self::Timer) -> &'static str;
    /// How a node looks.
    fn glyph(node: &NodeContext<Self>) -> Glyph;
    /// What the inspector shows of a node, under the paper's names.
    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView);
    /// Whether one node turns to another as a matter of course. The stage draws a line between such nodes, and
    /// between others only while a message is on its way.
    fn talks_to(_from: &NodeContext<Self>, _to: &NodeContext<Self>) -> bool {
        true
    }
    /// Further panels: logs, charts, tables. What a history is needed for is in the monitors' memory.
    fn panels(_slots: &[NodeState<Self>], _monitors: &Self::Monitors, _config: &Self::Config) -> Vec<Panel> {
        Vec::new()
    }
    /// What is questionable about these settings, for the read-out: one sentence each.
    fn setting_warnings(_config: &Self::Config, _network: &NetworkConfig) -> Vec<String> {
        Vec::new()
    }
    /// Which clock stands at every event, where nodes keep logical clocks of their own. They are shown in place of the
    /// world's, and to start is no event that clocks count.
    fn clock_display(_config: &Self::Config) -> Option<LogicalClockDisplay> {
        None
    }
    /// The logical clocks that a node keeps itself; asked only where [`ProtocolView::clock_display`] names one.
    fn logical_clock(_disk: &Self::Disk) -> LogicalClock {
        LogicalClock::default()
    }
}
