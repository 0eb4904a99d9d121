//! The work (§4): trying one nonce after the other until the block's hash is low enough, and how low that is.

use super::{Block, Chain, Config};
use netsplit_kit::sha256::{Hash, NonceSearch};
use netsplit_sim::{Micros, NodeId};

/// A difficulty changes by no more than this at once, as in Bitcoin.
const STEP_MAX: u64 = 4;

/// All that the first eight digits of a hash can be.
const ALL: u64 = 1 << 32;

/// The lowest target: so hard that no lab gets there.
const TARGET_MIN: u64 = 1 << 8;

/// How many hashes a block with this target takes on average.
pub fn difficulty(target: u32) -> u64 {
    ALL / u64::from(target.max(1))
}

/// The target of the first blocks: all miners together find one in an interval.
pub fn first_target(config: &Config) -> u32 {
    (ALL / (config.miners * config.rate)).min(ALL - 1) as u32
}

/// The target of the block after this one (§4). When blocks have come too quickly it gets lower, and finding one gets harder. As in Bitcoin it
/// changes only after a fixed number of blocks.
pub fn next_target(chain: &Chain, last: &Block, config: &Config) -> u32 {
    let span = config.retarget;
    if span == 0 || !(last.height + 1).is_multiple_of(span) {
        return last.target;
    }
    // Bitcoin measures from the first block of a period to its last. A period of one block is measured from the block before.
    let intervals = (span - 1).max(1);
    let first =
        last.height.checked_sub(intervals).and_then(|height| chain.block_at_height(last.hash, height));
    let Some(first) = first else { return last.target };
    let wanted = intervals * config.interval;
    let took = last.time.saturating_sub(first.time).clamp(wanted / STEP_MAX, wanted * STEP_MAX);
    let target = u128::from(last.target) * u128::from(took) / u128::from(wanted);
    (target as u64).clamp(TARGET_MIN, ALL - 1) as u32
}

/// Tries so many nonces from the block's own on. The block with the one that does, if there is one.
pub fn find(block: Block, tries: u64) -> Option<Block> {
    let search = NonceSearch::new(&block.head());
    let tried = (block.nonce..block.nonce + tries).map(|nonce| (nonce, search.with(nonce)));
    let found = |(_, hash): &(u64, Hash)| hash.begins_below(block.target);
    let (nonce, hash) = tried.into_iter().find(found)?;
    Some(Block { nonce, hash, ..block })
}

impl Config {
    /// How many hashes a miner tries in an interval, in ten-thousandths: all together `miners × rate`, of which the first one may have more.
    fn power(&self, miner: NodeId) -> u64 {
        let all = self.miners * self.rate;
        let share = self.first_share();
        if miner.0 == 1 { all * share } else { all * (10_000 - share) / (self.miners - 1).max(1) }
    }

    /// A miner's share of all hashes, in ten-thousandths.
    pub fn hash_share(&self, miner: NodeId) -> u64 {
        self.power(miner) / (self.miners * self.rate)
    }

    /// The first miner's share of all hashes, in ten-thousandths.
    pub fn first_share(&self) -> u64 {
        match (self.miners, self.share) {
            (1, _) => 10_000,
            (miners, 0) => 10_000 / miners,
            (_, share) => share,
        }
    }

    /// How long a miner takes to try so many hashes, µs.
    pub fn duration(&self, miner: NodeId, hashes: u64) -> Micros {
        (u128::from(hashes) * u128::from(self.interval) * 10_000 / u128::from(self.power(miner).max(1)))
            as u64
    }

    /// How many hashes a miner tries with one header: about as many as it can in an interval.
    pub fn tries(&self, miner: NodeId) -> u64 {
        (self.power(miner) / 10_000).max(1)
    }
}
