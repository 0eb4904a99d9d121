//! Says whether the shop's payments are confirmed, and how much of the hash rate stands behind them.

use super::live::World;
use super::mining::{
    Mining, are_forked_for_good, fork_depth, has_fault, has_straggler, hash_rate, is_rejected, withholds,
};
use super::version_split::version_split;
use crate::clique::is_clique;
use crate::proof_of_work::byzantine::TWICE;
use crate::proof_of_work::{SHOP, param};
use netsplit_kit::reach::{is_open, is_responsive};
use netsplit_kit::remedy::{Remedy, find_remedy};
use netsplit_kit::script::set;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let mining = &Mining::of(world);
    let mut status = if mining.with_shop.is_empty() {
        blocked(world, mining)
    } else {
        let troubles = [partly_linked, version_split, forked, overpowered, catching_up];
        troubles.iter().find_map(|trouble| trouble(world, mining)).unwrap_or_else(|| growing(world, mining))
    };
    if matches!(status.state, Blocked | Partial) && world.is_up(SHOP) {
        status.unserved.insert(SHOP);
        if status.evidence.is_empty() {
            status.evidence = t!(
                "Miners with {share}% of the hash rate extend the shop's chain.",
                share = percent(world, &mining.with_shop)
            );
        }
        if mining.online.iter().any(|miner| are_forked_for_good(world, *miner, SHOP)) {
            if status.remedy.is_empty() {
                find_remedy(world, [], &|after| after.network.cuts.is_empty()).add_to(&mut status);
            }
            let text = t!("Turn on “Follow the longest chain”.").to_owned();
            Remedy { text, inputs: vec![set(param::longest.on())] }.add_to(&mut status);
        }
    }
    Status { sides: world.sides().into_iter().map(|side| side_note(world, mining, side)).collect(), ..status }
}

pub fn percent(world: &World, miners: &[NodeId]) -> u64 {
    (hash_rate(world, miners) + 50) / 100
}

fn with_remedy(world: &World, mut status: Status, works: &dyn Fn(&World, &Mining) -> bool) -> Status {
    find_remedy(world, world.ids(), &|after| works(after, &Mining::of(after))).add_to(&mut status);
    status
}

fn blocked(world: &World, mining: &Mining) -> Status {
    let is_heard = mining.online.iter().any(|miner| is_open(world.network, *miner, SHOP));
    let (headline, why) = if mining.online.is_empty() {
        (t!("The chain has stopped."), t!("No miner is online. It only takes one.").to_owned())
    } else if !is_responsive(world, SHOP) && mining.rivals.len() > 1 {
        (
            t!("The shop is offline."),
            t!("The miners are split, and each side builds its own branch.").to_owned(),
        )
    } else if !is_responsive(world, SHOP) {
        (
            t!("The shop is offline."),
            t!(
                "Mining goes on with {share}% of the hash rate, but no goods are delivered.",
                share = percent(world, &mining.online)
            ),
        )
    } else if is_heard {
        (t!("No new confirmations."), t!("The shop isn't getting any blocks it can accept.").to_owned())
    } else {
        (
            t!("No new confirmations."),
            t!(
                "Mining goes on with {share}% of the hash rate, but no block reaches the shop.",
                share = percent(world, &mining.online)
            ),
        )
    };
    with_remedy(world, Status::new(Blocked, headline, why), &|after, mining| {
        !mining.with_shop.is_empty() && partly_linked(after, mining).is_none()
    })
}

fn partly_linked(world: &World, mining: &Mining) -> Option<Status> {
    (!is_clique(world.network, &[&mining.with_shop[..], &[SHOP]].concat())).then(|| {
        let detail = t!(
            "Blocks reach only some nodes directly, so forks and delays depend on luck. Heal the network."
        );
        Status::new(Unknown, t!("Some links are cut."), detail)
    })
}

fn forked(world: &World, mining: &Mining) -> Option<Status> {
    let rival = mining.rivals.iter().map(|group| percent(world, group)).max()?;
    let own = percent(world, &mining.with_shop);
    let detail = if !world.config.longest {
        t!("No node ever leaves its own branch.").to_owned()
    } else if own > rival {
        t!(
            "The shop's side has {own}% of the hash rate versus {rival}%, so its branch should win.",
            own,
            rival
        )
    } else {
        t!(
            "The shop's side has {own}% of the hash rate versus {rival}%, so payments are at risk.",
            own,
            rival
        )
    };
    let status = Status::new(Partial, t!("The miners are split."), detail);
    Some(with_remedy(world, status, &|after, mining| {
        mining.rivals.is_empty() && partly_linked(after, mining).is_none()
    }))
}

