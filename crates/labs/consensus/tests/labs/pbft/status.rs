//! Tests PBFT's status, and the writes that keep it busy.

use super::LAB;
use netsplit_consensus::pbft::lab::FACTORY;
use netsplit_consensus::pbft::param;
use netsplit_engine::lab::Lab;
use netsplit_kit::script::{cut, heal, kill, restart, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Factory, Health, Input, MS, Micros, NodeId, Part, PropertyStatus, Sim};
use netsplit_test_kit::replay::{case_text, replay_file};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_status, work_for,
};

const R0: NodeId = NodeId(0);
const R3: NodeId = NodeId(3);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::rate.per_second(0)],
        &[param::rate.per_second(0), param::clients.is(1)],
        &[param::rate.per_second(0), param::clients.is(3)],
        &[param::rate.per_second(0), param::f.is(2)],
    ],
    gap: 700 * MS,
    judge,
    prompt: 200 * MS,
    patience: 30_000 * MS,
    states: &[Working, Partial, Blocked],
};

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let frame = world.frame();
    // A judge can't see slow links, but without a fault there is always a replica to spare.
    let is_unpredictable = !frame.cuts.is_empty()
        || frame.nodes.iter().any(|it| it.health != Health::Up || it.is_disk_stalled || it.fault.is_some());
    let write = |client| run_command(client, "write", &[("key", "y"), ("value", "7")]);
    Experience { is_unpredictable, ..ask_every_client(world, write, time) }
}

fn opening() -> Box<dyn Sim> {
    let mut world = after_scene(&LAB, "three-against-one");
    work_for(&mut *world, 1_000 * MS);
    world
}

#[test]
fn the_status_is_true_with_every_kind_of_liar() {
    static WITH_LIAR: Factory = Factory {
        build: |settings, seed| {
            let mut world = (FACTORY.build)(settings, seed)?;
            apply(&mut *world, &Input::Byzantine(NodeId((seed / 6 % 4) as u16), (seed % 6) as u8 + 1));
            Ok(world)
        },
        ..FACTORY
    };
    TRIAL.check(&Lab::new(LAB.about, &WITH_LIAR, &[]));
}

#[test]
fn a_crash_and_a_liar_are_one_fault_too_many() {
    let world = &mut *opening();
    assert_status(world, Working, "with none to spare.");
    apply(world, &kill(R0));
    let requests = world.client_operations().len();
    for _ in 0..10 {
        assert_status(world, Blocked, "voting correctly. A quorum needs 3. Restart Replica 0.");
        work_for(world, 300 * MS);
    }
    assert!(world.client_operations().len() <= requests + 1);
    apply(world, &restart(R0));
    assert_eq!(world.status().map(|status| status.state), Some(Recovering));
    work_for(world, 20_000 * MS);
    assert_status(world, Working, "with none to spare.");
    assert!(world.client_operations().len() > requests + 50);
    assert_eq!(world.violation_count(), 0);
}

#[test]
fn a_slow_recovery_from_a_long_outage_is_no_violation() {
    let world = &mut *opening();
    apply(world, &kill(NodeId(1)));
    work_for(world, 70_000 * MS);
    apply(world, &restart(NodeId(1)));
    assert_status(world, Recovering, "might take a while");
    work_for(world, 17_000 * MS);
    assert!(world.verdicts().iter().all(|verdict| verdict.standing != PropertyStatus::Violated));
}

#[test]
fn doubled_timeouts_overcome_delays_of_more_than_a_second() {
    let played = replay_file(&LAB, &case_text(&LAB, "pbft-slow-network-blocked"));
    let status = played.world.status().expect("PBFT has a status");
    assert!(
        matches!(status.state, Working | Recovering | Partial) && status.unserved.is_empty(),
        "{status:?}"
    );
}

#[test]
fn a_short_partition_is_not_over_until_its_request_is() {
    let mut recoveries = 0;
    for start in (0..150).step_by(10) {
        let world = &mut *opening();
        work_for(world, start * MS);
        apply(world, &cut(&[&[R0, NodeId(1)], &[NodeId(2), R3]]));
        work_for(world, 36 * MS);
        apply(world, &heal());
        let mut states = Vec::new();
        for _ in 0..100 {
            states.extend(world.status().map(|status| status.state));
            work_for(world, 10 * MS);
        }
        states.dedup();
        assert!(matches!(states[..], [Working] | [Recovering, Working]), "at {start} ms: {states:?}");
        recoveries += states.len() - 1;
    }
    assert!(recoveries > 0);
}

#[test]
fn a_crashed_replica_has_no_role() {
    let world = &mut *opening();
    apply(world, &kill(R0));
    let picture = world.picture().expect("PBFT has a picture");
    assert!(matches!(&picture.cards[0].parts[1], Part::Note(note) if note.text == "crashed"));
}
