//! Stakes (§2): they weigh votes and decide whose turn it is. A validator's stake is its deposit less its penalties. Penalties are recorded in the
//! chain, so all validators that have the same block count with the same stakes.

use super::{Block, Config};
use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;

/// Stakes are counted in millionths of a coin.
pub const COIN: u64 = 1_000_000;

impl Config {
    /// How many coins a validator has deposited.
    pub fn deposit(&self, validator: NodeId) -> u64 {
        if validator.0 == 0 { self.deposit } else { 1 }
    }

    /// All deposits, in coins.
    pub fn deposits(&self) -> u64 {
        self.validators - 1 + self.deposit
    }
}

impl Block {
    /// A validator's stake in the chain that ends here. Only slashing brings it down to 0.
    pub fn stake(&self, validator: NodeId, config: &Config) -> u64 {
        config.deposit(validator) * COIN - self.penalties.get(&validator).copied().unwrap_or(0)
    }

    /// All stakes in the chain that ends here.
    pub fn total_stake(&self, config: &Config) -> u64 {
        config.deposits() * COIN - self.penalties.iter().map(|(_, lost)| lost).sum::<u64>()
    }

    /// Whose turn it is to follow this block in a slot: drawn by the stakes, with the same result for every validator.
    pub fn next_proposer(&self, slot: u64, config: &Config) -> NodeId {
        let (random, coins) =
            (u64::from(Hash::of(&format!("slot {slot}")).first_digits()), config.deposits());
        // A point among all deposits, scaled to what is left of them.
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
