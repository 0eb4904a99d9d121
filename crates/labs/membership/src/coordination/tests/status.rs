//! Tests the status of ZooKeeper's recipes.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, assert_status_lasts, work_for,
};
use netsplit_kit::script::{cut, kill};
use netsplit_membership::coordination::{Recipe, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, Input, MS, NodeId, NodeSet, Setting, Sim};

const BRIEF: Setting = param::work.ms(60);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[BRIEF, param::recipe.is(Recipe::SimpleLock), param::pause.ms(0)],
        &[param::recipe.is(Recipe::Configuration), param::pause.ms(0)],
        &[BRIEF, param::ephemeral.off()],
        &[BRIEF, param::clients.is(6), param::predecessor.off(), param::pause.ms(0)],
    ],
    gap: 500 * MS,
    judge,
    states: &[Working, Recovering, Partial, Blocked],
    can_depend_on_luck: |world| world.frame().cuts.iter().any(|cut| cut.one_way),
};

/// A client is served if it still changes its role long after the last fault.
fn judge(world: &mut dyn Sim) -> Experience {
    work_for(world, 3_000 * MS);
    let before = world.frame().nodes;
    let mut served = NodeSet::default();
    for _ in 0..40 {
        work_for(world, 50 * MS);
        for node in world.frame().nodes.iter().filter(|node| node.glyph != before[node.id.index()].glyph) {
            served.insert(node.id);
        }
    }
    let running = before.iter().filter(|node| node.kind != "service" && node.health == Health::Up);
    let unserved = running.map(|node| node.id).filter(|node| !served.contains(*node)).collect();
    Experience { served, unserved, was_finished: false }
}

#[test]
fn the_status_stays_the_same_in_a_healthy_run() {
    for scene in ["queue", "herd", "missed-change"] {
        let mut world = after_scene("coordination", scene);
        assert_status_lasts(&mut *world, Working, "3 of 3", 100, 13 * MS);
    }
}

#[test]
fn a_restarted_holder_still_has_to_wait_for_its_old_session() {
    let world = &mut *after_scene("coordination", "queue");
    apply(world, &kill(NodeId(1)));
    apply(world, &Input::Restart(NodeId(1)));
    assert_status(world, Recovering, "C2's session");
}

#[test]
fn nothing_repairs_a_regular_znode_that_was_left_behind() {
    assert_status(&*after_scene("coordination", "regular-znode-bug"), Blocked, "Start a new run.");
}

#[test]
fn the_side_of_a_crashed_zookeeper_does_not_blame_the_cut() {
    let world = &mut *after_scene("coordination", "queue");
    apply(world, &kill(NodeId(3)));
    apply(world, &cut(&[&[NodeId(1)], &[0, 2, 3].map(NodeId)]));
    assert!(world.status().unwrap().sides.iter().any(|side| side.text == "ZooKeeper isn't working"));
}
