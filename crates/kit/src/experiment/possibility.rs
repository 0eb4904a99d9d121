//! Whether something can happen at all: what stands in the cells of a table of possibilities.

use super::PublishedFigure;
use netsplit_text::msg;

/// Whether something can happen, as far as trials have shown, or as it was published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Possibility {
    /// It never happens.
    No,
    /// It happens in some of its ways, but not in all.
    Sometimes,
    /// It happens in all of its ways.
    Yes,
}

impl Possibility {
    /// What is known of something that can come about in so many ways, when it has in `seen` of them.
    pub fn of(seen: u32, ways: u32) -> Self {
        match seen {
            0 => Possibility::No,
            _ if seen < ways => Possibility::Sometimes,
            _ => Possibility::Yes,
        }
    }

    /// Whether that is what was published, if anything was.
    pub fn agrees(self, published: Option<PublishedFigure>) -> Option<bool> {
        match published {
            Some(PublishedFigure::Can(known)) => Some(self == known),
            _ => None,
        }
    }

    /// In words: those of Berenson et al. 1995, Table 4.
    pub fn word(self) -> &'static str {
        match self {
            Possibility::No => msg!("not possible"),
            Possibility::Sometimes => msg!("sometimes possible"),
            Possibility::Yes => msg!("possible"),
        }
    }
}
