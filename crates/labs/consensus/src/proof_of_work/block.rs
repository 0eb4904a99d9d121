//! Blocks and their hashes (§2 and §3). Each block contains its parent's hash, so no earlier block can be
//! changed unnoticed.

use super::SHOP;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;
use std::fmt::Write;

/// A coin, identified by its original owner and its number among that owner's coins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Coin {
    /// The coin's original owner.
    pub of: NodeId,
    /// The coin's number, counted from 1.
    pub number: u32,
}

/// A transfer of one coin, in which the current owner signs it over to the next (§2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Payment {
    pub coin: Coin,
    /// How many times the coin has changed hands before. The signature covers this number, so an old payment
    /// can't be replayed.
    pub after: u32,
    /// The node that signed the payment. Signatures can't be forged.
    pub by: NodeId,
    /// The coin's new owner.
    pub to: NodeId,
}

/// A block. Blocks are immutable: different contents give a different hash, and so a different block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Block {
    /// The hash of the parent block.
    pub prev: Hash,
    /// The number of blocks before this one in its chain.
    pub height: u64,
    /// The timestamp, in µs: the time on the miner's clock when it started searching for this block.
    pub time: Micros,
    /// The miner that found the block and earns its reward and fees.
    pub miner: NodeId,
    /// The first eight hex digits of the block's hash must be lower than this value.
    pub target: u32,
    /// The payments that the block confirms.
    pub payments: Vec<Payment>,
    /// Optional free text, such as the words that the user has written into an altered block.
    pub note: Option<Box<str>>,
    /// The number that the miner varies until the hash is below the target.
    pub nonce: u64,
    /// Whether the block is too large for version 0.7.
    pub is_large: bool,
    /// The SHA-256 hash of the block's text.
    #[serde(skip)]
    pub hash: Hash,
}

impl Coin {
    /// Returns the coin's name, such as `m2.1`.
    pub fn name(self) -> String {
        format!("{}.{}", name(self.of), self.number)
    }
}

/// Returns a node's name as it appears in a block's text.
pub fn name(node: NodeId) -> String {
    if node == SHOP { "shop".to_owned() } else { format!("m{}", node.0) }
}

impl Block {
    /// Returns the block's text up to, but not including, the value of the nonce.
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
        if self.is_large {
            text.push_str(" size=large");
        }
        text.push_str(" nonce=");
        text
    }

    /// Returns the full text from which the block's hash is computed.
    pub fn text(&self) -> String {
        format!("{}{}", self.head(), self.nonce)
    }

    /// Returns the block with its `hash` field filled in.
    #[must_use]
    pub fn hashed(self) -> Self {
        let hash = Hash::of(&self.text());
        Block { hash, ..self }
    }

    /// Returns whether the block's hash is below its target.
    pub fn has_work(&self) -> bool {
        self.hash.begins_below(self.target)
    }
}
