//! The proposals that follow a fault, and the partitions that are worth trying on Paxos.

use super::outlook::{can_finish, is_done, proposers};
use super::picture::step;
use super::status::status;
use crate::paxos::{Kind, Paxos, Step};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, LiveContext, MS, Micros, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Paxos>;

pub const LIVE: Live<Paxos> = Live {
    status: |world| Some(status(world)),
    work,
    work_interval: |world| Some(interval(world)),
    ongoing_work,
    times_each_request: false,
    splits,
    resizing: |_| Some(Resizing::by_new_run("acceptors")),
};

/// Above all the credits that proposers start with.
const FIRST_AMOUNT: u64 = 401;

fn interval(world: &World) -> Micros {
    (2 * world.network.config.delay_max).max(40 * MS)
}

fn propose(world: &World, proposer: NodeId, nth: u64) -> Work {
    let value = format!("credit {}", FIRST_AMOUNT + world.commands_given + nth);
    Work {
        input: run_command(proposer, "propose", &[("value", &value)]),
        label: t!("Propose {value}", value),
    }
}

pub fn is_busy(world: &World, proposer: NodeId) -> bool {
    matches!(step(world, proposer), Step::Prepares { .. } | Step::Proposes { .. })
}

/// Picking the lowest proposal number makes the proposers take turns.
fn work(world: &World) -> Option<Work> {
    let running = world.running(Kind::Proposer);
    let next = running.min_by_key(|node| (is_busy(world, *node), world.node(*node).disk.highest))?;
    Some(propose(world, next, 0))
}

/// After a fault, asks for one proposal that can finish and one that can't, unless such a proposal is under way.
fn ongoing_work(world: &World) -> Vec<Input> {
    // A new proposal would hide what happens to a learner that doesn't ask for one.
    let would_hide_bug = !world.config.query && world.config.learners().any(|node| !is_done(world, node));
    if !world.is_rerun_due(interval(world)) || would_hide_bug {
        return Vec::new();
    }
    let next = |is_able: bool| {
        let alike = || proposers(world).filter(move |node| can_finish(world, *node) == is_able);
        let idle = alike().filter(|node| is_done(world, *node));
        idle.min_by_key(|node| world.node(*node).disk.highest)
            .filter(|_| !alike().any(|node| is_busy(world, node)))
    };
    next(true)
        .into_iter()
        .chain(next(false))
        .zip(0..)
        .map(|(node, nth)| propose(world, node, nth).input)
        .collect()
}

fn splits(world: &World) -> Vec<Split> {
    let config = world.config;
    let mut splits = Vec::new();
    if config.acceptors >= 3 {
        let minority = || config.acceptors().take((config.acceptors as usize - 1) / 2);
        let side = config.proposers().take(1).chain(minority()).chain(config.learners().take(1));
        splits.push(Split::new(t!("Cut off a proposer with a minority"), side));
        splits.push(Split::new(t!("Cut off a minority of the acceptors"), minority()));
    }
    splits.push(Split::new(t!("Cut off the proposers"), config.proposers()));
    splits
}
