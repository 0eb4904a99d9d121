//! Paxos's status: what has become of the value, and which proposals are still possible.

use super::live::{World, is_busy};
use super::outlook::{Outlook, can_finish, has_quorum, is_done, proposers, reached_by, working_acceptors};
use netsplit_kit::quorum::majority;
use netsplit_kit::remedy::{Remedy, after, find_remedy};
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::outages;
use netsplit_sim::{Input, Margin, NodeId, NodeSet, ServiceState, SideNote, Sim, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let outlook = Outlook::of(world);
    let chosen = world.monitors.chosen.as_ref().map(|chosen| &*chosen.v);
    let has_proposer = proposers(world).next().is_some();
    let is_hindered = !outlook.unserved.is_empty() || !has_proposer;
    // Killing the proposers whose later proposals were failing must not look like a repair.
    let is_stuck = outlook.is_stuck || !has_proposer && world.commands_given > 0;
    let state = match chosen {
        Some(_) if !is_stuck && outlook.uninformed.is_empty() => ServiceState::Finished,
        _ if outlook.served.is_empty() => ServiceState::Blocked,
        _ if !outlook.unserved.is_empty() => ServiceState::Partial,
        Some(_) => ServiceState::Recovering,
        None => ServiceState::Working,
    };
    let headline = match chosen {
        Some(value) if !is_safe(world, value) => {
            t!("{value} is chosen, but it might not stay chosen.", value)
        }
        Some(value) if matches!(state, ServiceState::Blocked | ServiceState::Partial) => {
            failure(world, &outlook, value)
        }
        Some(value) if is_hindered => t!("{value} stays chosen.", value),
        // *Why?* quotes this beside a failure, so the two must differ only in what becomes of new proposals.
        Some(value) if world.commands_given > 0 || world.last_change_at.is_some() => {
            t!("{value} stays chosen: new proposals adopt it.", value)
        }
        Some(value) => t!("{value} is chosen for good.", value),
        None if outlook.will_choose => t!("Choosing a value.").to_owned(),
        None => t!("No value is being chosen.").to_owned(),
    };
    let mut status = Status::new(state, headline, "");
    if is_hindered {
        let (reason, remedy) = match duel_remedy(world, &outlook) {
            Some(remedy) => (t!("Proposers keep outbidding each other in a livelock.").to_owned(), remedy),
            None => (obstacle(world, &outlook), remedy(world, &outlook)),
        };
        status.detail = reason;
        remedy.add_to(&mut status);
    } else if state == ServiceState::Recovering {
        let learners = world.in_words(outlook.uninformed.iter());
        status.detail = t!("{learners} won't learn the chosen value until the next proposal.", learners);
    } else {
        (status.detail, status.margin) = reserve(world, &outlook);
    }
    if state == ServiceState::Finished
        && let Some(sequel) = sequel(world)
    {
        status.detail = format!("{sequel} {}", status.detail);
    }
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    Status { evidence: evidence(world, &outlook), unserved: outlook.unserved, sides, ..status }
}

/// Announces the proposal that follows a fault, because the protocol seemed to have finished.
fn sequel(world: &World) -> Option<String> {
    let changed_at = world.last_change_at?;
    if let Some(node) = proposers(world).find(|node| is_busy(world, *node)) {
        let proposer = world.title(node);
        let value = &*world.node(node).disk.wish;
        let is_rival = *world.monitors.chosen.as_ref()?.v != *value;
        return is_rival.then(|| t!("As a test, {proposer} tries {value}.", proposer, value));
    }
    let is_quiet = proposers(world).next().is_some() && proposers(world).all(|node| is_done(world, node));
    (is_quiet && Some(changed_at) > world.last_command_at)
        .then(|| t!("The next proposal will test that.").to_owned())
}

