//! Bitcoin's fork of March 2013, and what ends it.

use crate::replay::{broken, typed};
use crate::status::{after_scene, apply, assert_status, run_for};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Sim};

fn incident() -> Box<dyn Sim> {
    after_scene("proof-of-work", "bitcoin-2013")
}

#[test]
fn the_fork_lasts_without_a_partition() {
    let played = super::scene("bitcoin-2013");
    assert_eq!(
        (played.violated(), broken(&played)),
        (vec!["Common Prefix"], vec!["proof-of-work.rules-differ"])
    );
    let world = &mut *incident();
    run_for(world, 100_000 * MS);
    assert_status(world, Partial, "Downgrade Miner 1 and Miner 2.");
}

#[test]
fn the_fork_ends_once_the_old_version_has_the_majority() {
    for action in [|miner| run_command(miner, "downgrade", &[]), kill] {
        let world = &mut *incident();
        apply(world, &action(NodeId(1)));
        apply(world, &action(NodeId(2)));
        assert_status(world, Recovering, "still forked");
        run_for(world, 100_000 * MS);
        assert_status(world, Working, "growing");
    }
}

#[test]
fn early_downgrades_keep_the_fork_short() {
    let inputs = [(100, "m1 large-block"), (6_000, "m1 downgrade"), (6_000, "m2 downgrade")];
    let played = crate::replay::scripted(
        "proof-of-work",
        "old_miners=2",
        super::scene("bitcoin-2013").scene.seed,
        &inputs,
        14_000,
    );
    played.assert_nothing_violated();
    assert!((1..=5).all(|miner| played.field(miner, "block hash") == played.field(0, "block hash")));
}

#[test]
fn a_large_block_is_harmless_if_all_nodes_accept_it() {
    let played = typed("proof-of-work", "100 m1 large-block", 30_000);
    assert_eq!((played.violated(), broken(&played)), (vec![], vec![]));
}
