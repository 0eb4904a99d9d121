//! The state that survives a server's crash.

use netsplit_kit::kv::Update;
use netsplit_kit::log;
use netsplit_sim::Epoch;
use netsplit_text::msg;
use serde::Serialize;

/// Updates in the primary's order, each with the view in which it was logged.
pub type Log = log::Log<Update>;

/// Returns view `number` as an epoch, for display. A view is a period with a single primary.
pub fn view(number: u64) -> Epoch {
    Epoch { word: msg!("view"), mark: "V", number }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest view that this server has seen. The server takes no part in earlier views.
    pub view: u64,
    /// The last view in which this server's log matched the primary's, or 0 after a wipe.
    pub copied: u64,
    pub log: Log,
    /// The index of the last update that this server treats as committed. A primary waits for its backups
    /// before committing. A backup needn't wait: an update that it has copied is on two servers, and every
    /// view change includes at least one of them.
    pub committed: u64,
}

impl Disk {
    /// Returns the log's *viewstamp*. In any quorum, the log with the highest viewstamp has every
    /// acknowledged update.
    pub fn viewstamp(&self) -> (u64, u64) {
        (self.copied, self.log.last_index())
    }
}
