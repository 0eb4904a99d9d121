//! The messages of rumour mongering and anti-entropy.

use super::update::Update;
use serde::Serialize;

/// A message. The update itself travels in `Rumour` and `Update`; only these count as traffic.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Rumour mongering: an update that might be new to the receiver.
    Rumour(Update),
    /// Rumour mongering: asks for a hot rumour.
    Pull,
    /// The reply to a rumour.
    Feedback {
        /// The update that the rumour carried.
        update: Update,
        /// Whether the rumour's receiver lacked the update when the cycle began.
        needed: bool,
    },
    /// Anti-entropy: the timestamp of the sender's update, if it has one.
    Digest(Option<Update>),
    /// Anti-entropy: requests the update, in reply to a newer digest.
    Want,
    /// Anti-entropy: the update that the receiver lacks.
    Update(Update),
}
