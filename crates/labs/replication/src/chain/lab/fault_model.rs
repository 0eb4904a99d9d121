//! The faults and commands that the search uses to try to break the protocol.

use crate::chain::param;
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::{MS, Sim};

/// The properties hold under any crashes and network faults. Clocks must not jump, because leases rely on
/// them.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server", "master"],
    tolerated: |world| Faults { offset: 0, drift: drift(world), ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[param::servers.is(2)], &[param::servers.is(4)]],
    command: |cast, rng| cast.request(2, rng),
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// The largest drift, in ppm, at which a lease on a slow clock still expires before the timeout on a fast
/// one.
fn drift(world: &dyn Sim) -> u32 {
    let lease = param::lease.value_in(world);
    let patience = param::patience.value_in(world);
    (1_000_000 * patience.saturating_sub(lease) / (patience + lease).max(1)).min(u64::from(Faults::ALL.drift))
        as u32
}
