//! Tests the status of chain replication.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_status, assert_status_lasts,
    run_for, work_for,
};
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_replication::chain::param;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Sim};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::rate.per_second(0)],
        &[param::servers.is(2), param::leased.off()],
        &[param::rate.per_second(0), param::master.off()],
        &[param::rate.per_second(0), param::servers.is(4), param::tail_answers.off()],
    ],
    gap: 900 * MS,
    judge,
    states: &[Working, Recovering, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

fn judge(world: &mut dyn Sim) -> Experience {
    apply(world, &set(param::rate.per_second(0)));
    run_for(world, 2_000 * MS);
    let writes = ask_every_client(
        world,
        |client| run_command(client, "write", &[("key", "y"), ("value", "j")]),
        5_000 * MS,
    );
    let reads = ask_every_client(world, |client| run_command(client, "read", &[("key", "y")]), 4_000 * MS);
    Experience { unserved: reads.unserved, ..writes }
}

#[test]
fn a_healthy_run_keeps_its_status() {
    let mut world = after_scene("chain", "down-the-chain");
    assert_status_lasts(&mut *world, Working, "can survive 2 replica crashes", 50, 37 * MS);
}

#[test]
fn the_status_follows_the_chain_as_it_shrinks() {
    let world = &mut *after_scene("chain", "down-the-chain");
    apply(world, &kill(NodeId(0)));
    assert_status(world, Recovering, "will remove Server 1");
    work_for(world, 2_000 * MS);
    assert_status(world, Working, "2 of 3 servers form the chain, from Server 2 to Server 3");
}

#[test]
fn a_broken_link_is_named() {
    let world = &mut *after_scene("chain", "down-the-chain");
    apply(world, &cut(&[&[NodeId(1)], &[NodeId(2)]]));
    assert_status(world, Blocked, "Server 2 can't reach Server 3");
}

#[test]
fn the_chain_is_not_available_until_the_tail_has_a_lease() {
    let world = &mut *after_scene("chain", "down-the-chain");
    let master = NodeId::from(world.node_names().len() - 1);
    apply(world, &kill(master));
    run_for(world, 2_000 * MS);
    apply(world, &restart(master));
    assert_status(world, Recovering, "until it gets a lease");
}

#[test]
fn a_replaced_tail_serves_nobody_and_rejoins_empty() {
    let world = &mut *after_scene("chain", "down-the-chain");
    apply(world, &cut(&[&[2, 3].map(NodeId), &[0, 1, 4, 5].map(NodeId)]));
    work_for(world, 2_000 * MS);
    assert_status(world, Partial, "Ann can't reach the chain to read or write");
    apply(world, &heal());
    assert_status(world, Recovering, "Server 3 discards its old history");
}

#[test]
fn a_master_that_is_cut_off_is_not_called_absent() {
    let world = &mut *after_scene("chain", "down-the-chain");
    apply(world, &set(param::leased.off()));
    apply(world, &cut(&[&[0, 1, 2].map(NodeId), &[NodeId(5)]]));
    assert_status(world, Working, "The master has lost touch with");
}
