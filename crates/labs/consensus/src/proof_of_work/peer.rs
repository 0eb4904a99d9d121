//! The behaviour that all nodes share (§5): validating and storing blocks, and requesting any that are
//! missing.

use super::chain::{allows, first};
use super::miner::tell_everybody;
use super::timestamps::{is_backdated, is_in_the_future};
use super::work::next_target;
use super::{Block, Chain, Config, Context, Message, Payment, Shop, story};
use netsplit_kit::blockchain::OrphanBlocks;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// The maximum number of blocks in a reply to a request for a missing block.
const BLOCKS_MAX: usize = 20;

/// A node's persistent state.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// All blocks that the node has accepted as valid.
    pub chain: Chain,
    /// The tip of the chain that the node builds on.
    pub head: Hash,
    /// The number of its own coins that the node has spent.
    pub spent: u32,
    /// The alteration that the user has requested: a block height and the note to write into that block.
    pub note: Option<(u64, Box<str>)>,
    /// The shop's orders, once it has any. Without them, it could deliver again after a restart.
    pub shop: Option<Shop>,
    /// Whether the node runs version 0.7 instead of 0.8.
    pub is_old: bool,
    /// Whether the next block that the miner finds will be large.
    pub plans_large_block: bool,
}

impl Disk {
    pub fn new(config: &Config) -> Self {
        let chain = Chain::new(first(config));
        let head = chain.entry(0).block.hash;
        Disk { chain, head, spent: 0, note: None, shop: None, is_old: false, plans_large_block: false }
    }

    pub fn last(&self) -> &Rc<Block> {
        &self.chain.get(self.head).expect("a node works on a block that it knows").block
    }

    pub fn height(&self) -> u64 {
        self.last().height
    }

    /// Returns whether the node has altered a block and the chain that ends at `head` lacks that alteration.
    pub fn is_alteration_missing_from(&self, head: Hash) -> bool {
        self.note.as_ref().is_some_and(|(height, note)| {
            self.chain.block_at_height(head, *height).is_none_or(|block| block.note.as_ref() != Some(note))
        })
    }
}

/// The volatile state that every node keeps about the blocks and payments it receives.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Peer {
    /// The tip of the longest published chain that this node knows.
    pub public: Hash,
    pub payments: Vec<Payment>,
    /// Blocks whose parent hasn't arrived yet.
    waiting: OrphanBlocks<Block>,
    /// The blocks that the node has rejected. Their descendants are rejected too.
    refused: Vec<Hash>,
}

impl Peer {
    pub fn start(cx: &Context) -> Self {
        Peer { public: cx.disk.head, ..Peer::default() }
    }

    /// Records a payment. Returns whether it is new.
    pub fn on_payment(&mut self, payment: Payment) -> bool {
        let is_new = !self.payments.contains(&payment);
        if is_new {
            self.payments.push(payment);
        }
        is_new
    }

    /// Handles received blocks, oldest first. Returns whether the longest public chain has changed.
    pub fn on_blocks(&mut self, from: NodeId, blocks: Vec<Rc<Block>>, cx: &mut Context) -> bool {
        let before = self.public;
        let mut missing = None;
        for block in blocks {
            let knows = |hash| cx.disk.chain.place(hash).is_some() || self.refused.contains(&hash);
            if knows(block.hash) {
                continue;
            }
            let is_parent_known = knows(block.prev);
            ran!(cx, "on-block", block.height);
            // Don't record the block as rejected, because it can become valid later. Its descendants have to
            // wait until then.
            if cx.config.timestamps && is_in_the_future(&block, cx.now, cx.config) {
                ran!(cx, "future" => story::REFUSES_FUTURE, block.height, block.miner);
                break;
            }
            if is_parent_known {
                self.add_block(block, cx);
            } else {
                ran!(cx, "hold");
                missing = Some((block.height, block.prev));
                self.waiting.push(block);
            }
        }
        if let Some((height, prev)) = missing
            && let Some(wanted) = self.waiting.missing_ancestor(prev, &cx.disk.chain)
        {
            narrate!(cx, story::MISSES, height, from);
            cx.send(from, Message::Request(wanted));
        }
        self.public != before
    }

