//! What survives a crash: only what a person has told a traitor.

use netsplit_kit::quorum::Tally;
use serde::Serialize;

/// What a general keeps.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// To whom he lies when he does as he is told.
    pub victims: Tally,
}
