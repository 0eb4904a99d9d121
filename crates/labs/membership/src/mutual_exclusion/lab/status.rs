//! The status of mutual exclusion: which processes get turns at the printer, and what the others are missing.

use super::inputs::print;
use super::live::{World, running, turn_time};
use crate::mutual_exclusion::{Algorithm, Body, Config, Message, Process};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::{kill, restart};
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{
    Attempt, Description, FORECAST_EVENTS, Health, MessageId, Need, NodeId, NodeSet, Observation, Progress,
    Repair, Request, RunOutcome, Service, SideNote, Timing, When, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Process> = Service {
    progress,
    are_parts_exclusive: true,
    forecasts_work,
    repairs,
    describe,
    ..Service::new(needs, request, timing)
};

/// A deadlock that only the forecast's own requests bring about says nothing about the run. So if requests can
/// deadlock, the forecast waits for the processes' own jobs, or else each process asks in a copy of its own.
fn needs(world: &World) -> Vec<Need> {
    let is_alone = can_deadlock(world.config) && world.config.pause == 0;
    running(world).map(|user| Need { user, part: if is_alone { user.0.into() } else { 0 } }).collect()
}

fn awaits_own_jobs(config: &Config) -> bool {
    can_deadlock(config) && config.pause > 0
}

/// After a restart, it matters whether the lab's job for that process comes before another process's own.
fn forecasts_work(world: &World) -> bool {
    world.config.algorithm == Algorithm::Lamport && awaits_own_jobs(world.config)
}

fn request(world: &World, need: Need) -> Request {
    if awaits_own_jobs(world.config) { Request::default() } else { print(need.user).into() }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    Progress::served_if(world.monitors.left_at[attempt.need.user.index()] > attempt.since)
}

/// A process can have to wait for all the others, and a handover takes up to four messages.
fn timing(world: &World) -> Timing {
    let turns = world.config.processes + 1;
    let pause = if awaits_own_jobs(world.config) { 2 * world.config.pause } else { 0 };
    Timing { hops: 4 * turns, work: turns * world.config.printing + pause, timeout: 0 }
}

/// Whether the order of requests can decide if they block each other. In Lamport's algorithm it can after
/// any restart, which leaves a forgotten request in the other queues.
fn can_deadlock(config: &Config) -> bool {
    match config.algorithm {
        Algorithm::Maekawa => !(config.relinquish && config.tie_break && config.fifo),
        Algorithm::Lamport => true,
        Algorithm::Coordinator | Algorithm::TokenRing | Algorithm::RicartAgrawala => false,
    }
}

/// No process ever repeats a request, so only a fresh start gets past one that is lost.
fn repairs(world: &World) -> Vec<Repair> {
    let alive = || world.ids().filter(|node| world.node(*node).state.is_some());
    vec![Repair {
        text: t!("Kill and restart every running process.").to_owned(),
        inputs: alive().map(kill).chain(alive().map(restart)).collect(),
    }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let unserved = observation.unserved();
    let is_stopping = observation.state == Blocked && has_last_turns(world);
    let headline = match observation.state {
        Blocked if is_stopping => t!("Printing will stop.").to_owned(),
        Blocked => t!("No process can print.").to_owned(),
        Partial if !unserved.is_empty() => {
            let nodes = names(world, unserved.iter());
            tn!(unserved.len() as u64, "{nodes} gets no more turns.", "{nodes} get no more turns.", nodes)
        }
        Working => t!("Every running process gets its turn.").to_owned(),
        _ => return Description::default(),
    };
    let reason = if observation.state == Working {
        requirement(world).to_owned()
    } else {
        obstacle(world).filter(|_| !unserved.is_empty()).unwrap_or_default()
    };
    let exception = if is_stopping { last_turns_reason(world) } else { "" };
    Description {
        evidence: sentences(&[requirement(world), exception]),
        sides: world.sides().into_iter().map(|side| side_note(world, observation, side)).collect(),
        ..Description::new(headline, reason)
    }
}

/// Whether a process prints or still can, as one does whose restart has given it a low timestamp.
fn has_last_turns(world: &World) -> bool {
    let mut future = world.future();
    for process in running(world) {
        let _ = future.apply_input(&print(process), None);
    }
    let until = When { at: world.now + turn_time(world), events: future.when().events + FORECAST_EVENTS };
    while future.run(until, None) == RunOutcome::Violated {}
    running(world).any(|process| world.monitors.inside.contains(process))
        || future.live_context().monitors.entry_count > world.monitors.entry_count
}

/// Says why a lost request stops the other processes too, but not immediately.
fn last_turns_reason(world: &World) -> &'static str {
    let is_deferring = world.config.algorithm == Algorithm::RicartAgrawala;
    if is_deferring && forgotten_requests(world).is_some() {
        t!("Later requests wait too, unless a restart has reset the sender's Lamport clock.")
    } else {
        ""
    }
}

fn requirement(world: &World) -> &'static str {
    match world.config.algorithm {
        Algorithm::Coordinator => t!("The coordinator has to grant every request."),
        Algorithm::TokenRing => t!("The token has to pass through every process."),
        Algorithm::Lamport => t!("In Lamport's algorithm, every process must answer."),
        Algorithm::RicartAgrawala => t!("In Ricart-Agrawala, all peers must reply."),
        Algorithm::Maekawa => t!("A process needs every vote in its voting set."),
    }
}

