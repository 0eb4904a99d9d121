//! How far the newest update has got. Nothing here looks at pairs of nodes, so it is fast enough for a swarm.

use super::live::World;
use crate::gossip::Phase;
use netsplit_sim::{Network, NodeId, NodeSet};

/// The running nodes, divided by whether they have the newest update.
pub struct Reach {
    pub informed: Vec<NodeId>,
    pub missing: Vec<NodeId>,
}

pub fn has_update(world: &World, node: NodeId) -> bool {
    world.nodes[node.index()].disk.update().is_some_and(|held| Some(held) == world.monitors.epidemic.update)
}

fn is_infective(world: &World, node: NodeId) -> bool {
    world.node(node).state.is_some_and(|state| state.phase == Phase::Infective)
}

/// Whether a node passes the newest update on while it is running.
pub fn is_spreader(world: &World, node: NodeId) -> bool {
    has_update(world, node) && (world.config.anti_entropy() || is_infective(world, node))
}

/// A node with a stalled disk can pass on the update that it has, but can't store a new one.
fn is_running(world: &World, node: NodeId) -> bool {
    world.is_up(node) && (!world.is_disk_stalled(node) || has_update(world, node))
}

/// Whether the newest update is a death certificate that the nodes no longer keep.
pub fn has_expired(world: &World) -> bool {
    let update = world.monitors.epidemic.update;
    let retention = world.config.retention;
    retention > 0
        && update.is_some_and(|update| update.is_certificate && update.stamp + retention <= world.now)
}

impl Reach {
    pub fn of(world: &World) -> Self {
        let running = world.ids().filter(|node| is_running(world, *node));
        let (informed, missing) = running.partition(|node| has_update(world, *node));
        Reach { informed, missing }
    }

    pub fn running(&self) -> usize {
        self.informed.len() + self.missing.len()
    }

    /// Whether nodes spread rumours, but no running node spreads this one.
    pub fn is_rumour_over(&self, world: &World) -> bool {
        world.config.rumours() && !self.informed.iter().any(|node| is_infective(world, *node))
    }

    /// Returns the nodes that lack the update, on the sides of a partition that no message can bring it to.
    pub fn cut_off(&self, world: &World) -> NodeSet {
        self.cut_off_in(world.network, world)
    }

    /// Returns the nodes that were cut off when the rumour died out, even if the partition has healed since.
    pub fn left_behind(&self, world: &World) -> NodeSet {
        let mut network = world.network.clone();
        network.cuts.clone_from(&world.monitors.epidemic.final_cuts);
        self.cut_off_in(&network, world)
    }

    fn cut_off_in(&self, network: &Network, world: &World) -> NodeSet {
        // The nodes on one side have the same links, so one of them can stand for all.
        let mut senders = Vec::new();
        let mut sealed = Vec::new();
        for side in network.sides(world.nodes.len()) {
            let one_of = |nodes: &[NodeId]| nodes.iter().copied().find(|node| side.contains(*node));
            if let Some(node) = one_of(&self.informed) {
                senders.push(node);
            } else if let Some(node) = one_of(&self.missing) {
                sealed.push((node, side));
            }
        }
        while let Some(from) = senders.pop() {
            let reached = sealed.extract_if(.., |(to, _)| can_tell(from, *to, network, world));
            senders.extend(reached.map(|(node, _)| node));
        }
        self.missing
            .iter()
            .copied()
            .filter(|node| sealed.iter().any(|(_, side)| side.contains(*node)))
            .collect()
    }
}

/// A node that only pulls has to get its request through as well.
fn can_tell(from: NodeId, to: NodeId, network: &Network, world: &World) -> bool {
    !network.blocks(from, to) && (world.config.pushes() || !network.blocks(to, from))
}
