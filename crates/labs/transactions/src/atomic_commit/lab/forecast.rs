//! Finds out on a copy of the world which banks stay in doubt, and which can still commit a transfer.

use crate::atomic_commit::{
    ActiveTransaction, Commit, Decision, Participation, Phase, Stage, Timer, Tx, param,
};
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::{is_responsive, loses_everything};
use netsplit_kit::remedy::after;
use netsplit_kit::script::{run_command, set};
use netsplit_sim::{
    Input, LiveContext, Micros, NodeId, NodeSet, Outcome, RunOutcome, Sim, When, network_param,
};

pub type World<'a> = LiveContext<'a, Commit>;
type Future = netsplit_sim::World<Commit>;

/// Long enough for a bank to ask each of three coordinators, and for their ballots to finish.
const TIMEOUTS_PER_FORECAST: u64 = 12;
/// One abort proves nothing, because a bank might have been told to vote No.
const ATTEMPTS: usize = 4;

pub fn coordinators(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    world.ids().take(world.config.coordinators as usize)
}

pub fn banks(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    world.ids().skip(world.config.coordinators as usize)
}

pub fn reaches(world: &World, a: NodeId, b: NodeId) -> bool {
    world.are_connected(a, b) && is_responsive(world, a) && is_responsive(world, b)
}

pub fn reached_banks(world: &World, coordinator: NodeId) -> impl Iterator<Item = NodeId> {
    banks(world).filter(move |bank| reaches(world, coordinator, *bank))
}

/// Whether a coordinator reaches enough coordinators to decide. Only in Paxos Commit does it need any others.
pub fn has_majority(world: &World, node: NodeId) -> bool {
    let reached = coordinators(world).filter(|other| reaches(world, node, *other)).count() as u64;
    !world.config.replicated || 2 * reached > world.config.coordinators
}

pub fn round_trip(world: &World) -> Micros {
    world.config.round_trip(world.network.config.delay_max)
}

fn active<'a>(world: &World<'a>, coordinator: NodeId) -> &'a [ActiveTransaction] {
    match world.node(coordinator).state {
        Some(Commit::Coordinator(coordinator)) => &coordinator.active,
        _ => &[],
    }
}

pub fn undecided<'a>(world: &World<'a>, coordinator: NodeId) -> impl Iterator<Item = Tx> + use<'a> {
    active(world, coordinator)
        .iter()
        .filter(|run| !matches!(run.phase, Phase::Committed { .. }))
        .map(|run| run.tx)
}

/// Returns the transactions whose outcome a coordinator has to learn from the banks.
pub fn asked_about<'a>(world: &World<'a>, coordinator: NodeId) -> impl Iterator<Item = Tx> + use<'a> {
    active(world, coordinator)
        .iter()
        .filter(|run| matches!(run.phase, Phase::Asking { .. }))
        .map(|run| run.tx)
}

/// Returns the transaction that a running bank is in doubt about.
pub fn doubt<'a>(world: &World<'a>, bank: NodeId) -> Option<&'a Participation> {
    match world.node(bank).state.filter(|_| world.is_up(bank))? {
        Commit::Participant(bank) => bank.parts.iter().find(|part| part.stage != Stage::Waiting),
        Commit::Coordinator(_) => None,
    }
}

pub fn transfer(world: &World, coordinator: NodeId, from: NodeId, to: &[NodeId], amount: u64) -> Input {
    let to = to.iter().map(|bank| world.name(*bank)).collect::<Vec<_>>().join(",");
    run_command(
        coordinator,
        "transfer",
        &[("from", world.name(from)), ("to", &to), ("amount", &amount.to_string())],
    )
}

pub struct Forecast {
    /// The banks that stay in doubt until a fault ends.
    pub stuck: NodeSet,
    /// The banks that have missed a decision, and will learn it by asking.
    pub late: NodeSet,
    /// How the transaction of the first late bank ends.
    pub late_outcome: Option<(Tx, Decision)>,
    /// A transaction in doubt that the first process ends up committing, and the second aborting.
    pub disagreement: Option<(Tx, [NodeId; 2])>,
    /// Each coordinator that can commit a transfer, with the banks that can take part.
    pub groups: Vec<(NodeId, NodeSet)>,
}

impl Forecast {
    pub fn of(world: &World) -> Self {
        // Random transfers and random losses would change the answer from one moment to the next.
        let mut calm = vec![set(param::rate.per_second(0))];
        calm.extend((!loses_everything(world.network)).then(|| set(network_param::loss.percent(0))));
        let mut future = after(world, &calm);
        eventually(&mut future, round_trip(world), |_| false);
        let late: Vec<_> =
            banks(world).filter(|bank| has_missed(world, &future.live_context(), *bank)).collect();
        settle(&mut future);
        let settled = future.live_context();
        let stuck: NodeSet = banks(world).filter(|bank| doubt(&settled, *bank).is_some()).collect();
        let outcome = |bank: &NodeId| {
            let tx = doubt(world, *bank)?.tx;
            Some((tx, settled.node(*bank).disk.decision(tx)?))
        };
        Forecast {
            late_outcome: late.iter().find_map(outcome),
            disagreement: banks(world).find_map(|bank| disagreement(&settled, doubt(world, bank)?.tx)),
            late: late.into_iter().filter(|bank| !stuck.contains(*bank)).collect(),
            groups: coordinators(world)
                .filter_map(|node| Some((node, try_transfer(&settled, node)?)))
                .collect(),
            stuck,
        }
    }

