//! Figures: the parts of a picture that belong to no single node.

use super::{CardId, Note, SequenceDiagram, TreeLevel};
use crate::{BlockTree, NodeId, NodeSet, SpanWaterfall};

#[derive(Clone, Debug, PartialEq)]
pub enum Figure {
    /// A few words. Put it in a row or a column, like a card.
    Note(Note),
    /// The indices of the logs below it. Put it at the top of a column of cards.
    LogAxis {
        /// The field's word for an index, such as `offset`.
        name: String,
        /// The number to print under the cell with index 1.
        first: u64,
    },
    /// The latest operations as bars on a time line, oldest first. The clients' cards, in a line beside it, head
    /// its lanes.
    History(Vec<super::OperationBar>),
    /// A band through the cards of a ring.
    Band {
        /// The band is highlighted between neighbours that are both in this set.
        highlighted: NodeSet,
    },
    HashRing(super::HashRing),
    FingerTable(super::FingerTable),
    /// A shared line that every card is connected to and that all messages travel along, for protocols in
    /// which everything is broadcast. Put it in a column, next to the rows of cards.
    Bus,
    /// The newest blocks of a tree, with each node on the block that it builds on.
    BlockTree {
        tree: BlockTree,
        /// Words inside blocks, such as `pays shop`.
        contents: Vec<BlockNote>,
        /// Words after the last block of a branch.
        remarks: Vec<BlockNote>,
        rivals: Option<RivalBlocks>,
    },
    Plot(super::Plot),
    /// The latest events as a space-time diagram. The nodes' cards, in a line beside it, head its lanes.
    SpaceTime,
    /// The latest messages as a sequence diagram. Its lanes are headed like those of a space-time diagram.
    Sequence(SequenceDiagram),
    /// The last levels of a tree of global states, from the root down.
    StateTree(Vec<TreeLevel>),
    /// Arrows from one card of a ring to another, each with what the first has told the second.
    Arrows(Vec<(CardId, CardId, Note)>),
    Waterfall(SpanWaterfall),
}

/// A note on the block with this index in [`BlockTree::nodes`].
pub type BlockNote = (u32, Note);

/// Two blocks on different branches that one node backs at the same time. They are lettered *a* and *b*, and an
/// arrow leads to each from the node's card, which belongs below the tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RivalBlocks {
    pub backer: NodeId,
    /// The blocks' indices in [`BlockTree::nodes`].
    pub blocks: [u32; 2],
    /// The words on both arrows, in the arrows' colour.
    pub label: Note,
}
