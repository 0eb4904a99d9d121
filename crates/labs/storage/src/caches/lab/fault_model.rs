//! The faults that the search injects.

use super::scenes::{CALLBACKS, EXPIRY, LEASES, read, write};
use crate::caches::Scheme;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream, Sim};

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["web server", "database", "cache"],
    tolerated,
    required_settings: &[("tokens", &[LOOK_ASIDE]), ("ration", &[LOOK_ASIDE]), ("wait_out", &[LEASES])],
    prologues: &[],
    clusters: &[&[], &[LEASES], &[EXPIRY], &[CALLBACKS], &[BUSY, THREE], &[LEASES, BUSY, THREE]],
    command,
    length: 1_500 * MS,
    gap: 30 * MS,
};

const LOOK_ASIDE: (&str, i64) = ("scheme", Scheme::LookAside as i64);
const BUSY: (&str, i64) = ("pause", 100_000);
const THREE: (&str, i64) = ("web_servers", 3);

/// A look-aside writer must live to send its delete, a callback must arrive, and a lease needs good clocks.
fn tolerated(world: &dyn Sim) -> Faults {
    let is = |(key, value): (&str, i64)| world.setting(key) == Some(value);
    if is(LOOK_ASIDE) {
        Faults { crash: false, restart: false, ..Faults::ALL }
    } else if is(CALLBACKS) {
        Faults { cut: false, network: false, ..Faults::ALL }
    } else if is(LEASES) {
        Faults { offset: 0, drift: 10_000, ..Faults::ALL }
    } else {
        Faults::ALL
    }
}

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let web_server = participants.random_with_role("web server", rng)?;
    let price = rng.random_in_range(11, 99);
    Some(if rng.random_in_range(0, 2) == 0 { write(web_server, price) } else { read(web_server) })
}
