//! Blocks, and votes on some of them.

use netsplit_kit::blockchain;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, SortedMap, format_decimal};
use serde::Serialize;
use std::fmt::Write;

/// A signed vote to link two checkpoints: from one that is justified to a later one (§2). The paper writes ⟨ν, s, t, h(s), h(t)⟩.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Vote {
    /// ν: who votes.
    pub by: NodeId,
    /// h(t): which checkpoint it is for, counted from the first block.
    pub target_height: u64,
    /// h(s).
    pub source_height: u64,
    /// s: a justified checkpoint.
    pub source: Hash,
    /// t: a checkpoint that comes after it.
    pub target: Hash,
}

impl Vote {
    /// How a block writes it.
    fn text(&self) -> String {
        let Vote { by, source, target, source_height, target_height } = self;
        format!("v{}:{source_height}/{}>{target_height}/{}", by.0 + 1, source.short(), target.short())
    }
}

/// Two votes by the same validator that together break a slashing condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Evidence(pub Vote, pub Vote);

impl Evidence {
    /// Who has signed them.
    pub fn culprit(&self) -> NodeId {
        self.0.by
    }
}

/// A block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Block {
    /// The hash of the block before it.
    pub prev: Hash,
    /// How many blocks are before it.
    pub height: u64,
    /// In which slot it was proposed.
    pub slot: u64,
    /// Who proposed it.
    pub proposer: NodeId,
    /// Whom it was made for: 0 = everybody; a two-faced proposer makes another one for each half.
    pub made_for: u8,
    /// Votes that no block before it has.
    pub votes: Vec<Vote>,
    /// Evidence against the validators that this block slashes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<Evidence>,
    /// How much stake each validator has lost in this block and all before it, in millionths of a coin.
    #[serde(skip_serializing_if = "SortedMap::is_empty")]
    pub penalties: SortedMap<NodeId, u64>,
    /// The SHA-256 of its text.
    #[serde(skip)]
    pub hash: Hash,
}

/// All blocks that a validator knows.
pub type Chain = blockchain::Chain<Block>;

impl Block {
    /// The block that everybody has.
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
            penalties: SortedMap::default(),
            hash: none,
        }
        .hashed()
    }

    /// What is hashed.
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
        text
    }

    /// The same with the hash that belongs to it.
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

    /// The longest chain is the one with the most blocks.
    fn weight(&self) -> u64 {
        1
    }
}
