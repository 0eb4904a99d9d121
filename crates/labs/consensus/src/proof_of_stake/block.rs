//! Blocks, and the votes that validators cast on checkpoints.

use netsplit_kit::blockchain;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SortedMap, format_decimal};
use serde::Serialize;
use std::fmt::Write;
use std::rc::Rc;

/// A signed vote for a link from a justified checkpoint to a later one (§2). The paper writes ⟨ν, s, t, h(s),
/// h(t)⟩.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Vote {
    /// ν: the validator that casts the vote.
    pub by: NodeId,
    /// h(t): the height of the target, counted in checkpoints from the genesis block.
    pub target_height: u64,
    /// h(s): the height of the source, counted in checkpoints from the genesis block.
    pub source_height: u64,
    /// s: the source, a justified checkpoint.
    pub source: Hash,
    /// t: the target, a descendant of the source.
    pub target: Hash,
}

impl Vote {
    /// Formats the vote as it appears in a block's text.
    fn text(&self) -> String {
        let Vote { by, source, target, source_height, target_height } = self;
        format!("v{}:{source_height}/{}>{target_height}/{}", by.0 + 1, source.short(), target.short())
    }
}

/// Two votes by the same validator that together break a slashing condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Evidence(pub Vote, pub Vote);

impl Evidence {
    /// Returns the validator that signed both votes.
    pub fn culprit(&self) -> NodeId {
        self.0.by
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Block {
    /// The hash of the parent block.
    pub prev: Hash,
    /// The number of blocks before this one in its chain.
    pub height: u64,
    pub slot: u64,
    pub proposer: NodeId,
    /// The block's audience: 0 for all validators, or 1 or 2 if an equivocating proposer made the block for
    /// that half of the others.
    pub made_for: u8,
    /// Votes that aren't included in any ancestor of this block.
    pub votes: Vec<Vote>,
    /// Evidence against the validators that this block slashes.
    pub evidence: Vec<Evidence>,
    /// Each validator's deposit in coins, if an example has given any. Every block inherits them from the genesis
    /// block.
    #[serde(skip)]
    pub given_deposits: Option<Rc<[u64]>>,
    /// The stake that each validator has lost in this block and its ancestors, in millionths of a coin.
    pub penalties: SortedMap<NodeId, u64>,
    pub payments: Vec<u64>,
    /// The SHA-256 hash of the block's text.
    #[serde(skip)]
    pub hash: Hash,
}

/// The tree of all blocks that a validator knows.
pub type Chain = blockchain::Chain<Block>;

impl Block {
    /// Returns the genesis block, which every validator starts with.
    pub fn first() -> Self {
        let none = Hash::default();
        Block {
            prev: none,
            height: 0,
            slot: 0,
            proposer: NodeId(0),
            made_for: 0,
            votes: Vec::new(),
            evidence: Vec::new(),
            given_deposits: None,
            penalties: SortedMap::default(),
            payments: Vec::new(),
            hash: none,
        }
        .hashed()
    }

    /// Returns the text from which the block's hash is computed.
    pub fn text(&self) -> String {
        let Block { prev, height, slot, proposer, .. } = self;
        let mut text = format!("prev={prev} height={height} slot={slot} proposer=v{}", proposer.0 + 1);
        if self.made_for > 0 {
            let _ = write!(text, " for={}", self.made_for);
        }
        text.push_str(" votes=");
        if self.votes.is_empty() {
            text.push_str("none");
        }
        for (place, vote) in self.votes.iter().enumerate() {
            let comma = if place > 0 { "," } else { "" };
            let _ = write!(text, "{comma}{}", vote.text());
        }
        for Evidence(one, other) in &self.evidence {
            let _ = write!(text, " evidence={}+{}", one.text(), other.text());
        }
        for (validator, lost) in &self.penalties {
            let _ = write!(text, " lost=v{}:{}", validator.0 + 1, format_decimal(*lost as i64, 6));
        }
        for payment in &self.payments {
            let _ = write!(text, " payment={payment}");
        }
        text
    }

    /// Returns the block with its `hash` field filled in.
    #[must_use]
    pub fn hashed(self) -> Self {
        let hash = Hash::of(&self.text());
        Block { hash, ..self }
    }
}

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

    /// Gives every block the same weight, so the heaviest chain is the one with the most blocks.
    fn weight(&self) -> u64 {
        1
    }
}
