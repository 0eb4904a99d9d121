//! What a protocol guarantees, and how that is judged after every event.

use super::clock::LogicalClock;
use super::history::OperationUpdates;
use super::ids::{Micros, NodeId, When};
use super::network::NetworkConfig;
use super::protocol::{NodeState, Protocol};
use super::story::StoryLine;
use netsplit_text::{Label, msg};
use serde::Serialize;

/// When a property is judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum PropertyKind {
    /// After every event: nothing bad happens.
    Safety,
    /// This long (µs) after the last fault healed: something good has happened.
    Eventually(u64),
}

/// A property under its published name.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct PropertyDescription {
    /// Its published name, `Election Safety`, and the id that links and lessons use.
    pub label: Label,
    /// What it says, in a sentence of our own with the paper's section: `No term ever has two leaders. (§5.2)`.
    pub about: &'static str,
    /// When it is judged.
    pub kind: PropertyKind,
}

/// Where a property stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PropertyStatus {
    /// Never violated so far; an `eventually`, fulfilled.
    Holds,
    /// Violated.
    Violated,
    /// Not due yet.
    Pending,
    /// Could not be judged.
    Unknown,
}

impl PropertyStatus {
    /// The word of `data-verdict`.
    pub fn as_str(self) -> &'static str {
        match self {
            PropertyStatus::Holds => msg!("holds"),
            PropertyStatus::Violated => msg!("violated"),
            PropertyStatus::Pending => msg!("pending"),
            PropertyStatus::Unknown => msg!("unknown"),
        }
    }
}

/// The first violation of a property: the event, the nodes and the values.
#[derive(Clone, Debug, Serialize)]
pub struct Violation {
    /// Which of the protocol's properties, by position.
    pub property: usize,
    /// The instant just after the event that violated it.
    pub when: When,
    /// The nodes concerned.
    pub nodes: Vec<NodeId>,
    /// What is wrong, with the values.
    pub line: StoryLine,
}

/// A property and how it stands.
#[derive(Clone, Debug, Serialize)]
pub struct Verdict {
    /// The property.
    pub property: PropertyDescription,
    /// How it stands.
    pub standing: PropertyStatus,
    /// How it was violated, if it was.
    pub violation: Option<Violation>,
    /// What an `eventually` property is still waiting for, if the protocol says.
    #[serde(skip)]
    pub awaited: Option<StoryLine>,
}

/// Collects what monitors find after one event.
#[derive(Debug, Default)]
pub struct PropertyReport {
    pub(super) found: Vec<(usize, Vec<NodeId>, StoryLine)>,
    pub(super) undecided: Vec<usize>,
    pub(super) story_lines: Vec<StoryLine>,
    pub(super) halt: Option<StoryLine>,
}

impl PropertyReport {
    /// Says that the property at this position is violated, by which nodes and how.
    pub fn add_violation(&mut self, property: usize, nodes: &[NodeId], line: StoryLine) {
        self.found.push((property, nodes.to_vec(), line));
    }

    /// Says that from here on it cannot be told whether the property at this position holds.
    pub fn mark_undecided(&mut self, property: usize) {
        self.undecided.push(property);
    }

    /// Ends the run with this event, for this reason. No input can make it continue.
    pub fn halt(&mut self, reason: StoryLine) {
        self.halt = Some(reason);
    }

    /// What is said of each violation.
    pub fn violation_lines(&self) -> impl Iterator<Item = &StoryLine> {
        self.found.iter().map(|(_, _, line)| line)
    }

    /// Adds a story line about something that no single node can see, such as two leaders.
    pub fn add_story_line(&mut self, line: StoryLine) {
        self.story_lines.push(line);
    }
}

