//! The status: whether records are committed and read, and on how many replicas.

use super::live::{World, produce};
use super::product::{cluster, discarded, risks};
use super::replicas::{Leadership, election_obstacle, has_controller, reached_by};
use crate::isr::{Acks, Config, Isr, Kind};
use crate::log_clients::{ReplicatedLog, waiting_time};
use crate::log_status::{available, side_notes};
use crate::observed::impaired_if;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::{
    Attempt, Condition, Description, Margin, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    ServiceState, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Isr> = Service {
    progress,
    condition,
    reliance,
    describe,
    is_replicated: |kind| kind == Kind::Controller,
    discarded,
    cluster,
    risks,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Broker).then(|| t!("Only the leader serves clients."))
}

/// How many of a consumer's latest records are searched for a new one.
const RECORDS_SEARCHED: u64 = 8;
/// A consumer's request is marked with the broker that it was fetching from, or else with this.
const NO_SOURCE: u64 = u64::MAX;

impl ReplicatedLog for Isr {
    fn is_waiting(&self) -> bool {
        matches!(self, Isr::Producer(producer) if producer.requests.outstanding().is_some())
    }
}

fn is_producer(world: &World, node: NodeId) -> bool {
    world.node(node).kind == Kind::Producer
}

/// A producer is served if it regards a new record as stored, and a consumer if it gets to read one.
fn needs(world: &World) -> Vec<Need> {
    let consumers = world.running(Kind::Consumer).filter(|consumer| is_responsive(world, *consumer));
    world.running(Kind::Producer).chain(consumers).map(Need::of).collect()
}

/// A record that isn't sent with `acks=all` can go missing, so idle producers keep a waiting consumer supplied.
fn request(world: &World, need: Need) -> Request {
    if is_producer(world, need.user) {
        return produce(world, need.user).input.into();
    }
    let idle = world.running(Kind::Producer).filter(|producer| waiting_time(world, *producer).is_none());
    let mark = source(world, need.user).map_or(NO_SOURCE, |broker| broker.0.into());
    Request { inputs: idle.map(|producer| produce(world, producer).input).collect(), mark }
}

/// Returns the broker that a consumer fetches from.
fn source(world: &World, client: NodeId) -> Option<NodeId> {
    match world.node(client).state {
        Some(Isr::Consumer(consumer)) => consumer.fetcher.map(|fetcher| fetcher.leader),
        _ => None,
    }
}

/// With `acks=0`, the records that a consumer waits for are lost with their leader, and no producer sends them again.
/// The consumer is then served as soon as it has moved to a leader that works.
fn has_failed_over(world: &World, attempt: &Attempt) -> bool {
    let consumer = attempt.need.user;
    let is_new_leader = |broker: NodeId| {
        u64::from(broker.0) != attempt.mark
            && can_commit(world, broker)
            && world.are_connected(consumer, broker)
    };
    world.config.acks == Acks::Zero
        && attempt.mark != NO_SOURCE
        && source(world, consumer).is_some_and(is_new_leader)
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    if is_producer(world, attempt.need.user) {
        return Progress::of(world.outcomes_in(attempt, None));
    }
    let log = &world.node(attempt.need.user).disk.log;
    let mut latest = log.from(log.last_index().saturating_sub(RECORDS_SEARCHED) + 1);
    let has_new_record = latest.any(|entry| is_new(world, attempt, &entry.command.value));
    Progress::served_if(has_new_record || has_failed_over(world, attempt))
}

/// Whether a record with this value has been produced during the attempt.
fn is_new(world: &World, attempt: &Attempt, value: &str) -> bool {
    let mut recent = world.operations().iter().rev().take_while(|it| it.invoked >= attempt.since);
    recent.any(|operation| operation.value.as_deref() == Some(value))
}

/// A client looks up the leader, and its record can queue behind another. With `acks=0`, it keeps refreshing its
/// metadata, and can happen to ask a broker that doesn't reply.
fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing {
        hops: 12,
        work: if config.acks == Acks::Zero { 2 * config.request_timeout } else { 0 },
        timeout: config.request_timeout.max(config.session_timeout).max(config.lag_time_max * 3 / 2),
    }
}

