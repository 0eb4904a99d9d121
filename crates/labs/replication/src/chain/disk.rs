//! The persistent state, which survives a crash.

use super::master::Chain;
use netsplit_kit::kv::Update;
use netsplit_kit::log;
use serde::Serialize;

/// The updates that a server has processed, in order: the paper's Hist.
pub type Log = log::Log<Update>;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// How many times this server has started.
    pub incarnation: u64,
    /// The server's history of updates.
    pub log: Log,
    /// The index of the last update that the tail is known to have. Later updates form the paper's Sent list.
    pub stable: u64,
    /// The configuration. Only the master uses this.
    pub chain: Chain,
}
