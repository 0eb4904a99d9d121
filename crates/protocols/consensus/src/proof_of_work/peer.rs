//! What every node does with what it hears (§5): it keeps the blocks that are valid, and asks for those that it has missed.

use super::chain::{allows, first};
use super::timestamps::{is_backdated, is_in_the_future};
use super::work::next_target;
use super::{Block, Chain, Config, Context, Message, Payment, story};
use netsplit_kit::blockchain::OrphanBlocks;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, narrate};
use serde::Serialize;
use std::rc::Rc;

/// So many blocks are sent at once to whoever has missed some.
const BLOCKS_MAX: usize = 20;

/// What a node keeps.
#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// All blocks that it knows and holds to be valid.
    pub chain: Chain,
    /// The end of the chain that it works on.
    pub head: Hash,
    /// How many coins it has paid with.
    pub spent: u32,
    /// What it wants to have written into the block of this height.
    pub note: Option<(u64, Box<str>)>,
}

impl Disk {
    /// Everybody has the first block.
    pub fn new(config: &Config) -> Self {
        let chain = Chain::new(first(config));
        let head = chain.entry(0).block.hash;
        Disk { chain, head, spent: 0, note: None }
    }

    /// The last block of the chain that it works on.
    pub fn last(&self) -> &Rc<Block> {
        &self.chain.get(self.head).expect("a node works on a block that it knows").block
    }

    /// How long that chain is.
    pub fn height(&self) -> u64 {
        self.last().height
    }

    /// Whether it has altered a block, and the chain that ends at `head` lacks the alteration.
    pub fn is_alteration_missing_from(&self, head: Hash) -> bool {
        self.note.as_ref().is_some_and(|(height, note)| {
            self.chain.block_at_height(head, *height).is_none_or(|block| block.note.as_ref() != Some(note))
        })
    }
}

/// What a node has in memory about the others' blocks.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Peer {
    /// The end of the longest chain that everybody can know.
    pub public: Hash,
    /// Payments that it has heard of.
    pub payments: Vec<Payment>,
    /// Blocks that follow one that it does not know yet.
    waiting: OrphanBlocks<Block>,
    /// Blocks that it has refused; what follows them is refused as well.
    refused: Vec<Hash>,
}

impl Peer {
    /// What it knows is on its disk.
    pub fn start(cx: &Context) -> Self {
        Peer { public: cx.disk.head, ..Peer::default() }
    }

    /// Somebody pays. Whether that is new.
    pub fn on_payment(&mut self, payment: Payment) -> bool {
        let is_new = !self.payments.contains(&payment);
        if is_new {
            self.payments.push(payment);
        }
        is_new
    }

    /// Somebody sends blocks, the oldest first. Whether there is a longer chain now.
    pub fn on_blocks(&mut self, from: NodeId, blocks: Vec<Rc<Block>>, cx: &mut Context) -> bool {
        let before = self.public;
        let mut missing = None;
        for block in blocks {
            let knows = |hash| cx.disk.chain.place(hash).is_some() || self.refused.contains(&hash);
            if knows(block.hash) {
                continue;
            }
            // It isn't remembered as refused, because it becomes valid later. The blocks after it have to wait until then.
            if cx.config.timestamps && is_in_the_future(&block, cx.now, cx.config) {
                narrate!(cx, story::REFUSES_FUTURE, block.height, block.miner);
                break;
            }
            if knows(block.prev) {
                self.take(block, cx);
            } else {
                missing = Some((block.height, block.prev));
                self.waiting.push(block);
            }
        }
        let wanted = missing
            .and_then(|(height, prev)| Some((height, self.waiting.missing_ancestor(prev, &cx.disk.chain)?)));
        if let Some((height, wanted)) = wanted {
            narrate!(cx, story::MISSES, height, from);
            cx.send(from, Message::Request(wanted));
        }
        self.public != before
    }

    /// Takes a block whose predecessor is known, and those that have waited for it.
    fn take(&mut self, block: Rc<Block>, cx: &mut Context) {
        let hash = block.hash;
        if self.accepts(&block, cx) {
            cx.disk.chain.add(block);
            self.prefer(hash, cx);
        } else {
            self.refused.push(hash);
        }
        while let Some(next) = self.waiting.take_child_of(hash) {
            self.take(next, cx);
        }
    }

    /// Whether a block is valid: it has its proof of work, spends only coins that are there to be spent (§5) and isn't backdated. Honest miners
    /// don't build on an invalid one.
    fn accepts(&self, block: &Block, cx: &mut Context) -> bool {
        if self.refused.contains(&block.prev) {
            return false;
        }
        let before = &cx.disk.chain.get(block.prev).expect("the block before it is known").block;
        let has_work = block.has_work() && block.target == next_target(&cx.disk.chain, before, cx.config);
        if cx.config.work && !has_work {
            narrate!(cx, story::REFUSES_IDLE, block.height, block.miner);
            return false;
        }
        if cx.config.check && !allows(&cx.disk.chain, block) {
            narrate!(cx, story::REFUSES_THEFT, block.height, block.miner);
            return false;
        }
        if cx.config.timestamps && is_backdated(&cx.disk.chain, block) {
            narrate!(cx, story::REFUSES_BACKDATED, block.height, block.miner);
            return false;
        }
        true
    }

    /// The chain with the most work counts (§5). In a tie a node stays with the branch that it heard of first, until the next block decides.
    fn prefer(&mut self, new: Hash, cx: &Context) {
        let work = |hash| cx.disk.chain.get(hash).map_or(0, |entry| entry.weight);
        let follows = || cx.disk.chain.get(new).is_some_and(|entry| entry.block.prev == self.public);
        if work(new) > work(self.public) && (cx.config.longest || follows()) {
            self.public = new;
        }
    }

    /// Somebody has missed a block.
    pub fn send_missing_blocks(&self, to: NodeId, wanted: Hash, cx: &mut Context) {
        let blocks = cx.disk.chain.blocks_up_to(wanted, BLOCKS_MAX);
        if !blocks.is_empty() {
            cx.send(to, Message::Blocks(blocks));
        }
    }

    /// Forgets what it has heard of blocks that are not in its chain.
    pub fn forget(&mut self) {
        self.waiting = OrphanBlocks::default();
    }
}

/// Works on another chain, or on the same one grown. What was only in the old one has been for nothing.
pub fn switch_to_chain(head: Hash, cx: &mut Context) {
    let fork = cx.disk.chain.common_ancestor(cx.disk.head, head).block.clone();
    let (lost, height) = (cx.disk.height() - fork.height, fork.height);
    cx.disk.head = head;
    let is_overruled = cx.disk.is_alteration_missing_from(head);
    let height_now = cx.disk.height();
    let is_settled = cx.disk.note.take_if(|(noted, _)| height_now > *noted).is_some();
    if is_settled && is_overruled {
        narrate!(cx, story::RESTORED, cx.disk.height());
    } else if lost > 0 {
        narrate!(cx, story::GIVES_UP, height + 1, cx.disk.height());
    }
}
