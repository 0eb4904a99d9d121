//! How far the search for an answer has got. Each replay decides whether another is needed, so their number is unknown.

use netsplit_sim::Micros;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of the current replay, counting from 1.
    pub replay: u32,
    pub(super) from: Micros,
    pub(super) at: Micros,
    pub(super) until: Micros,
}

impl Progress {
    pub(super) fn next_replay(self, from: Micros, until: Micros) -> Self {
        Progress { replay: self.replay + 1, from, at: from, until }
    }

    /// How much of the current replay is done.
    pub fn percent(self) -> u64 {
        (100 * self.at.saturating_sub(self.from) / self.until.saturating_sub(self.from).max(1)).min(100)
    }
}
