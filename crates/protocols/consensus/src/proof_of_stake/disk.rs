//! What survives a crash.

use super::{Block, Chain, Evidence, Vote};
use netsplit_kit::blockchain::OrphanBlocks;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SharedMap, SortedMap, SortedSet};
use serde::Serialize;

/// What a validator keeps.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// All blocks that it knows.
    pub chain: Chain,
    /// The end of the chain that it goes on from.
    pub head: Hash,
    /// Blocks that follow one that it does not know yet.
    pub waiting: OrphanBlocks<Block>,
    /// All votes that it knows.
    pub votes: SortedSet<Vote>,
    /// Its own last vote.
    pub last: Option<Vote>,
    /// Which checkpoints are justified, with their heights.
    pub justified: SharedMap<Hash, u64>,
    /// The last final one, and its height.
    pub finalized: (Hash, u64),
    /// Whom it shows this face: 0 = everybody, 1 and 2 = one half of the others each.
    pub face: u8,
    /// Its other face, if it is two-faced: another validator, with another history.
    pub twin: Option<Box<Disk>>,
    /// The evidence that it has against other validators. It costs them nothing until it's in the chain.
    pub evidence: SortedMap<NodeId, Evidence>,
}

impl Default for Disk {
    /// Every validator has the first block, which is justified and final without a vote.
    fn default() -> Self {
        let first = Block::first();
        let root = first.hash;
        Disk {
            chain: Chain::new(first),
            head: root,
            waiting: OrphanBlocks::default(),
            votes: SortedSet::default(),
            last: None,
            justified: std::iter::once((root, 0)).collect(),
            finalized: (root, 0),
            face: 0,
            twin: None,
            evidence: SortedMap::default(),
        }
    }
}

impl Disk {
    /// The last block of its chain.
    pub fn head_block(&self) -> &Block {
        &self.chain.get(self.head).expect("a validator goes on from a block that it knows").block
    }

    /// The height of its chain.
    pub fn height(&self) -> u64 {
        self.head_block().height
    }
}
