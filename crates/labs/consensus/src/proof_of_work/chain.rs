//! Coin ownership (§2), as derived from the payments in a chain.

use super::work::{difficulty, first_target};
use super::{Block, Coin, Config, Payment, SHOP};
use netsplit_kit::blockchain;
use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;

/// The tree of all blocks that a node knows. The longest chain is the branch with the most work.
pub type Chain = blockchain::Chain<Block>;

impl blockchain::Block for Block {
    fn hash(&self) -> Hash {
        self.hash
    }

    fn prev(&self) -> Hash {
        self.prev
    }

    fn height(&self) -> u64 {
        self.height
    }

    /// Returns the expected number of hashes needed to find this block.
    fn weight(&self) -> u64 {
        difficulty(self.target)
    }
}

/// Returns the genesis block, which carries the same headline as Bitcoin's.
pub fn first(config: &Config) -> Block {
    let first = Block {
        prev: Hash::default(),
        height: 0,
        time: 0,
        miner: SHOP,
        target: first_target(config),
        payments: Vec::new(),
        note: Some("The Times 03/Jan/2009 Chancellor on brink of second bailout for banks".into()),
        nonce: 0,
        is_large: false,
        hash: Hash::default(),
    };
    first.hashed()
}

/// Returns the coin's owner after `payment`, and how many times the coin has changed hands by then.
fn after(payment: &Payment) -> (NodeId, u32) {
    (payment.to, payment.after + 1)
}

/// Returns the owner of `coin` in the chain that ends at `end`, and how many times the coin has changed
/// hands.
pub fn owner(chain: &Chain, end: Hash, coin: Coin) -> (NodeId, u32) {
    let mut payments = chain.ancestors(end).flat_map(|entry| entry.block.payments.iter().rev());
    payments.find(|payment| payment.coin == coin).map_or((coin.of, 0), after)
}

/// Returns a payment's number of confirmations in the chain that ends at `end`: 1 if it is in the last block,
/// and 0 if it isn't in the chain.
pub fn depth(chain: &Chain, end: Hash, payment: &Payment) -> u64 {
    let mut back = chain.ancestors(end);
    back.position(|entry| entry.block.payments.contains(payment)).map_or(0, |above| above as u64 + 1)
}

/// Returns whether the payments in `block` are valid: each is signed by the coin's owner, and no coin is
/// spent twice. Of two conflicting payments, the earlier one counts (§2).
pub fn allows(chain: &Chain, block: &Block) -> bool {
    let mut payments = block.payments.iter().enumerate();
    payments.all(|(place, payment)| can_follow(chain, block.prev, &block.payments[..place], payment))
}

/// Returns whether `payment` is valid in a block that follows `prev`, after the block's `earlier` payments.
pub fn can_follow(chain: &Chain, prev: Hash, earlier: &[Payment], payment: &Payment) -> bool {
    let before = earlier.iter().rfind(|before| before.coin == payment.coin);
    before.map_or_else(|| owner(chain, prev, payment.coin), after) == (payment.by, payment.after)
}
