//! Who is mining, and whose blocks get to the shop.

use super::live::World;
use crate::proof_of_work::byzantine::{BACKDATES, IDLE, SELFISH, THIEF, TWICE};
use crate::proof_of_work::timestamps::AHEAD_MAX;
use crate::proof_of_work::{Kind, SHOP};
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::{components, is_open, is_responsive};
use netsplit_sim::{ByzantineFault, NodeId};

/// More than any clock's offset, in µs. Looking this far ahead keeps clock readings positive.
const TWO_HOURS: u64 = 7_200_000_000;

pub struct Mining {
    pub online: Vec<NodeId>,
    /// The miners that build the chain which the shop follows.
    pub with_shop: Vec<NodeId>,
    /// The other groups of miners, each of which builds a branch of its own.
    pub rivals: Vec<Vec<NodeId>>,
}

impl Mining {
    pub fn of(world: &World) -> Self {
        let online: Vec<NodeId> =
            world.running(Kind::Miner).filter(|miner| is_responsive(world, *miner)).collect();
        let feeds = |from, to| is_open(world.network, from, to) && !are_forked_for_good(world, from, to);
        let accepted = online.iter().copied().filter(|miner| !is_rejected(world, *miner));
        let mut rivals = components(accepted.collect(), &feeds);
        let supplies_shop =
            |miner: &NodeId| is_responsive(world, SHOP) && feeds(*miner, SHOP) && !withholds(world, *miner);
        let heard = (0..rivals.len()).filter(|nth| rivals[*nth].iter().any(supplies_shop));
        let strongest = heard.max_by_key(|nth| hash_rate(world, &rivals[*nth]));
        let with_shop = strongest.map(|nth| rivals.remove(nth)).unwrap_or_default();
        Mining { online, with_shop, rivals }
    }
}

/// Returns the miners' share of the total hash rate, in ten-thousandths.
pub fn hash_rate(world: &World, miners: &[NodeId]) -> u64 {
    miners.iter().map(|miner| world.config.hash_share(*miner)).sum()
}

pub fn has_fault(world: &World, miner: NodeId, fault: &ByzantineFault) -> bool {
    world.node(miner).fault.is_some_and(|actual| actual.id == fault.id)
}

pub fn withholds(world: &World, miner: NodeId) -> bool {
    has_fault(world, miner, &TWICE) || has_fault(world, miner, &SELFISH)
}

/// Whether the shop rejects the miner's new blocks.
pub fn is_rejected(world: &World, miner: NodeId) -> bool {
    let config = world.config;
    let checks = [(&THIEF, config.check), (&IDLE, config.work), (&BACKDATES, config.timestamps)];
    checks.into_iter().any(|(fault, is_checked)| is_checked && has_fault(world, miner, fault))
        || config.timestamps && clock(world, miner) > clock(world, SHOP) + AHEAD_MAX * config.interval
}

/// Returns what a node's clock shows now, in µs, by extrapolating back from two later readings.
fn clock(world: &World, node: NodeId) -> u64 {
    let reading = 2 * world.now + TWO_HOURS;
    let [first, second] = [reading, reading + TWO_HOURS].map(|local| world.true_time(node, local));
    let until_first = u128::from(first.saturating_sub(world.now)) * u128::from(TWO_HOURS)
        / u128::from(second - first).max(1);
    reading.saturating_sub(until_first as u64)
}

/// Returns how many blocks the shorter of two nodes' chains has that the other lacks.
pub fn fork_depth(world: &World, one: NodeId, other: NodeId) -> u64 {
    let blocks = &world.monitors.blocks;
    let [one, other] = [one, other].map(|node| world.node(node).disk);
    if blocks.place(one.head).and(blocks.place(other.head)).is_none() {
        return 0;
    }
    one.height().min(other.height()).saturating_sub(blocks.common_ancestor(one.head, other.head).block.height)
}

pub fn are_forked_for_good(world: &World, one: NodeId, other: NodeId) -> bool {
    !world.config.longest && fork_depth(world, one, other) > 0
}

/// Whether one of `nodes` has missed the newest block of the best chain among them.
pub fn has_straggler(world: &World, nodes: &[NodeId]) -> bool {
    let head = |node: NodeId| world.node(node).disk.head;
    let miners = nodes.iter().copied().filter(|node| *node != SHOP);
    let Some(best) =
        miners.max_by_key(|node| world.monitors.blocks.get(head(*node)).map(|entry| entry.weight))
    else {
        return false;
    };
    let has_spread =
        |later: &World| nodes.iter().all(|node| later.node(*node).disk.chain.place(head(best)).is_some());
    let is_on_time = has_spread(world)
        || eventually(&mut world.future(), world.network.config.delay_max + 1, |later| {
            has_spread(&later.live_context())
        });
    !is_on_time
}
