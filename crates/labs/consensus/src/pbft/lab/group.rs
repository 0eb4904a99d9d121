//! Counts the replicas that can exchange messages, and those among them whose votes can match.

use super::live::World;
use crate::pbft::byzantine::{OTHER_DIGEST, SILENT};
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::is_responsive;
use netsplit_sim::{ByzantineFault, NodeId};

pub fn replicas_where(world: &World, is_wanted: impl Fn(NodeId) -> bool) -> Tally {
    let replicas = Tally::first(world.config.replicas()).iter();
    replicas.filter(|node| is_wanted(*node)).fold(Tally::default(), Tally::with)
}

pub fn is_honest(world: &World, replica: NodeId) -> bool {
    world.node(replica).fault.is_none()
}

pub fn has_fault(world: &World, replica: NodeId, fault: &ByzantineFault) -> bool {
    world.node(replica).fault.is_some_and(|own| own.id == fault.id)
}

pub fn spoils_votes(world: &World, replica: NodeId) -> bool {
    has_fault(world, replica, &SILENT) || has_fault(world, replica, &OTHER_DIGEST)
}

/// The working replicas that one node can exchange messages with.
#[derive(Clone, Copy, Default)]
pub struct Group {
    pub members: Tally,
    pub honest: Tally,
    /// The honest members, and the liars that vote correctly, as most kinds do.
    pub voters: Tally,
}

impl Group {
    pub fn around(world: &World, node: NodeId) -> Self {
        let members = replicas_where(world, |it| is_responsive(world, it) && world.are_connected(node, it));
        let spoilers = replicas_where(world, |it| spoils_votes(world, it));
        let honest = replicas_where(world, |it| is_honest(world, it)).among(members);
        Group { members, honest, voters: members.except(spoilers) }
    }

    pub fn largest(world: &World) -> Self {
        Self::largest_around(world, replicas_where(world, |it| is_responsive(world, it)))
    }

    pub fn largest_around(world: &World, replicas: Tally) -> Self {
        let groups = replicas.iter().map(|replica| Self::around(world, replica));
        groups.max_by_key(|group| (group.voters.count(), group.members.count())).unwrap_or_default()
    }

    pub fn has_quorum(self, world: &World) -> bool {
        self.voters.count() >= world.config.quorum()
    }

    /// Whether there is a quorum, but too many of its replicas are between two views to commit a request.
    pub fn is_changing_view(self, world: &World) -> bool {
        let active = self.voters.iter().filter(|voter| !world.node(*voter).disk.changing).count();
        self.has_quorum(world) && (active as u64) < world.config.quorum()
    }

    /// Whether no usable PRE-PREPARE can get from the primary to this group.
    pub fn has_lost_primary(self, world: &World) -> bool {
        let primary = self.primary(world);
        !is_responsive(world, primary)
            || spoils_votes(world, primary)
            || self.members.iter().all(|member| world.network.blocks(primary, member))
    }

    /// Returns the primary of the newest view that a voter has entered.
    pub fn primary(self, world: &World) -> NodeId {
        let views = self.voters.iter().filter_map(|node| Some(world.node(node).disk.new_view.as_ref()?.v));
        world.config.primary(views.max().unwrap_or(0))
    }
}
