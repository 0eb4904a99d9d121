//! The status of asynchronous consensus: whether the processes will ever decide, and what stops them.

use super::live::{World, decision, has_decided, is_left_out, is_rerun_coming, start_again};
use crate::flp::adversary::is_in_control;
use crate::flp::instance::{Instance, configuration};
use crate::flp::message::digit;
use crate::flp::{Process, only_value, param, valence};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages};
use netsplit_sim::ServiceState::{Blocked, Partial, Unknown};
use netsplit_sim::{
    Condition, Description, Need, NodeId, NodeSet, Observation, Progress, Repair, Request, Service, SideNote,
    Status, Timing, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Process> = Service {
    progress: |world, attempt| {
        Progress::served_if(is_responsive(world, attempt.need.user) && has_decided(world, attempt.need.user))
    },
    condition: |world| if is_over(world) { Condition::Finished } else { Condition::Normal },
    repairs,
    describe,
    ..Service::new(needs, request, timing)
};

/// A process that is behind gains one step for each timeout, and a forecast has time for this many.
const STEPS_PER_FORECAST: u64 = 16;
/// The adversary searches for the valence before every delivery, which takes longer the further a process is behind.
const LAG_MAX: u64 = 2 * STEPS_PER_FORECAST;
/// The votes that a fault has lost are all resent within this many timeouts.
const TIMEOUTS_TO_SETTLE: u64 = 4;

fn working(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|process| is_responsive(world, *process))
}

fn is_over(world: &World) -> bool {
    working(world).next().is_some() && working(world).all(|process| has_decided(world, process))
}

/// No run could show that the adversary never loses, but the valence proves it, so no process has a decision to
/// wait for.
fn needs(world: &World) -> Vec<Need> {
    if is_adversary_winning(world) {
        Vec::new()
    } else if working(world).next().is_none() {
        // *Why?* tells this outage from the adversary's by who is unserved.
        world.ids().map(Need::of).collect()
    } else {
        working(world).map(Need::of).collect()
    }
}

fn is_adversary_winning(world: &World) -> bool {
    let network = world.network;
    !world.config.coin
        && working(world).count() == world.nodes.len()
        && network.cuts.is_empty()
        && network.rules.is_empty()
        && network.config.loss == 0
        && is_in_control(world.nodes, world.config)
        && outlasts_last_fault(world)
}

/// The valence doesn't know of votes that a fault has lost, and the adversary might not last until they are resent.
fn outlasts_last_fault(world: &World) -> bool {
    let settled_at = world.last_change_at.map_or(0, |at| at + TIMEOUTS_TO_SETTLE * world.config.patience);
    world.now >= settled_at
        || is_in_control(world.after(settled_at - world.now).live_context().nodes, world.config)
}

fn request(world: &World, need: Need) -> Request {
    if is_left_out(world, need.user) { start_again(need.user).into() } else { Request::default() }
}

/// It can take many rounds until enough coins match. Without a fault, no timeout has to expire.
fn timing(world: &World) -> Timing {
    let lag = straggler(world).map_or(0, |(_, lag)| lag.min(LAG_MAX));
    let is_faulty = world.last_change_at.is_some() || world.network.config.loss > 0;
    Timing {
        hops: if world.config.coin { 40 } else { 6 },
        work: 0,
        timeout: if is_faulty { world.config.patience * (1 + lag / STEPS_PER_FORECAST) } else { 0 },
    }
}

/// Returns the process that is the most steps behind one that it can reach, and by how many.
fn straggler(world: &World) -> Option<(NodeId, u64)> {
    let disks = configuration(world.nodes);
    let step = |process: NodeId| disks[process.index()].step();
    let lag = |process| {
        let helpers = working(world).filter(|other| world.are_connected(process, *other));
        helpers.map(step).max().unwrap_or(0).saturating_sub(step(process))
    };
    working(world).map(|process| (process, lag(process))).max_by_key(|(_, lag)| *lag)
}

/// Returns the working processes whose votes can reach `process`, including itself.
fn peers(world: &World, process: NodeId) -> impl Iterator<Item = NodeId> {
    working(world).filter(move |other| !world.network.blocks(*other, process))
}

fn has_quorum(world: &World, process: NodeId) -> bool {
    is_responsive(world, process) && peers(world, process).count() as u64 >= world.config.quorum()
}

fn is_round_possible(world: &World) -> bool {
    working(world).any(|process| has_quorum(world, process))
}

fn repairs(world: &World) -> Vec<Repair> {
    let coin =
        Repair { text: t!("Turn on “Flip a coin”.").to_owned(), inputs: vec![set(param::coin.on())] };
    if world.config.coin { Vec::new() } else { vec![coin] }
}

