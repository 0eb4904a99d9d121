//! Tests Zab's status.

use super::LAB;
use crate::consensus::judge_log;
use netsplit_consensus::zab::param;
use netsplit_kit::script::kill;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Setting};
use netsplit_test_kit::status::{StatusTrial, after_scene, apply, run_for};

const QUIET: Setting = param::rate.per_second(0);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::servers.is(3), param::sync.on()],
        &[QUIET, param::servers.is(4), param::clients.is(3)],
        &[QUIET, param::servers.is(3), param::quorum.off(), param::newest.off()],
    ],
    gap: 900 * MS,
    judge: judge_log,
    prompt: 240 * MS,
    patience: 50_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

#[test]
fn a_failover_names_the_phases_in_order() {
    let world = &mut *after_scene(&LAB, "new-epoch");
    apply(world, &kill(NodeId(2)));
    for words in ["will elect", "Discovery", "Synchronization", "2 of 3 servers"] {
        let is_said = (0..200).any(|_| {
            run_for(world, 5 * MS);
            world.status().is_some_and(|status| status.detail.contains(words))
        });
        assert!(is_said, "{words}");
    }
}
