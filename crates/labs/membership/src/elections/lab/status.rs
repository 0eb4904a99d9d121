//! The status of an election: who leads, who is going to, and what keeps the processes from agreeing.

use super::inputs::elect;
use super::leaders::{follows_highest, highest, is_agreed, is_electing, is_ring, leaders, ring_gap};
use super::live::{World, ongoing_work};
use super::picture::ascending;
use crate::elections::Process;
use netsplit_kit::script::{kill, restart};
use netsplit_sim::ServiceState::{Blocked, Partial};
use netsplit_sim::{
    Attempt, Condition, Description, Health, Micros, Need, NodeId, NodeSet, Observation, Progress, Repair,
    Request, Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

/// An election that has to be repeated takes up to this many timeouts.
const ELECTION_TIMEOUTS: u64 = 6;

pub const SERVICE: Service<Process> = Service {
    progress,
    forecasts_work,
    condition,
    repairs,
    describe,
    ..Service::new(needs, request, timing)
};

fn needs(world: &World) -> Vec<Need> {
    world.running(()).map(Need::of).collect()
}

fn request(world: &World, _: Need) -> Request {
    Request { inputs: ongoing_work(world), mark: 0 }
}

/// Without heartbeats, the result depends on when the lab starts its one election.
fn forecasts_work(world: &World) -> bool {
    !is_ring(world) && !world.config.automatic
}

/// Returns the longest time for which a follower trusts a silent leader.
fn silence(world: &World) -> Micros {
    4 * world.config.heartbeat_period()
}

/// A ring election serves all processes or none. A Bully process has to stay with its leader for a while, because a
/// single heartbeat is enough to win it over.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    if is_ring(world) && !world.config.discard {
        // Which of several winners prevails is a matter of luck, so any result has to do.
        let has_leader = |node| world.node(node).state.is_some_and(|process| process.leader(node).is_some());
        Progress::served_if(world.running(()).all(has_leader))
    } else if is_ring(world) {
        Progress::served_if(is_agreed(world))
    } else if follows_highest(world, attempt.need.user) {
        Progress::served_if(world.now >= attempt.since + silence(world))
    } else if is_electing(world, attempt.need.user) || is_only_slow(world) {
        Progress::Waiting
    } else {
        Progress::Failed
    }
}

/// Whether every message arrives, but some too late. Every process then follows the leader from time to time.
fn is_only_slow(world: &World) -> bool {
    is_unreliable(world) && world.network.config.loss == 0 && world.network.cuts.is_empty()
}

fn timing(world: &World) -> Timing {
    let hops = if is_ring(world) { 3 * world.config.processes } else { 4 };
    Timing { hops, work: silence(world), timeout: ELECTION_TIMEOUTS * world.config.timeout }
}

/// Whether the next election can have the wrong winner, or several.
fn is_unreliable(world: &World) -> bool {
    if is_ring(world) { !world.config.discard } else { !world.config.is_synchronous(&world.network.config) }
}

