//! Tests the status and the ongoing work.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_diverges_and_converges, assert_status,
    assert_status_lasts, run_for,
};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_replication::crdt::param;
use netsplit_replication::crdt::parameters::ReplicationMethod;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, NodeId, Setting, Sim};

const QUIET: Setting = param::rate.per_second(0);

/// Each running device adds an item. It's served if it shows its own item, and unserved if it misses another's.
fn judge(world: &mut dyn Sim) -> Experience {
    let running = |world: &dyn Sim| world.frame().nodes.into_iter().filter(|node| node.health == Health::Up);
    let item = |device: NodeId| format!("item{}", device.0);
    let devices: Vec<_> = running(world).map(|device| device.id).collect();
    for device in &devices {
        apply(world, &run_command(*device, "add", &[("thing", &item(*device))]));
    }
    run_for(world, 800 * MS);
    let mut experience = Experience::default();
    for device in running(world) {
        let list = device.view.fields.iter().find(|field| field.name == "list").expect("each has a list");
        let shows = |author: &NodeId| list.value.display_text(&[]).contains(&item(*author));
        if shows(&device.id) {
            experience.served.insert(device.id);
        }
        if !devices.iter().all(shows) {
            experience.unserved.insert(device.id);
        }
    }
    experience
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::devices.is(2)],
        &[QUIET, param::seats.is(4)],
        &[QUIET, param::sends.is(ReplicationMethod::State), param::devices.is(4)],
        &[QUIET, param::repair.off()],
    ],
    gap: 400 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn a_partition_makes_replicas_diverge_until_they_have_caught_up() {
    let world = &mut *after_scene("crdt", "same-place");
    assert_diverges_and_converges(world, &cut(&[&[1].map(NodeId), &[0, 2].map(NodeId)]));
}

#[test]
fn one_device_is_enough_to_edit() {
    let world = &mut *after_scene("crdt", "same-place");
    apply(world, &kill(NodeId(0)));
    apply(world, &kill(NodeId(1)));
    assert_status(world, Partial, "Still editable");
    apply(world, &kill(NodeId(2)));
    assert_status(world, Blocked, "Restart Laptop");
}

#[test]
fn a_wrong_merge_is_reported_even_while_edits_are_in_flight() {
    let world = &mut *after_scene("crdt", "red-or-big-bug");
    assert_status_lasts(world, Partial, "Diverged", 40, 10 * MS);
}
