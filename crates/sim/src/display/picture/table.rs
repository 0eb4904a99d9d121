//! Tables in a card.

use super::{LegendId, Note};

/// A line of headings above a fixed number of lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// Each column's heading, and its share of the width in per cent.
    pub columns: Vec<(String, u8)>,
    /// The cells of each line. An empty line keeps room for later.
    pub lines: Vec<Vec<Note>>,
    /// The line and the column of a cell that shows a padlock. Its whole line is tinted.
    pub lock: Option<(usize, usize)>,
    pub legend: LegendId,
}
