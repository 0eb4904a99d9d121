//! Tests the status of chain replication.

use crate::outside::replication::{are_linked, is_heard};
use crate::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_status, assert_status_lasts,
    run_for, running, work_for,
};
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_replication::chain::param;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, Micros, NodeId, Sim, Value};
use netsplit_test_support::inspect::field_value;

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
    prompt: 400 * MS,
    patience: 16_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

/// Each client tries a read and a write, each in its own copy of the world. It's served only if it can write.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let was_impaired = is_chain_outdated(world) || has_two_tails(world);
    let reads = ask_every_client(&mut *world.fork(), |it| run_command(it, "read", &[("key", "y")]), time);
    let mut experience =
        ask_every_client(world, |it| run_command(it, "write", &[("key", "y"), ("value", "j")]), time);
    reads.unserved.iter().for_each(|client| experience.record(client, false));
    Experience { was_impaired, ..experience }
}

/// Whether the master lists a server that it doesn't hear, or is in touch with one that is still joining.
fn is_chain_outdated(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let master = NodeId::from(frame.nodes.len() - 1);
    let Some(Value::List(chain)) = field_value(world, master, "chain") else {
        panic!("the master shows the chain")
    };
    let mut servers = frame.nodes.iter().filter(|node| node.kind == "server");
    let is_in_charge =
        world.setting("master") == Some(1) && servers.clone().any(|it| is_heard(&frame, it.id, master));
    is_in_charge
        && servers.any(|server| {
            let is_listed = chain.contains(&Value::Node(server.id));
            let is_joining = !is_listed || server.glyph.role.id() == "newcomer";
            is_listed && !is_heard(&frame, server.id, master)
                || is_joining && are_linked(&frame, server.id, master)
        })
}

/// Whether two servers have no successor, and no lease stops either from answering reads.
fn has_two_tails(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let is_tail = |server: &NodeId| {
        frame.nodes[server.index()].glyph.role.id() != "newcomer"
            && field_value(world, *server, "successor") == Some(Value::None)
    };
    let has_leases = world.setting("master") == Some(1) && world.setting("leased") == Some(1);
    !has_leases && running(world, "server").into_iter().filter(is_tail).count() > 1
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
fn a_client_that_crashed_during_a_request_gets_work_again() {
    let world = &mut *after_scene("chain", "down-the-chain");
    let ann = NodeId(3);
    apply(world, &run_command(ann, "read", &[("key", "x")]));
    run_for(world, MS);
    apply(world, &kill(ann));
    apply(world, &restart(ann));
    let first = world.client_operations().len();
    work_for(world, 2_000 * MS);
    assert!(world.client_operations().iter_from(first).any(|it| it.client == ann));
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
    assert_status(world, Partial, "Ann gets");
    apply(world, &heal());
    assert_status(world, Recovering, "Server 3 discards its old history");
}

#[test]
fn a_master_that_is_cut_off_is_not_called_absent() {
    let world = &mut *after_scene("chain", "down-the-chain");
    apply(world, &set(param::leased.off()));
    apply(world, &cut(&[&[0, 1, 2].map(NodeId), &[NodeId(5)]]));
    assert_status(world, Working, "partition");
}
