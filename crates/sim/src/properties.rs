//! The properties that a protocol guarantees, and how they are checked after every event.

use super::assumptions::{ALL_ROLES, Assumptions, FaultHistory};
use super::cause::Cause;
use super::clock::LogicalClock;
use super::display::story::StoryLine;
use super::display::value::ClockDial;
use super::history::OperationUpdates;
use super::ids::{Micros, NodeId, When};
use super::network::NetworkConfig;
use super::protocol::{NodeState, Protocol};
use super::world::NodeRuntime;
use netsplit_text::{Label, msg};
use serde::Serialize;

/// When a property is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum PropertyKind {
    /// A safety property, checked after every event.
    Safety,
    /// A liveness property, which must hold within this many µs after the last fault has healed.
    Eventually(u64),
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct PropertyDescription {
    /// The published name, e.g. `Election Safety`, and the id that links and lessons use.
    pub label: Label,
    /// A one-sentence paraphrase of the property, citing the relevant section of the paper, e.g.
    /// `No term ever has two leaders. (§5.2)`.
    pub about: &'static str,
    pub kind: PropertyKind,
    /// Whether a violation means that acknowledged data was lost.
    #[serde(skip)]
    pub is_durability: bool,
}

impl PropertyDescription {
    pub const fn new(label: Label, about: &'static str, kind: PropertyKind) -> Self {
        PropertyDescription { label, about, kind, is_durability: false }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PropertyStatus {
    /// The property has not been violated or, for an `eventually` property, has been fulfilled.
    Holds,
    Violated,
    /// The property's deadline has not been reached yet.
    Pending,
    /// The property could not be checked.
    Unknown,
}

impl PropertyStatus {
    /// Returns the value for the `data-verdict` attribute.
    pub fn as_str(self) -> &'static str {
        match self {
            PropertyStatus::Holds => msg!("holds"),
            PropertyStatus::Violated => msg!("violated"),
            PropertyStatus::Pending => msg!("pending"),
            PropertyStatus::Unknown => msg!("unknown"),
        }
    }
}

/// The first violation of a property, including the event, nodes and values involved.
#[derive(Clone, Debug, Serialize)]
pub struct Violation {
    /// The property's index in the protocol's list.
    pub property: usize,
    /// The instant just after the violating event.
    pub when: When,
    pub nodes: Vec<NodeId>,
    /// A description of the violation, including the offending values.
    pub line: StoryLine,
}

/// A property and its current status.
#[derive(Clone, Debug, Serialize)]
pub struct Verdict {
    pub property: PropertyDescription,
    pub standing: PropertyStatus,
    /// The first violation, if any.
    pub violation: Option<Violation>,
    /// The condition that an `eventually` property is still waiting for, if the protocol describes it.
    #[serde(skip)]
    pub awaited: Option<StoryLine>,
    /// The time by which a violated `eventually` property should have been fulfilled.
    pub missed_deadline: Option<Micros>,
    /// If the property is violated, everything before the violation that had put it at risk. If there is
    /// nothing, the protocol itself is wrong.
    #[serde(skip)]
    pub causes: Vec<Cause>,
    /// The current settings that give the property up. After a violation this is empty, and `causes` applies.
    #[serde(skip)]
    pub given_up_by: Vec<Cause>,
}

/// Collects the monitors' findings after one event.
#[derive(Debug, Default)]
pub struct PropertyReport {
    pub(super) found: Vec<(usize, Vec<NodeId>, StoryLine)>,
    pub(super) undecided: Vec<usize>,
    pub(super) story_lines: Vec<StoryLine>,
    pub(super) halt: Option<StoryLine>,
}

impl PropertyReport {
    /// Reports a violation of the property at this index, with the nodes involved and an explanation.
    pub fn add_violation(&mut self, property: usize, nodes: &[NodeId], line: StoryLine) {
        let mut nodes = nodes.to_vec();
        // After a wipe, a node can contradict its former self.
        nodes.dedup();
        self.found.push((property, nodes, line));
    }

