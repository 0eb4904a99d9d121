//! The incentive to mine (§6): a block earns its miner newly created coins and a fee for each payment in it.
//! Only blocks in the longest chain count.

use super::{Chain, Config};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SortedMap};

/// One coin, or a share of 100%. Amounts and shares are counted in ten-thousandths.
const WHOLE: u64 = 10_000;

#[derive(Clone, Copy, Debug, Default)]
pub struct Earnings {
    /// How many of the chain's blocks the miner found.
    pub blocks: u64,
    /// The rewards for the miner's blocks, in ten-thousandths of a coin.
    pub rewards: u64,
    /// The fees for the payments in the miner's blocks, in ten-thousandths of a coin.
    pub fees: u64,
}

/// The earnings of all miners in a chain.
#[derive(Debug)]
pub struct Revenue {
    miners: SortedMap<NodeId, Earnings>,
    total: u64,
}

impl Revenue {
    /// Adds up the earnings in the chain that ends at `end`.
    pub fn of(chain: &Chain, end: Hash, config: &Config) -> Self {
        let mut miners: SortedMap<NodeId, Earnings> = SortedMap::default();
        for block in chain.ancestors(end).map(|entry| &entry.block).take_while(|block| block.height > 0) {
            let earned = miners.get_or_insert_default(block.miner);
            earned.blocks += 1;
            earned.rewards += config.reward * WHOLE;
            earned.fees += config.fee * block.payments.len() as u64;
        }
        let total = miners.iter().map(|(_, earned)| earned.rewards + earned.fees).sum();
        Revenue { miners, total }
    }

    pub fn earnings(&self, miner: NodeId) -> Earnings {
        self.miners.get(&miner).copied().unwrap_or_default()
    }

    /// Returns a miner's share of all earnings, in ten-thousandths. Eyal and Sirer call this its relative
    /// revenue.
    pub fn share(&self, miner: NodeId) -> u64 {
        let earned = self.earnings(miner);
        (earned.rewards + earned.fees) * WHOLE / self.total.max(1)
    }
}

/// Converts a share in ten-thousandths to the nearest whole percentage.
pub fn percent(share: u64) -> u64 {
    (share + 50) / 100
}
