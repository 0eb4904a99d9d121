//! The keys that the status tries. Each has an index, which stays the same whatever happens in the run.

use super::live::{World, clients, main_key};
use crate::quorum::Config;
use crate::quorum::parameters::Product;
use crate::quorum::partitioning::{Range, bits_of, range_of};
use crate::quorum::replication::replica_set;
use netsplit_kit::quorum::Tally;

/// Neighbouring letters have neighbouring homes, so these keys fall into every range of the largest ring. The random
/// workload uses the first two. The keys between virtual nodes follow them.
const LETTERS: [&str; 12] = ["x", "y", "z", "w", "v", "u", "t", "s", "r", "q", "p", "o"];

pub fn name(world: &World, index: u32) -> String {
    match LETTERS.get(index as usize) {
        _ if index == 0 && world.config.like == Product::None => main_key(world).key.to_owned(),
        Some(letter) => (*letter).to_owned(),
        None => format!("k{}", index - LETTERS.len() as u32),
    }
}

/// Returns the indices of the keys to try. A real cluster has keys everywhere on the ring, so for a product, the
/// keys in use aren't enough.
pub fn judged_keys(world: &World) -> Vec<u32> {
    match world.config.like {
        Product::Cassandra => keys_of_whole_cluster(world),
        Product::None if world.config.rate > 0 => vec![0, 1],
        Product::None => vec![0],
    }
}

/// With virtual nodes, nearly every set of replicas that the placement allows has some keys. They are too many to try,
/// but it is enough to add the sets with the fewest and the most replicas within each client's reach.
fn keys_of_whole_cluster(world: &World) -> Vec<u32> {
    let config = world.config;
    let mut keys = keys_around_the_ring(config);
    let reach = main_key(world);
    let all = Tally::first(config.nodes);
    for client in clients(world) {
        let coordinator = reach.access(client).coordinator;
        let reached = all.iter().filter(|node| reach.answers(coordinator, *node));
        let reached = reached.fold(Tally::default(), Tally::with);
        for nodes in [all.except(reached), reached] {
            let Some(range) = Range::before(bits_of(nodes)) else { continue };
            let replicas = replica_set(range, config);
            if keys.iter().all(|(_, known)| known.among(nodes).count() < replicas.among(nodes).count()) {
                keys.push((LETTERS.len() as u32 + u32::from(bits_of(replicas)), replicas));
            }
        }
    }
    keys.into_iter().map(|(index, _)| index).collect()
}

/// Returns each set of replicas, with the index of its first letter.
fn keys_around_the_ring(config: &Config) -> Vec<(u32, Tally)> {
    let mut keys: Vec<(u32, Tally)> = Vec::new();
    for (index, letter) in (0..).zip(LETTERS) {
        let replicas = replica_set(range_of(letter, config), config);
        if keys.iter().all(|(_, known)| *known != replicas) {
            keys.push((index, replicas));
        }
    }
    keys
}
