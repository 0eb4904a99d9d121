//! Experiments that reproduce published figures about epidemics.

mod demers;
mod pittel;

use crate::gossip::{Config, FIRST, Gossip};
use netsplit_kit::experiment::{Experiment, experiment};
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, NodeState, When, World};

/// The experiments, in the order of the page.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<demers::Demers>(), experiment::<pittel::Pittel>()];

/// The default cycle, which is long enough for an exchange of three messages.
const PERIOD: Micros = 100 * MS;

/// A trial stops after this many cycles, even if the rumour is still spreading.
const CYCLES_MAX: u64 = 1_000;

/// Samples are counted in millionths.
const MILLION: u64 = 1_000_000;

/// A world in which one node makes an update. It has no monitors, to save time.
fn world(config: Config, seed: u64) -> World<Gossip> {
    World::new(config, NetworkConfig::default(), seed).without_monitors()
}

/// Runs cycle by cycle until `done`.
fn run_until(world: &mut World<Gossip>, done: impl Fn(&[NodeState<Gossip>]) -> bool) {
    // The update is made when the first cycle begins, and told from the second on.
    for cycle in 1..=CYCLES_MAX {
        world.run(When::after_all_events_at((cycle + 1) * PERIOD), None);
        if done(world.nodes()) {
            return;
        }
    }
}

/// The delay in cycles of each node that the update has reached, except its origin.
fn reached(slots: &[NodeState<Gossip>]) -> Vec<u64> {
    let began = slots[FIRST.index()].disk.held.map_or(0, |held| held.learned / PERIOD);
    let others = slots.iter().enumerate().filter(|(i, _)| NodeId::from(*i) != FIRST);
    others.filter_map(|(_, slot)| Some(slot.disk.held?.learned / PERIOD - began)).collect()
}
