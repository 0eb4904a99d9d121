//! Finds out on a copy of the world what becomes of the banks that are in doubt, so that the status can say so.

use crate::atomic_commit::lab::processes::{World, banks, doubt, reaches};
use crate::atomic_commit::{Decision, Participation, Tx, param};
use netsplit_kit::script::set;
use netsplit_sim::{NodeId, NodeSet};

/// Long enough for a bank to ask each of three coordinators, and for their ballots to finish.
const TIMEOUTS: u64 = 12;

#[derive(Default)]
pub struct Fate {
    /// The banks that stay in doubt until a fault ends.
    pub stuck: NodeSet,
    /// The banks that have missed a decision, and will learn it by asking.
    pub late: NodeSet,
    /// How the transaction of the first late bank ends, unless the decision is already in flight.
    pub late_outcome: Option<(Tx, Decision)>,
    /// A transaction in doubt that the first process ends up committing, and the second aborting.
    pub disagreement: Option<(Tx, [NodeId; 2])>,
}

impl Fate {
    pub fn of(world: &World) -> Self {
        let mut future = world.future();
        future.apply_input(&set(param::rate.per_second(0)), None).expect("the rate is a live setting");
        let round = world.config.longest_timeout() + world.config.round_trip(world.slowest_delay());
        let future = future.live_context().after(TIMEOUTS * round);
        let end = future.live_context();
        let stuck: NodeSet = banks(world).filter(|bank| doubt(&end, *bank).is_some()).collect();
        let late: NodeSet =
            banks(world).filter(|bank| has_missed(world, *bank) && !stuck.contains(*bank)).collect();
        let soon = world.after(world.slowest_delay() + 1);
        let outcome = |bank: NodeId| {
            let tx = doubt(&soon.live_context(), bank)?.tx;
            Some((tx, end.node(bank).disk.decision(tx)?))
        };
        let late_outcome = late.iter().find_map(outcome);
        let disagreement = banks(world).find_map(|bank| disagreement(&end, doubt(world, bank)?.tx));
        Fate { stuck, late, late_outcome, disagreement }
    }
}

/// Whether a bank is in doubt about a decision that doesn't come the usual way.
fn has_missed(world: &World, bank: NodeId) -> bool {
    doubt(world, bank)
        .is_some_and(|&Participation { tx, rounds, .. }| rounds > 0 || !reaches(world, bank, tx.coordinator))
}

fn disagreement(world: &World, tx: Tx) -> Option<(Tx, [NodeId; 2])> {
    let first_to = |decision| {
        banks(world)
            .chain([tx.coordinator])
            .find(|node| world.node(*node).disk.decision(tx) == Some(decision))
    };
    Some((tx, [first_to(Decision::Commit)?, first_to(Decision::Abort)?]))
}
