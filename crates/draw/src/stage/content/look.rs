//! What a lesson, a presenter or the reader emphasises on the stage, and how a node is described in words.

use crate::stage::primitives::geometry::Point;
use netsplit_engine::moment::Subject;
use netsplit_sim::{NodeFrame, NodeId};
use netsplit_text::{t, tr};
use std::rc::Rc;

/// A set of nodes, with a short label that says what they have in common.
pub type NodeRing = (Vec<NodeId>, String);

/// The room in which an example's picture is arranged. A wide stage only scales the result, so that an audience sees
/// what the author saw.
#[derive(Debug, PartialEq)]
pub struct Canvas {
    pub size: (f64, f64),
    pub offsets: Vec<CardOffset>,
}

/// How far an example's author has moved a node's card, in the layouts with islands or in those without.
#[derive(Debug, PartialEq)]
pub struct CardOffset {
    pub node: String,
    pub by: Point,
    pub is_split: bool,
}

/// On a stage that is narrower than this, in CSS pixels, a scaled canvas would be too small to read.
const WIDE_MIN: f64 = 540.0;

#[derive(Clone, Debug, Default, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct Highlights {
    /// Nodes that are hidden, along with their links and messages.
    pub hidden: Vec<NodeId>,
    /// What the sentence below the stage is about.
    pub subject: Option<Subject>,
    /// Whether the run plays at the automatic speed, with its sentence shown. Then only the subject's messages have
    /// labels.
    pub is_narrated: bool,
    /// Nodes that the lesson points at.
    pub pointed: Vec<NodeId>,
    /// The node that has made the reader's request, while that is under way.
    pub requester: Option<NodeId>,
    /// The numbers of that request's messages.
    pub own_messages: Vec<u64>,
    /// Groups of nodes to draw a ring around.
    pub rings: Vec<NodeRing>,
    /// The node in the spotlight. Everything except this node and its links is dimmed.
    pub spot: Option<NodeId>,
    /// Whether nodes and messages show their vector clocks.
    pub vector_clocks: bool,
    /// The nodes whose clocks the reader is comparing.
    pub compared: Vec<NodeId>,
    /// The nodes whose entries decide that comparison.
    pub deciding: Vec<NodeId>,
    /// The sentence below the stage. A space-time diagram labels the events that it names.
    pub sentence: String,
    /// Whether nodes are drawn as plain discs, however much room there is.
    pub is_outline: bool,
    /// Whether this is a figure in an article. Its cards keep their arrangement at any height, and even brief
    /// messages are seen to travel.
    pub is_figure: bool,
    /// Whether messages go without words.
    pub hides_labels: bool,
    /// Whether the sides of a partition go without headings in an export. An embed's style sheet hides them.
    pub hides_sides: bool,
    /// Whether the diagram takes the stage's place.
    pub is_diagram: bool,
    /// Only an example has a canvas.
    pub canvas: Option<Rc<Canvas>>,
    /// Whether that example is open in the editor, which records where cards are dragged.
    pub is_edited: bool,
}

impl Highlights {
    /// Adds what an author has chosen to show or to hide.
    #[must_use]
    pub fn with_choices_of(mut self, author: &Highlights) -> Self {
        self.hidden.extend(&author.hidden);
        self.vector_clocks |= author.vector_clocks;
        self.is_outline |= author.is_outline;
        self.hides_labels |= author.hides_labels;
        self.hides_sides |= author.hides_sides;
        self
    }

    /// Returns the canvas, if a stage of this width shows it.
    pub fn canvas_at(&self, width: f64) -> Option<&Canvas> {
        self.canvas.as_deref().filter(|_| width >= WIDE_MIN)
    }

    pub fn hides(&self, node: NodeId) -> bool {
        self.hidden.contains(&node)
    }

    pub fn dims(&self, node: NodeId) -> bool {
        self.spot.is_some_and(|spot| spot != node)
    }

    /// Returns whether a link and its messages are dimmed.
    pub fn dims_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.dims(a) && self.dims(b)
    }

    /// Returns whether either endpoint of a link is hidden.
    pub fn hides_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.hides(a) || self.hides(b)
    }
}

/// Describes a node for screen readers, giving its name, role, epoch and status.
pub fn spoken(node: &NodeFrame, name: &str) -> String {
    let role = node.glyph.role.text();
    let status = crate::describe::condition(node);
    let epoch =
        node.glyph.epoch.map(|epoch| t!("{word} {number}", word = tr(epoch.word), number = epoch.number));
    let lie = node.fault.map(|lie| tr(lie.label));
    match (epoch, lie) {
        (Some(epoch), None) => t!("{node}, {role}, {epoch}, {status}", node = name, role, epoch, status),
        (None, None) => t!("{node}, {role}, {status}", node = name, role, status),
        (Some(epoch), Some(lie)) => {
            t!("{node}, {role}, {epoch}, {status}, Byzantine: {lie}", node = name, role, epoch, status, lie)
        }
        (None, Some(lie)) => t!("{node}, {role}, {status}, Byzantine: {lie}", node = name, role, status, lie),
    }
}
