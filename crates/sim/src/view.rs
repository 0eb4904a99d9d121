//! How a protocol is displayed, and the commands that it offers the user.

use super::byzantine::ByzantineFault;
use super::clock::{LogicalClock, LogicalClockDisplay};
use super::command::{CommandError, CommandSpec};
use super::facade::SWARM_THRESHOLD;
use super::ids::NodeId;
use super::input::CommandCall;
use super::live::Live;
use super::network::NetworkConfig;
use super::panel::Panel;
use super::picture::{Payload, Picture, PictureContext};
use super::properties::Properties;
use super::protocol::{NodeState, Protocol};
use super::value::{Glyph, GlyphShape, InspectorField, NodeView, Tone};
use netsplit_text::Label;
use serde::Serialize;
use std::fmt::Debug;
use std::sync::{Mutex, PoisonError};

/// The appearance of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct MessageStyle {
    /// The message type, named as in the paper where possible, e.g. `AppendEntries`.
    pub kind: Label,
    /// Request, reply or rejection.
    pub form: MessageRole,
    pub tone: Tone,
    /// Whether this is routine traffic, such as an empty heartbeat. Routine messages pass quickly and are
    /// drawn faintly, with no label.
    pub routine: bool,
}

/// Whether a message is a request, a reply or a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum MessageRole {
    /// Drawn as a filled dot.
    Request,
    /// Drawn as a diamond.
    Reply,
    /// Drawn as a hollow diamond.
    Rejection,
}

/// A protocol's messages. By default, they are shown as `Debug` prints them.
pub trait Message: Clone + Debug + Serialize + 'static {
    /// Returns the message's appearance.
    fn style(&self) -> MessageStyle {
        let kind = Label::untranslated(variant_name(self).unwrap_or("message"));
        MessageStyle { kind, form: MessageRole::Request, tone: Tone::Follow, routine: false }
    }
    /// Returns the label shown on the stage: the kind and one or two key fields, e.g. `AppendEntries T4`.
    fn label(&self) -> String {
        format!("{self:?}")
    }
    /// Returns all of the message's fields, named as in the paper.
    fn fields(&self) -> Vec<InspectorField> {
        Vec::new()
    }
}

/// Returns the word with which `Debug` begins to print a value. A trace needs static names, so each distinct word is
/// leaked once.
fn variant_name(value: &dyn Debug) -> Option<&'static str> {
    static NAMES: Mutex<Vec<&'static str>> = Mutex::new(Vec::new());
    let text = format!("{value:?}");
    let word = text.split([' ', '(']).next().filter(|word| word.starts_with(char::is_alphabetic))?;
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    if !names.contains(&word) {
        names.push(word.to_owned().leak());
    }
    names.iter().copied().find(|name| *name == word)
}

/// Parses a command, given the call and the node names indexed by id.
///
/// # Errors
/// Fails if the arguments are invalid.
pub type CommandParser<P> = fn(&CommandCall, &[String]) -> Result<<P as Protocol>::Command, CommandError>;

/// The commands that have a shortcut on the stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct CommandGestures {
    /// The command issued by dragging from one node to another. It runs on the first node, with the second
    /// node as its `to` argument.
    pub drag: Option<&'static str>,
    /// The command issued to the selected node when the user presses E.
    pub key: Option<&'static str>,
}

/// The data available for drawing a node.
#[derive(Debug)]
pub struct NodeContext<'a, P: Protocol> {
    pub me: NodeId,
    pub kind: P::Kind,
    /// The volatile state, or `None` while the node is crashed.
    pub state: Option<&'a P>,
    /// Persistent state.
    pub disk: &'a P::Disk,
    pub config: &'a P::Config,
    /// The node's Byzantine fault, if any.
    pub fault: Option<&'static ByzantineFault>,
}

/// How a protocol is displayed and how the user interacts with it. Everything has a default.
pub trait ProtocolView: Properties {
    /// The commands that the user can give, each with its parser.
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = &[];
    /// The commands that are bound to a gesture.
    const GESTURES: CommandGestures = CommandGestures { drag: None, key: None };
    /// The lab's status and work.
    const LIVE: Live<Self> = Live::NONE;

    /// Returns the commands for this configuration. These are [`ProtocolView::COMMANDS`], unless the protocol
    /// is defined at run time.
    fn commands(_config: &Self::Config) -> Vec<&'static CommandSpec> {
        Self::COMMANDS.iter().map(|(command, _)| command).collect()
    }
    /// Parses a call to one of [`ProtocolView::commands`].
    ///
    /// # Errors
    /// Fails if the command is unknown or its arguments are invalid.
    fn parse_command(
        _config: &Self::Config,
        call: &CommandCall,
        names: &[String],
    ) -> Result<Self::Command, CommandError> {
        let known = Self::COMMANDS.iter().find(|(command, _)| command.name == call.name);
        let (_, parse) = known.ok_or_else(|| CommandError::Unknown(call.name.clone()))?;
        parse(call, names)
    }
    /// Returns a timer's name in the trace, e.g. `election timeout`.
    fn timer_name(timer: Self::Timer) -> &'static str {
        variant_name(&timer).unwrap_or("timeout")
    }
    /// Returns a node's appearance. The search aims faults at nodes whose role has just changed, above all at
    /// those with [`Tone::Lead`].
    fn glyph(_node: &NodeContext<Self>) -> Glyph {
        Glyph { role: Label::untranslated("node"), shape: GlyphShape::Plain, tone: Tone::Follow, epoch: None }
    }
    /// Fills `out` with the node's state for the inspector, using the paper's names.
    fn fill_node_view(_node: &NodeContext<Self>, _out: &mut NodeView) {}
    /// Returns the readable name of the node called `name`, such as `Bank A` for `p1`. The page shows this name,
    /// while links and the command line keep the short one. It must not change during a run.
    fn title(_node: &NodeContext<Self>, _name: &str) -> Option<String> {
        None
    }
    /// Describes the picture on the stage. Return `None` only for a [swarm](SWARM_THRESHOLD). By default,
    /// each node gets a [simple card](PictureContext::simple_card) on a ring.
    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        let cards = world.ids().map(|node| world.simple_card(node));
        (world.nodes.len() <= SWARM_THRESHOLD).then(|| Picture::ring(cards.collect()))
    }
    /// Says how a message is drawn in the protocol's picture, given its sender and receiver. By default, it is
    /// a pill with the message's label.
    fn payload(
        _message: &Self::Message,
        _ends: (NodeId, NodeId),
        _world: &PictureContext<Self>,
    ) -> Option<Payload> {
        None
    }
    /// Returns extra panels, such as logs, charts and tables. Any history that they need is kept in the
    /// monitors.
    fn panels(_slots: &[NodeState<Self>], _monitors: &Self::Monitors, _config: &Self::Config) -> Vec<Panel> {
        Vec::new()
    }
    /// Returns a one-sentence warning for each questionable setting.
    fn setting_warnings(_config: &Self::Config, _network: &NetworkConfig) -> Vec<String> {
        Vec::new()
    }
    /// Returns which clock to show beside each event, if the nodes keep their own logical clocks. Those
    /// clocks are displayed instead of the simulator's, and they don't count booting as an event.
    fn clock_display(_config: &Self::Config) -> Option<LogicalClockDisplay> {
        None
    }
    /// Returns the node's own logical clock. Only called if [`ProtocolView::clock_display`] returns `Some`.
    fn logical_clock(_disk: &Self::Disk) -> LogicalClock {
        LogicalClock::default()
    }
}
