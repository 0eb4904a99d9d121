//! The status of the clocks: which processes can still learn of whose events, and which events must be concurrent.

use super::live::{World, is_example, running};
use crate::clocks::Process;
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{
    Attempt, Condition, Description, MS, Micros, Need, NodeId, NodeSet, Observation, Progress, Request,
    Service, SideNote, Timing,
};
use netsplit_text::t;

pub const SERVICE: Service<Process> =
    Service { progress, condition, describe, ..Service::new(needs, request, timing) };

/// A silence that is longer than any gap in the script of a scene.
const REST: Micros = 2_000 * MS;

/// Every process wants to learn of a new event on every other. The part is that source.
fn needs(world: &World) -> Vec<Need> {
    let running = running(world);
    let mut needs = Vec::new();
    for &user in &running {
        needs.extend(running.iter().filter(|it| **it != user).map(|it| Need { user, part: it.0.into() }));
    }
    needs
}

fn source(need: Need) -> NodeId {
    NodeId(need.part as u16)
}

/// If the source's own message can't get through, it tells the others, and they pass on what they know.
fn request(world: &World, need: Need) -> Request {
    let source = source(need);
    let send = |from, to| run_command(from, "send", &[("to", world.name(to))]);
    let mut inputs = vec![send(source, need.user)];
    if world.network.blocks(source, need.user) {
        for relay in running(world).into_iter().filter(|it| *it != source && *it != need.user) {
            inputs.extend([send(source, relay), send(relay, need.user)]);
        }
    }
    Request { inputs, mark: world.monitors.events_known(source, source).into() }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let known = world.monitors.events_known(attempt.need.user, source(attempt.need));
    Progress::served_if(u64::from(known) > attempt.mark)
}

/// Every attempt takes the news one hop further. A message can have to queue behind another for a moment.
fn timing(_: &World) -> Timing {
    Timing { hops: 1, work: MS, timeout: 0 }
}

fn condition(world: &World) -> Condition {
    let is_at_rest = is_example(world)
        && world.now >= world.last_command_at.unwrap_or(0) + REST + world.network.config.delay_max;
    if is_at_rest { Condition::Finished } else { Condition::Normal }
}

/// Returns the processes that `process` goes on to hear of, including itself.
fn sources(observation: &Observation, process: NodeId) -> NodeSet {
    let own = observation.met.iter().filter(|need| need.user == process);
    own.map(|need| source(*need)).chain([process]).collect()
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Finished => {
            Description::new(t!("The clocks are idle."), t!("Logical clocks tick only when an event occurs."))
        }
        Working => connected(world),
        Blocked if running(world).len() > 1 && world.network.config.loss == 0 => {
            let reason = t!("No messages get through. The processes' new events are concurrent.");
            Description::new(t!("Disconnected."), reason)
        }
        Blocked if let [last] = running(world)[..] => {
            let reason = t!(
                "The clock of {process} still ticks, but no other process hears of it.",
                process = world.title(last)
            );
            Description::new(t!("Disconnected."), reason)
        }
        Blocked => Description::new(t!("Disconnected."), ""),
        Partial => divided(world, observation).unwrap_or_default(),
        _ => Description::default(),
    };
    Description {
        evidence: evidence(world, observation),
        sides: world.sides().into_iter().map(|side| side_note(world, observation, side)).collect(),
        ..description
    }
}

fn connected(world: &World) -> Description {
    let are_all_running = running(world).len() == world.nodes.len();
    let reason = if !world.config.merge || !world.config.tick {
        t!("With a clock rule off, vector clocks don't capture the happened-before relation.")
    } else if !world.network.cuts.is_empty() {
        t!("Despite the cut, timestamps can be relayed to every running process.")
    } else if !are_all_running {
        t!("The running processes go on ordering their events.")
    } else if world.config.rate == 0 && world.nodes.iter().all(|slot| slot.disk.events == 0) {
        t!("The clocks will tick when you send a message.")
    } else {
        t!("Messages carry timestamps, so every process can learn of the others' events.")
    };
    let headline = if are_all_running { t!("Connected.") } else { t!("Still working.") };
    Description::new(headline, reason)
}

fn divided(world: &World, observation: &Observation) -> Option<Description> {
    // The smallest set of sources is a group whose members hear only from each other.
    let groups = observation.unmet.iter().map(|need| sources(observation, need.user));
    let group = groups.min_by_key(NodeSet::len).filter(|_| !world.network.cuts.is_empty())?;
    let others: Vec<NodeId> =
        running(world).into_iter().filter(|process| !group.contains(*process)).collect();
    let is_heard =
        observation.met.iter().any(|need| others.contains(&need.user) && group.contains(source(*need)));
    let group = names(world, group.iter());
    let others = names(world, others);
    let reason = if is_heard {
        t!("{group} can send messages but can't learn of new events on {others}.", group, others)
    } else {
        t!("New events on {group} are concurrent with those on {others}.", group, others)
    };
    Some(Description::new(t!("Partitioned."), reason))
}

fn evidence(world: &World, observation: &Observation) -> String {
    if observation.state == Working {
        return t!("Logical clocks need no leader or quorum: each process keeps its own.").to_owned();
    }
    let Some(need) = observation.unmet.first() else { return String::new() };
    let known = sources(observation, need.user);
    t!(
        "No new message from {others} can reach {process}, even indirectly.",
        others = names(world, world.ids().filter(|other| !known.contains(*other))),
        process = world.title(need.user)
    )
}

fn side_note(world: &World, observation: &Observation, nodes: NodeSet) -> SideNote {
    let Some(member) = running(world).into_iter().find(|process| nodes.contains(*process)) else {
        return SideNote::new(nodes, false, t!("no running process"));
    };
    if observation.served().contains(member) {
        SideNote::new(nodes, true, t!("connected on this side"))
    } else {
        SideNote::new(nodes, false, t!("{process} is cut off", process = world.title(member)))
    }
}
