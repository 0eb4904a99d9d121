//! Why anybody mines (§6): a block pays its miner newly created coins and a fee for each payment in it. Only blocks in the longest chain pay.

use super::{Chain, Config};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SortedMap};

/// Amounts and shares are counted in ten-thousandths, of a coin or of the whole.
const WHOLE: u64 = 10_000;

/// What a miner has earned in a chain.
#[derive(Clone, Copy, Debug, Default)]
pub struct Earnings {
    /// How many of the chain's blocks are its own.
    pub blocks: u64,
    /// Their block rewards, in ten-thousandths of a coin.
    pub rewards: u64,
    /// The fees of their payments, in ten-thousandths of a coin.
    pub fees: u64,
}

/// What all miners have earned in a chain.
#[derive(Debug)]
pub struct Revenue {
    miners: SortedMap<NodeId, Earnings>,
    total: u64,
}

impl Revenue {
    /// Adds up the chain that ends here.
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

    /// What one miner has earned.
    pub fn earnings(&self, miner: NodeId) -> Earnings {
        self.miners.get(&miner).copied().unwrap_or_default()
    }

    /// A miner's share of the whole, in ten-thousandths. Eyal and Sirer call it relative revenue.
    pub fn share(&self, miner: NodeId) -> u64 {
        let earned = self.earnings(miner);
        (earned.rewards + earned.fees) * WHOLE / self.total.max(1)
    }
}

/// A share in ten-thousandths, rounded to whole per cent.
pub fn percent(share: u64) -> u64 {
    (share + 50) / 100
}
