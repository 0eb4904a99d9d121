//! Tests the status of the in-sync replicas.

use super::LAB;
use crate::judges::{are_linked, working};
use netsplit_kit::script::{cut, kill, restart, run_command};
use netsplit_replication::isr::{Acks, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, Micros, NodeId, Sim, Value};
use netsplit_test_kit::inspect::{field_value, has_succeeded};
use netsplit_test_kit::runs::log_cells;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, running, wait_until, work_for,
};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::rate.per_second(0), param::min_insync_replicas.is(2)],
        &[param::rate.per_second(0), param::acks.is(Acks::One), param::min_insync_replicas.is(2)],
        &[param::rate.per_second(0), param::acks.is(Acks::Zero)],
        &[
            param::rate.per_second(0),
            param::brokers.is(2),
            param::clean_election.off(),
            param::eligible_leaders.off(),
        ],
    ],
    gap: 900 * MS,
    judge,
    prompt: 240 * MS,
    patience: 20_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

/// A record that some consumer hasn't read after this long is sent again.
const COMMIT_TIME: Micros = 300 * MS;

/// Every producer sends a record with a new value, and every consumer should get to read that value.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let was_impaired = !has_one_sound_leader(world);
    let producers = running(world, "producer");
    let clients = [producers.clone(), working(world, "consumer")].concat();
    let start = world.when().at;
    let first = world.client_operations().len();
    let value = format!("kiwi{}", start / MS);
    let is_served = |world: &dyn Sim, client: NodeId| {
        if !producers.contains(&client) {
            return log_cells(world, client).iter().any(|cell| cell.value == value);
        }
        // As in `ask`, a record from a long queue counts, too.
        world.client_operations().iter_from(first).any(|it| it.client == client && has_succeeded(it))
    };
    wait_until(world, time, |world| {
        let now = world.when().at;
        for producer in &producers {
            let is_idle = field_value(world, *producer, "record") == Some(Value::None);
            if now == start || is_idle && now > start + COMMIT_TIME {
                apply(world, &run_command(*producer, "produce", &[("value", &value)]));
            }
        }
        clients.iter().all(|client| is_served(world, *client))
    });
    Experience { was_impaired, ..Experience::of(clients.iter().copied(), |client| is_served(world, *client)) }
}

/// Whether the newest leader has a large enough ISR within its reach, and no older one still accepts records.
fn has_one_sound_leader(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let mut leaders: Vec<NodeId> = working(world, "broker");
    leaders.retain(|it| frame.nodes[it.index()].glyph.role.id() == "leader");
    leaders.sort_by_key(|it| frame.nodes[it.index()].glyph.epoch.map(|epoch| epoch.number));
    let Some(leader) = leaders.pop() else { return false };
    let Some(Value::List(isr)) = field_value(world, leader, "isr") else { panic!("a leader shows its ISR") };
    let is_in_reach = |member: &Value| matches!(member, Value::Node(it) if are_linked(&frame, leader, *it));
    let minimum = world.setting("min_insync_replicas").min(world.setting("brokers"));
    let waits = world.setting("acks") == Some(param::acks.is(Acks::All).value)
        && world.setting("wait_for_isr") == Some(1);
    let is_misled = |producer: &NodeId| leaders.iter().any(|old| are_linked(&frame, *producer, *old));
    isr.iter().all(is_in_reach)
        && Some(isr.len() as i64) >= minimum
        && (waits || !running(world, "producer").iter().any(is_misled))
}

#[test]
fn the_status_keeps_up_with_the_isr_in_the_picture() {
    let world = &mut *after_scene(&LAB, "record");
    apply(world, &kill(NodeId(2)));
    run_for(world, 2_000 * MS);
    apply(world, &restart(NodeId(2)));
    for _ in 0..2_000 {
        if world.picture().unwrap().groups[0].members.as_ref().unwrap().len() == 3 {
            break;
        }
        run_for(world, MS);
    }
    assert_status(world, Working, "can survive 2 replica crashes");
}

#[test]
fn too_few_replicas_are_the_reason_throughout_a_change_of_leader() {
    let lost_brokers = [kill(NodeId(0)), kill(NodeId(2))];
    let partition = [cut(&[&[0, 2, 3].map(NodeId), &[1, 4, 5].map(NodeId)])];
    // In the partition, the old leader keeps one follower, and waits for the other.
    for faults in [&lost_brokers[..], &partition[..]] {
        let world = &mut *after_scene(&LAB, "follower-cut-off");
        for fault in faults {
            apply(world, fault);
        }
        for _ in 0..10 {
            work_for(world, 100 * MS);
            assert_status(world, Blocked, "min.insync.replicas requires 2");
        }
    }
}

#[test]
fn a_producer_shows_the_records_that_it_has_queued() {
    let world = &mut *after_scene(&LAB, "record");
    let producer = NodeId(3);
    for value in ["A", "B"] {
        apply(world, &run_command(producer, "produce", &[("value", value)]));
    }
    let picture = world.picture().unwrap();
    let bubble = picture.cards[producer.index()].bubble.as_ref().unwrap();
    assert!(bubble.text.ends_with("queued"), "{bubble:?}");
}