    /// Reports that the property at this index can't be decided from now on.
    pub fn mark_undecided(&mut self, property: usize) {
        self.undecided.push(property);
    }

    /// Halts the run after this event. No input can resume it.
    pub fn halt(&mut self, reason: StoryLine) {
        self.halt = Some(reason);
    }

    pub(super) fn is_empty(&self) -> bool {
        let PropertyReport { found, undecided, story_lines, halt } = self;
        found.is_empty() && undecided.is_empty() && story_lines.is_empty() && halt.is_none()
    }

    /// Returns the explanation of each violation.
    pub fn violation_lines(&self) -> impl Iterator<Item = &StoryLine> {
        self.found.iter().map(|(_, _, line)| line)
    }

    /// Adds a line to the story about something that no single node can see, such as the existence of two
    /// leaders.
    pub fn add_story_line(&mut self, line: StoryLine) {
        self.story_lines.push(line);
    }
}

/// Declares a protocol's properties, each as `NAME "Published Name": "what it says";`. Append
/// `, eventually WITHIN` for a property that must hold within that many µs of the last fault, or `, durability`
/// for one that [guards data](PropertyDescription::is_durability). To reword a name, write `"Old Name" => "New Name"`.
///
/// Generates `PROPERTIES` and one constant per property, for use with [`PropertyReport::add_violation`].
#[macro_export]
macro_rules! properties {
    ($($(#[$doc:meta])* $name:ident $id:literal $(=> $text:literal)?: $about:expr $(, $tag:ident $($within:expr)?)?;)+) => {
        #[derive(Clone, Copy)]
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named like the constants")]
        enum PropertyIndex { $($name),+ }
        $($(#[$doc])* #[allow(dead_code, reason = "an eventual property is never reported as violated")]
        const $name: usize = PropertyIndex::$name as usize;)+
        const PROPERTIES: &[$crate::PropertyDescription] = &[$($crate::PropertyDescription {
            label: $crate::label!($id $(=> $text)?),
            about: $about,
            kind: $crate::properties!(@kind $($tag $($within)?)?),
            is_durability: $crate::properties!(@is_durability $($tag)?),
        }),+];
    };
    (@kind $(durability)?) => { $crate::PropertyKind::Safety };
    (@kind eventually $within:expr) => { $crate::PropertyKind::Eventually($within) };
    (@is_durability durability) => { true };
    (@is_durability $(eventually)?) => { false };
}

/// The state passed to the monitors after each event or fault.
#[derive(Debug)]
pub struct MonitorContext<'a, P: Protocol> {
    /// The instant just after the event.
    pub when: When,
    /// The node where the event happened. No other node can have changed.
    pub node: NodeId,
    /// The time on that node's own clock, in µs.
    pub local_time: Micros,
    pub nodes: &'a [NodeState<P>],
    pub config: &'a P::Config,
    /// The client operations that began or ended in the event.
    pub operations: OperationUpdates<'a>,
    /// Whether any fault has affected a node, a clock or a message so far.
    pub faulty: bool,
    pub faults: &'a FaultHistory,
    /// The partitions that are in force.
    pub cuts: &'a [crate::Cut],
    /// Whether the node's disk has just been wiped.
    pub is_wipe: bool,
    /// The simulator's logical clock for this node. It is exact, regardless of which clocks the protocol
    /// keeps.
    pub clock: &'a LogicalClock,
    pub(crate) runtimes: &'a [NodeRuntime],
    pub(crate) messages: &'a [Option<P::Message>],
}

impl<P: Protocol> MonitorContext<'_, P> {
    /// Returns the messages in flight, including those that are waiting for a paused receiver. A message that
    /// the network dooms when it is sent is never among them.
    pub fn in_flight(&self) -> impl Iterator<Item = &P::Message> {
        self.messages.iter().flatten()
    }

    /// Returns every clock that doesn't show the true time, with its node.
    pub fn skewed_clocks(&self) -> impl Iterator<Item = (NodeId, ClockDial)> {
        let clocks = self.runtimes.iter().map(|runtime| runtime.skew).enumerate();
        clocks.filter(|(_, skew)| (skew.offset, skew.drift) != (0, 0)).map(|(node, skew)| {
            (node.into(), ClockDial { at: skew.since, shows: skew.local, rate: skew.drift.into() })
        })
    }
}

/// The properties that a protocol guarantees. They are checked after every event.
pub trait Properties: Protocol {
    /// The monitors' state, which is cloned along with the world.
    type Monitors: Clone + Default;

    const PROPERTIES: &'static [PropertyDescription];

    /// Whether [`Properties::check_after_event`] is also called when a node is paused or resumed.
    const OBSERVES_PAUSES: bool = false;

    /// Returns the properties for this configuration. These are [`Properties::PROPERTIES`], unless the
    /// protocol is defined at run time.
    fn properties(_config: &Self::Config) -> &'static [PropertyDescription] {
        Self::PROPERTIES
    }
    /// Whether crashed nodes are expected to stay down. If so, `eventually` properties don't wait for those
    /// nodes to restart.
    fn is_crash_stop(_config: &Self::Config) -> bool {
        false
    }
    /// Returns the number of interpreter steps that the run has taken so far, for a protocol whose events can
    /// be very slow. Such a protocol must [halt](PropertyReport::halt) the run after a fixed number of steps.
    /// A WebAssembly module is replayed from a memo, so it counts the bytes of that memo instead.
    fn steps_taken(_monitors: &Self::Monitors, _nodes: &[NodeState<Self>]) -> Option<u64> {
        None
    }
    /// Checks the properties after an event. Must take constant time in the common case.
    fn check_after_event(
        monitors: &mut Self::Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    );
    /// Checks the properties after messages [in flight](MonitorContext::in_flight) have been lost. That isn't an
    /// event, and no node has changed. `seen.node` is the receiver of one of the messages.
    fn check_after_message_loss(
        _monitors: &mut Self::Monitors,
        _seen: &MonitorContext<Self>,
        _report: &mut PropertyReport,
    ) {
    }
    /// Whether the property at this index applies with these settings. A disabled property is neither checked
    /// nor shown.
    fn is_property_enabled(_property: usize, _config: &Self::Config) -> bool {
        true
    }
    /// States what the properties rest on, and which settings give them up. With all rules on, every violation
    /// must be explained by something that is reported here. This isn't called after each event, so a
    /// condition that comes and goes has to be remembered by the monitors.
    fn check_assumptions(
        run: &mut Assumptions,
        _monitors: &Self::Monitors,
        _nodes: &[NodeState<Self>],
        _config: &Self::Config,
    ) {
        run.assume_disks_survive(ALL_ROLES);
    }
    /// Whether these settings violate the safety property at this index in normal use, in exchange for another one.
    /// It is still checked and shown, but a violation neither pauses the run nor counts as a find of the search.
    fn is_violation_expected(_property: usize, _config: &Self::Config) -> bool {
        false
    }
    /// Whether the assumptions behind the `eventually` properties hold. If they don't, a missed deadline is
    /// not a violation.
    fn do_liveness_assumptions_hold(
        _slots: &[NodeState<Self>],
        _config: &Self::Config,
        _network: &NetworkConfig,
    ) -> bool {
        true
    }
    /// Whether the `eventually` property at this index is currently fulfilled.
    fn is_liveness_fulfilled(_property: usize, _slots: &[NodeState<Self>], _config: &Self::Config) -> bool {
        true
    }
    /// For an `eventually` property that must be fulfilled repeatedly, returns the time at which the current
    /// wait began. The property is violated if any one wait reaches its deadline.
    fn waiting_since(_property: usize, _monitors: &Self::Monitors) -> Option<Micros> {
        None
    }
    /// Describes the condition that a recurring `eventually` property is waiting for.
    fn describe_wait(_property: usize, _monitors: &Self::Monitors) -> Option<StoryLine> {
        None
    }
}
