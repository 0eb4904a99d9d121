//! The status: whether records are committed and read, and on how many replicas.

use super::live::{World, produce, request_time_max};
use super::replicas::{Leadership, election_obstacle, has_controller, reached_by};
use crate::isr::{Acks, Isr, Kind, param};
use crate::log_clients::waiting_time;
use crate::log_forecast::{Access, completing, settled};
use crate::log_status::{
    append, available, mention_stopped, side_notes, split_brain, timing_out, with_last_resort,
};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{Margin, NodeId, NodeSet, Status};
use netsplit_text::{t, tn};

/// A client asks brokers at random, so it can take many timeouts to find one that knows the leader.
const TIMEOUTS_PER_BROKER: u64 = 6;

pub fn status(world: &World) -> Status {
    let (outlook, future) = forecast(world);
    let later = future.live_context();
    let sides = side_notes([world, &later], world.config.brokers, Kind::Producer, can_commit);
    let is_idle = world.running(Kind::Producer).next().is_none();
    let status = if is_idle {
        Status::new(Blocked, t!("No requests."), t!("No producer is running."))
    } else {
        let mut status = describe(world, &later, &outlook);
        mention_stopped(&mut status, world, |kind| matches!(kind, Kind::Producer | Kind::Consumer));
        status
    };
    let producers = world.ids().filter(|node| is_idle && world.node(*node).kind == Kind::Producer);
    let repairable = producers.chain([world.config.controller()]).chain(world.config.broker_ids());
    let status = Status { sides, evidence: evidence(world, &later, &outlook), ..status };
    with_last_resort(outlook.complete(status, world, repairable, &|after| forecast(after).0))
}

fn clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Kind::Producer).chain(world.running(Kind::Consumer))
}

fn can_commit(world: &World, broker: NodeId) -> bool {
    Leadership::of(world, broker).is_some_and(|it| it.obstacle(world).is_none())
}

/// Whether a client can reach a leader that commits, or might do so after an election. This saves futile forecasts.
fn has_hope(world: &World, client: NodeId) -> bool {
    let controller = world.config.controller();
    let candidates = world.node(controller).disk.cluster.candidates().0.among(reached_by(world, controller));
    let is_undecided = !world
        .config
        .broker_ids()
        .any(|broker| has_controller(world, broker) && Leadership::of(world, broker).is_some());
    let is_election_due = is_undecided && (candidates.count() > 0 || !world.config.clean_election);
    is_election_due || reached_by(world, client).iter().any(|broker| can_commit(world, broker))
}

/// A producer is served if it regards a new record as stored, and a consumer if it gets to read one.
fn forecast(world: &World) -> (Outlook, netsplit_sim::World<Isr>) {
    let config = world.config;
    let mut future =
        settled(world, param::rate.per_second(0), 2 * config.session_timeout + config.request_timeout);
    let timeout = config.request_timeout.max(request_time_max(world));
    let horizon = TIMEOUTS_PER_BROKER * config.brokers * timeout + 2 * config.lag_time_max;
    let later = future.live_context();
    let end = Leadership::newest(&later).map_or(0, |it| later.node(it.leader).disk.log_end_offset());
    let hopeful = world
        .running(Kind::Producer)
        .filter(|producer| config.acks != Acks::All || has_hope(&later, *producer));
    let requests: Vec<_> = hopeful.map(|producer| produce(world, producer).input).collect();
    let producers = completing(&mut future, Access::Write, &requests, horizon);
    let later = future.live_context();
    // Across a one-way cut, a record can arrive although its acknowledgement doesn't.
    let is_fed = config.acks == Acks::One || producers.iter().any(|producer| has_hope(&later, producer));
    let can_read = |consumer| {
        has_hope(&later, consumer)
            && Leadership::newest(&later).is_none_or(|it| later.are_connected(consumer, it.leader))
    };
    let consumers: NodeSet =
        world.running(Kind::Consumer).filter(|consumer| is_fed && can_read(*consumer)).collect();
    let has_read = |future: &netsplit_sim::World<Isr>, consumer| {
        future.live_context().node(consumer).disk.log_end_offset() > end
    };
    // With acks=0, one record can go missing although the next ones arrive.
    let is_assumed = config.acks == Acks::Zero;
    eventually(&mut future, horizon, |future| {
        is_assumed || consumers.iter().all(|consumer| has_read(future, consumer))
    });
    let is_served = |client| {
        producers.contains(client) || consumers.contains(client) && (is_assumed || has_read(&future, client))
    };
    (Outlook::new(clients(world), is_served), future)
}

