//! The persistent state: the database, `s.ValueOf` in the paper (§1.1).

use super::update::Update;
use netsplit_sim::Micros;
use serde::Serialize;

/// An update in a node's database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct HeldUpdate {
    pub update: Update,
    /// When the update arrived, in µs by this node's clock.
    pub learned: Micros,
}

/// The database. It holds a single item, as in the paper's analysis; further items would spread independently.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Disk {
    /// The item's latest update or its death certificate.
    pub held: Option<HeldUpdate>,
}

impl Disk {
    /// Returns the stored update, if any.
    pub fn update(&self) -> Option<Update> {
        self.held.map(|held| held.update)
    }
}
