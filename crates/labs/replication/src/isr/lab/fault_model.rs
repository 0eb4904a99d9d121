//! The faults and commands that the search uses to try to break the protocol.

use crate::isr::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Kafka's replication is safe despite any crashes, network faults and clock errors, as long as disks keep
/// their data.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["broker", "controller"],
    tolerated: |_| Faults::ALL,
    required_settings: &[(param::eligible_leaders.key, &[param::min_insync_replicas.is(2)])],
    prologues: &[],
    clusters: &[&[], &[param::brokers.is(2)], &[param::producers.is(1), param::rate.per_second(5)]],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Generates a random command: a new record, a manual election or a consumer's seek.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    match rng.random_in_range(0, 9) {
        0 => Some(run_command(cast.random_with_role("consumer", rng)?, "seek", &[("offset", "0")])),
        1 | 2 => {
            let broker = cast.random_with_role("broker", rng)?;
            let controller = cast.random_with_role("controller", rng)?;
            Some(run_command(controller, "elect", &[("broker", cast.name(broker))]))
        }
        _ => Some(run_command(cast.random_with_role("producer", rng)?, "produce", &[("value", "x")])),
    }
}
