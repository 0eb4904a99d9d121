//! Checks the status against what goes on to happen after random faults.

use crate::status::{Experience, StatusTrial, run_for};
use netsplit_sim::ServiceState::{Blocked, Working};
use netsplit_sim::{Health, MS, Sim};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[&[]],
    gap: 200 * MS,
    judge,
    states: &[Working, Blocked],
    can_depend_on_luck: |_| false,
};

/// A judge shares no code with the status. This one watches whether the bit on the receiver's card keeps changing.
fn judge(world: &mut dyn Sim) -> Experience {
    let bit = |world: &dyn Sim| world.frame().nodes[1].glyph.epoch.map(|epoch| epoch.number);
    run_for(world, 2_000 * MS);
    let first = bit(world);
    let changes = (0..100).any(|_| {
        run_for(world, 20 * MS);
        bit(world) != first
    });
    let running =
        world.frame().nodes.iter().filter(|node| node.health == Health::Up).map(|node| node.id).collect();
    if changes {
        Experience { served: running, ..Experience::default() }
    } else {
        Experience { unserved: running, ..Experience::default() }
    }
}
