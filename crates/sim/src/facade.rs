//! What the rest of the program holds: a world whose protocol it does not know, taking and returning owned data.

use super::byzantine::ByzantineFault;
use super::clock::LogicalClockDisplay;
use super::command::CommandSpec;
use super::history::{Operation, PrunedOperations};
use super::ids::{FormattedMs, Micros, NodeId, When};
use super::input::{Input, InputError, MessageId};
use super::network::{Cut, NetworkConfig};
use super::panel::Panel;
use super::properties::Verdict;
use super::shared_vec::SharedVec;
use super::story::StoryLine;
use super::trace::Trace;
use super::value::{Countdown, Glyph, Health, InspectorField, NodeView, StagePosition};
use super::view::CommandGestures;
use netsplit_text::t;
use serde::Serialize;

/// Why a run stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunOutcome {
    /// The run reached the requested instant.
    ReachedTarget,
    /// A property was violated by the last event.
    Violated,
    /// Time can't advance: events keep causing more events at the same instant, which only an input can end, or more
    /// messages are in flight than there is memory for, or the protocol has [halted](Sim::halt_reason) the run.
    Stuck,
}

/// More nodes than this are a swarm: vector clocks are off, a frame carries no full views, and the page draws dots.
pub const SWARM_THRESHOLD: usize = 100;

/// A run is stuck once more messages than this are in flight: each copy of its world would take over 100 MB.
pub const FLIGHTS_MAX: usize = 400_000;

/// One node at an instant.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeFrame {
    /// Its id.
    pub id: NodeId,
    /// What kind of node it is: `server`, `client`.
    pub kind: &'static str,
    /// Where it stands.
    pub place: StagePosition,
    /// Whether it runs.
    pub health: Health,
    /// How it lies, if it does.
    pub fault: Option<&'static ByzantineFault>,
    /// How it looks.
    pub glyph: Glyph,
    /// Its next timer.
    pub countdown: Option<Countdown>,
    /// Offset (µs) and drift (ppm) of its clock.
    pub skew: (i64, i32),
    /// Fields, cells and caption; empty in a swarm.
    pub view: NodeView,
}

/// The whole world at an instant, apart from the messages, which the [`Trace`] knows.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Frame {
    /// The instant.
    pub when: When,
    /// The nodes, by id.
    pub nodes: Vec<NodeFrame>,
    /// The cuts in force.
    pub cuts: Vec<Cut>,
    /// Whether messages are held until delivered by hand.
    pub held: bool,
    /// Whether nodes have badges, now or at any other time.
    pub badges: bool,
}

impl Frame {
    /// Whether there are too many nodes for each to be shown in full.
    pub fn is_swarm(&self) -> bool {
        self.nodes.len() > SWARM_THRESHOLD
    }
}

impl dyn Sim + '_ {
    /// If the run is stuck, a message that says so and suggests a fix.
    pub fn stuck_explanation(&self) -> Option<String> {
        let time = || FormattedMs(self.when().at);
        self.is_stuck().then(|| {
            if let Some(reason) = self.halt_reason() {
                return reason.plain_text(self.node_names());
            }
            if self.flight_count() > FLIGHTS_MAX {
                return t!(
                    "The run stops at {time}: more messages are in flight than there is memory for. Start a \
                     new run with fewer nodes or a shorter delay.",
                    time = time()
                );
            }
            t!(
                "The run is stuck at {time}: events keep causing more events at the same instant, so time \
                 never moves on. Undo the last change, or give messages a longer delay.",
                time = time()
            )
        })
    }
}

/// A simulation of any protocol.
///
/// `trace`, where a method takes one, is what the world writes down; it must be the trace of exactly this run so
/// far, or none.
pub trait Sim {
    /// The instant it stands at.
    fn when(&self) -> When;
    /// The time of the next event. `None` if there is none or the run is stuck.
    fn next_event_time(&mut self) -> Option<Micros>;
    /// Runs until `until`: all events due by its time, but no more than its count; then time stands there.
    /// Stops early after an event that violates a property for the first time.
    fn run(&mut self, until: When, trace: Option<&mut Trace>) -> RunOutcome;
    /// Whether this could be done to it now.
    ///
    /// # Errors
    /// When [`Sim::apply_input`] would refuse it.
    fn check_input(&self, input: &Input) -> Result<(), InputError>;
    /// Whether the last run ended with [`RunOutcome::Stuck`], and nothing was done since.
    fn is_stuck(&self) -> bool;
    /// Why the protocol has ended the run for good, if it has: see [`PropertyReport::halt`](crate::PropertyReport::halt).
    fn halt_reason(&self) -> Option<&StoryLine>;
    /// See [`Properties::steps_taken`](crate::Properties::steps_taken).
    fn steps_taken(&self) -> Option<u64>;
    /// Applies an input at the current instant.
    ///
    /// # Errors
    /// When the input cannot be read or does not fit this run; then nothing has changed.
    fn apply_input(&mut self, input: &Input, trace: Option<&mut Trace>) -> Result<(), InputError>;
    /// An independent copy of this world.
    fn fork(&self) -> Box<dyn Sim>;
    /// A hash of the whole state: equal states have equal digests, on every machine.
    fn digest(&self) -> u64;
    /// Cuts a trace of this run (or of one with the same beginning) back to this instant.
    fn truncate_trace(&self, trace: &mut Trace);

    /// What the stage shows.
    fn frame(&self) -> Frame;
    /// How many messages have been sent, copies counted.
    fn message_count(&self) -> u64;
    /// How many messages are in flight.
    fn flight_count(&self) -> usize;
    /// Whether two nodes talk to each other as a matter of course.
    fn are_linked(&self, a: NodeId, b: NodeId) -> bool;
    /// The names of the nodes, by id.
    fn node_names(&self) -> &[String];
    /// Everything about one node.
    fn inspect_node(&self, node: NodeId) -> NodeView;
    /// The fields of a message in flight.
    fn message_fields(&self, name: MessageId) -> Option<Vec<InspectorField>>;
    /// How the properties stand.
    fn verdicts(&self) -> Vec<Verdict>;
    /// How many properties are violated.
    fn violation_count(&self) -> usize;
    /// The lab's further panels.
    fn panels(&self) -> Vec<Panel>;
    /// What clients asked and were told.
    fn client_operations(&self) -> &SharedVec<Operation>;
    /// The operations that are no longer in the history.
    fn pruned_operations(&self) -> &PrunedOperations;
    /// Prunes the history to the newest `kept` operations once it is twice that long. This affects neither
    /// the run nor the property checks.
    fn prune_operations(&mut self, kept: usize);
    /// What people can do with it.
    fn commands(&self) -> Vec<&'static CommandSpec>;
    /// The ways in which nodes can lie.
    fn byzantine_faults(&self) -> &'static [ByzantineFault];
    /// Which of the commands have a gesture of their own.
    fn command_gestures(&self) -> CommandGestures;
    /// Which clock stands at every event, where nodes keep clocks of their own.
    fn clock_display(&self) -> Option<LogicalClockDisplay>;
    /// Whether messages wait until they are delivered by hand.
    fn holds_messages(&self) -> bool;
    /// The value of a parameter, of the protocol or of the network.
    fn setting(&self, key: &str) -> Option<i64>;
    /// The network's dials.
    fn network_config(&self) -> &NetworkConfig;
    /// What is questionable about the settings.
    fn setting_warnings(&self) -> Vec<String>;
}
