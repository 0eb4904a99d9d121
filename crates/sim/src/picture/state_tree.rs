//! A tree of global states: the path that a run has taken, and the branches that it could have taken.

use super::Note;

/// The states that can be reached from the one that the run took on the previous level.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeLevel {
    /// The words on the arrow that the run took to this level. They can be empty.
    pub cause: String,
    /// The states on the left, in the middle and on the right.
    pub states: [Option<TreeState>; 3],
    /// The index of the state that the run took, or `None` if it hasn't got this far.
    pub taken: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeState {
    /// The state's name, in the state's colour.
    pub title: Note,
    /// A few words below the name.
    pub caption: String,
}