    /// Validates and adds a block whose parent is known, then any blocks that were waiting for it.
    fn add_block(&mut self, block: Rc<Block>, cx: &mut Context) {
        let hash = block.hash;
        if self.accepts(&block, cx) {
            ran!(cx, "store");
            cx.disk.chain.add(block);
            self.prefer(hash, cx);
        } else {
            self.refused.push(hash);
        }
        while let Some(next) = self.waiting.take_child_of(hash) {
            self.add_block(next, cx);
        }
    }

    /// Returns whether a block is valid: it has a proof of work, contains only valid payments (§5) and isn't
    /// backdated. Honest miners don't build on an invalid block.
    fn accepts(&self, block: &Block, cx: &mut Context) -> bool {
        if self.refused.contains(&block.prev) {
            ran!(cx, "bad-parent");
            return false;
        }
        if cx.disk.is_old && block.is_large {
            ran!(cx, "too-large" => story::REFUSES_LARGE, block.height);
            return false;
        }
        let parent = &cx.disk.chain.get(block.prev).expect("the block before it is known").block;
        let has_work = block.has_work() && block.target == next_target(&cx.disk.chain, parent, cx.config);
        if cx.config.work && !has_work {
            ran!(cx, "no-work", block.hash.short() => story::REFUSES_IDLE, block.height, block.miner);
            return false;
        }
        if cx.config.check && !allows(&cx.disk.chain, block) {
            ran!(cx, "theft" => story::REFUSES_THEFT, block.height, block.miner);
            return false;
        }
        if cx.config.timestamps && is_backdated(&cx.disk.chain, block) {
            ran!(cx, "backdated" => story::REFUSES_BACKDATED, block.height, block.miner);
            return false;
        }
        true
    }

    /// Makes `new` the public tip if its chain has more work (§5). In a tie, the node keeps the branch that
    /// it saw first, until the next block breaks the tie.
    fn prefer(&mut self, new: Hash, cx: &mut Context) {
        let work = |hash| cx.disk.chain.get(hash).map_or(0, |entry| entry.weight);
        let offered = work(new);
        let best = work(self.public);
        ran!(cx, "compare", offered, best);
        let follows = || cx.disk.chain.get(new).is_some_and(|entry| entry.block.prev == self.public);
        if offered > best && (cx.config.longest || follows()) {
            self.public = new;
        }
    }

    /// Replies to a request for a missing block with that block and some of its ancestors.
    pub fn send_missing_blocks(&self, to: NodeId, wanted: Hash, cx: &mut Context) {
        let blocks = cx.disk.chain.blocks_up_to(wanted, BLOCKS_MAX);
        if !blocks.is_empty() {
            ran!(cx, "on-request");
            cx.send(to, Message::Blocks(blocks));
        }
    }

    /// Replies to a restarted node with the newest public blocks, unless its `head` is already the tip.
    pub fn send_tip(&self, to: NodeId, head: Hash, cx: &mut Context) {
        if head != self.public {
            ran!(cx, "on-get-tip");
            cx.send(to, Message::Blocks(cx.disk.chain.blocks_up_to(self.public, BLOCKS_MAX)));
        }
    }

    /// Discards the blocks that are waiting for their parent.
    pub fn forget(&mut self) {
        self.waiting = OrphanBlocks::default();
    }
}

/// A node that rejoins fetches the longest chain, as Bitcoin's nodes do. Otherwise it would mine a rival branch.
pub fn ask_for_tips(cx: &mut Context) {
    ran!(cx, "get-tip" => story::ASKS_FOR_TIPS, cx.disk.height());
    tell_everybody(&Message::GetTip(cx.disk.head), cx);
}

/// Moves the node's head to `head`. The node thereby either extends its chain or abandons its current branch.
pub fn switch_to_chain(head: Hash, cx: &mut Context) {
    let fork = cx.disk.chain.common_ancestor(cx.disk.head, head).block.height;
    let abandons_branch = cx.disk.height() > fork;
    ran!(cx, "switch");
    cx.disk.head = head;

    let height = cx.disk.height();
    let is_overruled = cx.disk.is_alteration_missing_from(head);
    let is_settled = cx.disk.note.take_if(|(altered, _)| height > *altered).is_some();
    if is_settled && is_overruled {
        narrate!(cx, story::RESTORED, height);
    } else if abandons_branch {
        narrate!(cx, story::GIVES_UP, fork + 1, height);
    }
}
