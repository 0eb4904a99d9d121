//! Tests the lab's status.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, NodeId, Setting, Sim};
use netsplit_storage::caches::{Scheme, param};

const QUIET: Setting = param::pause.ms(0);
const SHORT_TOKENS: Setting = param::token_interval.ms(500);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET, SHORT_TOKENS],
        &[QUIET, param::web_servers.is(3), param::tokens.off(), param::ration.off()],
        &[QUIET, param::scheme.is(Scheme::Expiry)],
        &[QUIET, param::scheme.is(Scheme::Callbacks)],
        &[QUIET, param::scheme.is(Scheme::Leases)],
    ],
    gap: 500 * MS,
    judge,
    states: &[Blocked, Partial, Working],
    can_depend_on_luck: |_| false,
};

/// Each web server tries a read and a write, and must be idle again afterwards.
fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 2_000 * MS);
    let mut experience = Experience::default();
    for client in running(world, "web server") {
        for request in [run_command(client, "read", &[]), run_command(client, "write", &[("price", "7")])] {
            let copy = &mut *world.fork();
            apply(copy, &request);
            run_for(copy, 2_000 * MS);
            let succeeds = copy.frame().nodes[client.index()].glyph.role.id() == "idle";
            experience.record(client, succeeds);
        }
    }
    experience
}

#[test]
fn a_warm_cache_outlasts_the_database() {
    let world = &mut *after_scene("caches", "warm-up");
    apply(world, &kill(NodeId(2)));
    assert_status(world, Partial, "Cache hits still work");
    apply(world, &kill(NodeId(3)));
    assert_status(world, Blocked, "Restart Database and Cache.");
}

#[test]
fn hits_on_one_side_of_a_partition_are_mentioned() {
    let world = &mut *after_scene("caches", "warm-up");
    apply(world, &cut(&[&[NodeId(0), NodeId(3)], &[NodeId(1), NodeId(2)]]));
    assert_status(world, Partial, "W2 can't reach the cache. W1 can serve only cache hits.");
}

#[test]
fn a_queued_write_follows_the_current_request() {
    let world = &mut *after_scene("caches", "warm-up");
    apply(world, &run_command(NodeId(0), "read", &[]));
    apply(world, &run_command(NodeId(0), "queue-write", &[("price", "77")]));
    run_for(world, 500 * MS);
    assert!(format!("{:?}", world.picture().unwrap().cards[2]).contains("€77"));
}
