//! Tests the status and the ongoing work of both commit labs.

use netsplit_kit::lab::Settings;
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, Micros, NodeId, NodeSet, Outcome, Setting, Sim, Value};
use netsplit_test_kit::inspect::responsive;
use netsplit_test_kit::status::{
    Experience, StatusTrial, apply, ask, assert_status, assert_status_lasts, run_for, work_for,
};
use netsplit_transactions::atomic_commit::{lab::FACTORY, param, parameters::Phases};
use std::cell::Cell;

const OPENING: Settings = &[param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];
const COORDINATOR: NodeId = NodeId(0);
const BANK_A: NodeId = NodeId(1);
const BANK_B: NodeId = NodeId(2);
/// A moment at which both votes on the first transfer are in flight.
const MID_VOTE: Micros = 424 * MS;

/// Whether a coordinator commits a transfer between two banks. They take turns to pay, in case one has no money.
fn commits(world: &mut dyn Sim, coordinator: NodeId, pair: [NodeId; 2], time: Micros) -> bool {
    let names = pair.map(|bank| world.node_names()[bank.index()].clone());
    let payer = Cell::new(0);
    let transfer = |coordinator| {
        let from = payer.replace(1 - payer.get());
        run_command(
            coordinator,
            "transfer",
            &[("from", &names[from]), ("to", &names[1 - from]), ("amount", "1")],
        )
    };
    ask(world, &[coordinator], transfer, time).unserved.is_empty()
}

/// Whether the inspector shows one of `nodes` working on a transaction that began more than `time` µs ago.
fn has_overdue_transaction(world: &dyn Sim, nodes: &[NodeId], time: Micros) -> bool {
    let is_overdue = |text: &str| {
        let name = text.split([':', ' ']).next();
        let mut operations = world.client_operations().iter();
        operations.any(|it| Some(&*it.key) == name && it.invoked + time < world.when().at)
    };
    let mut fields = nodes.iter().flat_map(|node| world.inspect_node(*node).fields);
    fields.any(|it| it.name == "transaction" && matches!(&it.value, Value::Text(text) if is_overdue(text)))
}

/// Asks every coordinator for a transfer between every two banks, and goes by what the clients are told.
fn try_every_transfer(world: &mut dyn Sim, time: Micros) -> Experience {
    apply(world, &set(param::rate.per_second(0)));
    let coordinators = responsive(world, "coordinator");
    let running = responsive(world, "participant");
    let nodes = world.frame().nodes;
    let banks: Vec<NodeId> = nodes.iter().filter(|it| it.kind == "participant").map(|it| it.id).collect();
    let mut was_impaired = running.len() < banks.len()
        || has_overdue_transaction(world, &running, time)
        || has_overdue_transaction(world, &coordinators, time);
    let mut served = NodeSet::default();
    for (place, first) in banks.iter().enumerate() {
        for second in &banks[place + 1..] {
            if coordinators.iter().any(|node| commits(&mut *world.fork(), *node, [*first, *second], time)) {
                served.insert(*first);
                served.insert(*second);
            } else {
                was_impaired = true;
            }
        }
    }
    Experience { was_impaired, ..Experience::of(running, |bank| served.contains(*bank)) }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        OPENING,
        &[param::participants.is(4), param::coordinators.is(2)],
        &[param::participants.is(3), param::presumed_abort.on(), param::cooperative.off()],
        &[param::coordinators.is(3), param::replicated.on()],
    ],
    gap: 820 * MS,
    judge: try_every_transfer,
    prompt: 120 * MS,
    patience: 16_000 * MS,
    states: &[Working, Partial, Blocked],
};

pub static THREE_PHASE_TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        OPENING,
        &[param::participants.is(4), param::coordinators.is(2)],
        &[param::participants.is(3), param::quorum.on()],
        &[param::elect.off()],
    ],
    prompt: 200 * MS,
    ..TRIAL
};

/// Returns a world that has been kept busy for `time` µs.
fn busy(time: Micros) -> Box<dyn Sim> {
    let settings = OPENING.iter().map(Setting::to_pair).collect();
    let mut world = (FACTORY.build)(&settings, 1).unwrap();
    work_for(&mut *world, time);
    world
}

