//! What validators say to each other.

use super::{Block, Vote};
use netsplit_kit::sha256::Hash;
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A new block.
    Block(Rc<Block>),
    /// What is the block with this hash?
    Request(Hash),
    /// It, and some of those before it, the oldest first.
    Blocks(Vec<Rc<Block>>),
    /// A vote.
    Vote(Vote),
}
