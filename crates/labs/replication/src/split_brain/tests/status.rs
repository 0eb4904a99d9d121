//! Tests the status and the ongoing work of the split-brain lab.

use crate::status::{
    Experience, StatusTrial, apply, assert_status, assert_status_lasts, run_for, running, work_for,
};
use netsplit_kit::lab::Settings;
use netsplit_kit::script::{cut, kill, run_command, set};
use netsplit_replication::split_brain::{lab::FACTORY, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeId, NodeSet, Panel, Setting, Sim, Value};

const OPENING: Settings =
    &[param::asks.off(), param::stonith.off(), param::delay_min.ms(20), param::delay_max.ms(20)];
const REPLICAS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const LEADER: NodeId = NodeId(3);
const STANDBY: NodeId = NodeId(4);
/// A moment at which the first leader is working on a deposit.
const MID_DEPOSIT: Micros = 300 * MS;

/// Reads from the bank's table of requests whose writes it has executed after `since`.
fn depositors(world: &dyn Sim, since: Micros) -> NodeSet {
    let Panel::Table { rows, .. } = &world.panels()[0] else { panic!("the requests are a table") };
    let depositor = |row: &Vec<Value>| match &row[..] {
        [Value::Time(at), Value::Node(worker), _, Value::Text(request), _, Value::Text(result)] => {
            (*at > since && request.starts_with("write") && result == "done").then_some(*worker)
        }
        _ => None,
    };
    rows.iter().filter_map(depositor).collect()
}

/// Lets the running workers ask for the lease one after another, and sees whose deposits arrive in the long run.
/// If none do, a worker that still finishes its last deposits has got a part of the service.
fn watch_deposits(world: &mut dyn Sim) -> Experience {
    let workers = running(world, "worker");
    let since = world.when().at + 12_000 * MS;
    let mut served = NodeSet::default();
    let mut left_alone = world.fork();
    for worker in workers.iter().cycle().take(40) {
        apply(world, &run_command(*worker, "ask", &[]));
        run_for(world, 1_500 * MS);
        served = served.iter().chain(depositors(world, since).iter()).collect();
        if served.len() == workers.len() {
            break;
        }
    }
    let unserved: NodeSet = workers.into_iter().filter(|worker| !served.contains(*worker)).collect();
    if served.is_empty() {
        let start = left_alone.when().at;
        run_for(&mut *left_alone, 3_000 * MS);
        served = depositors(&*left_alone, start).iter().filter(|worker| unserved.contains(*worker)).collect();
    }
    Experience { served, unserved, was_finished: false }
}

/// Whether the power switch is down or cut off from the bank.
fn is_power_switch_lost(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let [.., bank, power] = &frame.nodes[..] else { panic!("the bank and the switch come last") };
    power.health != Health::Up || frame.cuts.iter().any(|cut| cut.blocks(power.id, bank.id))
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        OPENING,
        &[param::asks.off(), param::fencing.off()],
        &[param::replicas.is(5), param::workers.is(3), param::stonith.off()],
    ],
    gap: 1_500 * MS,
    judge: watch_deposits,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: is_power_switch_lost,
};

/// Returns a world that has been kept busy for `time` µs.
fn busy(time: Micros) -> Box<dyn Sim> {
    let settings: Vec<_> = OPENING.iter().map(Setting::to_pair).collect();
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
fn the_standby_takes_over_once_a_dead_leaders_lease_has_expired() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &kill(LEADER));
    assert_status(world, Recovering, "Worker 1 crashed without releasing it.");
    work_for(world, 1_400 * MS);
    assert_status(world, Working, "Worker 2 can get the lease");
    assert!(depositors(world, MID_DEPOSIT).contains(STANDBY));
}

#[test]
fn a_paused_leader_is_named_with_what_stops_its_late_write() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &Input::Pause(LEADER));
    work_for(world, 1_400 * MS);
    assert_status(world, Working, "Worker 1 might still write. The bank rejects its fencing token");
}

#[test]
fn without_a_majority_deposits_stop_when_the_lease_ends() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &kill(REPLICAS[0]));
    assert_status(
        world,
        Working,
        "Replica 1 is down. The workers take turns to lead. The lock service has no",
    );
    apply(world, &kill(REPLICAS[1]));
    assert_status(world, Partial, "about to stop");
    work_for(world, 1_000 * MS);
    assert_status(
        world,
        Blocked,
        "No deposits. 1 of the 3 replicas is working, but a new lease needs 2. Restart Replica 1.",
    );
}

#[test]
fn a_worker_that_cannot_reach_the_bank_does_not_keep_the_lease_to_itself() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &cut(&[&[LEADER], &[NodeId(5)]]));
    work_for(world, 4_000 * MS);
    assert_status(world, Partial, "can't reach the bank. Heal the network.");
    assert!(depositors(world, MID_DEPOSIT).contains(STANDBY));
}

#[test]
fn a_crashed_leader_cannot_be_replaced_without_the_power_switch() {
    let world = &mut *busy(MID_DEPOSIT);
    for input in [set(param::stonith.on()), kill(NodeId(6)), kill(LEADER)] {
        apply(world, &input);
    }
    assert_status(world, Blocked, "STONITH needs the power switch");
}
