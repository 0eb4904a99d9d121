//! Tests the status and the ongoing work.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_diverges_and_converges,
    assert_status,
};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_replication::partitions::{Strategy, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, NodeId, Setting, Sim};

const QUIET: Setting = param::rate.per_second(0);

fn judge(world: &mut dyn Sim) -> Experience {
    ask_every_client(
        world,
        |client| run_command(client, "write", &[("key", "z"), ("value", "0")]),
        1_200 * MS,
    )
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::servers.is(5), param::clients.is(3)],
        &[QUIET, param::write_back.off(), param::ask_first.off()],
        &[QUIET, param::patience.ms(10)],
        &[QUIET, param::strategy.is(Strategy::WaitForAll)],
        &[QUIET, param::strategy.is(Strategy::LatestWins)],
        &[QUIET, param::strategy.is(Strategy::KeepBoth)],
        &[QUIET, param::strategy.is(Strategy::Merge)],
    ],
    gap: 400 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn a_partition_makes_replicas_diverge_until_they_have_caught_up() {
    let world = &mut *after_scene("partitions", "split-both");
    assert_diverges_and_converges(world, &cut(&[&[0, 3].map(NodeId), &[1, 2, 4].map(NodeId)]));
}

#[test]
fn killing_a_refused_client_is_no_repair() {
    let world = &mut *after_scene("partitions", "read-refused");
    assert_status(world, Partial, "only to Ben. Server 1 has no quorum");
    apply(world, &kill(NodeId(3)));
    assert_status(world, Partial, "Ann is down");
    apply(world, &kill(NodeId(2)));
    assert_status(world, Blocked, "No server has a quorum");
}

#[test]
fn a_minority_without_clients_still_costs_availability() {
    let world = &mut *after_scene("partitions", "without-split");
    apply(world, &cut(&[&[NodeId(2)], &[0, 1, 3, 4].map(NodeId)]));
    assert_status(world, Partial, "Server 3 would refuse requests");
}
