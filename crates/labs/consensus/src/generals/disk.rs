//! The state that survives a crash: only the user's instructions to a traitor.

use netsplit_kit::quorum::Tally;
use serde::Serialize;

/// A general's persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The generals that this one lies to while it has the `AS_TOLD` fault.
    pub victims: Tally,
}
