//! Traffic and latency statistics up to the instant shown, used to compare two runs.

use crate::player::timeline::Timeline;
use netsplit_sim::{Micros, Traffic};

/// The traffic and latency statistics of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunStats {
    pub traffic: Traffic,
    /// The number of client operations that got a reply, whether they succeeded or failed.
    pub answered: u64,
    /// The mean time from request to reply, in µs.
    pub mean_latency_us: Option<Micros>,
    /// The longest time from request to reply, in µs.
    pub max_latency_us: Option<Micros>,
    /// The number of operations that clients gave up on.
    pub given_up: u64,
    /// The number of operations still waiting for a reply.
    pub open: u64,
    /// How long the oldest pending operation has been waiting, in µs.
    pub oldest_pending_age_us: Option<Micros>,
}

/// Returns the statistics of the current run up to the instant shown.
pub fn run_stats(timeline: &Timeline) -> RunStats {
    let world = timeline.world();
    let now = timeline.current_instant().at;
    let mut ended = world.pruned_operations().ended_stats();
    let mut counts = RunStats::default();
    for operation in world.pruned_operations().pending_operations().chain(world.client_operations().iter()) {
        ended.add_if_ended(operation);
        if operation.ended.is_none() {
            counts.open += 1;
            counts.oldest_pending_age_us = counts.oldest_pending_age_us.max(Some(now - operation.invoked));
        }
    }
    RunStats {
        traffic: timeline.trace().traffic_totals_at(world.message_count(), now),
        answered: ended.answered,
        mean_latency_us: ended.total_latency_us.checked_div(ended.answered),
        max_latency_us: (ended.answered > 0).then_some(ended.max_latency_us),
        given_up: ended.given_up,
        ..counts
    }
}
