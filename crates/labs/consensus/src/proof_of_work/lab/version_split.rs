//! The words and the repair for miners that disagree on whether a large block is valid.

use super::live::World;
use super::mining::{hash_rate, online, percent};
use crate::proof_of_work::SHOP;
use crate::proof_of_work::versions::has_large_block;
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::names;
use netsplit_sim::{Description, NodeId, Repair, ServiceState};
use netsplit_text::t;

/// The online miners on version 0.7 and on version 0.8.
pub struct VersionSplit {
    old: Vec<NodeId>,
    new: Vec<NodeId>,
}

impl VersionSplit {
    /// Returns the two camps if the shop follows a large block that some miners reject.
    pub fn of(world: &World) -> Option<Self> {
        let (old, new): (Vec<_>, Vec<_>) =
            online(world).into_iter().partition(|it| world.node(*it).disk.is_old);
        let shop = world.node(SHOP).disk;
        (!old.is_empty() && has_large_block(&shop.chain, shop.head)).then_some(VersionSplit { old, new })
    }

    pub fn describe(&self, world: &World, state: ServiceState) -> Description {
        if state == ServiceState::Recovering && hash_rate(world, &self.old) > hash_rate(world, &self.new) {
            return Description::new(
                t!("The chain is still forked."),
                t!("Version 0.7 has more hash rate, so it will win."),
            );
        }
        let reason = t!(
            "{new}% of the hash rate accepts a large block; {old}% rejects it.",
            new = percent(world, &self.new),
            old = percent(world, &self.old)
        );
        Description { evidence: reason.clone(), ..Description::new(t!("The versions disagree."), reason) }
    }

    /// Gives version 0.7 two thirds of the hash rate, because a bare majority would take long to catch up.
    pub fn downgrades(&self, world: &World) -> Option<Repair> {
        let total = hash_rate(world, &self.old) + hash_rate(world, &self.new);
        let count = (1..=self.new.len()).find(|count| 3 * hash_rate(world, &self.new[*count..]) <= total)?;
        let miners = self.new[..count].iter().copied();
        Some(Repair {
            text: t!("Downgrade {miners}.", miners = names(world, miners.clone())),
            inputs: miners.map(|miner| run_command(miner, "downgrade", &[])).collect(),
        })
    }
}
