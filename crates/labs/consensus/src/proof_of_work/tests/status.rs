//! Tests the status against the blocks that the shop goes on to accept.

use crate::status::{Experience, StatusTrial, after_scene, all_running, apply, assert_status, run_for};
use netsplit_consensus::proof_of_work::{SHOP, param};
use netsplit_kit::script::{cut, heal, kill};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Setting, Sim, Value};
use netsplit_test_support::inspect::field_value;

const CHEAP: Setting = param::rate.is(2);
const THREE: Setting = param::miners.is(3);

fn newest_block(world: &dyn Sim) -> String {
    let Some(Value::Text(text)) = field_value(world, SHOP, "block text") else {
        panic!("the shop has a block")
    };
    text
}

/// The shop is served if its chain grows, and fully served if every running miner contributes.
fn judge(world: &mut dyn Sim) -> Experience {
    let (shop, mut unseen): (Vec<_>, Vec<_>) = all_running(world).into_iter().partition(|node| *node == SHOP);
    run_for(world, 200 * MS);
    let old = newest_block(world);
    let miners = unseen.len();
    for _ in 0..100 {
        if shop.is_empty() || unseen.is_empty() {
            break;
        }
        run_for(world, 600 * MS);
        let new = newest_block(world);
        unseen.retain(|miner| new == old || !new.contains(&format!("miner=m{} ", miner.0)));
    }
    let shop_if = |is_so: bool| shop.iter().copied().filter(|_| is_so).collect();
    Experience {
        served: shop_if(unseen.len() < miners),
        unserved: shop_if(miners == 0 || !unseen.is_empty()),
        was_finished: false,
    }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[CHEAP, THREE],
        &[CHEAP, param::miners.is(2), param::share.percent(60)],
        &[CHEAP, THREE, param::retarget.is(16)],
    ],
    gap: 2_000 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |world| world.frame().cuts.iter().any(|cut| cut.one_way),
};

#[test]
fn the_status_counts_the_hash_rate_that_is_online_on_each_side() {
    let world = &mut *after_scene("proof-of-work", "chain");
    let nodes: Vec<_> = (0..6).map(NodeId).collect();
    apply(world, &kill(nodes[5]));
    assert_status(world, Working, "80% of the hash rate");
    apply(world, &cut(&[&nodes[..2], &nodes[2..]]));
    assert_status(world, Partial, "20% of the hash rate versus 60%");
}

#[test]
fn the_status_names_a_miner_whose_blocks_are_rejected() {
    for scene in ["majority", "wrong-clock"] {
        assert_status(&*after_scene("proof-of-work", scene), Working, "Miner 1's blocks fail");
    }
}

#[test]
fn a_healed_partition_is_a_fork_until_the_shop_has_changed_branches() {
    let world = &mut *after_scene("proof-of-work", "chain");
    let nodes: Vec<_> = (0..6).map(NodeId).collect();
    apply(world, &cut(&[&nodes[..2], &nodes[2..]]));
    run_for(world, 30_000 * MS);
    apply(world, &heal());
    let tip = newest_block(world);
    while newest_block(world) == tip {
        assert_status(world, Recovering, "still forked");
        run_for(world, 10 * MS);
    }
}
