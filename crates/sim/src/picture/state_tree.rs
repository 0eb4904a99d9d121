//! A tree of global states: the path that a run has taken, and the branches that it could have taken.

use super::{Cell, Note};

/// The states that can follow the one that the run took on the previous level.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeLevel {
    /// The words beside the level, such as `Round 2`.
    pub name: String,
    /// The states on the left, in the middle and on the right.
    pub states: [Option<TreeState>; 3],
    /// The index of the state that the run took, or `None` if it hasn't got this far.
    pub taken: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeState {
    /// The state's name, in the state's colour.
    pub title: Note,
    /// One short value per node.
    pub cells: Vec<Cell>,
}
