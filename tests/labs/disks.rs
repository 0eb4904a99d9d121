//! Tests of wiped and stalled disks, in Raft and in every other lab.

use netsplit_engine::lab::Lab;
use netsplit_engine::search::schedule::Plan;
use netsplit_kit::lab::Faults;
use netsplit_kit::script::run_command;
use netsplit_sim::{Health, Input, MS, NodeId, RandomStream, Sim, Trace};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::{lab, on_all_cores, play_on, run, world};

pub const N1: NodeId = NodeId(0);

/// Three Raft servers that have elected n1, whose disk has just stalled.
pub fn stalled_leader() -> (Box<dyn Sim>, Trace) {
    let mut raft = world(lab("raft"), &[("servers", 3), ("clients", 1)], 1);
    let mut trace = Trace::default();
    run(&mut *raft, MS, &mut trace);
    apply(&mut *raft, &run_command(N1, "timeout-now", &[]), &mut trace);
    run(&mut *raft, 200 * MS, &mut trace);
    apply(&mut *raft, &Input::Stall(N1), &mut trace);
    (raft, trace)
}

pub fn apply(world: &mut dyn Sim, input: &Input, trace: &mut Trace) {
    world.apply_input(input, Some(trace)).expect("the input is valid");
}

pub fn write_at_n1() -> Input {
    run_command(N1, "write", &[("key", "x"), ("value", "7")])
}

pub fn disk_of_n1(world: &dyn Sim) -> String {
    format!("{:?}", world.inspect_node(N1).fields.iter().filter(|field| field.disk).collect::<Vec<_>>())
}

#[test]
fn a_node_with_a_stalled_disk_runs_until_it_writes_and_finishes_the_write_after_the_stall() {
    let (mut raft, mut trace) = stalled_leader();
    run(&mut *raft, 2_000 * MS, &mut trace);
    let n1 = raft.frame().nodes.remove(0);
    assert_eq!((n1.health, n1.glyph.role.id(), n1.is_disk_stalled), (Health::Up, "leader", true));

    let before = disk_of_n1(&*raft);
    let sent = raft.message_count();
    apply(&mut *raft, &write_at_n1(), &mut trace);
    assert!(raft.frame().nodes[0].is_blocked);
    assert_eq!((disk_of_n1(&*raft), raft.message_count()), (before.clone(), sent));

    apply(&mut *raft, &Input::Unstall(N1), &mut trace);
    assert_eq!(raft.frame().nodes[0].health, Health::Up);
    assert!(disk_of_n1(&*raft) != before && raft.message_count() > sent);
}

/// The other nodes can't tell a stalled disk from a pause.
pub fn a_lab_that_tolerates_pauses_is_safe_when_disks_stall(lab: &'static Lab) {
    on_all_cores(effort(12, 500), |seed| {
        let mut world = world(lab, &[], seed);
        let model = &lab.about.fault_model;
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
        let mut world = world(lab, &[], seed);
        let model = &lab.about.fault_model;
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
