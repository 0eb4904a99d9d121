//! What a block says, and its hash (§2 and 3): whoever has one block knows that nothing before it has been changed.

use super::SHOP;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;
use std::fmt::Write;

/// A coin: whose it was at first, and its number among theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Coin {
    /// Who had it at first.
    pub of: NodeId,
    /// From 1.
    pub number: u32,
}

/// A coin changes hands: its owner signs who gets it next (§2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Payment {
    /// Which coin.
    pub coin: Coin,
    /// How often the coin had changed hands before. It is part of what is signed, so that an old signature can't be used again.
    pub after: u32,
    /// Who has signed it; nobody can sign in another's name.
    pub by: NodeId,
    /// Who is to have it.
    pub to: NodeId,
}

/// A block. What it is made of never changes; another text is another block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Block {
    /// The hash of the block before it.
    pub prev: Hash,
    /// How many blocks are before it.
    pub height: u64,
    /// Its timestamp: when its miner began to search for it, by the miner's own clock, µs.
    pub time: Micros,
    /// Who found it, and gets its reward and fees.
    pub miner: NodeId,
    /// The first eight digits of its hash must be lower than this.
    pub target: u32,
    /// Coins that change hands.
    pub payments: Vec<Payment>,
    /// What somebody wanted to write into it.
    pub note: Option<Box<str>>,
    /// What makes its hash low enough.
    pub nonce: u64,
    /// The SHA-256 of its text.
    #[serde(skip)]
    pub hash: Hash,
}

impl Coin {
    /// What it is called: `m2.1`.
    pub fn name(self) -> String {
        format!("{}.{}", name(self.of), self.number)
    }
}

/// What a node is called in blocks.
pub fn name(node: NodeId) -> String {
    if node == SHOP { "shop".to_owned() } else { format!("m{}", node.0) }
}

impl Block {
    /// Its text up to the nonce.
    pub fn head(&self) -> String {
        let Block { prev, height, time, target, .. } = self;
        let mut text = format!("prev={prev} height={height} time={time} miner={}", name(self.miner));
        let _ = write!(text, " target={target:08x} payments=");
        if self.payments.is_empty() {
            text.push_str("none");
        }
        for (place, payment) in self.payments.iter().enumerate() {
            let Payment { coin, after, by, to } = payment;
            let comma = if place > 0 { "," } else { "" };
            let _ = write!(text, "{comma}{}/{after}:{}>{}", coin.name(), name(*by), name(*to));
        }
        if let Some(note) = &self.note {
            let _ = write!(text, " note={note}");
        }
        text.push_str(" nonce=");
        text
    }

    /// All of its text: what is hashed.
    pub fn text(&self) -> String {
        format!("{}{}", self.head(), self.nonce)
    }

    /// The same with the hash that belongs to it.
    #[must_use]
    pub fn hashed(self) -> Self {
        let hash = Hash::of(&self.text());
        Block { hash, ..self }
    }

    /// Whether somebody has worked for it.
    pub fn has_work(&self) -> bool {
        self.hash.begins_below(self.target)
    }
}
