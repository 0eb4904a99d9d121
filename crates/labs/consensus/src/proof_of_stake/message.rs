//! The messages that validators exchange.

use super::{Block, Vote};
use netsplit_kit::sha256::Hash;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Block(Rc<Block>),
    /// Requests the block with this hash.
    Request(Hash),
    /// The requested block and some of its ancestors, oldest first.
    Blocks(Vec<Rc<Block>>),
    /// A vote on a checkpoint.
    Vote(Vote),
    /// A payment for the next proposer to include.
    Payment(u64),
}