    /// Whether a bank or a coordinator can take part in a transfer that commits.
    pub fn serves(&self, node: NodeId) -> bool {
        self.groups.iter().any(|(coordinator, banks)| *coordinator == node || banks.contains(node))
    }

    /// Returns a coordinator that can commit a transfer between any banks.
    pub fn coordinator_of_all(&self, world: &World) -> Option<NodeId> {
        let whole = self.groups.iter().find(|(_, banks)| banks.len() as u64 == world.config.participants);
        whole.map(|(coordinator, _)| *coordinator).filter(|_| self.stuck.is_empty())
    }
}

fn disagreement(world: &World, tx: Tx) -> Option<(Tx, [NodeId; 2])> {
    let first_to = |decision| {
        banks(world)
            .chain([tx.coordinator])
            .find(|node| world.node(*node).disk.decision(tx) == Some(decision))
    };
    Some((tx, [first_to(Decision::Commit)?, first_to(Decision::Abort)?]))
}

/// Whether a bank is in doubt about a decision that doesn't come the usual way. `soon` is one round trip ahead.
fn has_missed(world: &World, soon: &World, bank: NodeId) -> bool {
    let Some(&Participation { tx, rounds, .. }) = doubt(world, bank) else { return false };
    let is_coming = reaches(world, bank, tx.coordinator)
        && undecided(world, tx.coordinator).any(|it| it == tx)
        && asked_about(world, tx.coordinator).all(|it| it != tx);
    let has_asked = rounds > 0 && world.config.decision_timeout > round_trip(world);
    !is_coming && (has_asked || doubt(soon, bank).is_some_and(|part| part.tx == tx))
}

/// Returns a transaction from before the latest fault or repair that is bound to abort, and is still in the way.
pub fn doomed(world: &World) -> Option<Tx> {
    let changed = world.last_change_at.filter(|_| world.config.all_yes && !world.config.replicated)?;
    let times_out = |tx: &Tx| {
        let timer = world.countdown(tx.coordinator, Timer::Votes(*tx));
        timer.filter(|timer| timer.due <= changed + timer.whole).is_some_and(|timer| {
            let mut future = world.future();
            let until = timer.due.saturating_sub(1).max(world.now);
            while until > world.now
                && future.run(When::after_all_events_at(until), None) == RunOutcome::Violated
            {}
            undecided(&future.live_context(), tx.coordinator).any(|it| it == *tx)
        })
    };
    let still_locks = |bank| {
        let tx = doubt(world, bank).filter(|part| world.true_time(bank, part.since) <= changed)?.tx;
        (world.node(tx.coordinator).disk.decision(tx) == Some(Decision::Abort)).then_some(tx)
    };
    let running = coordinators(world).filter(|node| is_responsive(world, *node));
    banks(world)
        .find_map(still_locks)
        .or_else(|| running.flat_map(|node| undecided(world, node)).find(times_out))
}

/// Runs until every running process has decided all that it can.
fn settle(future: &mut Future) {
    let world = future.live_context();
    let step = world.config.longest_timeout() + round_trip(&world);
    eventually(future, TIMEOUTS_PER_FORECAST * step, |future| {
        let world = future.live_context();
        let mut running = world.ids().filter(|node| world.is_up(*node));
        running.all(|node| doubt(&world, node).is_none() && undecided(&world, node).next().is_none())
    });
}

/// Returns the unlocked banks that a coordinator reaches, if a transfer between them commits.
fn try_transfer(world: &World, coordinator: NodeId) -> Option<NodeSet> {
    let is_free = |bank: &NodeId| doubt(world, *bank).is_none_or(|part| !part.locked);
    let free: NodeSet = reached_banks(world, coordinator).filter(is_free).collect();
    let (balance, payer) = free.iter().map(|bank| (world.node(bank).disk.balance, bank)).max()?;
    let payees: Vec<_> = free.iter().filter(|bank| *bank != payer).take(balance.max(0) as usize).collect();
    if payees.is_empty() || !has_majority(world, coordinator) {
        return None;
    }
    let request = transfer(world, coordinator, payer, &payees, 1);
    let mut future = world.future();
    let commits = |_| {
        let first = future.client_operations().len();
        future.apply_input(&request, None).expect("a lab accepts its own requests");
        eventually(&mut future, round_trip(world).max(1), |_| false);
        settle(&mut future);
        future.client_operations().iter_from(first).any(|it| matches!(it.ended, Some((_, Outcome::Ok(_)))))
    };
    (0..ATTEMPTS).any(commits).then_some(free)
}
