//! Figures: the parts of a picture that belong to no single node.

use super::Note;
use crate::{BlockTree, LineChart, NodeSet, SpanWaterfall};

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
    /// A band through the cards of a ring.
    Band {
        /// The band is highlighted between neighbours that are both in this set.
        highlighted: NodeSet,
    },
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
    },
    Plot(super::Plot),
    /// The latest events as a space-time diagram. The nodes' cards, in a line beside it, head its lanes.
    SpaceTime,
    Chart(LineChart),
    Waterfall(SpanWaterfall),
}

/// A note on the block with this index in [`BlockTree::nodes`].
pub type BlockNote = (u32, Note);
