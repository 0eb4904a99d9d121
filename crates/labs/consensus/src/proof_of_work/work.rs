//! The proof of work (§4): searching for a nonce that puts a block's hash below the target, and adjusting
//! that target.

use super::{Block, Chain, Config};
use netsplit_kit::sha256::NonceSearch;
use netsplit_sim::{Micros, NodeId};

/// The largest factor by which one adjustment can change the difficulty, as in Bitcoin.
const STEP_MAX: u64 = 4;

/// The number of values that the first eight hex digits of a hash can take.
const ALL: u64 = 1 << 32;

/// The lowest allowed target, which is too hard for a miner to meet in any run.
const TARGET_MIN: u64 = 1 << 8;

/// Returns the expected number of hashes needed to find a block with this target.
pub fn difficulty(target: u32) -> u64 {
    ALL / u64::from(target.max(1))
}

/// Returns the initial target, at which all miners together find one block per interval on average.
pub fn first_target(config: &Config) -> u32 {
    (ALL / (config.miners * config.rate)).min(ALL - 1) as u32
}

/// Returns the target for the block after `last` (§4). If blocks have come too quickly, the target drops and
/// mining gets harder. As in Bitcoin, the target changes only after a fixed number of blocks.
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

/// Tries `tries` consecutive nonces, starting with the block's current nonce. Returns the block with the
/// first nonce that meets the target, if any.
pub fn find(block: Block, tries: u64) -> Option<Block> {
    let search = NonceSearch::new(&block.head());
    let mut attempts = (block.nonce..block.nonce + tries).map(|nonce| (nonce, search.with(nonce)));
    let (nonce, hash) = attempts.find(|(_, hash)| hash.begins_below(block.target))?;
    Some(Block { nonce, hash, ..block })
}

impl Config {
    /// Returns a miner's hash rate, in ten-thousandths of a hash per interval. The total rate is `miners × rate`.
    /// The first three miners can have shares of their own, and the others divide the rest.
    fn power(&self, miner: NodeId) -> u64 {
        let all = self.miners * self.rate;
        let is_even = self.second_share == 0 && self.third_share == 0;
        let first = if is_even && self.share == 0 { 10_000 / self.miners } else { self.share };
        let mut rest = 10_000;
        let mut others = self.miners;
        for (number, share) in (1_u16..).zip([first, self.second_share, self.third_share]) {
            if share > 0 && others > 1 && u64::from(number) <= self.miners {
                // Every miner keeps some hash rate.
                let share = share.min(rest - (others - 1).min(100));
                if miner.0 == number {
                    return all * share;
                }
                rest -= share;
                others -= 1;
            }
        }
        all * rest / others
    }

    /// Returns a miner's share of the total hash rate, in ten-thousandths.
    pub fn hash_share(&self, miner: NodeId) -> u64 {
        self.power(miner) / (self.miners * self.rate)
    }

    /// Returns the first miner's share of the total hash rate, in ten-thousandths.
    pub fn first_share(&self) -> u64 {
        self.hash_share(NodeId(1))
    }

    /// Returns how long `miner` takes to try `hashes` hashes, in µs.
    pub fn duration(&self, miner: NodeId, hashes: u64) -> Micros {
        let power = u128::from(self.power(miner).max(1));
        (u128::from(hashes) * u128::from(self.interval) * 10_000 / power) as u64
    }

    /// Returns how many hashes a miner tries with one header: about one block interval's worth.
    pub fn tries(&self, miner: NodeId) -> u64 {
        (self.power(miner) / 10_000).max(1)
    }
}
