//! Tests Paxos's status, and the proposals that follow a fault.

use super::LAB;
use netsplit_consensus::paxos::lab::FACTORY;
use netsplit_consensus::paxos::param;
use netsplit_kit::script::{cut, heal, kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeId, Panel, Part, Settings, Sim};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until, work_for,
};

/// Reads from a node's card whether it has finished its proposal or learned the value.
fn knows(world: &dyn Sim, node: NodeId) -> bool {
    let card = &world.picture().expect("Paxos has a picture").cards[node.index()];
    card.status == "done"
        || matches!(&card.parts[0], Part::Row(row) if row.name == "learned" && row.value != "not yet")
}

/// A new proposal would only replace one that is under way.
fn propose_unless_busy(world: &mut dyn Sim, proposer: NodeId) {
    let picture = world.picture().expect("Paxos has a picture");
    if !picture.cards[proposer.index()].status.contains('#') {
        apply(world, &run_command(proposer, "propose", &[("value", "audit")]));
    }
}

/// Each proposer has to finish a proposal, and each learner has to learn the value without an extra one.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let Panel::Table { rows, .. } = &world.panels()[0] else { panic!("the proposals are a table") };
    let was_finished = rows.iter().any(|row| row[3] == "chosen".into());
    let mut experience = Experience { was_finished, ..Experience::default() };
    for node in world.frame().nodes.iter().filter(|node| node.health == Health::Up && !node.is_disk_stalled) {
        let mut future = world.fork();
        match node.kind {
            "proposer" => propose_unless_busy(&mut *future, node.id),
            "learner" if !knows(world, node.id) => {}
            _ => continue,
        }
        experience.record(node.id, wait_until(&mut *future, time, |future| knows(future, node.id)));
    }
    experience
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::acceptors.is(4), param::proposers.is(3), param::apart.ms(30)],
        &[param::acceptors.is(1), param::proposers.is(1), param::learners.is(1)],
        // The faults come before a value is chosen.
        &[
            param::acceptors.is(5),
            param::delay_min.ms(90),
            param::delay_max.ms(150),
            param::timeout.ms(400),
            param::backoff.ms(1_500),
        ],
    ],
    gap: 300 * MS,
    judge,
    prompt: 100 * MS,
    patience: 30_000 * MS,
    states: &[Working, Partial, Blocked, Finished],
};

#[test]
fn the_value_stays_chosen_while_a_cut_off_proposer_tries_in_vain() {
    let world = &mut *after_scene(&LAB, "debit");
    assert_status(world, Finished, "debit 500 is chosen for good.");
    assert_eq!(world.ongoing_work(), []);
    apply(world, &cut(&[&[0, 1].map(NodeId), &[2, 3, 4, 5, 6].map(NodeId)]));
    assert_status(world, Blocked, "debit 500 stays chosen, but proposals fail.");
    work_for(world, 100 * MS);
    assert_status(world, Blocked, "No proposer can reach a majority. Heal the network.");
    apply(world, &heal());
    assert_status(world, Finished, "As a test, P1 tries fee 1.");
    work_for(world, 20_000 * MS);
    assert_status(world, Finished, "debit 500 stays chosen: new proposals adopt it.");
    assert_eq!((world.next_event_time(), world.violation_count()), (None, 0));
}

#[test]
fn a_proposal_that_was_abandoned_in_a_run_by_hand_is_not_called_a_test() {
    let world = &mut *after_scene(&LAB, "debit");
    apply(world, &Input::Hold(true));
    apply(world, &run_command(NodeId(0), "propose", &[("value", "D")]));
    apply(world, &kill(NodeId(4)));
    let status = world.status().expect("Paxos has a status");
    assert!(status.state == Finished && !status.text().contains("As a test"), "{status:?}");
}

#[test]
fn killing_the_proposers_does_not_end_an_outage() {
    let world = &mut *(FACTORY.build)(&Settings::new(), 1).expect("the settings are valid");
    run_for(world, 2_000 * MS);
    let proposers = [0, 1].map(NodeId);
    let others = [2, 3, 4, 5, 6].map(NodeId);
    apply(world, &cut(&[&proposers, &others]));
    work_for(world, 2_000 * MS);
    for proposer in proposers {
        apply(world, &kill(proposer));
    }
    assert_status(world, Blocked, "but proposals fail");
}

#[test]
fn the_readers_proposal_replaces_a_test_instead_of_duelling_with_it() {
    let world = &mut *after_scene(&LAB, "debit");
    apply(world, &kill(NodeId(3)));
    while world.ongoing_work().is_empty() {
        run_for(world, 10 * MS);
    }
    let test = world.ongoing_work().remove(0);
    apply(world, &test);
    run_for(world, MS);
    assert_status(world, Finished, "As a test");
    let own = world.work().expect("a proposer is running").input;
    assert_eq!(own.command().map(|it| it.0), test.command().map(|it| it.0));
    apply(world, &own);
    run_for(world, MS);
    assert!(world.status().is_some_and(|status| !status.text().contains("As a test")));
}
