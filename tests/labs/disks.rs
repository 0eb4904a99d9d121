//! Tests of wiped and stalled disks, in Raft and in every other lab.

use netsplit_engine::lab::Lab;
use netsplit_engine::search::schedule::Plan;
use netsplit_kit::lab::Faults;
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Health, Input, MS, NodeId, PropertyStatus, RandomStream, Sim, Trace};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::{lab, on_all_cores, play_on, played, run, world};

const N1: NodeId = NodeId(0);

/// Three Raft servers that have elected n1, whose disk has just stalled.
fn stalled_leader() -> (Box<dyn Sim>, Trace) {
    let (mut raft, mut trace) = (world(lab("raft"), &[("servers", 3), ("clients", 1)], 1), Trace::default());
    run(&mut *raft, MS, &mut trace);
    apply(&mut *raft, &run_command(N1, "timeout-now", &[]), &mut trace);
    run(&mut *raft, 200 * MS, &mut trace);
    apply(&mut *raft, &Input::Stall(N1), &mut trace);
    (raft, trace)
}

fn apply(world: &mut dyn Sim, input: &Input, trace: &mut Trace) {
    world.apply_input(input, Some(trace)).expect("the input is valid");
}

fn write_at_n1() -> Input {
    run_command(N1, "write", &[("key", "x"), ("value", "7")])
}

fn disk_of_n1(world: &dyn Sim) -> String {
    format!("{:?}", world.inspect_node(N1).fields.iter().filter(|field| field.disk).collect::<Vec<_>>())
}

#[test]
fn a_node_with_a_stalled_disk_runs_until_it_writes_and_finishes_the_write_after_the_stall() {
    let (mut raft, mut trace) = stalled_leader();
    run(&mut *raft, 2_000 * MS, &mut trace);
    let n1 = raft.frame().nodes.remove(0);
    assert_eq!((n1.health, n1.glyph.role.id(), n1.is_disk_stalled), (Health::Up, "leader", true));

    let (before, sent) = (disk_of_n1(&*raft), raft.message_count());
    apply(&mut *raft, &write_at_n1(), &mut trace);
    assert!(raft.frame().nodes[0].is_blocked);
    assert_eq!((disk_of_n1(&*raft), raft.message_count()), (before.clone(), sent));

    apply(&mut *raft, &Input::Unstall(N1), &mut trace);
    assert_eq!(raft.frame().nodes[0].health, Health::Up);
    assert!(disk_of_n1(&*raft) != before && raft.message_count() > sent);
}

#[test]
fn a_crash_loses_the_write_that_was_waiting() {
    let (mut raft, mut trace) = stalled_leader();
    let before = disk_of_n1(&*raft);
    for input in [write_at_n1(), kill(N1), restart(N1), Input::Unstall(N1)] {
        apply(&mut *raft, &input, &mut trace);
    }
    assert_eq!((disk_of_n1(&*raft), raft.frame().nodes[0].health), (before, Health::Up));
}

#[test]
fn a_wiped_disk_is_empty_even_if_the_node_began_with_data() {
    let mut preset = world(lab("raft"), &[("preset", 1)], 1);
    let empty = disk_of_n1(&*world(lab("raft"), &[], 1));
    assert_ne!(disk_of_n1(&*preset), empty);
    apply(&mut *preset, &Input::Wipe(N1), &mut Trace::default());
    assert_eq!((disk_of_n1(&*preset), preset.frame().nodes[0].health), (empty, Health::Crashed));
}

#[test]
fn raft_replaces_a_leader_whose_disk_has_stalled_and_loses_nothing() {
    let played = played(lab("raft"), "stalled-disk");
    let blocked = played.told("world.blocked");
    assert!(matches!(blocked[..], [(at, _)] if at > 800), "{blocked:?}");
    assert_eq!((played.milestones("leader elected"), played.role(0)), (2, "follower"));
    assert_eq!(played.violated(), [""; 0]);
    assert!(played.world.client_operations().iter().all(|operation| operation.ended.is_some()));
}

#[test]
fn raft_loses_a_committed_entry_when_a_wiped_server_votes() {
    let played = played(lab("raft"), "wiped-disk");
    assert_eq!(played.role(2), "leader");
    assert!(played.violated().contains(&"Leader Completeness"), "{:?}", played.violated());
}

/// The other nodes can't tell a stalled disk from a pause.
pub fn a_lab_that_tolerates_pauses_is_safe_when_disks_stall(lab: &'static Lab) {
    on_all_cores(effort(12, 500), |seed| {
        let (mut world, model) = (world(lab, &[], seed), &lab.about.fault_model);
        let tolerated = lab.tolerated_faults(&*world);
        let faults = Faults { stall: tolerated.pause, ..tolerated };
        let plan = Plan::of(&*world, model.targets, faults, model.length, model.gap);
        let inputs = Plan { command: model.command, ..plan }.draw(&mut RandomStream::new(seed, N1));
        play_on(&mut *world, &inputs);
        assert_eq!(world.violation_count(), 0, "{}, seed {seed}", lab.about.id);
    });
}

/// A wipe breaks most protocols' assumptions, so properties can be violated, but the run must go on.
pub fn the_lab_keeps_running_and_can_be_drawn_whichever_disks_fail(lab: &'static Lab) {
    on_all_cores(effort(12, 500), |seed| {
        let (mut world, model) = (world(lab, &[], seed), &lab.about.fault_model);
        let faults = Faults { wipe: true, stall: true, ..Faults::ALL };
        let plan = Plan::of(&*world, model.targets, faults, model.length, model.gap);
        let struck = if seed % 2 == 0 { plan.struck.clone() } else { plan.cast.all().collect() };
        let plan = Plan { command: model.command, struck, ..plan };
        let mut trace = Trace::default();
        for (at, input) in plan.draw(&mut RandomStream::new(seed, N1)) {
            run(&mut *world, at, &mut trace);
            apply(&mut *world, &input, &mut trace);
            drop((world.picture(), world.panels(), world.frame(), world.verdicts()));
        }
        run(&mut *world, model.length * 3 / 2, &mut trace);
        assert!(!world.is_stuck(), "{}, seed {seed}", lab.about.id);
    });
}

/// Surviving the loss of a disk is what GFS is for (§4.3).
#[test]
fn gfs_restores_the_replicas_of_a_wiped_chunkserver() {
    let dfs = lab("dfs");
    on_all_cores(effort(24, 500), |seed| {
        let (mut world, model) = (world(dfs, &[], seed), &dfs.about.fault_model);
        let calm = Faults {
            crash: false,
            pause: false,
            cut: false,
            network: false,
            offset: 0,
            drift: 0,
            ..Faults::ALL
        };
        let plan = Plan::of(&*world, &["chunk server"], calm, model.length, model.gap);
        let server = plan.struck[seed as usize % plan.struck.len()];
        let mut inputs = Plan { command: model.command, ..plan }.draw(&mut RandomStream::new(seed, N1));
        inputs.extend([Input::Wipe(server), restart(server)].map(|input| (model.length / 2, input)));
        inputs.sort_by_key(|(at, _)| *at);
        play_on(&mut *world, &inputs);
        run(&mut *world, model.length + 60_000 * MS, &mut Trace::default());
        for verdict in world.verdicts() {
            assert_eq!(verdict.standing, PropertyStatus::Holds, "seed {seed}: {verdict:?}");
        }
    });
}