/// `later` is the world after the controller has reacted to the faults.
fn describe(world: &World, later: &World, outlook: &Outlook) -> Status {
    let next = Leadership::newest(later);
    let obstacle = match next {
        Some(next) => next.obstacle(later),
        None => (!outlook.unserved.is_empty()).then(|| election_obstacle(later)),
    };
    if outlook.served.is_empty() {
        let detail =
            obstacle.unwrap_or_else(|| cut_off(world, next, &world.running(Kind::Producer).collect()));
        return Status::new(Blocked, t!("No writes."), detail);
    }
    if let Some(obstacle) = obstacle {
        return Status::new(Partial, t!("Sent, but not committed."), obstacle);
    }
    let current = Leadership::newest(world).filter(|now| next.is_none_or(|next| next.leader == now.leader));
    match current {
        Some(current) if let Some(detail) = stale_leader(world, current) => {
            split_brain(world, t!("Two leaders."), detail)
        }
        Some(current) if outlook.unserved.is_empty() => serving(world, current),
        Some(_) => Status::new(Partial, t!("Partly available."), cut_off(world, next, &outlook.unserved)),
        None => election(world, &outlook.unserved),
    }
}

fn election(world: &World, unserved: &NodeSet) -> Status {
    let detail = match Leadership::newest(world) {
        Some(old) => t!("The controller is going to replace {leader}.", leader = world.title(old.leader)),
        None => t!("Records have to wait until the controller has put a new leader in place.").to_owned(),
    };
    let mut status = Status::new(Recovering, t!("Electing a leader."), detail);
    if !unserved.is_empty() {
        append(&mut status, &t!("{clients} won't be served.", clients = names(world, unserved.iter())));
    }
    status
}

fn cut_off(world: &World, next: Option<Leadership>, clients: &NodeSet) -> String {
    let Some(Leadership { leader, .. }) =
        next.filter(|it| clients.iter().all(|client| !world.are_connected(client, it.leader)))
    else {
        return timing_out(world, clients);
    };
    let leads = Leadership::of(world, leader).is_some();
    let unserved = names(world, clients.iter());
    let leader = world.title(leader);
    if leads {
        t!("{unserved} can't reach the leader, {leader}.", unserved, leader)
    } else {
        t!("{unserved} can't reach {leader}, which is going to be the leader.", unserved, leader)
    }
}

/// Describes a replaced leader whose producers don't notice anything, because it doesn't wait for its followers.
fn stale_leader(world: &World, current: Leadership) -> Option<String> {
    let has_producer =
        |broker| world.running(Kind::Producer).any(|producer| world.are_connected(producer, broker));
    let is_stale = |broker: &NodeId| {
        *broker != current.leader && Leadership::of(world, *broker).is_some() && has_producer(*broker)
    };
    let old = world
        .config
        .broker_ids()
        .find(is_stale)
        .filter(|_| world.config.acks != Acks::All || !world.config.wait_for_isr)?;
    Some(t!(
        "{leader} has replaced {old}, which still accepts records. Those records will be lost.",
        leader = world.title(current.leader),
        old = world.title(old)
    ))
}

