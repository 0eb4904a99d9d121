//! How a link notices that its run plays differently from when it was recorded.

use super::Scenario;
use netsplit_sim::{Sim, When};
use serde::{Deserialize, Serialize};

/// What is known about a recorded run at the instant shown. This layout is part of the link format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunCheck {
    /// The run had this [`Sim::run_hash`].
    Hash(u32),
    /// Only the number of events until that instant is known.
    EventCount,
    /// The lab's protocol has been corrected since the recording.
    Outdated,
}

impl RunCheck {
    /// Returns the check for a link to the instant that `world` has reached.
    pub fn of(world: &dyn Sim) -> Self {
        RunCheck::Hash(world.run_hash())
    }

    /// Returns whether `world`, which has been played towards the instant `shown`, repeats the recording.
    pub fn passes(self, world: &dyn Sim, shown: When) -> bool {
        match self {
            RunCheck::Hash(hash) => hash == world.run_hash(),
            RunCheck::EventCount => shown.events == u64::MAX || world.when() == shown,
            RunCheck::Outdated => false,
        }
    }
}

impl Scenario {
    /// Returns whether `world`, in which this scenario has been played, repeats the recording, if there was one.
    pub fn is_repeated_by(&self, world: &dyn Sim) -> bool {
        self.run_check.is_none_or(|check| check.passes(world, self.shown))
    }
}