#[test]
fn the_status_never_changes_in_an_undisturbed_run() {
    let mut world = busy(0);
    let first = world.status().unwrap().text();
    assert_status_lasts(&mut *world, Working, &first, 100, 37 * MS);
    assert_eq!(world.violation_count(), 0);
}

#[test]
fn ongoing_transfers_never_run_an_account_dry() {
    let world = busy(60_000 * MS);
    let operations = world.client_operations();
    assert!(operations.len() > 400);
    assert!(operations.iter().all(|operation| matches!(operation.ended, None | Some((_, Outcome::Ok(_))))));
}

#[test]
fn a_coordinator_crash_blocks_the_banks_only_if_they_are_in_doubt() {
    for (time, words) in
        [(MID_VOTE, "They stay locked. Restart Coordinator."), (514 * MS, "No new transfer can start.")]
    {
        let world = &mut *busy(time);
        apply(world, &kill(COORDINATOR));
        assert_status(world, Blocked, words);
        apply(world, &restart(COORDINATOR));
        run_for(world, 50 * MS);
        assert_status(world, Working, "Transfers can commit.");
    }
}

#[test]
fn a_bank_crash_aborts_new_transfers() {
    let world = &mut *busy(MID_VOTE);
    apply(world, &kill(BANK_B));
    for _ in 0..20 {
        assert_status(world, Blocked, "New transfers abort. Bank B is down");
        work_for(world, 70 * MS);
    }
}

#[test]
fn a_bank_that_was_cut_off_in_doubt_recovers_after_the_heal() {
    let world = &mut *busy(MID_VOTE);
    apply(world, &cut(&[&[COORDINATOR, BANK_A], &[BANK_B]]));
    work_for(world, 700 * MS);
    assert_status(world, Blocked, "It stays locked. Heal the network.");
    apply(world, &heal());
    assert_status(world, Recovering, "Bank B voted Yes");
    work_for(world, 700 * MS);
    assert_status(world, Working, "Transfers can commit.");
}

#[test]
fn the_status_is_recovering_until_a_transfer_that_lost_a_vote_has_aborted() {
    let world = &mut *busy(514 * MS);
    apply(world, &kill(BANK_B));
    work_for(world, 200 * MS);
    apply(world, &restart(BANK_B));
    assert_status(world, Recovering, "Recovering.");
    work_for(world, 700 * MS);
    assert_status(world, Working, "Transfers can commit.");
}

#[test]
fn the_status_is_not_green_while_a_bank_holds_a_lock_from_the_outage() {
    let world = &mut *busy(MID_VOTE);
    apply(world, &cut(&[&[COORDINATOR, BANK_A], &[BANK_B]]));
    run_for(world, 700 * MS);
    apply(world, &heal());
    while has_overdue_transaction(world, &[BANK_A, BANK_B], 700 * MS) {
        assert_status(world, Recovering, "Bank B");
        run_for(world, 10 * MS);
    }
    assert_status(world, Working, "Transfers can commit.");
}

#[test]
fn three_phase_commit_foretells_what_the_banks_decide_on_their_own() {
    let settings = OPENING.iter().chain(&[param::phases.is(Phases::Three)]).map(Setting::to_pair).collect();
    for (time, fault, words) in [
        (30, kill(COORDINATOR), "will abort T1"),
        (70, kill(COORDINATOR), "will commit T1"),
        (50, cut(&[&[COORDINATOR, BANK_A], &[BANK_B]]), "committed at Bank A but aborted at Bank B"),
    ] {
        let world = &mut *(FACTORY.build)(&settings, 1).unwrap();
        run_for(world, MS);
        let transfer = world.work().unwrap().input;
        apply(world, &transfer);
        run_for(world, time * MS);
        apply(world, &fault);
        assert_status(world, Blocked, words);
        let status = world.status().unwrap();
        assert_eq!(status.evidence.contains("too late for T1"), words.contains("but aborted"), "{status:?}");
    }
}