/// Says what the processes are waiting for in vain.
fn obstacle(world: &World) -> Option<String> {
    if world.monitors.is_token_lost {
        Some(t!("A lost token is never replaced.").to_owned())
    } else if world.monitors.is_deadlocked {
        Some(t!("The processes are deadlocked, waiting for votes.").to_owned())
    } else {
        stuck_grant(world).or_else(|| forgotten_requests(world)).or_else(|| missing_peers(world))
    }
}

/// Says why not every process can reply, in the algorithms that need them all.
fn missing_peers(world: &World) -> Option<String> {
    if !matches!(world.config.algorithm, Algorithm::Lamport | Algorithm::RicartAgrawala) {
        return None;
    }
    let down: Vec<NodeId> =
        world.ids().filter(|node| world.nodes[node.index()].health == Health::Crashed).collect();
    if down.is_empty() {
        let is_partitioned = !world.network.cuts.is_empty();
        return is_partitioned
            .then(|| t!("All peers must reply, but the network is partitioned.").to_owned());
    }
    let count = down.len() as u64;
    let nodes = names(world, down);
    Some(tn!(
        count,
        "All peers must reply, but {nodes} is down.",
        "All peers must reply, but {nodes} are down.",
        nodes
    ))
}

/// Names the process that has the coordinator's grant, if its release can't arrive or it has forgotten the grant.
fn stuck_grant(world: &World) -> Option<String> {
    let coordinator = world.config.coordinator().filter(|node| world.is_up(*node))?;
    let holder = world.node(coordinator).state?.granted?.process;
    let is_forgotten = world.monitors.is_quiet && !world.monitors.inside.contains(holder);
    (is_forgotten || !world.are_connected(holder, coordinator))
        .then(|| t!("The coordinator waits for {node}'s release.", node = world.title(holder)))
}

/// Names the processes that wait for a reply from one that has no record of their requests. Saying so also makes
/// the page look for a new remedy, since restarting that one no longer helps.
fn forgotten_requests(world: &World) -> Option<String> {
    let future = world.future();
    world.ids().find_map(|peer| {
        let deferred = match (world.node(peer).state, world.config.algorithm) {
            // In Lamport's algorithm, any later message counts as an answer.
            (None, algorithm) if algorithm != Algorithm::Lamport => &[][..],
            (Some(process), Algorithm::RicartAgrawala) if is_responsive(world, peer) => &process.queue[..],
            _ => return None,
        };
        let is_forgotten = |me: &NodeId| {
            let is_under_way = |(id, message): (MessageId, &Message)| {
                let is_request = matches!(message.body, Body::Request(_));
                (id.from, id.to) == if is_request { (*me, peer) } else { (peer, *me) }
            };
            world.node(*me).state.is_some_and(|process| process.awaited(world.config).contains(peer))
                && is_responsive(world, *me)
                && deferred.iter().all(|request| request.process != *me)
                && !future.messages_in_flight().any(is_under_way)
        };
        let waiting: Vec<NodeId> = running(world).filter(is_forgotten).collect();
        let count = waiting.len() as u64;
        let nodes = names(world, waiting);
        let peer = world.title(peer);
        (count > 0).then(|| {
            // A FIFO link resends what the network loses, so only a crash can be to blame.
            if world.config.fifo {
                tn!(
                    count,
                    "{peer}'s crash lost {nodes}'s request.",
                    "{peer}'s crash lost the requests from {nodes}.",
                    nodes,
                    peer
                )
            } else {
                t!("No reply from {peer} will ever reach {nodes}.", nodes, peer)
            }
        })
    })
}

fn side_note(world: &World, observation: &Observation, nodes: NodeSet) -> SideNote {
    let can_print = observation.met.iter().any(|need| nodes.contains(need.user));
    let text = match world.config.algorithm {
        _ if can_print => t!("can print"),
        _ if nodes.iter().all(|node| world.config.coordinator() == Some(node)) => t!("coordinator only"),
        Algorithm::Coordinator => t!("gets no more grants"),
        Algorithm::TokenRing => t!("the token can't go round"),
        Algorithm::Lamport | Algorithm::RicartAgrawala => t!("can't get all replies"),
        Algorithm::Maekawa => t!("can't get all votes"),
    };
    SideNote::new(nodes, can_print, text)
}
