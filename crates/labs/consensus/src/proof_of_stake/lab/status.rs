//! Says whether checkpoints are being finalized, and how much of the stake can vote.

use super::electorate::{Electorate, are_in_conflict, is_honest};
use super::live::World;
use super::picture::evidence;
use crate::clique::is_clique;
use crate::proof_of_stake::Evidence;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::find_remedy;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let groups = &Electorate::all(world);
    let status =
        conflict(world).or_else(|| uncertain(world, groups)).unwrap_or_else(|| by_stake(world, groups));
    let sides = world.sides().into_iter().map(|side| side_note(world, groups, side)).collect();
    Status { sides, unserved: outlook(world).unserved, ..status }
}

fn outlook(world: &World) -> Outlook {
    let mut groups = Electorate::all(world);
    groups.retain(|group| group.will_finalize() && is_clique(world.network, &group.members));
    let users = world.ids().filter(|node| is_responsive(world, *node) && is_honest(world, *node));
    Outlook::new(users, |node| groups.iter().any(|group| group.members.contains(&node)))
}

fn conflict(world: &World) -> Option<Status> {
    let honest = world.running(()).filter(|node| is_honest(world, *node));
    let furthest = honest.max_by_key(|node| world.node(*node).disk.finalized.1)?;
    world.running(()).any(|other| are_in_conflict(world, furthest, other)).then(|| {
        let detail = t!("Validators never revert a finalized block, so the fork stays. Start a new run.");
        Status::new(Partial, t!("The chain has split for good."), detail)
    })
}

fn uncertain(world: &World, groups: &[Electorate]) -> Option<Status> {
    let network = world.network;
    let is_poor = network.config.loss > 0
        || !network.rules.is_empty()
        || 2 * network.config.delay_max >= world.config.slot;
    let why = groups.iter().filter(|group| group.will_finalize()).find_map(|group| {
        if !is_clique(network, &group.members) {
            Some(t!("Blocks and votes reach only some validators directly. Heal the network."))
        } else if !group.has_supermajority() {
            None
        } else if !group.are_enough(&group.honest_members(world)) {
            Some(t!("The honest validators have too little stake to finalize on their own."))
        } else {
            (is_poor && group.is_lagging(world))
                .then(|| t!("Enough stake is online, but votes can be lost or late."))
        }
    })?;
    Some(Status::new(Unknown, t!("Finality is uncertain."), why))
}

fn by_stake(world: &World, groups: &[Electorate]) -> Status {
    if groups.iter().filter(|group| group.will_finalize()).count() > 1 {
        let detail = t!("The leak lets each side finalize its own branch.");
        let mut status = Status::new(Partial, t!("Finalized blocks will conflict."), detail);
        find_remedy(world, [], &|after| Electorate::all(after).len() == 1).add_to(&mut status);
        return status;
    }
    let now = outlook(world);
    let best = groups.iter().max_by_key(|group| group.percent());
    let share = best.map_or(0, Electorate::percent);
    let evidence = if world.config.two_thirds {
        t!("{share}% of the stake can vote together, and finality needs two thirds.", share)
    } else {
        t!("{share}% of the stake can vote together, and finality needs more than half.", share)
    };
    let status = match (best, now.state()) {
        (None, _) => {
            Status::new(Blocked, t!("The chain has stopped."), t!("No validator with stake is online."))
        }
        (_, Blocked) => Status::new(Blocked, t!("New blocks can't be finalized."), &evidence),
        (_, Partial) => {
            let detail = t!("That side has {share}% of the stake, and the rest have too little.", share);
            Status::new(Partial, t!("Only one side can finalize."), detail)
        }
        (Some(group), _) => united(world, group),
    };
    now.complete(Status { evidence, ..status }, world, world.ids(), &outlook)
}

fn united(world: &World, group: &Electorate) -> Status {
    let count = world.ids().filter(|node| is_responsive(world, *node)).count() as u64;
    let all = world.config.validators;
    let online = tn!(count, "{n} of {all} validators is online.", "{n} of {all} validators are online.", all);
    let status =
        |state, headline: &str, remark: &str| Status::new(state, headline, format!("{online} {remark}"));
    if !group.has_supermajority() {
        return status(
            Recovering,
            t!("Finality has stalled."),
            t!("Inactive stake leaks away until the rest can finalize."),
        );
    }
    if group.is_catching_up(world) {
        return status(Recovering, t!("Catching up."), t!("That's enough stake to finalize the backlog."));
    }
    let headline = t!("Blocks are being finalized.");
    if !world.network.cuts.is_empty() {
        return status(Working, headline, t!("Honest validators are still connected."));
    }
    if let Some(offence) = offence(world, group).filter(|_| count == all) {
        return status(Working, headline, &offence);
    }
    let margin = group.margin();
    let share = group.percent();
    let remark = match margin.as_ref().map(|margin| margin.crashes) {
        None => t!("That's enough stake.").to_owned(),
        Some(0) => t!("With {share}% of the stake voting, one more crash can stop finality.", share),
        Some(crashes) => tn!(
            crashes,
            "With {share}% of the stake voting, finality survives {n} crash.",
            "With {share}% of the stake voting, finality survives {n} crashes.",
            share
        ),
    };
    Status { margin, ..status(Working, headline, &remark) }
}

fn offence(world: &World, group: &Electorate) -> Option<String> {
    let Some(Evidence(one, other)) = evidence(world) else {
        let cheat = world.ids().find(|node| !is_honest(world, *node))?;
        return Some(t!("{name} is Byzantine, but hasn't been caught.", name = world.title(cheat)));
    };
    let name = world.title(one.by);
    Some(match group.head.stake(one.by, world.config) {
        0 if one.target_height == other.target_height => {
            t!("{name} was slashed for voting for two rival blocks.", name)
        }
        0 => t!("{name} was slashed for a surround vote.", name),
        _ => t!("{name} has been caught casting conflicting votes.", name),
    })
}

fn side_note(world: &World, groups: &[Electorate], side: NodeSet) -> SideNote {
    let Some(group) = groups.iter().find(|group| group.members.iter().any(|node| side.contains(*node)))
    else {
        return SideNote::new(side, false, t!("no stake on this side"));
    };
    let voters: Vec<_> = side.iter().filter(|node| group.members.contains(node)).collect();
    let share = group.percent_of(&voters);
    let is_enough = group.are_enough(&voters);
    let text = if is_enough {
        t!("{share}% stake: can finalize", share)
    } else if world.config.leak || group.will_finalize() {
        t!("{share}% stake", share)
    } else {
        t!("{share}% stake: can't finalize", share)
    };
    SideNote::counting(side, is_enough, text)
}
