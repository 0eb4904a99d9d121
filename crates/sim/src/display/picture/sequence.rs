//! A sequence diagram: which messages were sent, in order, and what the nodes did in between.

use super::Note;
use crate::{Micros, NodeId, Tone};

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
    /// The remarks that a curve joins to show a cut, each given by its node and its time in µs.
    pub cut: Vec<(NodeId, Micros)>,
}

/// The words on the band that holds the messages of one kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PhaseBand {
    /// The id of the kind of message.
    pub kind: &'static str,
    /// The words above the band. On a narrow band, they break after a hyphen.
    pub name: String,
    /// Whether the arrows are faint, because the phase isn't the point.
    pub is_faint: bool,
    /// Arrows in a band lose their colour, apart from those of messages in this tone. In an inbox, these are also
    /// labelled with the words.
    pub marked: Option<(Tone, String)>,
    /// If there are any, only the arrows to one node are drawn: the one that the reader or a lesson points at, or
    /// else the first. This untangles a phase in which everybody tells everybody.
    pub inboxes: Vec<Inbox>,
}

/// What one node makes of the messages in a band.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inbox {
    pub node: NodeId,
    /// The words below the band. Neighbouring bands with the same words share them.
    pub caption: String,
    /// The node's count, shown where the arrows end.
    pub tally: Option<super::Votes>,
    /// Whether the node ignores the marked messages. Their arrows then end in a cross.
    pub ignores_marked: bool,
}
