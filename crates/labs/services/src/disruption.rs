//! What the statuses of the shop's labs have in common.

use netsplit_kit::reach::is_responsive;
use netsplit_sim::{
    Attempt, LiveContext, Micros, Need, NodeId, NodeSet, Observation, Outcome, Progress, ProtocolView,
    SideNote,
};

/// A stream of requests has failed if it isn't served by the time that this many of them have ended.
pub const SAMPLE: usize = 100;

/// Returns the need of each of the `users`. A user stores every request first, so it makes none with a stalled disk.
pub fn needs_of<P: ProtocolView>(world: &LiveContext<P>, users: impl Iterator<Item = NodeId>) -> Vec<Need> {
    users.filter(|user| is_responsive(world, *user)).map(Need::of).collect()
}

/// A node that stands for many users is served once one in `one_in` of its new requests has succeeded.
pub fn progress_of_stream<P: ProtocolView>(
    world: &LiveContext<P>,
    attempt: &Attempt,
    one_in: usize,
) -> Progress {
    let mut successes = 0;
    let mut ended = 0;
    for outcome in world.outcomes_in(attempt, None) {
        successes += usize::from(matches!(outcome, Outcome::Ok(_)));
        ended += 1;
        if successes * one_in >= ended.min(SAMPLE) {
            return Progress::Served;
        }
    }
    if ended < SAMPLE { Progress::Waiting } else { Progress::Failed }
}

/// Returns how long a request and its reply take if both are among the slowest tenth on their links, in µs.
pub fn round_trip<P: ProtocolView>(world: &LiveContext<P>, a: NodeId, b: NodeId) -> Micros {
    slow_delay(world, a, b) + slow_delay(world, b, a)
}

/// A long tail can lie at either end of the draws.
fn slow_delay<P: ProtocolView>(world: &LiveContext<P>, from: NodeId, to: NodeId) -> Micros {
    let tenth = u64::MAX / 10;
    world.network.sample_delay(from, to, "", tenth).max(world.network.sample_delay(from, to, "", 9 * tenth))
}

/// Captions the sides that have running users, by whether they are served.
pub fn notes_on_users<P: ProtocolView>(
    world: &LiveContext<P>,
    observation: &Observation,
    if_served: &str,
    if_not: &str,
) -> Vec<SideNote> {
    let note = |side: NodeSet| {
        let is_served = observation.met.iter().any(|need| side.contains(need.user));
        let is_unserved = observation.unmet.iter().any(|need| side.contains(need.user));
        (is_served || is_unserved)
            .then(|| SideNote::new(side, is_served, if is_served { if_served } else { if_not }))
    };
    world.sides().into_iter().filter_map(note).collect()
}
