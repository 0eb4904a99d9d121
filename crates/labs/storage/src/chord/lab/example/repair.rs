//! The tables that stabilization leads to after crashes, joins and partitions. Homework usually asks about those.

use crate::chord::{Chord, Config, Disk, Peer, within};
use netsplit_kit::lab::Question;
use netsplit_sim::{Health, Input, Micros, NodeId, Sim, When, sorted_indices};

/// A repair that takes more events than this isn't played.
const EVENTS_MAX: u64 = 15_000;
const ROUNDS_MAX: u64 = 100;

/// The stable ring of the running members that one node can talk to.
#[derive(Clone)]
pub struct RepairedRing(Vec<Disk>);

impl RepairedRing {
    pub fn around(world: &dyn Sim, node: NodeId) -> Self {
        let cuts = world.frame().cuts;
        let world = world.downcast::<Chord>();
        let members: Vec<Peer> = sorted_indices(world.nodes().iter().map(|it| it.disk.me.id.into()))
            .into_iter()
            .map(|index| &world.nodes()[index])
            .filter(|it| it.health == Health::Up && it.disk.is_member())
            .map(|it| it.disk.me)
            .filter(|peer| !cuts.iter().any(|cut| cut.blocks(node, peer.node) || cut.blocks(peer.node, node)))
            .collect();
        let successors = world.config().successors as usize;
        RepairedRing(members.iter().map(|peer| Disk::of(*peer, &members, successors)).collect())
    }

    pub fn disk(&self, node: NodeId) -> Option<&Disk> {
        self.0.iter().find(|disk| disk.me.node == node)
    }

    /// Returns the nodes whose tables in `world` aren't those of this ring.
    pub fn stale_nodes(&self, world: &dyn Sim) -> Vec<NodeId> {
        let nodes = world.downcast::<Chord>().nodes();
        let is_stale = |repaired: &&Disk| {
            let actual = &nodes[repaired.me.node.index()].disk;
            actual.successors != repaired.successors || actual.fingers != repaired.fingers
        };
        self.0.iter().filter(is_stale).map(|disk| disk.me.node).collect()
    }

    /// Returns the nodes from `asker` to the successor of `id`.
    pub fn route(&self, asker: NodeId, id: u32, config: &Config) -> Option<Vec<NodeId>> {
        let mut disk = self.disk(asker)?;
        let mut route = vec![asker];
        while !within(id, disk.me.id, disk.successor().id) {
            disk = self.disk(disk.closest_preceding(id, &[], config)?.node)?;
            route.push(disk.me.node);
        }
        route.push(disk.successor().node);
        Some(route)
    }

    /// Returns how long the real protocol takes to get to this ring after `inputs`, if it does so soon enough.
    pub fn time_needed(&self, world: &dyn Sim, inputs: &[Input]) -> Option<Micros> {
        let held = world.held_messages().into_iter().map(Input::Deliver);
        let mut run = Question::suppose(world, &[inputs.to_vec(), held.collect()].concat());
        let period = world.downcast::<Chord>().config().period;
        let began = world.when();
        (1..=ROUNDS_MAX).map(|round| round * period).find(|time| {
            run.run(When { at: began.at + time, events: began.events + EVENTS_MAX }, None);
            self.stale_nodes(&*run).is_empty()
        })
    }
}
