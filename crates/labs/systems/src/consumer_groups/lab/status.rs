//! Says whether both groups get to process each partition's new records.

use super::picture::{is_former, leader};
use crate::consumer_groups::topic::{Group, Key, PARTITIONS, Partition, Record};
use crate::consumer_groups::{BROKERS, COORDINATOR, Config, ConsumerGroups, Kind, PRODUCER};
use netsplit_kit::reach::can_talk;
use netsplit_kit::script::run_command;
use netsplit_kit::users::needs_of;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Input, Live, LiveContext, MS, Micros, Need, Observation, Progress,
    Request, Resizing, Service, Timing, Work, names_in_words,
};
use netsplit_text::{t, tn};

type World<'a> = LiveContext<'a, ConsumerGroups>;

/// The time between two records if the producer sends none by itself, in µs.
const PAUSE: Micros = 500 * MS;

pub const LIVE: Live<ConsumerGroups> = Live {
    service: Some(Service {
        progress,
        condition,
        reliance,
        describe,
        events_max: |_| 10_000,
        ..Service::new(needs, request, timing)
    }),
    work: |world| {
        world.is_up(PRODUCER).then(|| Work { label: t!("Send a record").to_owned(), input: produce() })
    },
    work_interval: |_| Some(PAUSE),
    ongoing_work: |world| Vec::from_iter((world.config.rate == 0 && world.is_up(PRODUCER)).then(produce)),
    splits: |world| {
        let first = Group::Shipping.consumers(world.config).take(1);
        first.chain([leader(world, Partition::ALL[0])]).map(|node| world.isolation_of(node)).collect()
    },
    resizing: |_| Some(Resizing::by_new_run("consumers")),
    ..Live::NONE
};

fn produce() -> Input {
    run_command(PRODUCER, "produce", &[])
}

/// The producer needs each group to read each partition.
fn needs(world: &World) -> Vec<Need> {
    let parts = |need: Need| (0..2 * PARTITIONS as u32).map(move |part| Need { part, ..need });
    needs_of(world, world.running(Kind::Producer)).into_iter().flat_map(parts).collect()
}

fn subject(need: Need) -> (Group, Partition) {
    (Group::ALL[need.part as usize / PARTITIONS], Partition::ALL[need.part as usize % PARTITIONS])
}

fn request(world: &World, need: Need) -> Request {
    let key = Key(subject(need).1.index() as u8).letter().to_string();
    Request {
        inputs: vec![run_command(PRODUCER, "send", &[("key", &key)])],
        mark: world.operations().len() as u64,
    }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let (group, partition) = subject(attempt.need);
    let (_, furthest) = world.monitors.furthest[group as usize][partition.index()];
    let is_new = |record: Record| u64::from(record.sequence) >= attempt.mark;
    // Behind a growing backlog, a new record has to wait for ever longer, although the group is at work.
    let log = &world.node(leader(world, partition)).disk.replicas[partition.index()].log;
    let is_in_line = is_overloaded(world, Group::Audit)
        && log.last().copied().is_some_and(is_new)
        && world.monitors.advanced_at[group as usize][partition.index()] > attempt.since;
    Progress::served_if(furthest.is_some_and(is_new) || is_in_line)
}

fn timing(world: &World) -> Timing {
    Timing {
        hops: 20,
        work: 10 * world.config.work + world.config.heartbeat(),
        timeout: world.config.session,
    }
}

/// Whether records arrive faster than a group's busiest consumer can process them. If any group is overloaded, the one
/// named audit is, because its only consumer reads every partition.
fn is_overloaded(world: &World, group: Group) -> bool {
    let config = world.config;
    let members = group.consumers(config).filter(|node| world.is_up(*node)).count();
    let share = PARTITIONS.div_ceil(members.max(1)) as u64;
    share * config.rate * config.work >= PARTITIONS as u64 * 100 * 1_000_000
}

/// Whether a group is rebalancing, or has an owner that the coordinator doesn't hear from.
fn needs_rebalance(world: &World) -> bool {
    let groups = &world.node(COORDINATOR).disk.groups;
    let mut owners = groups.iter().flat_map(|group| group.owners).flatten();
    groups.iter().any(|group| group.is_rebalancing)
        || owners.any(|owner| !world.are_connected(owner.consumer, COORDINATOR) || is_former(world, owner))
}

