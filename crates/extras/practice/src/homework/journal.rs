//! A record of what a [`Marking`](super::Marking) was given, from which the same marks can be worked out again.

use super::inbox::Item;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Default, Serialize, Deserialize)]
pub struct Journal {
    pub entries: Vec<Entry>,
    /// The name and the hash of each file that was added.
    pub files: BTreeSet<(String, u64)>,
}

#[derive(Clone, Serialize, Deserialize)]
pub enum Entry {
    Found(Item),
    /// The teacher chose the hand-in from this source.
    Chosen(String),
}