fn condition(world: &World) -> Condition {
    let is_on_hold = |it: Leadership| is_waiting(world, it) || it.is_under_min_isr(world);
    impaired_if(Leadership::newest(world).is_none_or(is_on_hold) || two_leaders(world).is_some())
}

/// Whether the high watermark waits for a replica that can't fetch.
fn is_waiting(world: &World, leadership: Leadership) -> bool {
    world.config.wait_for_isr && !leadership.silent(world).is_empty()
}

fn can_commit(world: &World, broker: NodeId) -> bool {
    Leadership::of(world, broker).is_some_and(|it| it.obstacle(world).is_none() && !is_waiting(world, it))
}

fn can_recover(world: &World, broker: NodeId) -> bool {
    has_controller(world, broker) && election_obstacle(world).is_none()
}

fn describe(world: &World, observation: &Observation) -> Description {
    // With fewer acknowledgements, a producer can be served although nothing is committed.
    let is_proof = |client: &NodeId| world.config.acks == Acks::All || !is_producer(world, *client);
    let served: NodeSet = observation.served().iter().filter(is_proof).collect();
    let description = match observation.state {
        _ if world.running(Kind::Producer).next().is_none() => {
            Some(Description::new(t!("No requests."), t!("No producer is running.")))
        }
        ServiceState::Working => Leadership::newest(world).map(|current| serving(world, current)),
        ServiceState::Recovering => Some(recovering(world, observation)),
        ServiceState::Blocked => {
            Some(Description::new(t!("No writes."), obstacle(world).unwrap_or_default()))
        }
        _ if served.is_empty() => two_leaders(world).or_else(|| uncommitted(world)),
        _ => two_leaders(world).or_else(|| stranded_consumers(world, observation)),
    };
    let sides = side_notes(world, world.config.brokers, Kind::Producer, &served, can_commit, can_recover);
    Description { evidence: evidence(world), sides, ..description.unwrap_or_default() }
}

fn uncommitted(world: &World) -> Option<Description> {
    Some(Description::new(t!("Sent, but not committed."), obstacle(world)?))
}

/// Explains why nothing is committed. A leader that is on its way out has a stale view, so its successor's counts.
fn obstacle(world: &World) -> Option<String> {
    let Some(current) = Leadership::newest(world) else { return election_obstacle(world) };
    let own_obstacle = current.obstacle(world)?;
    if current.stays(world) {
        return Some(own_obstacle);
    }
    let leader = world.title(current.leader);
    Some(match election_obstacle(world) {
        Some(obstacle) => obstacle,
        None if current.is_deposed(world) => {
            t!("The controller has deposed {leader}, so it can't commit.", leader)
        }
        None => own_obstacle,
    })
}

/// Describes a replaced leader whose producers don't notice anything, because it doesn't wait for its followers.
fn two_leaders(world: &World) -> Option<Description> {
    if world.config.acks == Acks::All && world.config.wait_for_isr {
        return None;
    }
    let leader = Leadership::newest(world)?.leader;
    let has_producer = |broker| world.running(Kind::Producer).any(|it| world.are_connected(it, broker));
    let is_stale = |broker: &NodeId| {
        *broker != leader && Leadership::of(world, *broker).is_some() && has_producer(*broker)
    };
    let old = world.config.broker_ids().find(is_stale)?;
    let reason = t!(
        "{leader} has replaced {old}, whose new records will be lost.",
        leader = world.title(leader),
        old = world.title(old)
    );
    Some(Description::new(t!("Two leaders."), reason))
}

