//! Which broker leads, and what keeps it from committing records.

use super::live::World;
use super::picture::partition;
use crate::isr::{Acks, Broker, Isr, Role};
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::{delivers, is_responsive};
use netsplit_kit::status_words::names;
use netsplit_sim::{NodeId, NodeSet};
use netsplit_text::{t, tn};

/// Returns the brokers that `node` can exchange messages with, and that can write to their disks.
pub fn reached_by(world: &World, node: NodeId) -> Tally {
    let reached = world
        .config
        .broker_ids()
        .filter(|broker| world.are_connected(node, *broker) && !world.is_disk_stalled(*broker));
    reached.fold(Tally::default(), Tally::with)
}

pub fn has_controller(world: &World, broker: NodeId) -> bool {
    let controller = world.config.controller();
    world.are_connected(broker, controller) && is_responsive(world, controller)
}

fn replicas_needed(world: &World) -> u64 {
    let config = world.config;
    if config.eligible_leaders || config.acks == Acks::All { config.effective_min_isr() } else { 1 }
}

/// A working leader's own view of the partition. It acts on that view, even if the controller has moved on.
#[derive(Clone, Copy)]
pub struct Leadership {
    pub leader: NodeId,
    pub epoch: u64,
    pub isr: Tally,
}

impl Leadership {
    pub fn of(world: &World, leader: NodeId) -> Option<Self> {
        match world.node(leader).state {
            Some(Isr::Broker(Broker { role: Role::Leader(_), partition }))
                if is_responsive(world, leader) =>
            {
                Some(Leadership { leader, epoch: partition.leader_epoch, isr: partition.isr })
            }
            _ => None,
        }
    }

    pub fn newest(world: &World) -> Option<Self> {
        world.config.broker_ids().filter_map(|broker| Self::of(world, broker)).max_by_key(|it| it.epoch)
    }

    /// Whether the controller has taken the partition away from this leader.
    pub fn is_deposed(self, world: &World) -> bool {
        partition(world).leader != Some(self.leader)
    }

    /// Whether the controller has left this leader in place, and won't miss its heartbeats.
    pub fn stays(self, world: &World) -> bool {
        let controller = world.config.controller();
        let keeps_session = delivers(world, self.leader, controller) || !is_responsive(world, controller);
        keeps_session && !self.is_deposed(world)
    }

    /// Returns the members of the ISR that can't fetch from the leader.
    pub fn silent(self, world: &World) -> NodeSet {
        self.isr.except(reached_by(world, self.leader)).iter().collect()
    }

    /// Whether the ISR is too small for this leader to commit a record.
    pub fn is_under_min_isr(self, world: &World) -> bool {
        self.isr.count() < replicas_needed(world)
    }

    /// Explains why this leader won't commit anything until a fault ends.
    pub fn obstacle(self, world: &World) -> Option<String> {
        let config = world.config;
        if has_controller(world, self.leader) {
            let count = reached_by(world, self.leader)
                .among(reached_by(world, config.controller()).union(self.isr))
                .count();
            shortage(world, count)
        } else if !self.silent(world).is_empty() && config.wait_for_isr {
            Some(t!(
                "Without the controller, {leader} still counts silent followers as in sync.",
                leader = world.title(self.leader)
            ))
        } else {
            None
        }
    }
}

/// Explains why `count` replicas are too few to commit a record, if they are.
fn shortage(world: &World, count: u64) -> Option<String> {
    let needed = replicas_needed(world);
    (count < needed).then(|| {
        tn!(
            count,
            "Only {n} replica can stay in sync, but min.insync.replicas requires {needed}.",
            "Only {n} replicas can stay in sync, but min.insync.replicas requires {needed}.",
            needed
        )
    })
}

/// Explains why no leader can be elected, or why a new one couldn't commit anything.
pub fn election_obstacle(world: &World) -> Option<String> {
    let controller = world.config.controller();
    if !is_responsive(world, controller) {
        let running = world.config.broker_ids().filter(|broker| is_responsive(world, *broker)).count();
        let too_few = shortage(world, running as u64).filter(|_| running > 0);
        return too_few.or_else(|| Some(t!("No leader can be elected without the controller.").to_owned()));
    }
    let reached = reached_by(world, controller);
    if reached.count() == 0 {
        return None;
    }

    let candidates = world.node(controller).disk.cluster.candidates().0;
    let has_only_others = candidates.count() > 0 && candidates.among(reached).count() == 0;
    if world.config.clean_election && has_only_others {
        return Some(t!(
            "Only {brokers} can lead: other brokers might lack committed records.",
            brokers = names(world, candidates.iter())
        ));
    }
    shortage(world, reached.count())
}