/// Whether a consumer still reads its partitions, although it can't reach the coordinator.
fn has_stray_consumer(world: &World) -> bool {
    world.running(Kind::Consumer).any(|node| {
        matches!(world.node(node).state, Some(ConsumerGroups::Consumer(it)) if it.owned().next().is_some())
            && !world.are_connected(node, COORDINATOR)
            && BROKERS.iter().any(|broker| world.are_connected(node, *broker))
    })
}

fn has_full_buffer(world: &World) -> bool {
    matches!(world.node(PRODUCER).state, Some(ConsumerGroups::Producer(it)) if it.has_full_queue())
}

fn condition(world: &World) -> Condition {
    let is_behind = is_overloaded(world, Group::Audit) || has_full_buffer(world);
    if needs_rebalance(world) || has_stray_consumer(world) || is_behind {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    (kind == Kind::Coordinator).then(|| t!("Without it, no partition can change hands."))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let is_met = |group, partition| observation.met.iter().any(|need| subject(*need) == (group, partition));
    let stopped = Group::ALL.into_iter().find(|group| !Partition::ALL.iter().any(|it| is_met(*group, *it)));
    let unread =
        Partition::ALL.into_iter().filter(|partition| !Group::ALL.iter().all(|it| is_met(*it, *partition)));
    let unread: Vec<String> = unread.map(|partition| partition.to_string()).collect();
    let members = Group::Shipping.consumers(world.config).filter(|node| can_talk(world, *node, COORDINATOR));
    let idle = members.count().saturating_sub(PARTITIONS) as u64;
    let is_moving =
        Partition::ALL.iter().any(|partition| !can_talk(world, leader(world, *partition), COORDINATOR));
    match (observation.state, stopped) {
        (Blocked, _) if !observation.unmet.is_empty() => {
            let has_broker = BROKERS.iter().any(|broker| can_talk(world, PRODUCER, *broker));
            let reason = if has_broker { "" } else { t!("No broker answers the producer.") };
            Description::new(t!("No new record gets processed."), reason)
        }
        (Partial, Some(group)) => {
            Description::new(t!("The group {name} falls behind.", name = group.name()), "")
        }
        (Partial, _) if !unread.is_empty() => Description::new(
            t!("Records for {partitions} are stuck.", partitions = names_in_words(&unread)),
            "",
        ),
        (Partial, _) if !world.is_up(COORDINATOR) => Description::new(
            t!("Consumers read on, but can't commit."),
            t!("In Kafka, a broker would take over."),
        ),
        (Partial, _) if has_stray_consumer(world) => Description::new(
            t!("Records will be processed twice."),
            t!("A consumer reads on, but can't commit."),
        ),
        (Partial | Recovering, _) if is_overloaded(world, Group::Shipping) => Description::new(
            t!("Both groups fall behind."),
            t!("Records arrive faster than the consumers process them."),
        ),
        (Partial | Recovering, _) if is_overloaded(world, Group::Audit) => Description::new(
            t!("The group {name} falls behind.", name = Group::Audit.name()),
            t!("One consumer can't keep up with the whole topic."),
        ),
        (Partial, _) if has_full_buffer(world) => {
            Description::new(t!("Some records are refused."), t!("The producer's buffer is full."))
        }
        (Recovering, _) if is_moving => {
            Description::new(t!("Recovering."), t!("Another broker will lead the partition."))
        }
        (Recovering, _) if needs_rebalance(world) => {
            Description::new(t!("Recovering."), t!("A rebalance will give each partition a consumer."))
        }
        (Working, _) if idle > 0 => Description::new(
            t!("Both groups keep up."),
            tn!(
                idle,
                "With three partitions, {n} consumer is idle.",
                "With three partitions, {n} consumers are idle."
            ),
        ),
        (Working, _) => Description::new(t!("Both groups keep up."), ""),
        _ => Description::default(),
    }
}
