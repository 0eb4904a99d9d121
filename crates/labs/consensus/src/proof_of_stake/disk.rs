//! The state that survives a crash.

use super::vote_set::VoteSet;
use super::{Block, Chain, Evidence, Vote};
use netsplit_kit::blockchain::OrphanBlocks;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SharedMap, SortedMap};
use serde::Serialize;
use std::rc::Rc;

/// A validator's persistent state.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// All blocks that the validator knows.
    pub chain: Chain,
    /// The tip of the chain that the validator builds on.
    pub head: Hash,
    /// Blocks whose parent hasn't arrived yet.
    pub waiting: OrphanBlocks<Block>,
    /// All votes that the validator knows.
    pub votes: VoteSet,
    /// The validator's own latest vote.
    pub last: Option<Vote>,
    /// The justified checkpoints and their heights.
    pub justified: SharedMap<Hash, u64>,
    /// The latest finalized checkpoint.
    pub finalized: Hash,
    /// That checkpoint's height, counted in checkpoints.
    pub finalized_height: u64,
    /// The audience of this state: 0 for all validators, or 1 or 2 for one half of the others.
    pub face: u8,
    /// An equivocating validator's second face: a separate state with its own history.
    pub twin: Option<Box<Disk>>,
    /// The evidence collected against other validators. A validator isn't slashed until the evidence is
    /// included in a block.
    pub evidence: SortedMap<NodeId, Evidence>,
    /// The payments that the validator has received and that aren't final yet.
    pub payments: Vec<u64>,
}

impl Default for Disk {
    /// Starts with only the genesis block, which is justified and finalized without any votes.
    fn default() -> Self {
        let first = Block::first();
        let root = first.hash;
        Disk {
            chain: Chain::new(first),
            head: root,
            waiting: OrphanBlocks::default(),
            votes: VoteSet::default(),
            last: None,
            justified: std::iter::once((root, 0)).collect(),
            finalized: root,
            finalized_height: 0,
            face: 0,
            twin: None,
            payments: Vec::new(),
            evidence: SortedMap::default(),
        }
    }
}

impl Disk {
    /// Returns a new disk whose genesis block has these deposits.
    pub fn with_deposits(given_deposits: Option<Rc<[u64]>>) -> Self {
        Disk { chain: Chain::new(Block { given_deposits, ..Block::first() }), ..Disk::default() }
    }

    pub fn head_block(&self) -> &Block {
        &self.chain.get(self.head).expect("a validator goes on from a block that it knows").block
    }

    pub fn height(&self) -> u64 {
        self.head_block().height
    }
}