/// Declares a protocol's properties, each as `NAME "Published Name": "what it says";`, or with
/// `, eventually WITHIN` after it where it must hold this long (µs) after the last fault. A newer wording
/// of the name follows the old one: `"Old Name" => "New Name"`.
///
/// It makes `PROPERTIES`, and of each name a constant for [`PropertyReport::add_violation`].
#[macro_export]
macro_rules! properties {
    ($($(#[$doc:meta])* $name:ident $id:literal $(=> $text:literal)?: $about:expr $(, eventually $within:expr)?;)+) => {
        #[derive(Clone, Copy)]
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named like the constants")]
        enum PropertyIndex { $($name),+ }
        $($(#[$doc])* #[allow(dead_code, reason = "an eventual property is never reported as violated")]
        const $name: usize = PropertyIndex::$name as usize;)+
        const PROPERTIES: &[$crate::PropertyDescription] = &[$($crate::PropertyDescription {
            label: $crate::label!($id $(=> $text)?),
            about: $about,
            kind: $crate::properties!(@kind $($within)?),
        }),+];
    };
    (@kind) => { $crate::PropertyKind::Safety };
    (@kind $within:expr) => { $crate::PropertyKind::Eventually($within) };
}

/// What monitors are shown after each event and fault.
#[derive(Debug)]
pub struct MonitorContext<'a, P: Protocol> {
    /// The instant just after it.
    pub when: When,
    /// The node it happened at: only this one can have changed.
    pub node: NodeId,
    /// What that node's own clock says, µs.
    pub local_time: Micros,
    /// All nodes.
    pub nodes: &'a [NodeState<P>],
    /// The configuration.
    pub config: &'a P::Config,
    /// What clients asked and were told in it.
    pub operations: OperationUpdates<'a>,
    /// Whether anything has gone wrong so far: a node, a clock, a message.
    pub faulty: bool,
    /// The simulator's logical clock for this node, which is exact whatever clocks the protocol keeps.
    pub clock: &'a LogicalClock,
}

/// A protocol's promises: its properties under their published names, judged after every event.
pub trait Properties: Protocol {
    /// What the monitors remember; cloned with the world.
    type Monitors: Clone + Default;

    /// What it promises.
    const PROPERTIES: &'static [PropertyDescription];

    /// Whether [`Properties::check_after_event`] is also called when a node is paused or resumes.
    const OBSERVES_PAUSES: bool = false;

    /// The properties with this configuration: [`Properties::PROPERTIES`], unless the protocol is defined at run time.
    fn properties(_config: &Self::Config) -> &'static [PropertyDescription] {
        Self::PROPERTIES
    }
    /// Whether crashed nodes are expected to stay down, so that `eventually` properties don't wait for their restart.
    fn is_crash_stop(_config: &Self::Config) -> bool {
        false
    }
    /// For a protocol whose events can be very slow: the work that the run has taken so far, in interpreter steps. Such a protocol
    /// must [halt](PropertyReport::halt) the run after a fixed number of them.
    fn steps_taken(_monitors: &Self::Monitors, _nodes: &[NodeState<Self>]) -> Option<u64> {
        None
    }
    /// Judges the properties after an event; must cost a constant amount of work in the usual case.
    fn check_after_event(
        monitors: &mut Self::Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    );
    /// Whether the property at this position is promised with these settings; otherwise it is not judged or shown.
    fn is_property_enabled(_property: usize, _config: &Self::Config) -> bool {
        true
    }
    /// Whether what its `eventually` properties assume is the case. If it isn't, a missed deadline refutes nothing.
    fn do_liveness_assumptions_hold(
        _slots: &[NodeState<Self>],
        _config: &Self::Config,
        _network: &NetworkConfig,
    ) -> bool {
        true
    }
    /// Whether the `eventually` property at this position is fulfilled now.
    fn is_liveness_fulfilled(_property: usize, _slots: &[NodeState<Self>], _config: &Self::Config) -> bool {
        true
    }
    /// For an `eventually` property that has to come true again and again: since when it has been waited for, if it is.
    /// It is violated when one wait lasts as long as the property allows after a fault.
    fn waiting_since(_property: usize, _monitors: &Self::Monitors) -> Option<Micros> {
        None
    }
    /// What is missing during such a wait.
    fn describe_wait(_property: usize, _monitors: &Self::Monitors) -> Option<StoryLine> {
        None
    }
}
