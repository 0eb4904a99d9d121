//! The operations that devices send to each other.

use super::text::{Run, Stamp};
use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_sim::Micros;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// An update with the metadata needed to deliver it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// The operation's unique id: its device and its sequence number on that device.
    pub dot: Dot,
    /// The originating device's version vector just before this operation.
    pub past: VersionSet,
    /// The operation's Lamport timestamp. A text update uses one clock tick per letter, starting at this
    /// timestamp.
    pub stamp: Stamp,
    /// When the operation was created, in µs by its device's clock. Only the liveness check uses this.
    pub made: Micros,
    /// The change that the operation makes.
    pub update: Update,
}

/// An edit in a form that has the same meaning on every replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Update {
    Insert {
        /// The letter to insert after, or `None` to insert at the start of the text.
        after: Option<Stamp>,
        text: Rc<str>,
    },
    Delete {
        /// The ids of the letters to delete.
        letters: Vec<Run>,
        /// The deleted text, for display.
        text: Rc<str>,
    },
    /// Undoes a deletion.
    Restore {
        /// The deletion's id.
        deletion: Dot,
        /// The ids of the letters to restore.
        letters: Vec<Run>,
        /// The restored text, for display.
        text: Rc<str>,
    },
    /// Adds to the number of guests.
    Increment(i64),
    /// Changes the title.
    Assign(Rc<str>),
    /// Adds an item to the list.
    Add(Rc<str>),
    /// Removes an item from the list.
    Remove {
        element: Rc<str>,
        /// The item's tags that the removing device had observed.
        seen: Vec<Dot>,
    },
}

impl Update {
    /// Returns the number of Lamport clock ticks that this update uses.
    pub fn length(&self) -> u32 {
        match self {
            Update::Insert { text, .. } => text.chars().count() as u32,
            Update::Delete { letters, .. } => letters.iter().map(|run| run.length).sum(),
            _ => 1,
        }
    }

    /// Whether this update changes the text.
    pub fn is_text(&self) -> bool {
        matches!(self, Update::Insert { .. } | Update::Delete { .. } | Update::Restore { .. })
    }

    /// Whether this update inserts text directly after one of `letters`.
    pub fn is_within(&self, letters: &[Run]) -> bool {
        let Update::Insert { after: Some(after), .. } = self else { return false };
        letters.iter().any(|run| run.contains(*after))
    }

    /// Whether this update assigns the given title.
    pub fn is_title(&self, title: Option<&str>) -> bool {
        matches!(self, Update::Assign(mine) if Some(&**mine) == title)
    }
}

/// Formats the update as a label for the stage, such as `+“cake”` or `guests +1`.
impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Update::Insert { text, .. } | Update::Restore { text, .. } => write!(f, "+“{}”", brief(text)),
            Update::Delete { text, .. } => write!(f, "−“{}”", brief(text)),
            Update::Increment(by) if *by < 0 => write!(f, "guests −{}", by.unsigned_abs()),
            Update::Increment(by) => write!(f, "guests +{by}"),
            Update::Assign(title) => write!(f, "title←{title}"),
            Update::Add(element) => write!(f, "+{element}"),
            Update::Remove { element, .. } => write!(f, "−{element}"),
        }
    }
}

/// The maximum length of the text in a label.
const BRIEF: usize = 14;

/// Shortens text to a one-line label.
pub fn brief(text: &str) -> String {
    let line = text.replace('\n', "/");
    let line = if line.trim().is_empty() { "␣" } else { line.trim() };
    match line.char_indices().nth(BRIEF) {
        Some(_) => line.chars().take(BRIEF - 1).chain(['…']).collect(),
        None => line.to_owned(),
    }
}
