//! Says whether checkpoints are being finalized, and how much of the stake can vote.

use super::live::World;
use super::picture::{evidence, shown_head};
use crate::proof_of_stake::votes::USUAL_LAG;
use crate::proof_of_stake::{Block, Config, Evidence, Validator};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{
    Condition, Description, FORECAST_EVENTS, Margin, Micros, Need, NodeId, NodeSet, Observation, Progress,
    Request, Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Validator> = Service {
    progress: |world, attempt| {
        Progress::served_if(world.node(attempt.need.user).disk.finalized_height > attempt.mark)
    },
    events_max: |world| (EVENTS_PER_VALIDATOR * world.config.validators).min(FORECAST_EVENTS),
    condition,
    restart_first: |world| world.ids().filter(|node| world.node(*node).fault.is_none()).collect(),
    describe,
    ..Service::new(needs, request, timing)
};

/// Finality takes two more checkpoints, and the slots of absent validators stay empty.
const EPOCHS_PER_CYCLE: u64 = 3;
/// At this rate, in hundredths of a per cent, the leak needs one more epoch in each cycle to restore finality.
const BRISK_LEAK: u64 = 2_000;
/// Finality waits for two blocks to arrive, and for the votes on each.
const DELAYS_PER_CYCLE: u64 = 4;
/// While nothing is finalized, votes pile up and make every event costlier than the last.
const EVENTS_PER_VALIDATOR: u64 = 1_000;

fn online(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|node| is_responsive(world, *node))
}

fn honest(world: &World) -> impl Iterator<Item = NodeId> {
    online(world).filter(|node| world.node(*node).fault.is_none())
}

fn needs(world: &World) -> Vec<Need> {
    honest(world).map(Need::of).collect()
}

/// Blocks come by themselves. A validator wants to finalize a checkpoint that it hasn't seen yet.
fn request(world: &World, need: Need) -> Request {
    Request { inputs: Vec::new(), mark: world.node(need.user).disk.height() / world.config.spacing }
}

/// Proposers are drawn at random, so no wait is the usual one.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let epoch = config.spacing * config.slot;
    let leaking = if config.leak { epoch * BRISK_LEAK / config.leak_rate } else { 0 };
    let timeout = EPOCHS_PER_CYCLE * epoch + DELAYS_PER_CYCLE * world.slowest_delay() + leaking;
    Timing { hops: 0, work: 0, timeout }
}

/// Whether every block and its votes reach all validators within their slot.
fn is_network_good(world: &World) -> bool {
    let network = world.network;
    network.cuts.is_empty() && network.config.loss == 0 && 2 * world.slowest_delay() < world.config.slot
}

fn condition(world: &World) -> Condition {
    let leaking = world.config.leak.then(|| Electorate::richest(world)).flatten();
    if world.monitors.has_split
        || leaking.as_ref().is_some_and(|it| waits_for_leak(world, it))
        || has_backlog(world)
    {
        Condition::Impaired
    } else if leaking.is_some_and(|group| can_drift_apart(world, &group)) {
        Condition::Unpredictable
    } else {
        Condition::Normal
    }
}

/// Whether `group` has too little stake, even once the next block has slashed an absent offender.
fn waits_for_leak(world: &World, group: &Electorate) -> bool {
    let offender = evidence(world).map(|it| it.culprit()).filter(|node| !group.members.contains(node));
    let total = group.head.total_stake(world.config) - offender.map_or(0, |node| group.stake(node));
    !world.config.is_supermajority(group.stake_of(&group.members), total)
}

/// Whether late votes let the leak move the stake around, within a group in which some links are cut. Minutes later,
/// a validator can depend on one that it can't hear.
fn can_drift_apart(world: &World, group: &Electorate) -> bool {
    !world.network.cuts.is_empty()
        && 2 * world.slowest_delay() >= world.config.slot
        && honest(world).all(|node| group.members.contains(&node))
}

/// Whether finality was lagging at the latest fault or repair, and hasn't made up for that. On a poor network,
/// it lags all the time.
fn has_backlog(world: &World) -> bool {
    let Some(changed_at) = world.last_change_at.filter(|_| is_network_good(world)) else { return false };
    let checkpoint = height_at(world, changed_at) / world.config.spacing;
    honest(world).any(|node| world.node(node).disk.finalized_height + USUAL_LAG < checkpoint)
}

