//! Stakes (§2), which weight the votes and determine each slot's proposer. A validator's stake is its deposit
//! minus its penalties. Penalties are recorded in the chain, so all validators that have the same block use
//! the same stakes.

use super::{Block, Config};
use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;

/// One coin. Stakes are counted in millionths of a coin.
pub const COIN: u64 = 1_000_000;

impl Config {
    /// Returns the number of coins that `validator` has deposited.
    pub fn deposit(&self, validator: NodeId) -> u64 {
        if validator.0 == 0 { self.deposit } else { 1 }
    }

    /// Returns the sum of all deposits, in coins.
    pub fn deposits(&self) -> u64 {
        self.validators - 1 + self.deposit
    }
}

impl Block {
    /// Returns a validator's stake in the chain that ends at this block. Only slashing reduces it to 0.
    pub fn stake(&self, validator: NodeId, config: &Config) -> u64 {
        config.deposit(validator) * COIN - self.penalties.get(&validator).copied().unwrap_or(0)
    }

    /// Returns the total stake in the chain that ends at this block.
    pub fn total_stake(&self, config: &Config) -> u64 {
        config.deposits() * COIN - self.penalties.iter().map(|(_, lost)| lost).sum::<u64>()
    }

    /// Returns the validator that may extend this block in `slot`. The draw is weighted by stake and gives
    /// the same result at every validator.
    pub fn next_proposer(&self, slot: u64, config: &Config) -> NodeId {
        let random = u64::from(Hash::of(&format!("slot {slot}")).first_digits());
        let coins = config.deposits();
        // Pick a point in the range of all deposits, then scale it to the remaining stake.
        let point = random % coins * COIN + random / coins % COIN;
        let mut drawn = point * self.total_stake(config) / (coins * COIN);
        let mut place = 0;
        while drawn >= self.stake(NodeId(place), config) {
            drawn -= self.stake(NodeId(place), config);
            place += 1;
        }
        NodeId(place)
    }
}