/// Returns a miner that withholds blocks and has at least half of the hash rate that is at work.
fn dominant_attacker(world: &World, mining: &Mining) -> Option<NodeId> {
    let total = hash_rate(world, &mining.with_shop);
    mining
        .with_shop
        .iter()
        .copied()
        .find(|miner| withholds(world, *miner) && 2 * world.config.hash_share(*miner) >= total)
}

fn overpowered(world: &World, mining: &Mining) -> Option<Status> {
    let miner = world.title(dominant_attacker(world, mining)?);
    let detail =
        t!("{miner} has at least half of the active hash rate, so it can replace confirmed blocks.", miner);
    let status = Status::new(Partial, t!("No honest majority."), detail);
    Some(with_remedy(world, status, &|after, mining| dominant_attacker(after, mining).is_none()))
}

fn catching_up(world: &World, mining: &Mining) -> Option<Status> {
    let honest = mining.with_shop.iter().copied().filter(|miner| world.node(*miner).fault.is_none());
    let nodes: Vec<NodeId> = honest.chain([SHOP]).collect();
    world.last_change_at?;
    let depth = nodes.iter().map(|node| fork_depth(world, *node, SHOP)).max()?;
    // Forks of one block also happen without any fault.
    if depth <= 1 && !has_straggler(world, &nodes) {
        return None;
    }
    let (headline, detail) = if depth > 0 {
        (
            t!("The chain is still forked."),
            t!("The branch that gets ahead will win, and payments on the other can be reversed."),
        )
    } else {
        (t!("Catching up."), t!("A node that has missed blocks fetches them when the next block arrives."))
    };
    Some(Status::new(Recovering, headline, detail))
}

fn growing(world: &World, mining: &Mining) -> Status {
    let count = mining.online.len() as u64;
    let all = world.config.miners;
    let online = tn!(count, "{n} of {all} miners is online.", "{n} of {all} miners are online.", all);
    let remark = misconduct(world, mining).unwrap_or_else(|| {
        if !world.network.cuts.is_empty() {
            t!("Every running miner can still reach the shop.").to_owned()
        } else if world.network.config.loss > 0 {
            t!("Lost blocks cause extra forks.").to_owned()
        } else if count == all {
            tn!(
                world.config.confirmations,
                "The shop delivers after {n} confirmation.",
                "The shop delivers after {n} confirmations."
            )
        } else if world.config.retarget > 0 {
            t!("The difficulty adapts to the lower hash rate.").to_owned()
        } else {
            t!(
                "Mining needs no quorum, but it's slower with {share}% of the hash rate.",
                share = percent(world, &mining.online)
            )
        }
    });
    Status::new(Working, t!("The chain is growing."), format!("{online} {remark}"))
}

fn misconduct(world: &World, mining: &Mining) -> Option<String> {
    let node = *mining
        .online
        .iter()
        .find(|miner| world.node(**miner).fault.is_some() || is_rejected(world, **miner))?;
    let miner = world.title(node);
    Some(if is_rejected(world, node) {
        t!("{miner}'s blocks fail the checks and are rejected.", miner)
    } else if has_fault(world, node, &TWICE) {
        t!("{miner} tries to double-spend, which takes luck without a majority.", miner)
    } else if withholds(world, node) {
        t!("{miner} withholds blocks to waste the others' work.", miner)
    } else {
        t!("{miner}'s invalid blocks go unchecked.", miner)
    })
}

fn side_note(world: &World, mining: &Mining, side: NodeSet) -> SideNote {
    let miners: Vec<NodeId> = mining.online.iter().copied().filter(|miner| side.contains(*miner)).collect();
    if miners.is_empty() {
        return SideNote::new(side, false, t!("no running miner"));
    }
    let has_majority = 2 * hash_rate(world, &miners) > hash_rate(world, &mining.online);
    SideNote::counting(side, has_majority, t!("this side mines {share}%", share = percent(world, &miners)))
}
