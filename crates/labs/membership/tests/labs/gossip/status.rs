//! Tests gossip's status, and the update that follows a fault.

use super::LAB;
use netsplit_kit::script::{cut, heal, kill};
use netsplit_membership::gossip::param;
use netsplit_membership::gossip::parameters::{Mode, Spread};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{Health, MS, Micros, NodeId, NodeSet, Panel, Setting, Sim, Tone, Value};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until, work_for,
};

const TEN: Setting = param::nodes.is(10);

/// Whether the chart shows that every copy of the newest update has been wiped or overwritten, or is down.
fn is_extinct(world: &dyn Sim) -> bool {
    let panels = world.panels();
    let Panel::LineChart(chart) = &panels[0] else { panic!("the first panel is the epidemic") };
    let mut holders = chart.curves.iter().filter(|curve| curve.name != "susceptible");
    holders.all(|curve| curve.points.last().is_some_and(|(_, count)| *count < 1.0))
}

/// Returns the running nodes whose inspector shows the newest timestamp, and the other running nodes.
fn census(world: &dyn Sim) -> (NodeSet, NodeSet) {
    let stamp = |node: NodeId| {
        world.inspect_node(node).fields.iter().find_map(|field| match field.value {
            Value::Time(time) if field.name == "timestamp" => Some(time),
            _ => None,
        })
    };
    let nodes = world.frame().nodes;
    let newest = nodes.iter().filter_map(|node| stamp(node.id)).max();
    let newest = if is_extinct(world) { Some(Micros::MAX) } else { newest };
    // A node whose disk has stalled can't store an update, like one that is paused.
    let able = nodes.iter().filter(|node| !node.is_disk_stalled || stamp(node.id) == newest);
    let running = able.filter(|node| node.health == Health::Up).map(|node| node.id);
    let (with, without): (Vec<_>, Vec<_>) = running.partition(|node| stamp(*node) == newest);
    (with.into(), without.into())
}

/// Whether only chance or a partition can keep the update from a node. A rumour is allowed to leave a residue.
fn is_rumour_unhindered(world: &dyn Sim) -> bool {
    let network = world.network_config();
    param::spread.is(Spread::RumourMongering).holds_in(world)
        && param::choose_all.on().holds_in(world)
        && network.loss < 5_000
        && network.delay_max <= 20_000 * MS / 6
}

/// Returns those of the `missing` nodes to which no path leads from an informed one.
fn sealed_off(world: &dyn Sim, informed: &NodeSet, missing: &NodeSet) -> NodeSet {
    let cuts = world.frame().cuts;
    let is_open = |from, to| cuts.iter().all(|cut| !cut.blocks(from, to));
    let only_pulls = param::mode.is(Mode::Pull).holds_in(world);
    let mut senders: Vec<NodeId> = informed.iter().collect();
    let mut sealed: Vec<NodeId> = missing.iter().collect();
    while let Some(from) = senders.pop() {
        senders.extend(sealed.extract_if(.., |to| is_open(from, *to) && (!only_pulls || is_open(*to, from))));
    }
    sealed.into()
}

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let (before, missing) = census(world);
    let was_impaired = !missing.is_empty() && before.iter().all(|node| world.glyph(node).tone != Tone::Lead);
    wait_until(world, time, |world| census(world).1.is_empty());
    let (served, mut unserved) = census(world);
    if !served.is_empty() && is_rumour_unhindered(world) {
        unserved = sealed_off(world, &served, &unserved);
    }
    Experience { was_finished: served == before, was_impaired, served, unserved, is_unpredictable: false }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[param::nodes.is(12), param::k.is(2)],
        &[TEN, param::mode.is(Mode::Pull)],
        &[TEN, param::spread.is(Spread::Both)],
        &[TEN, param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::PushPull)],
    ],
    gap: 500 * MS,
    judge,
    prompt: 1_500 * MS,
    patience: 20_000 * MS,
    states: &[Working, Recovering, Partial, Finished],
};

#[test]
fn a_fault_leaves_the_old_update_alone_and_is_followed_by_one_new_update() {
    let world = &mut *after_scene(&LAB, "push-pull");
    assert!(world.ongoing_work().is_empty());
    let nodes: Vec<_> = (0..16).map(NodeId).collect();
    apply(world, &cut(&[&nodes[..8], &nodes[8..]]));
    assert_status(world, Finished, "has update #1. Next, the lab makes update #2.");
    work_for(world, 3_000 * MS);
    assert_status(world, Partial, "8 of the 16");
    assert!(world.ongoing_work().is_empty());
    apply(world, &heal());
    assert_status(world, Working, "Update #2 is spreading");
    work_for(world, 3_000 * MS);
    assert_status(world, Finished, "has update #2");
}

#[test]
fn no_new_update_replaces_one_that_a_partition_holds_up() {
    let world = &mut *after_scene(&LAB, "spreads");
    let update = world.work().expect("a node is running").input;
    apply(world, &update);
    run_for(world, MS);
    let nodes: Vec<_> = (0..12).map(NodeId).collect();
    apply(world, &cut(&[&nodes[..9], &nodes[9..]]));
    work_for(world, 5_000 * MS);
    assert_status(world, Partial, "update #2 has died out. A partition kept it from 3 nodes.");
    apply(world, &heal());
    work_for(world, 5_000 * MS);
    assert_status(world, Partial, "update #2 has died out. A partition kept it from 3 nodes.");
}

#[test]
fn a_rumour_can_die_out_or_die_with_its_origin() {
    let world = &mut *after_scene(&LAB, "residue");
    assert_status(world, Finished, "died out");
    let update = world.work().expect("a node is running").input;
    apply(world, &update);
    apply(world, &kill(NodeId(0)));
    run_for(world, MS);
    apply(world, &kill(NodeId(1)));
    work_for(world, 5_000 * MS);
    assert_status(world, Blocked, "No running node has it. Make a new update.");
}
