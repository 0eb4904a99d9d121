//! What a run has cost by the instant shown: what two runs are compared by.

use super::Player;
use netsplit_sim::{Micros, Traffic};

/// What a run has cost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunStats {
    /// What went over the network.
    pub traffic: Traffic,
    /// Operations of clients that were answered, whether the answer was yes or no.
    pub answered: u64,
    /// The mean time from asking to the answer, µs.
    pub mean_latency_us: Option<Micros>,
    /// The longest, µs.
    pub max_latency_us: Option<Micros>,
    /// Operations that their clients gave up.
    pub given_up: u64,
    /// Operations without an answer yet.
    pub open: u64,
    /// How long the oldest of these has been waiting, µs.
    pub oldest_pending_age_us: Option<Micros>,
}

impl Player {
    /// What the run shown has cost by the instant shown.
    pub fn run_stats(&self) -> RunStats {
        let (world, now) = (self.world(), self.current_instant().at);
        let (mut ended, mut counts) = (world.pruned_operations().ended_stats(), RunStats::default());
        for operation in
            world.pruned_operations().pending_operations().chain(world.client_operations().iter())
        {
            ended.add_if_ended(operation);
            if operation.ended.is_none() {
                counts.open += 1;
                counts.oldest_pending_age_us =
                    counts.oldest_pending_age_us.max(Some(now - operation.invoked));
            }
        }
        RunStats {
            traffic: self.trace().traffic_totals_at(world.message_count(), now),
            answered: ended.answered,
            mean_latency_us: ended.total_latency_us.checked_div(ended.answered),
            max_latency_us: (ended.answered > 0).then_some(ended.max_latency_us),
            given_up: ended.given_up,
            ..counts
        }
    }
}
