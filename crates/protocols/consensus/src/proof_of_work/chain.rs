//! Whose the coins are (§2): what follows from the payments in a chain.

use super::work::{difficulty, first_target};
use super::{Block, Coin, Config, Payment, SHOP};
use netsplit_kit::blockchain;
use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;

/// All blocks that a node knows. The branch with the most work in it is the longest.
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

    /// How many hashes it has taken on average.
    fn weight(&self) -> u64 {
        difficulty(self.target)
    }
}

/// The block that everybody has, with what its maker wrote into Bitcoin's.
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
        hash: Hash::default(),
    };
    first.hashed()
}

/// Who owns a coin after this payment, and how often it has changed hands by then.
fn after(payment: &Payment) -> (NodeId, u32) {
    (payment.to, payment.after + 1)
}

/// Who owns a coin where the chain ends here, and how often it has changed hands.
pub fn owner(chain: &Chain, end: Hash, coin: Coin) -> (NodeId, u32) {
    let mut payments = chain.ancestors(end).flat_map(|entry| entry.block.payments.iter().rev());
    payments.find(|payment| payment.coin == coin).map_or((coin.of, 0), after)
}

/// How deep a payment is in the chain that ends here: 1 in its last block, 0 where it isn't in it.
pub fn depth(chain: &Chain, end: Hash, payment: &Payment) -> u64 {
    let mut back = chain.ancestors(end);
    back.position(|entry| entry.block.payments.contains(payment)).map_or(0, |above| above as u64 + 1)
}

/// Whether a block may follow here: each payment is signed by the coin's owner, and no coin is spent twice. Of two payments with the same coin
/// the earlier one is valid (§2).
pub fn allows(chain: &Chain, block: &Block) -> bool {
    block.payments.iter().enumerate().all(|(place, payment)| {
        let before = block.payments[..place].iter().rev().find(|before| before.coin == payment.coin);
        let owner = before.map_or_else(|| owner(chain, block.prev, payment.coin), after);
        owner == (payment.by, payment.after)
    })
}
