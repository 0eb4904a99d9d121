//! Experiments that reproduce published figures about epidemics.

mod demers;
mod pittel;

use crate::gossip::{Config, FIRST, Gossip};
use netsplit_kit::experiment::{Experiment, experiment};
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, NodeState, When, World};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<demers::Demers>(), experiment::<pittel::Pittel>()];

/// The default cycle length, which is long enough for an exchange of three messages.
const PERIOD: Micros = 100 * MS;

/// A trial stops after this many cycles, even if the rumour is still spreading.
const CYCLES_MAX: u64 = 1_000;

/// Samples are counted in millionths.
const MILLION: u64 = 1_000_000;

/// Creates a world in which one node makes an update. Monitors are disabled for speed.
fn world(config: Config, seed: u64) -> World<Gossip> {
    World::new(config, NetworkConfig::default(), seed).without_monitors()
}

fn run_until(world: &mut World<Gossip>, done: impl Fn(&[NodeState<Gossip>]) -> bool) {
    // The update is made at the start of the first cycle and spreads from the second cycle on.
    for cycle in 1..=CYCLES_MAX {
        world.run(When::after_all_events_at((cycle + 1) * PERIOD), None);
        if done(world.nodes()) {
            return;
        }
    }
}

/// Returns the delay, in cycles, with which the update reached each node other than its origin. Nodes that it
/// hasn't reached are left out.
fn reached(slots: &[NodeState<Gossip>]) -> Vec<u64> {
    let began = slots[FIRST.index()].disk.held.map_or(0, |held| held.learned / PERIOD);
    let others = slots.iter().enumerate().filter(|(i, _)| NodeId::from(*i) != FIRST);
    others.filter_map(|(_, slot)| Some(slot.disk.held?.learned / PERIOD - began)).collect()
}