fn failure(world: &World, outlook: &Outlook, value: &str) -> String {
    let fails = |node| outlook.unserved.contains(node);
    if !proposers(world).any(fails) && !outlook.unserved.is_empty() {
        t!("{value} stays chosen, but not every learner knows.", value)
    } else if proposers(world).all(fails) {
        t!("{value} stays chosen, but new proposals fail.", value)
    } else {
        t!("{value} stays chosen, but some proposals fail.", value)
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

/// Says why proposals succeed, and how many acceptors they can do without.
fn reserve(world: &World, outlook: &Outlook) -> (String, Option<Margin>) {
    let mut reaches = outlook.served.iter().map(|node| reached_by(world, node));
    let among = reaches.next().unwrap_or_default();
    let proposers = world.in_words(proposers(world));
    // With a partial partition, it matters which acceptor crashes.
    if reaches.any(|other| other != among) {
        return (t!("{proposers} can reach enough acceptors.", proposers), None);
    }
    let count = among.len() as u64;
    let all = world.config.acceptors;
    let absent = outages(world, world.ids().filter(|node| !world.is_up(*node)));
    // The count of acceptors wouldn't acknowledge the crash of a proposer or a learner.
    if count == all && !absent.is_empty() {
        return (absent, None);
    }
    let needed = world.config.quorum_size();
    let reach = t!("Proposals reach {count} of the {all} acceptors and need {needed}.", count, all, needed);
    (reach, Some(Margin { crashes: count - needed, among }))
}

fn obstacle(world: &World, outlook: &Outlook) -> String {
    let all = world.config.acceptors;
    let needed = world.config.quorum_size();
    let count = working_acceptors(world).count() as u64;
    let (able, unable): (Vec<_>, Vec<_>) = proposers(world).partition(|node| outlook.served.contains(*node));
    let cut_off: Vec<_> = outlook.unserved.iter().filter(|node| !has_quorum(world, *node)).collect();
    if count == 0 {
        t!("No acceptor is working.").to_owned()
    } else if count < needed {
        tn!(
            count,
            "A proposal needs {needed} of the {all} acceptors, but only {n} is working.",
            "A proposal needs {needed} of the {all} acceptors, but only {n} are working.",
            all,
            needed
        )
    } else if able.is_empty() && unable.is_empty() {
        t!("No proposer is working, so nothing is proposed.").to_owned()
    } else if able.is_empty() && unable.iter().all(|node| cut_off.contains(node)) {
        t!("No proposer can reach a majority of the acceptors.").to_owned()
    } else if !cut_off.is_empty() {
        t!("{nodes} can't reach a majority of the acceptors.", nodes = world.in_words(cut_off))
    } else if unable.is_empty() {
        t!("{learners} won't learn the value.", learners = world.in_words(outlook.unserved.iter()))
    } else {
        t!("Too few replies reach {proposers} before the timeout.", proposers = world.in_words(unable))
    }
}

fn is_improved(before: &Outlook, after: &World) -> bool {
    let served = Outlook::of(after).served;
    proposers(after).any(|node| served.contains(node))
        && (before.unserved.is_empty() || before.unserved.iter().any(|node| served.contains(node)))
}

fn remedy(world: &World, outlook: &Outlook) -> Remedy {
    // Nodes are revived in this order, and one proposer is enough.
    let config = world.config;
    let missing = usize::from(proposers(world).next().is_none());
    let nodes =
        config.proposers().take(missing).chain(config.acceptors()).chain(config.proposers().skip(missing));
    find_remedy(world, nodes.chain(config.learners()), &|after| is_improved(outlook, after))
}

/// Recognises a livelock by its cure, which is to leave a single proposer (§2.4).
fn duel_remedy(world: &World, outlook: &Outlook) -> Option<Remedy> {
    let first = proposers(world).find(|node| can_finish(world, *node) && outlook.unserved.contains(*node))?;
    let rivals: Vec<NodeId> = proposers(world).filter(|node| *node != first).collect();
    let inputs: Vec<Input> = rivals.iter().map(|node| run_command(*node, "give-way", &[])).collect();
    is_improved(outlook, &after(world, &inputs).live_context()).then(|| Remedy {
        text: t!("Tell {proposers} to give way.", proposers = world.in_words(rivals)),
        inputs,
    })
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let here = || proposers(world).filter(|node| nodes.contains(*node));
    let reach = here().map(|node| reached_by(world, node).len()).max();
    let count =
        reach.unwrap_or_else(|| working_acceptors(world).filter(|node| nodes.contains(*node)).count());
    let all = world.config.acceptors;
    let is_working = here().any(|node| can_finish(world, node));
    let text = match reach {
        None => t!("{count} of {all} acceptors, no proposer", count, all),
        Some(_) if is_working => t!("{count} of {all} acceptors: can choose", count, all),
        Some(_) => t!("{count} of {all} acceptors: can't choose", count, all),
    };
    SideNote::counting(nodes, is_working, text)
}

fn evidence(world: &World, outlook: &Outlook) -> String {
    let all = world.config.acceptors;
    let needed = world.config.quorum_size();
    let Some(node) = outlook.unserved.iter().chain(outlook.served.iter()).next() else {
        return String::new();
    };
    let count = reached_by(world, node).len();
    let node = world.title(node);
    t!(
        "{node} can reach {count} of the {all} acceptors. A proposal needs {needed}.",
        node,
        count,
        all,
        needed
    )
}
