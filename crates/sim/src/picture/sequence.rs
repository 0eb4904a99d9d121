//! A sequence diagram: which messages were sent, in order, and what the nodes did in between.

use super::Note;
use crate::NodeId;

/// How a run is told as a sequence diagram. Routine messages are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SequenceDiagram {
    /// If there are any, the messages of one kind share a named band. Otherwise each message has its own arrow
    /// and label.
    pub phases: Vec<PhaseBand>,
    /// The words to write on a node's lane when it narrates the story line with this id.
    pub remarks: Vec<(&'static str, Note)>,
    /// The ids of the kinds of message that only set up a run. They make way for the first other message.
    pub setup: &'static [&'static str],
}

/// The words on the band that holds the messages of one kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PhaseBand {
    /// The id of the kind of message.
    pub kind: &'static str,
    /// The words above the band. On a narrow band, they break after a hyphen.
    pub name: String,
    /// The words below the band, such as the number of votes that end the phase.
    pub caption: String,
    /// If set, only the arrows to this node are drawn. This untangles a phase in which everybody tells everybody.
    pub receiver: Option<NodeId>,
}