/// Returns the height of the honest validators' longest chain, without the blocks proposed after `time` µs.
fn height_at(world: &World, time: Micros) -> u64 {
    let height = |node| {
        let disk = world.node(node).disk;
        let old = disk.chain.ancestors(disk.head).find(|entry| entry.block.slot * world.config.slot <= time);
        old.map_or(0, |entry| entry.block.height)
    };
    honest(world).map(height).max().unwrap_or(0)
}

/// Names the validators that lack a block from before the latest repair. They can't vote on the newest one yet.
fn stragglers(world: &World) -> Option<String> {
    let changed_at = world.last_change_at.filter(|_| is_network_good(world))?;
    let height = height_at(world, changed_at.saturating_sub(2 * world.slowest_delay()));
    let behind: Vec<NodeId> = honest(world).filter(|node| world.node(*node).disk.height() < height).collect();
    let count = behind.len() as u64;
    let nodes = names(world, behind);
    (count > 0)
        .then(|| tn!(count, "{nodes} is still missing blocks.", "{nodes} are still missing blocks.", nodes))
}

/// Some validators, and the tip of their best chain, which determines the stakes.
struct Electorate<'a> {
    members: Vec<NodeId>,
    head: &'a Block,
    config: &'a Config,
}

impl<'a> Electorate<'a> {
    fn of(world: &World<'a>, members: Vec<NodeId>) -> Option<Self> {
        let disks = members.iter().map(|node| world.node(*node).disk);
        let head = disks.max_by_key(|disk| (disk.finalized_height, disk.height()))?.head_block();
        Some(Electorate { members, head, config: world.config })
    }

    /// Returns the validators that one validator can reach, for the one that reaches the most stake.
    fn richest(world: &World<'a>) -> Option<Self> {
        let around =
            |node| Self::of(world, online(world).filter(|it| world.are_connected(node, *it)).collect());
        online(world).filter_map(around).max_by_key(Self::percent)
    }

    fn stake(&self, node: NodeId) -> u64 {
        self.head.stake(node, self.config)
    }

    fn stake_of(&self, nodes: &[NodeId]) -> u64 {
        nodes.iter().map(|node| self.stake(*node)).sum()
    }

    fn percent(&self) -> u64 {
        (200 * self.stake_of(&self.members) / self.head.total_stake(self.config).max(1)).div_ceil(2)
    }

    fn are_enough(&self, nodes: &[NodeId]) -> bool {
        self.config.is_supermajority(self.stake_of(nodes), self.head.total_stake(self.config))
    }

    fn has_supermajority(&self) -> bool {
        self.are_enough(&self.members)
    }

    /// Returns how many of the richest members can crash.
    fn margin(&self) -> Option<Margin> {
        let mut voters: Vec<NodeId> =
            self.members.iter().copied().filter(|node| self.stake(*node) > 0).collect();
        let among: NodeSet = voters.iter().copied().collect();
        while self.are_enough(&voters) {
            voters.remove((0..voters.len()).max_by_key(|place| self.stake(voters[*place]))?);
        }
        let crashes = (among.len() - voters.len()).checked_sub(1)? as u64;
        (!voters.is_empty()).then_some(Margin { crashes, among })
    }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let sides = world.sides().into_iter().map(|side| side_note(world, observation, side)).collect();
    let Some(group) = Electorate::richest(world) else {
        let reason = t!("No validator with stake is online.");
        return Description { sides, ..Description::new(t!("The chain has stopped."), reason) };
    };
    let share = group.percent();
    let evidence = if world.config.two_thirds {
        t!("{share}% of the stake can vote together. Finality needs two thirds.", share)
    } else {
        t!("{share}% of the stake can vote together. Finality needs more than half.", share)
    };
    let description = match observation.state {
        Blocked if group.has_supermajority() => Description::new(t!("Blocks aren't finalized."), ""),
        Blocked => Description::new(t!("Blocks aren't finalized."), &evidence),
        Partial => divided(world, observation, &group),
        Recovering if world.config.leak && !group.has_supermajority() => {
            let reason = t!("Inactive stake leaks away until the rest can finalize.");
            Description::new(t!("Finality has to wait."), reason)
        }
        Recovering => Description::new(t!("Catching up."), &evidence),
        Working if let Some(stragglers) = stragglers(world) => {
            Description::new(t!("Blocks can be finalized."), stragglers)
        }
        Working => finalizing(world, &group),
        Unknown => Description::new(
            t!("Some validators might stop finalizing."),
            t!("Late votes cost them stake, and some links are cut."),
        ),
        _ => Description::default(),
    };
    Description { evidence, sides, ..description }
}

