//! What survives a crash.

use netsplit_kit::kv::Update;
use netsplit_kit::log;
use netsplit_sim::Epoch;
use netsplit_text::msg;
use serde::Serialize;

/// Updates in the primary's order, each with the view in which it was logged.
pub type Log = log::Log<Update>;

/// A view: a period with one primary.
pub fn view(number: u64) -> Epoch {
    Epoch { word: msg!("view"), mark: "V", number }
}

/// A server's persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest view that it knows of. It takes no part in earlier ones.
    pub view: u64,
    /// The last view in which its log matched the primary's.
    pub copied: u64,
    /// The updates.
    pub log: Log,
    /// The last update that this server treats as permanent. A primary waits for its backups first. A backup
    /// needn't wait: what it copies is on two servers, and every view change hears from one of them.
    pub committed: u64,
}

impl Disk {
    /// The log's *viewstamp*. The newest log of a quorum has every acknowledged update.
    pub fn viewstamp(&self) -> (u64, u64) {
        (self.copied, self.log.last_index())
    }
}
