//! What nodes say to each other (§5).

use super::{Block, Payment};
use netsplit_kit::sha256::Hash;
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A payment. The miner that finds the next block puts it in.
    Payment(Payment),
    /// A new block. Accepting it means building on it; there is no other vote (§5).
    Block(Rc<Block>),
    /// The receiver has a block whose predecessor it has never seen, and asks for that one by its hash.
    Request(Hash),
    /// What was requested, with some of the blocks before it, the oldest first.
    Blocks(Vec<Rc<Block>>),
    /// What somebody has paid for.
    Goods,
}
