//! The balancer's guarantees, checked against its state and the replies that clients receive.

use super::{
    Algorithm, BALANCER, Balancer, Balancing, Client, Config, FIRST_SERVER, Job, Phase, Server, story,
};
use netsplit_kit::liveness::UNANSWERED;
use netsplit_kit::load::ResponseTimes;
use netsplit_sim::prelude::*;
use std::collections::VecDeque;

/// The deadline for answering every request, in µs after the last fault.
const WITHIN: Micros = 8_000 * MS;
/// The story calls a server a black hole once it has attracted `SWALLOWED` of the last `RECENT` requests.
const RECENT: u32 = 20;
const SWALLOWED: u32 = 15;

netsplit_sim::properties! {
    ONCE "Answered Once":
        "No request gets more than one reply. This holds even if two servers have executed the request.";
    HALF "Half Stay In Use" => "Half Stay in Rotation":
        "At least half of the servers stay in rotation. Only servers that have been started count.";
    ENDS "Nobody Is Forgotten" => "No Request Is Forgotten":
        "No client waits forever for a reply. This holds once the last fault is over.", eventually WITHIN;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    pub waits: ResponseTimes,
    /// The requests in each server's queue, oldest first, with the time at which each arrived (in µs).
    pub queues: SortedMap<NodeId, VecDeque<(Job, Micros)>>,
    /// For each client, when it sent its oldest open request (in µs) and how many errors it has received.
    clients: SortedMap<NodeId, (Option<Micros>, u32)>,
    /// A bit for each recent request, set if it ended with an error.
    recent_errors: u64,
    black_hole_told: bool,
}

impl Properties for Balancing {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.waits.watch(seen.when.at, &seen.operations);
        match &seen.nodes[seen.node.index()].state {
            Some(Balancing::Balancer(balancer)) => check_balancer(balancer, report),
            Some(Balancing::Client(client)) => monitors.watch_client(client, seen, report),
            Some(Balancing::Server(server)) => monitors.watch_queue(server, seen),
            None => {
                monitors.clients.remove(&seen.node);
                monitors.queues.remove(&seen.node);
            }
        }
    }

    /// An overloaded system can't answer every request, so liveness is checked only under moderate load with
    /// no slow server.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != ENDS || (config.load <= 9_000 && config.slow == 1)
    }

    /// The deadline doesn't apply while a server has a long backlog or is still starting, since a request can
    /// then be late without having been forgotten.
    fn do_liveness_assumptions_hold(slots: &[NodeState<Self>], config: &Config, _: &NetworkConfig) -> bool {
        slots.iter().all(|slot| match &slot.state {
            Some(Balancing::Server(server)) if server.phase == Phase::Starting => server.open() == 0,
            Some(Balancing::Server(server)) => 10 * (server.open() + 1) * config.work <= WITHIN,
            _ => true,
        })
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.clients.iter().filter_map(|(_, (oldest, _))| *oldest).min()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (since, client) =
            monitors.clients.iter().filter_map(|(client, (oldest, _))| Some(((*oldest)?, *client))).min()?;
        (property == ENDS).then(|| sentence!(UNANSWERED, client, Value::Time(since)))
    }

    /// The balancer and the servers store nothing, so a wipe is only a crash.
    fn check_assumptions(_: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {}
}

fn check_balancer(balancer: &Balancer, report: &mut PropertyReport) {
    if let Some((job, times @ 2..)) = balancer.answered {
        let line = sentence!(story::TWICE, job.client, times);
        report.add_violation(ONCE, &[BALANCER, job.client], line);
    }
    let (used, all) = balancer.in_use();
    if 2 * used < all {
        let line = sentence!(story::TOO_FEW, used as u64, all as u64);
        report.add_violation(HALF, &[BALANCER], line);
    }
}

impl Monitors {
    /// Compares only the ends of the queue: requests leave at the front, and an event adds at most one.
    fn watch_queue(&mut self, server: &Server, seen: &MonitorContext<Balancing>) {
        let queue = self.queues.get_or_insert_default(seen.node);
        let first = server.waiting().next();
        let last = server.waiting().next_back();
        while queue.front().is_some_and(|(job, _)| Some(job) != first) {
            queue.pop_front();
        }
        if let Some(job) = last.filter(|last| queue.back().is_none_or(|(job, _)| job != *last)) {
            queue.push_back((*job, seen.when.at));
        }
    }

    fn watch_client(
        &mut self,
        client: &Client,
        seen: &MonitorContext<Balancing>,
        report: &mut PropertyReport,
    ) {
        let oldest =
            client.open.iter().next().and_then(|(_, number)| seen.operations.operation_by_number(*number));
        let now = (oldest.map(|operation| operation.invoked), client.errors);
        let (_, errors_before) = std::mem::replace(self.clients.get_or_insert_default(seen.node), now);
        if seen.operations.ended.is_empty() {
            return;
        }

        let failed = u64::from(client.errors > errors_before);
        self.recent_errors = ((self.recent_errors << 1) | failed) & ((1 << RECENT) - 1);
        let errors = self.recent_errors.count_ones();
        if errors == 0 {
            self.black_hole_told = false;
        } else if errors >= SWALLOWED && !self.black_hole_told && compares_servers(seen) {
            self.black_hole_told = true;
            report.add_story_line(sentence!(story::BLACK_HOLE, FIRST_SERVER, errors, RECENT));
        }
    }
}

/// Returns whether the balancer prefers less busy servers and has more than one to choose from.
fn compares_servers(seen: &MonitorContext<Balancing>) -> bool {
    let Some(Balancing::Balancer(balancer)) = &seen.nodes[BALANCER.index()].state else { return false };
    matches!(seen.config.choice, Algorithm::BestOfSome | Algorithm::FewestOpen)
        && balancer.rotation.used.len() > 1
}