fn serving(world: &World, current: Leadership) -> Status {
    let config = world.config;
    let Leadership { leader, isr, .. } = current;
    let silent = current.silent(world);
    // The picture shows the controller's ISR, which changes before the leader's does.
    let decided = world.node(config.controller()).disk.cluster.partition.isr;
    if !silent.is_empty() && config.wait_for_isr {
        let followers = names(world, silent.iter());
        let detail = if silent.iter().any(|follower| decided.contains(follower)) {
            t!("The high watermark is stuck until the leader gets a new ISR without {followers}.", followers)
        } else {
            t!(
                "The controller has removed {followers} from the ISR, but the leader doesn't know yet.",
                followers
            )
        };
        return Status::new(Recovering, t!("Commits are on hold."), detail);
    }
    let is_too_small = isr.count() < config.effective_min_isr() && config.eligible_leaders;
    let added = decided.except(isr);
    if is_too_small && added.count() > 0 {
        let followers = names(world, added.iter());
        let detail = t!(
            "The controller has added {followers} to the ISR, but the leader doesn't know yet.",
            followers
        );
        return Status::new(Recovering, t!("Commits are on hold."), detail);
    }
    let isr = if has_controller(world, leader) { decided } else { isr };
    let summary = tn!(
        isr.count(),
        "{leader} leads, and {n} of {all} replicas is in sync.",
        "{leader} leads, and {n} of {all} replicas are in sync.",
        leader = world.title(leader),
        all = config.brokers
    );
    let late: NodeSet = clients(world).filter(|client| is_held_up(world, *client, leader)).collect();
    match remark(world, Leadership { isr, ..current }) {
        Some(remark) if is_too_small => {
            Status::new(Recovering, t!("Commits are on hold."), format!("{summary} {remark}"))
        }
        Some(remark) if late.is_empty() => available(world, format!("{summary} {remark}"), &late, None),
        _ => {
            let margin = Margin {
                crashes: isr.count().saturating_sub(config.effective_min_isr()),
                among: isr.iter().collect(),
            };
            available(
                world,
                summary,
                &late,
                Some(margin).filter(|_| world.network.cuts.is_empty() && silent.is_empty()),
            )
        }
    }
}

/// Returns anything that matters more than the number of crashes that the brokers can survive.
fn remark(world: &World, Leadership { leader, isr, .. }: Leadership) -> Option<String> {
    let behind: NodeSet = reached_by(world, leader)
        .except(isr)
        .iter()
        .filter(|broker| has_controller(world, *broker))
        .collect();
    Some(if !has_controller(world, leader) {
        t!("Without the controller, a failed broker can't be replaced.").to_owned()
    } else if !behind.is_empty() {
        tn!(
            behind.len() as u64,
            "{brokers} is rejoining the ISR.",
            "{brokers} are rejoining the ISR.",
            brokers = names(world, behind.iter())
        )
    } else if isr.count() == 1 {
        t!("New records aren't replicated.").to_owned()
    } else if world.config.acks != Acks::All || !world.config.wait_for_isr {
        t!("Producers don't wait for followers, so a crash can lose records.").to_owned()
    } else {
        return None;
    })
}

/// Whether a client's request is overdue, or it has yet to learn of a new leader.
fn is_held_up(world: &World, client: NodeId, leader: NodeId) -> bool {
    let is_astray = match world.node(client).state {
        Some(Isr::Producer(producer)) => producer.metadata.leader.is_some_and(|known| known != leader),
        Some(Isr::Consumer(consumer)) => consumer.metadata.leader != Some(leader),
        _ => false,
    };
    is_astray || waiting_time(world, client) > Some(request_time_max(world))
}

fn evidence(world: &World, later: &World, outlook: &Outlook) -> String {
    let Some(next) = Leadership::newest(later) else {
        return if outlook.unserved.is_empty() { String::new() } else { election_obstacle(later) };
    };
    match next.obstacle(later) {
        Some(obstacle) if has_controller(later, next.leader) => {
            format!("{} {obstacle}", t!("A broker that is down or cut off drops out of the ISR."))
        }
        Some(obstacle) => obstacle,
        None if !outlook.unserved.is_empty() => cut_off(world, Some(next), &outlook.unserved),
        None if world.config.wait_for_isr => {
            t!("A leader commits a record once every replica in the ISR has it.").to_owned()
        }
        None => String::new(),
    }
}