fn divided(world: &World, observation: &Observation, group: &Electorate) -> Description {
    let has_outsider = honest(world).any(|node| !group.members.contains(&node));
    let is_divided = has_outsider && world.sides().len() == 2;
    let will_fork = is_divided || has_outsider && observation.poorly_served.is_empty();
    if world.monitors.has_split {
        let reason = t!("Validators never revert a finalized block, so the fork stays.");
        Description::new(t!("The chain has split for good."), reason)
    } else if will_fork && observation.unmet.is_empty() && world.config.leak {
        let reason = t!("The leak lets each side finalize its own branch.");
        Description::new(t!("Finalized blocks will conflict."), reason)
    } else if is_divided && !observation.unmet.is_empty() && group.has_supermajority() {
        let reason = t!("It has {share}% of the stake.", share = group.percent());
        Description::new(t!("Only one side can finalize."), reason)
    } else {
        Description::default()
    }
}

fn finalizing(world: &World, group: &Electorate) -> Description {
    let headline = t!("Blocks are being finalized.");
    if let Some(slashing) = slashing(world, group).filter(|_| group.members.len() == world.nodes.len()) {
        return Description::new(headline, slashing);
    }
    // With the leak, any number of validators can crash.
    let can_count = !world.config.leak
        && is_network_good(world)
        && group.members.iter().all(|node| world.node(*node).fault.is_none() || group.stake(*node) == 0);
    let Some(margin) = group.margin().filter(|_| can_count) else { return Description::new(headline, "") };
    let share = group.percent();
    let reason = match margin.crashes {
        0 => t!("With {share}% of the stake voting, one more crash can stop finality.", share),
        crashes if share < 100 => tn!(
            crashes,
            "With {share}% of the stake voting, finality survives {n} more crash.",
            "With {share}% of the stake voting, finality survives {n} more crashes.",
            share
        ),
        crashes => tn!(
            crashes,
            "With {share}% of the stake voting, finality survives {n} crash.",
            "With {share}% of the stake voting, finality survives {n} crashes.",
            share
        ),
    };
    Description { margin: Some(margin), ..Description::new(headline, reason) }
}

fn slashing(world: &World, group: &Electorate) -> Option<String> {
    let Evidence(one, other) = evidence(world).filter(|evidence| group.stake(evidence.culprit()) == 0)?;
    let name = world.title(one.by);
    Some(if one.target_height == other.target_height {
        t!("{name} was slashed for voting for two rival blocks.", name)
    } else {
        t!("{name} was slashed for a surround vote.", name)
    })
}

fn side_note(world: &World, observation: &Observation, side: NodeSet) -> SideNote {
    let here = Electorate::of(world, online(world).filter(|node| side.contains(*node)).collect());
    let share = here.as_ref().map_or(0, Electorate::percent);
    let is_served = observation.met.iter().any(|need| side.contains(need.user));
    let is_working = is_served && here.is_some_and(|group| group.has_supermajority());
    // The cards add up to another share if a validator here is down, or if stake has leaked on only one branch.
    let cards = Electorate { members: side.iter().collect(), head: shown_head(world), config: world.config };
    let text = match (is_working, is_served, cards.percent() == share) {
        (true, _, true) => t!("{share}% stake: can finalize", share),
        (true, _, false) => t!("can finalize").to_owned(),
        (false, true, true) => t!("{share}% stake", share),
        (false, true, false) => t!("will finalize later").to_owned(),
        (false, false, true) => t!("{share}% stake: can't finalize", share),
        (false, false, false) => t!("can't finalize").to_owned(),
    };
    SideNote::new(side, is_working, text)
}
