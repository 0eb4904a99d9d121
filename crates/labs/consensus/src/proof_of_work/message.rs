//! The messages that nodes exchange (§5).

use super::{Block, Payment};
use netsplit_kit::sha256::Hash;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A new payment, for miners to include in their next block.
    Payment(Payment),
    /// A new block. A node accepts it by building on it; there is no other form of voting (§5).
    Block(Rc<Block>),
    /// Requests a block by its hash. A node sends this when it receives a block with an unknown ancestor.
    Request(Hash),
    /// The requested block or tip, and some of its ancestors, oldest first.
    Blocks(Vec<Rc<Block>>),
    /// The goods that the shop delivers in return for a payment.
    Goods,
    /// Requests the tip of the receiver's longest chain. A node that restarts sends this with its own head.
    GetTip(Hash),
}
