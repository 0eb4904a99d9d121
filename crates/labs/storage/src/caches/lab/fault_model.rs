use super::inputs::{read, write};
use crate::caches::{Scheme, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream, Setting, Sim};

const EXPIRY: Setting = param::scheme.is(Scheme::Expiry);
const CALLBACKS: Setting = param::scheme.is(Scheme::Callbacks);
const LEASES: Setting = param::scheme.is(Scheme::Leases);

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["web server", "database", "cache"],
    tolerated,
    required_settings: &[
        (param::tokens.key, &[LOOK_ASIDE]),
        (param::ration.key, &[LOOK_ASIDE]),
        (param::wait_out.key, &[LEASES]),
    ],
    prologues: &[],
    clusters: &[&[], &[LEASES], &[EXPIRY], &[CALLBACKS], &[BUSY, THREE], &[LEASES, BUSY, THREE]],
    command,
    length: 1_500 * MS,
    gap: 30 * MS,
};

const LOOK_ASIDE: Setting = param::scheme.is(Scheme::LookAside);
const BUSY: Setting = param::pause.ms(100);
const THREE: Setting = param::web_servers.is(3);

/// A look-aside writer must get its delete through before it times out, a callback must arrive, and a lease needs good
/// clocks.
fn tolerated(world: &dyn Sim) -> Faults {
    if LOOK_ASIDE.holds_in(world) {
        Faults { crash: false, restart: false, pause: false, cut: false, network: false, ..Faults::ALL }
    } else if CALLBACKS.holds_in(world) {
        Faults { cut: false, network: false, ..Faults::ALL }
    } else if LEASES.holds_in(world) {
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