fn condition(world: &World) -> Condition {
    if world.running(()).nth(1).is_some() && is_unreliable(world) {
        Condition::Impaired
    } else if highest(world).is_some() && is_agreed(world) {
        Condition::Finished
    } else if world.last_change_at.is_some() {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Makes the highest process stand again. Only a restart gets it out of an election that is stuck.
fn repairs(world: &World) -> Vec<Repair> {
    let Some(top) = ascending(world).next_back() else { return Vec::new() };
    let node = world.title(top);
    vec![
        Repair { text: t!("Tell {node} to start an election.", node), inputs: vec![elect(top)] },
        Repair { text: t!("Kill and restart {node}.", node), inputs: vec![kill(top), restart(top)] },
    ]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let Some(top) = highest(world) else { return Description::new(t!("No process is running."), "") };
    let words = match observation.state {
        Partial | Blocked if is_ring(world) => ring_trouble(world),
        Partial if observation.unmet.is_empty() && leaders(world).len() < 2 => {
            Description::new(t!("A second leader can appear at any time."), "")
        }
        Partial | Blocked => bully_trouble(world, top),
        _ => outcome(world, top),
    };
    let evidence = match observation.state {
        Partial | Blocked if observation.unmet.is_empty() => String::new(),
        Partial | Blocked => words.reason.clone(),
        _ => t!(
            "No running process has a higher number than {node}, so none can outrank it.",
            node = world.title(top)
        ),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, observation, side)).collect();
    Description { evidence, sides, ..words }
}

/// Describes a run in which all processes follow `top`, or are going to.
fn outcome(world: &World, top: NodeId) -> Description {
    let node = world.title(top);
    match leaders(world)[..] {
        _ if is_agreed(world) => {
            let reason = tn!(
                world.running(()).count() as u64,
                "It needs no majority, so {n} running process is enough.",
                "It has the highest number of the {n} running processes."
            );
            Description::new(t!("{node} is the leader.", node), reason)
        }
        [] if !world.config.automatic && !world.running(()).any(|it| is_electing(world, it)) => {
            Description::new(t!("No leader."), t!("{node} will win once a process starts an election.", node))
        }
        [] => Description::new(t!("No leader yet."), t!("{node} will win the election.", node)),
        [first, .., last] if last == top => Description::new(
            t!("Not every process follows {node} yet.", node),
            t!("{old} still acts as a leader too.", old = world.title(first)),
        ),
        [only] if only == top => Description::new(t!("Not every process follows {node} yet.", node), ""),
        _ => Description::new(t!("{node} is about to take over.", node), t!("It has the highest number.")),
    }
}

fn ring_trouble(world: &World) -> Description {
    let (headline, reason) = match ring_gap(world) {
        Some(gap) if world.is_up(gap) => (
            t!("No new election can finish."),
            t!("The partition stops election messages from going round the ring.").to_owned(),
        ),
        Some(gap) if world.nodes[gap.index()].health == Health::Paused => {
            (t!("No new election can finish."), String::new())
        }
        Some(gap) => (
            t!("No new election can finish."),
            t!("The ring is broken, because {node} is down.", node = world.title(gap)),
        ),
        None if !world.config.discard => {
            (t!("The wrong process can win."), t!("Lower numbers get all the way round the ring.").to_owned())
        }
        None if world.ids().any(|node| is_electing(world, node)) => {
            (t!("The election is stuck."), t!("A message was lost, and the ring has no timeouts.").to_owned())
        }
        None => (t!("The processes haven't agreed on a leader."), String::new()),
    };
    Description::new(headline, reason)
}

fn bully_trouble(world: &World, top: NodeId) -> Description {
    let leaders = leaders(world);
    let headline = match leaders.len() {
        0 | 1 => t!("The leader won't reach every process.").to_owned(),
        2 => t!("Split brain: {nodes} both lead.", nodes = world.in_words(leaders)),
        count => t!("Split brain: {count} processes lead.", count),
    };
    let is_outranked = |node| matches!(world.node(node).state, Some(Process::Outranked(_)));
    let reason = if world.running(()).any(|node| !world.are_connected(top, node)) {
        t!("A timeout can't tell a partition from a crash.")
    } else if !world.config.retry && world.running(()).any(is_outranked) {
        t!("Without a timeout, a process waits for ever.")
    } else {
        ""
    };
    Description::new(headline, reason)
}

fn side_note(world: &World, observation: &Observation, nodes: NodeSet) -> SideNote {
    let has_top = highest(world).is_some_and(|top| nodes.contains(top));
    let text = match leaders(world).into_iter().rfind(|node| nodes.contains(*node)) {
        _ if is_ring(world) && ring_gap(world).is_some() => t!("can't elect a leader").to_owned(),
        Some(node) => t!("{node} leads", node = world.title(node)),
        None => t!("no leader on this side").to_owned(),
    };
    SideNote::new(nodes, has_top && observation.unmet.is_empty(), text)
}
