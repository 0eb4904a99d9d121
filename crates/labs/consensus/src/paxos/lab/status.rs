//! Paxos's status: what has become of the value, and which proposals are still possible.

use super::live::{
    World, has_quorum, is_busy, is_done, is_testing, ongoing_work, propose, proposers, reached_by,
    working_acceptors,
};
use crate::paxos::{Kind, Paxos};
use netsplit_kit::quorum::majority;
use netsplit_kit::status_words::{lost_replies, names};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{
    Condition, Description, Margin, Need, NodeId, NodeSet, Observation, Progress, Request, Service, SideNote,
    Sim, Timing, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Paxos> = Service {
    progress: |world, attempt| Progress::served_if(is_done(world, attempt.need.user)),
    are_parts_exclusive: true,
    condition,
    describe,
    ..Service::new(needs, request, timing)
};

/// The part that the learners share. No proposer has this number.
const LEARNING: u32 = u32::MAX;

/// A promise that is on its way now leads to an acceptance at the learners within this many delays.
const DELAYS_TO_LEARN: u64 = 3;

/// Whether the proposers are still waiting for the reader.
fn is_unasked(world: &World) -> bool {
    !world.config.by_itself && world.config.proposers().all(|node| world.node(node).disk.highest == 0)
}

/// Returns the working learners that don't know the value, and that the proposals under way won't tell.
fn uninformed(world: &World) -> Vec<NodeId> {
    if is_unasked(world) {
        return Vec::new();
    }
    let is_waiting = |learner: &NodeId| !is_done(world, *learner) && !world.is_disk_stalled(*learner);
    let mut learners: Vec<NodeId> = world.running(Kind::Learner).filter(is_waiting).collect();
    if !learners.is_empty() {
        let soon = world.after(DELAYS_TO_LEARN * world.slowest_delay());
        learners.retain(|learner| !is_done(&soon.live_context(), *learner));
    }
    learners
}

/// Each proposer wants to finish a proposal, and gets its own copy of the world so that no duel is provoked.
fn needs(world: &World) -> Vec<Need> {
    let proposing = proposers(world).map(|user| Need { user, part: user.0.into() });
    let learning = uninformed(world).into_iter().map(|user| Need { user, part: LEARNING });
    proposing.chain(learning).filter(|need| !world.is_disk_stalled(need.user)).collect()
}

/// A learner has to make do with the proposals that come by themselves.
fn request(world: &World, need: Need) -> Request {
    if need.part == LEARNING {
        Request { inputs: ongoing_work(world), mark: 0 }
    } else if is_busy(world, need.user) {
        Request::default()
    } else {
        propose(world, need.user).input.into()
    }
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing { hops: 4, work: 0, timeout: config.learner_timeout.max(config.timeout + config.backoff) }
}

/// Killing the proposers whose later proposals were failing must not look like a repair.
fn condition(world: &World) -> Condition {
    let is_over = world.monitors.chosen.is_some()
        && uninformed(world).is_empty()
        && proposers(world).any(|proposer| !world.is_disk_stalled(proposer));
    if is_over { Condition::Finished } else { Condition::Normal }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let (reason, margin) = match observation.state {
        Finished if let Some(test) = test_proposal(world) => (test, None),
        Working | Finished => {
            let margin = margin(world, observation);
            (margin.as_ref().map_or_default(|margin| reserve(world, margin)), margin)
        }
        Blocked | Partial => (obstacle(world, &observation.unserved()), None),
        _ => (String::new(), None),
    };
    Description {
        headline: headline(world, observation),
        reason,
        evidence: sentences(&[&why_final(world, observation), &evidence(world, observation)]),
        margin,
        sides: world.sides().into_iter().map(|side| side_note(world, observation, side)).collect(),
    }
}

fn headline(world: &World, observation: &Observation) -> String {
    let Some(value) = world.monitors.chosen.as_ref().map(|chosen| &*chosen.v) else {
        let is_stuck = observation.state == Blocked;
        if !is_stuck && is_unasked(world) {
            return t!("No value is chosen yet.").to_owned();
        }
        return if is_stuck { t!("No proposal can finish.") } else { t!("Choosing a value.") }.to_owned();
    };
    match observation.state {
        _ if !is_safe(world, value) => t!("{value} is chosen, but it might not stay chosen.", value),
        Blocked => t!("{value} stays chosen, but proposals fail.", value),
        Partial if observation.unmet.iter().any(|need| need.part != LEARNING) => {
            t!("{value} stays chosen, but some proposals fail.", value)
        }
        // *Why?* quotes this beside a failure, so the two must differ only in what becomes of new proposals.
        Finished if world.commands_given > 0 || world.last_change_at.is_some() => {
            t!("{value} stays chosen: new proposals adopt it.", value)
        }
        Finished => t!("{value} is chosen for good.", value),
        _ => t!("{value} stays chosen.", value),
    }
}

/// Whether every later proposal has to adopt the chosen value.
fn is_safe(world: &World, value: &str) -> bool {
    let config = world.config;
    let votes = config.acceptors().filter_map(|node| world.node(node).disk.accepted.as_ref());
    votes.filter(|vote| *vote.v == *value).count() as u64 >= majority(config.acceptors)
        && config.majority
        && config.adopt
        && config.promise
        && config.own_numbers
        && config.stable
        && world.future().broken_assumptions().is_empty()
}

/// Announces the proposal that follows a fault, because the protocol seemed to have finished.
fn test_proposal(world: &World) -> Option<String> {
    world.last_change_at?;
    let node = proposers(world).find(|node| is_testing(world, *node))?;
    let value = &*world.node(node).disk.wish;
    let is_rival = *world.monitors.chosen.as_ref()?.v != *value;
    is_rival.then(|| t!("As a test, {proposer} tries {value}.", proposer = world.title(node), value))
}

/// Returns how many acceptors the proposals can do without, if they all reach the same ones.
fn margin(world: &World, observation: &Observation) -> Option<Margin> {
    let mut reaches = observation.met.iter().map(|need| reached_by(world, need.user));
    let among = reaches.next()?;
    let crashes = (among.len() as u64).checked_sub(world.config.quorum_size())?;
    // A learner needs a quorum too, so it has fewer acceptors to spare if it can't hear one of them.
    let hears_all = |learner| among.iter().all(|acceptor| !world.network.blocks(acceptor, learner));
    let holds = reaches.all(|other| other == among)
        && are_replies_timely(world)
        && world.config.learners().all(hears_all);
    holds.then_some(Margin { crashes, among })
}

fn reserve(world: &World, margin: &Margin) -> String {
    let is_reduced = (margin.among.len() as u64) < world.config.acceptors;
    match margin.crashes {
        0 if is_reduced => t!("Paxos can't survive another acceptor crash.").to_owned(),
        crashes if is_reduced => tn!(
            crashes,
            "Paxos can survive {n} more acceptor crash.",
            "Paxos can survive {n} more acceptor crashes."
        ),
        0 => t!("Paxos can't survive an acceptor crash.").to_owned(),
        crashes => {
            tn!(crashes, "Paxos can survive {n} acceptor crash.", "Paxos can survive {n} acceptor crashes.")
        }
    }
}

fn are_replies_timely(world: &World) -> bool {
    world.network.config.loss == 0 && 2 * world.slowest_delay() < world.config.timeout
}

fn obstacle(world: &World, unserved: &NodeSet) -> String {
    let all = world.config.acceptors;
    let needed = world.config.quorum_size();
    let count = working_acceptors(world).count() as u64;
    let cut_off: Vec<NodeId> = unserved.iter().filter(|node| !has_quorum(world, *node)).collect();
    let rivals = proposers(world).filter(|node| unserved.contains(*node)).count();
    if count == 0 {
        t!("No acceptor is working.").to_owned()
    } else if count < needed {
        tn!(count, "Only {n} of {all} acceptors is working.", "Only {n} of {all} acceptors are working.", all)
    } else if world.running(Kind::Proposer).next().is_none() {
        t!("No proposer is running.").to_owned()
    } else if let Some(loss) = lost_replies(world, cut_off.iter().copied(), world.config.acceptors()) {
        loss
    } else if world.running(Kind::Proposer).all(|proposer| !has_quorum(world, proposer)) {
        t!("No proposer can reach a majority.").to_owned()
    } else if !cut_off.is_empty() {
        t!("{nodes} can't reach a majority.", nodes = names(world, cut_off))
    } else if rivals > 1 && are_replies_timely(world) {
        t!("Proposers keep outbidding each other in a livelock.").to_owned()
    } else {
        String::new()
    }
}

fn side_note(world: &World, observation: &Observation, nodes: NodeSet) -> SideNote {
    let here = || proposers(world).filter(|node| nodes.contains(*node));
    let reach = here().map(|node| reached_by(world, node).len()).max();
    let count =
        reach.unwrap_or_else(|| working_acceptors(world).filter(|node| nodes.contains(*node)).count());
    let all = world.config.acceptors;
    let is_working = here().any(|node| observation.served().contains(node));
    let text = match reach {
        None => t!("{count} of {all} acceptors, no proposer", count, all),
        Some(_) if is_working => t!("{count} of {all} acceptors: can choose", count, all),
        Some(_) => t!("{count} of {all} acceptors: can't choose", count, all),
    };
    SideNote::new(nodes, is_working, text)
}

fn why_final(world: &World, observation: &Observation) -> String {
    let chosen = world.monitors.chosen.as_ref().map(|chosen| &*chosen.v);
    let Some(value) = chosen.filter(|value| observation.state == Finished && is_safe(world, value)) else {
        return String::new();
    };
    t!(
        "A majority has accepted {value}. Any two majorities overlap, so every new proposal hears of it.",
        value
    )
}

fn evidence(world: &World, observation: &Observation) -> String {
    let Some(need) = observation.unmet.iter().chain(&observation.met).next() else { return String::new() };
    t!(
        "{node} can reach {count} of the {all} acceptors. A proposal needs {needed}.",
        node = world.title(need.user),
        count = reached_by(world, need.user).len(),
        all = world.config.acceptors,
        needed = world.config.quorum_size()
    )
}
