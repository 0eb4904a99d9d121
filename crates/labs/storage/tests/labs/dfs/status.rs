//! Tests the file system's status.

use super::LAB;
use netsplit_kit::script::{kill, restart, run_command, set};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeFrame, NodeId, Part, Setting, Sim, Value};
use netsplit_storage::dfs::param;
use netsplit_storage::dfs::parameters::System;
use netsplit_test_kit::inspect::{field_value, responsive};
use netsplit_test_kit::status::{Experience, StatusTrial, after_scene, apply, ask, assert_status, run_for};

const QUIET: Setting = param::rate.per_second(0);

const MASTER: NodeId = NodeId(0);

/// Whether the inspector shows a chunk on fewer servers than it should have, among those that the master can reach.
fn lacks_replicas(world: &dyn Sim) -> bool {
    let Some(Value::Int(chunks)) = field_value(world, MASTER, "chunks") else { return false };
    let frame = world.frame();
    let is_cut_off = |node| frame.cuts.iter().any(|cut| cut.blocks(MASTER, node) || cut.blocks(node, MASTER));
    let servers =
        frame.nodes.iter().filter(|it| it.health == Health::Up && !it.is_disk_stalled && !is_cut_off(it.id));
    let stored = |node: &NodeFrame| match field_value(world, node.id, "chunks") {
        Some(Value::List(chunks)) => chunks,
        _ => Vec::new(),
    };
    let replicas: Vec<Value> = servers.flat_map(stored).collect();
    let count = |chunk| replicas.iter().filter(|replica| **replica == Value::Int(chunk)).count() as i64;
    (1..=chunks).any(|chunk| Some(count(chunk)) < world.setting("copies"))
}

/// Whether the inspector shows that the master counts on a server from which no heartbeat can come.
fn counts_on_silent_server(world: &dyn Sim) -> bool {
    let Some(Value::List(servers)) = field_value(world, MASTER, "presumed alive") else { return false };
    let frame = world.frame();
    let is_silent = |node: &&NodeFrame| {
        node.health != Health::Up || frame.cuts.iter().any(|cut| cut.blocks(node.id, MASTER))
    };
    frame.nodes.iter().filter(is_silent).any(|node| servers.contains(&Value::Node(node.id)))
}

/// Whether there is a fault that strikes or not, depending on where the next chunks are placed.
fn depends_on_placement(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let is_cut = |one, other| frame.cuts.iter().any(|cut| cut.blocks(one, other) || cut.blocks(other, one));
    let in_use: Vec<NodeId> = frame.nodes.iter().map(|it| it.id).filter(|it| !is_cut(MASTER, *it)).collect();
    let has_failure = frame.nodes.iter().any(|it| it.health != Health::Up || it.is_disk_stalled);
    let has_hidden_stall = frame.nodes.iter().any(|it| it.health == Health::Up && it.is_disk_stalled);
    has_failure && world.setting("repair") == Some(0)
        || has_hidden_stall && lacks_replicas(world)
        || in_use.iter().any(|one| in_use.iter().any(|other| is_cut(*one, *other)))
}

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    apply(world, &set(QUIET));
    let was_impaired = lacks_replicas(world) || counts_on_silent_server(world);
    let is_unpredictable = depends_on_placement(world);
    let clients = responsive(world, "client");
    let experience = ask(world, &clients, |client| run_command(client, "append", &[]), time);
    Experience { was_impaired, is_unpredictable, ..experience }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[QUIET, param::size.is(2)],
        &[QUIET, param::racks.is(2), param::copies.is(2), param::spread.off()],
        &[QUIET, param::copies.is(1)],
        &[QUIET, param::repair.off(), param::filter.off()],
        &[QUIET, param::all.off(), param::versions.off()],
        &[QUIET, param::system.is(System::OneServer)],
    ],
    gap: 1_500 * MS,
    judge,
    prompt: 320 * MS,
    patience: 12_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

#[test]
fn replicas_that_were_never_created_are_not_counted() {
    let world = &mut *after_scene(&LAB, "chunks");
    for _ in 0..2 {
        apply(world, &run_command(NodeId(1), "append", &[]));
    }
    while !world.picture().is_some_and(|it| format!("{:?}", it.cards[0]).contains("Creating chunk 4")) {
        run_for(world, MS);
    }
    for input in [kill, restart] {
        run_for(world, MS);
        (3..9).for_each(|server| apply(world, &input(NodeId(server))));
        run_for(world, 12 * MS);
    }
    assert_status(world, Recovering, "Recovering.");
}

#[test]
fn clients_that_can_still_read_are_not_said_to_make_no_requests() {
    let world = &mut *after_scene(&LAB, "append");
    for client in responsive(world, "client") {
        apply(world, &Input::Stall(client));
    }
    assert_status(world, Blocked, "No requests from healthy nodes.");
}

#[test]
fn a_crashed_master_counts_no_replicas() {
    let world = &mut *after_scene(&LAB, "three-chunks");
    let has_counts = |world: &dyn Sim| format!("{:?}", world.picture().unwrap().cards[0]).contains("of 3");
    assert!(has_counts(world));
    apply(world, &kill(MASTER));
    assert!(!has_counts(world));
}

#[test]
fn the_masters_counts_are_marked_as_outdated_until_heartbeats_arrive() {
    let world = &mut *after_scene(&LAB, "three-chunks");
    let status = |world: &dyn Sim| world.picture().unwrap().cards[0].status.clone();
    (3..9).for_each(|server| apply(world, &kill(NodeId(server))));
    run_for(world, 2_000 * MS);
    (3..9).for_each(|server| apply(world, &restart(NodeId(server))));
    assert_eq!(status(world), "outdated: awaits heartbeats");
    run_for(world, 2_000 * MS);
    assert_eq!(status(world), "replicas per chunk");
}

#[test]
fn a_full_card_keeps_the_chunk_that_is_most_at_risk() {
    let world = &mut *after_scene(&LAB, "three-chunks");
    for _ in 0..5 {
        apply(world, &run_command(NodeId(1), "append", &[]));
        run_for(world, 500 * MS);
    }
    let shows_chunk_2 = |world: &dyn Sim| {
        let picture = world.picture().unwrap();
        matches!(&picture.cards[0].parts[0], Part::Cells { cells, .. } if cells.iter().any(|it| it.text == "2"))
    };
    assert!(!shows_chunk_2(world));
    // These servers have all of its replicas.
    for server in [4, 7, 8] {
        apply(world, &kill(NodeId(server)));
    }
    assert!(shows_chunk_2(world));
}
