//! Tests the lab's status.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{Health, MS, NodeId, Outcome, Setting, Sim};
use netsplit_storage::chord::{Config, Peer, identifier, param};

const QUIET: Setting = param::rate.per_second(0);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::nodes.is(3)],
        &[QUIET, param::nodes.is(5), param::successors.is(1)],
        &[QUIET, param::nodes.is(5), param::merge.off()],
    ],
    gap: 1_500 * MS,
    judge,
    states: &[Partial, Recovering, Working],
    can_depend_on_luck: |_| false,
};

/// Each running node looks up one key of every running node.
fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 15_000 * MS);
    let nodes = world.frame().nodes;
    let first = world.client_operations().len();
    let config = Config { nodes: nodes.len() as u64, ..Config::default() };
    let mut peers = Peer::all(&config);
    peers.retain(|peer| nodes[peer.node.index()].health == Health::Up);
    let owner = |key: &str| {
        let id = identifier(key, &config);
        peers.iter().min_by_key(|peer| peer.id.wrapping_sub(id)).map(|peer| peer.name())
    };
    for target in &peers {
        let key = (0..1_000)
            .map(|nth| nth.to_string())
            .find(|key| owner(key) == Some(target.name()))
            .expect("no arc is that short");
        for asker in &peers {
            apply(world, &run_command(asker.node, "look-up", &[("key", &key)]));
        }
    }
    run_for(world, 1_500 * MS);
    let mut experience = Experience::default();
    for lookup in world.client_operations().iter_from(first) {
        let is_right = matches!(&lookup.ended, Some((_, Outcome::Ok(found))) if *found == owner(&lookup.key));
        experience.record(lookup.client, is_right);
    }
    experience
}

#[test]
fn the_ring_closes_around_a_crashed_node() {
    let world = &mut *after_scene("chord", "fingers");
    apply(world, &kill(NodeId(0)));
    assert_status(world, Recovering, "N9 is down.");
    run_for(world, 1_000 * MS);
    assert_status(world, Working, "9 nodes");
}
