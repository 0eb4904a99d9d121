//! The faults and commands that the search uses to try to break the protocol.

use crate::split_brain::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream, Sim};

/// Fencing tokens or STONITH make pauses and late messages harmless. Clocks must not jump: leases depend on them.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["replica", "worker", "storage", "power switch"],
    tolerated: |world| Faults { offset: 0, drift: drift(world), ..Faults::ALL },
    // Either rule is enough on its own, so turning one off only causes a violation if the other is off too.
    required_settings: &[
        (param::fencing.key, &[param::stonith.off()]),
        (param::stonith.key, &[param::fencing.off()]),
    ],
    prologues: &[],
    clusters: &[&[], &[param::workers.is(3)], &[param::replicas.is(5)]],
    command,
    length: 6_000 * MS,
    gap: 150 * MS,
};

/// Returns the maximum tolerable clock drift, in ppm. A holder with a slow clock stops relying on its lease
/// before a replica with a fast clock expires it, as long as ε is at least twice the drift that accumulates
/// over one lease.
fn drift(world: &dyn Sim) -> u32 {
    (param::epsilon.value_in(world) * 1_000_000 / (2 * param::lease.value_in(world).max(1)))
        .min(u64::from(Faults::ALL.drift)) as u32
}

/// Makes a random worker ask for the lease.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(cast.random_with_role("worker", rng)?, "ask", &[]))
}