/// No copy of the world can run ahead of the reader's own deliveries, or as far as a long catch-up takes.
pub fn status_without_forecast(world: &World) -> Option<Status> {
    if decision(world).is_some() {
        return None;
    }
    if world.config.by_hand && is_round_possible(world) {
        let outcomes = valence(&configuration(world.nodes), world.config).outcomes;
        let headline = match only_value(outcomes) {
            Some(value) => t!("Only {value} can be decided now.", value = digit(value)),
            None => t!("Still undecided.").to_owned(),
        };
        return Some(Status::new(Blocked, headline, t!("Deliver a message to go on.")));
    }
    let (process, _) = straggler(world).filter(|(_, lag)| *lag > LAG_MAX && !world.config.coin)?;
    let process = world.title(process);
    let detail = t!("{process} missed some votes and will ask for them again to catch up.", process);
    Some(Status::new(Unknown, t!("Still undecided."), detail))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Blocked => blocked(world, observation),
        // A quorum can have to sit out a timeout, and then looks as stuck as the rest.
        Partial if decision(world).is_none() && !observation.unmet.is_empty() => {
            Description::new(t!("Not every process will decide."), "")
        }
        Partial => divided(world, &observation.unserved()),
        _ => progress(world),
    };
    let why = if observation.state.is_outage() { description.reason.clone() } else { reserve(world) };
    Description {
        evidence: sentences(&[&outages(world, world.ids()), &why]),
        sides: world.sides().into_iter().map(|side| side_note(world, side)).collect(),
        ..description
    }
}

/// Describes a run in which every working process has decided, or is going to.
fn progress(world: &World) -> Description {
    let Some(value) = decision(world) else { return undecided(world) };
    let is_disputed = configuration(world.nodes).iter().any(|disk| disk.has_decided(!value));
    let value = digit(value);
    if is_disputed {
        Description::new(t!("Both values have been decided."), "")
    } else if is_rerun_coming(world) {
        let reason = weakness(world).unwrap_or(t!("A new instance starts soon."));
        Description::new(t!("The decision ({value}) stands.", value), reason)
    } else if is_over(world) {
        Description::new(t!("Consensus: {value} is decided.", value), reserve(world))
    } else {
        Description::new(t!("{value} is decided, and the rest are catching up.", value), "")
    }
}

fn undecided(world: &World) -> Description {
    let headline = if world.config.coin && is_round_possible(world) {
        t!("Coin flips ensure a decision with probability 1.")
    } else {
        t!("With this timing, the processes will decide.")
    };
    let reason = match world.monitors.instance {
        Instance(0) => String::new(),
        // The cards have just lost the decision that the reader saw.
        Instance(earlier) => t!("This is instance {number}.", number = earlier + 1),
    };
    Description::new(headline, reason)
}

fn blocked(world: &World, observation: &Observation) -> Description {
    if is_adversary_winning(world) {
        let reason = t!("The adversary delays every decisive message. All processes are running.");
        return Description::new(t!("Undecided for ever."), reason);
    }
    let quorate: Vec<NodeId> = working(world).filter(|process| has_quorum(world, *process)).collect();
    let count = quorate.len() as u64;
    // If exactly a quorum takes part, all hear the same votes, so the timing makes no difference.
    let is_livelock = count == world.config.quorum()
        && quorate.iter().all(|process| peers(world, *process).eq(quorate.iter().copied()))
        && !world.config.coin
        && decision(world).is_none()
        && !observation.is_network_to_blame();
    if is_livelock {
        let reason = t!("The {count} connected processes swap 0 and 1 in every round.", count);
        Description::new(t!("Undecided for ever."), reason)
    } else if count == 0 {
        Description::new(t!("No round can finish."), census(world))
    } else {
        divided(world, &observation.unserved())
    }
}

fn divided(world: &World, unserved: &NodeSet) -> Description {
    if unserved.is_empty() {
        return Description::default();
    }
    let nodes = names(world, unserved.iter());
    let is_news = unserved.iter().all(|process| !has_decided(world, process));
    let headline = match decision(world).filter(|_| is_news).map(digit) {
        Some(value) => t!("{nodes} won't learn that {value} is decided.", nodes, value),
        None => t!("{nodes} can't decide.", nodes),
    };
    Description::new(headline, "")
}

/// Says what the faults mean for a run in which every working process decides in spite of them.
fn reserve(world: &World) -> String {
    weakness(world).map_or_else(|| census(world), str::to_owned)
}

/// Says why a new instance would leave some working process undecided, if it would.
fn weakness(world: &World) -> Option<&'static str> {
    if !is_round_possible(world) {
        return Some(t!("A new instance would lack a quorum."));
    }
    let is_divided = working(world).any(|process| !has_quorum(world, process));
    is_divided.then_some(t!("Only the side with a quorum could decide again."))
}

/// Compares the working processes with the N − t that a round needs.
fn census(world: &World) -> String {
    let all = world.config.processes;
    let needed = world.config.quorum();
    let count = working(world).count() as u64;
    if count >= needed && !is_round_possible(world) {
        return t!("A round needs {needed} working processes on one side.", needed);
    }
    tn!(
        count,
        "{n} of {all} processes is working, and a round needs {needed}.",
        "{n} of {all} processes are working, and a round needs {needed}.",
        all,
        needed
    )
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let count = nodes.iter().filter(|node| world.is_up(*node)).count();
    let all = world.config.processes;
    let is_working = nodes.iter().any(|node| has_quorum(world, node));
    let text = if is_working {
        t!("{count} of {all}: has a quorum", count, all)
    } else {
        t!("{count} of {all}: no quorum", count, all)
    };
    SideNote::new(nodes, is_working, text)
}