/// A replaced leader refuses new records, which makes producers look for its successor. It still answers consumers.
fn stranded_consumers(world: &World, observation: &Observation) -> Option<Description> {
    let unserved = observation.unserved();
    let old = Leadership::of(world, source(world, unserved.iter().next()?)?)?;
    let is_stranded =
        |client| source(world, client) == Some(old.leader) && world.are_connected(client, old.leader);
    (old.is_deposed(world) && unserved.iter().all(is_stranded)).then(|| {
        let reason = t!("{old} still answers fetches, but no longer leads.", old = world.title(old.leader));
        Description::new(t!("Consumers get no new records."), reason)
    })
}

fn recovering(world: &World, observation: &Observation) -> Description {
    let Some(current) = Leadership::newest(world).filter(|it| it.stays(world)) else {
        let reason = t!("Records wait until the new leader is in place.");
        return Description::new(t!("Electing a leader."), reason);
    };
    let reason = if is_waiting(world, current) {
        let followers = names(world, current.silent(world).iter());
        t!("The leader needs an ISR without {followers}.", followers)
    } else if current.is_under_min_isr(world) {
        t!("The leader is waiting for the ISR to grow again.").to_owned()
    } else {
        return two_leaders(world).unwrap_or_else(|| resuming(world, observation, current));
    };
    Description::new(t!("Commits are on hold."), reason)
}

/// Describes a leader that can commit, although some clients have yet to find it or catch up with it.
fn resuming(world: &World, observation: &Observation, current: Leadership) -> Description {
    let is_producer_late = observation.delayed.iter().any(|client| is_producer(world, client));
    let headline = if is_producer_late { t!("Writes are resuming.") } else { t!("Reads are resuming.") };
    Description::new(headline, summary(world, current))
}

/// The picture shows the controller's ISR, which changes before the leader's does.
fn shown_isr(world: &World, current: Leadership) -> Leadership {
    let decided = world.node(world.config.controller()).disk.cluster.partition.isr;
    if has_controller(world, current.leader) { Leadership { isr: decided, ..current } } else { current }
}

fn summary(world: &World, current: Leadership) -> String {
    tn!(
        shown_isr(world, current).isr.count(),
        "{leader} leads, and {n} of {all} replicas is in sync.",
        "{leader} leads, and {n} of {all} replicas are in sync.",
        leader = world.title(current.leader),
        all = world.config.brokers
    )
}

fn serving(world: &World, current: Leadership) -> Description {
    if current.is_deposed(world) {
        let leader = world.title(current.leader);
        let reason = t!("{leader} still acts as the leader, although the controller has deposed it.", leader);
        return Description::new(t!("Available."), reason);
    }
    let shown = shown_isr(world, current);
    if let Some(remark) = remark(world, shown) {
        return Description::new(t!("Available."), remark);
    }
    let crashes = shown.isr.count().checked_sub(world.config.effective_min_isr());
    let margin = crashes.map(|crashes| Margin { crashes, among: shown.isr.iter().collect() });
    available(world, margin, world.config.brokers)
}

/// Returns anything that matters more than the number of crashes that the brokers can survive.
fn remark(world: &World, Leadership { leader, isr, .. }: Leadership) -> Option<String> {
    let behind: NodeSet = reached_by(world, leader)
        .except(isr)
        .iter()
        .filter(|broker| has_controller(world, *broker))
        .collect();
    Some(if !has_controller(world, leader) {
        t!("Without the controller, no new leader can be elected.").to_owned()
    } else if !behind.is_empty() {
        tn!(
            behind.len() as u64,
            "{brokers} is rejoining the ISR.",
            "{brokers} are rejoining the ISR.",
            brokers = names(world, behind.iter())
        )
    } else if isr.count() == 1 {
        t!("Only the leader is in sync, so new records have one copy.").to_owned()
    } else if world.config.acks != Acks::All || !world.config.wait_for_isr {
        t!("Producers don't wait for followers, so a crash can lose records.").to_owned()
    } else {
        return None;
    })
}

fn evidence(world: &World) -> String {
    match obstacle(world) {
        Some(obstacle) => obstacle,
        None if world.config.wait_for_isr => {
            t!("A leader commits a record once every replica in the ISR has it.").to_owned()
        }
        None => String::new(),
    }
}
