//! Tests the status and the ongoing work of the split-brain lab.

use crate::judges::{are_linked, working};
use netsplit_kit::lab::Settings;
use netsplit_kit::script::{cut, kill, run_command, set};
use netsplit_replication::split_brain::{lab::FACTORY, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeId, NodeSet, Panel, Setting, Sim, Value};
use netsplit_test_kit::inspect::field_value;
use netsplit_test_kit::status::{
    Dice, Experience, StatusTrial, apply, assert_status, assert_status_lasts, running, wait_until, work_for,
};

const OPENING: Settings =
    &[param::asks.off(), param::stonith.off(), param::delay_min.ms(20), param::delay_max.ms(20)];
const REPLICAS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const LEADER: NodeId = NodeId(3);
const STANDBY: NodeId = NodeId(4);
/// A moment at which the first leader is working on a deposit.
const MID_DEPOSIT: Micros = 300 * MS;

/// Reads the writes that the bank has executed from its table of requests, each with its time and its worker.
fn deposits(world: &dyn Sim) -> Vec<(Micros, NodeId)> {
    let Panel::Table { rows, .. } = &world.panels()[0] else { panic!("the requests are a table") };
    let deposit = |row: &Vec<Value>| match &row[..] {
        [Value::Time(at), Value::Node(worker), _, Value::Text(request), _, Value::Text(result)] => {
            (request.starts_with("write") && result == "done").then_some((*at, *worker))
        }
        _ => None,
    };
    rows.iter().filter_map(deposit).collect()
}

fn depositors(world: &dyn Sim, since: Micros) -> NodeSet {
    deposits(world).into_iter().filter(|(at, _)| *at > since).map(|(_, worker)| worker).collect()
}

/// Lets the workers ask for the lease until each has made a deposit. They ask in a random order, because a worker that
/// can't deposit could otherwise always be first.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let was_impaired = is_lease_abandoned(world) || is_account_at_risk(world) || can_both_sides_lead(world);
    let workers = running(world, "worker");
    let earlier = deposits(world);
    let mut waiting = workers.clone();
    let mut dice = Dice(world.when().events);
    wait_until(world, time, |world| {
        let mut new = deposits(world);
        new.retain(|deposit| !earlier.contains(deposit));
        waiting.retain(|worker| new.iter().all(|(_, depositor)| depositor != worker));
        if !waiting.is_empty() {
            apply(world, &run_command(waiting[dice.below(waiting.len() as u64) as usize], "ask", &[]));
        }
        waiting.is_empty()
    });
    Experience { was_impaired, ..Experience::of(workers, |worker| !waiting.contains(worker)) }
}

/// Whether a replica shows a lease that hasn't expired, and whose holder is out of reach or isn't using it.
fn is_lease_abandoned(world: &dyn Sim) -> bool {
    let frame = world.frame();
    working(world, "replica").into_iter().any(|replica| {
        let Some(Value::Node(holder)) = field_value(world, replica, "holder") else { return false };
        let Some(Value::Time(expiry)) = field_value(world, replica, "expires") else { return false };
        let clock = frame.when.at.saturating_add_signed(frame.nodes[replica.index()].skew.0);
        let has_forgotten = field_value(world, holder, "all answered") == Some(Value::Bool(false))
            && frame.nodes[holder.index()].glyph.role.id() != "leader";
        expiry > clock && (has_forgotten || !are_linked(&frame, holder, replica))
    })
}

/// Whether a paused leader could write later, with nothing to stop it.
fn is_account_at_risk(world: &dyn Sim) -> bool {
    let is_unguarded = ["fencing", "stonith", "conditional"].iter().all(|key| world.setting(key) == Some(0));
    let nodes = world.frame().nodes;
    is_unguarded
        && nodes.iter().any(|it| it.health == Health::Paused && it.glyph.role.id().ends_with("leader"))
}

fn can_both_sides_lead(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let workers = running(world, "worker");
    let replicas = working(world, "replica");
    let share_a_replica =
        |one, other| replicas.iter().any(|it| are_linked(&frame, one, *it) && are_linked(&frame, other, *it));
    world.setting("majority") == Some(0)
        && !workers.iter().all(|one| workers.iter().all(|other| share_a_replica(*one, *other)))
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        OPENING,
        &[param::asks.off(), param::fencing.off()],
        &[param::replicas.is(5), param::workers.is(3), param::stonith.off()],
    ],
    gap: 1_500 * MS,
    judge,
    prompt: 3_000 * MS,
    patience: 30_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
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
fn the_standby_takes_over_once_a_dead_leaders_lease_has_expired() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &kill(LEADER));
    assert_status(world, Recovering, "Worker 1 crashed without releasing it.");
    work_for(world, 1_400 * MS);
    assert_status(world, Working, "can survive 1 crash");
    assert!(depositors(world, MID_DEPOSIT).contains(STANDBY));
}

#[test]
fn a_paused_leader_is_named_with_what_stops_its_late_write() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &Input::Pause(LEADER));
    work_for(world, 1_400 * MS);
    assert_status(world, Working, "The storage rejects Worker 1 after seeing a newer token");
}

#[test]
fn without_a_majority_deposits_stop_when_the_lease_ends() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &kill(REPLICAS[0]));
    assert_status(world, Working, "The lock service has no replica to spare");
    apply(world, &kill(REPLICAS[1]));
    assert_status(world, Blocked, "about to stop");
    work_for(world, 1_000 * MS);
    assert_status(
        world,
        Blocked,
        "No updates. 1 of 3 replicas is working, but a lease needs 2. Restart Replica 1.",
    );
}

#[test]
fn a_worker_that_cannot_reach_the_bank_does_not_keep_the_lease_to_itself() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &cut(&[&[LEADER], &[NodeId(5)]]));
    work_for(world, 4_000 * MS);
    assert_status(world, Partial, "can't reach the storage. Heal the network.");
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

#[test]
fn a_replicas_card_knows_when_a_dead_leaders_lease_expires() {
    let world = &mut *busy(MID_DEPOSIT);
    apply(world, &kill(LEADER));
    let cards = world.picture().expect("the lab has a picture").cards;
    assert!(matches!(&cards[0].parts[0], netsplit_sim::Part::Note(note) if note.until > Some(MID_DEPOSIT)));
}
