//! The cell values for a table that shows which events are possible.

use super::PublishedFigure;
use netsplit_text::msg;

/// Whether an event is possible, according to the trials or to a publication.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Possibility {
    /// The event never happens.
    No,
    /// Some variants of the event happen, but not all.
    Sometimes,
    /// Every variant of the event happens.
    Yes,
}

impl Possibility {
    /// Classifies an event that has `ways` variants, of which `seen` have been observed.
    pub fn of(seen: u32, ways: u32) -> Self {
        match seen {
            0 => Possibility::No,
            _ if seen < ways => Possibility::Sometimes,
            _ => Possibility::Yes,
        }
    }

    /// Returns whether this result matches the published result, or `None` if nothing comparable was
    /// published.
    pub fn agrees(self, published: Option<PublishedFigure>) -> Option<bool> {
        match published {
            Some(PublishedFigure::Can(known)) => Some(self == known),
            _ => None,
        }
    }

    /// Returns the wording used in Berenson et al. 1995, Table 4.
    pub fn word(self) -> &'static str {
        match self {
            Possibility::No => msg!("not possible"),
            Possibility::Sometimes => msg!("sometimes possible"),
            Possibility::Yes => msg!("possible"),
        }
    }
}
