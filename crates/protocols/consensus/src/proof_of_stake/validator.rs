//! A validator: it proposes a block when it is its turn, and votes for checkpoints.

use super::byzantine::listeners;
use super::fork_choice::{choose_best_chain, switch_if_better};
use super::inactivity_leak::drain_inactive;
use super::slashing::{collect_evidence, slash};
use super::votes::{count, last_checkpoint, last_justified};
use super::{Block, Context, Message, Timer, Vote, byzantine, story};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{MS, NodeId, narrate};
use serde::Serialize;
use std::rc::Rc;

/// So many blocks are sent at once to whoever has missed some.
const BLOCKS_MAX: usize = 20;

/// Votes are kept, and written into blocks, until so many further checkpoints are final: somebody may have missed them for as long.
pub(super) const KEPT: u64 = 100;

/// A validator has nothing in memory that is not on its disk.
#[derive(Clone, Debug, Serialize)]
pub struct Validator;

impl Validator {
    /// It waits for the next slot.
    pub fn start(cx: &mut Context) -> Self {
        wait_for(cx.now / cx.config.slot + 1, cx);
        Validator
    }

    /// A slot begins.
    pub fn on_slot(&mut self, cx: &mut Context) {
        // A clock that drifts may be a µs short of the slot that its timer was set to.
        let slot = (cx.now + MS) / cx.config.slot;
        if slot > 0 && cx.disk.head_block().next_proposer(slot, cx.config) == cx.me {
            propose(slot, cx);
        }
        wait_for(slot + 1, cx);
    }

    /// Somebody sends blocks, the oldest first.
    pub fn on_blocks(&mut self, from: NodeId, blocks: &[Rc<Block>], cx: &mut Context) {
        let mut missing = None;
        for block in blocks.iter().cloned() {
            if cx.disk.chain.place(block.hash).is_some() {
                continue;
            }
            if cx.disk.chain.place(block.prev).is_none() {
                missing = Some((block.height, block.prev));
                cx.disk.waiting.push(block);
            } else {
                take(&block, cx);
            }
        }
        let wanted = missing.and_then(|(height, prev)| {
            Some((height, cx.disk.waiting.missing_ancestor(prev, &cx.disk.chain)?))
        });
        if let Some((height, wanted)) = wanted {
            narrate!(cx, story::MISSES, height, from);
            cx.send(from, Message::Request(wanted));
        }
    }

    /// Somebody votes.
    pub fn on_vote(&mut self, heard: Vote, cx: &mut Context) {
        if note(heard, cx) && count(cx) {
            choose_best_chain(cx);
            vote(cx);
        }
    }

    /// Somebody has missed a block.
    pub fn send_missing_blocks(to: NodeId, wanted: Hash, cx: &mut Context) {
        let blocks = cx.disk.chain.blocks_up_to(wanted, BLOCKS_MAX);
        if !blocks.is_empty() {
            cx.send(to, Message::Blocks(blocks));
        }
    }
}

/// Takes a block whose predecessor is known, with its votes, and those that have waited for it. It must have been its proposer's turn.
fn take(block: &Rc<Block>, cx: &mut Context) {
    let before = &cx.disk.chain.get(block.prev).expect("the block before it is known").block;
    if before.next_proposer(block.slot, cx.config) != block.proposer {
        return;
    }
    let hash = block.hash;
    cx.disk.chain.add(block.clone());
    for vote in &block.votes {
        note(*vote, cx);
    }
    if count(cx) {
        choose_best_chain(cx);
    }
    switch_if_better(hash, cx);
    if cx.has_byzantine_fault(&byzantine::BOTH) {
        vote_for(hash, cx);
    } else {
        vote(cx);
    }
    while let Some(next) = cx.disk.waiting.take_child_of(hash) {
        take(&next, cx);
    }
}

fn propose(slot: u64, cx: &mut Context) {
    let before = cx.disk.head_block();
    let mut block = Block {
        prev: before.hash,
        height: before.height + 1,
        slot,
        proposer: cx.me,
        made_for: cx.disk.face,
        votes: new_votes(cx),
        evidence: Vec::new(),
        penalties: before.penalties.clone(),
        hash: Hash::default(),
    };
    narrate!(cx, story::PROPOSES, block.height);
    slash(&mut block, cx);
    drain_inactive(&mut block, cx);
    let block = Rc::new(block.hashed());
    for to in listeners(cx) {
        cx.send(to, Message::Block(block.clone()));
    }
    take(&block, cx);
}

fn wait_for(slot: u64, cx: &mut Context) {
    cx.set_timer(Timer::Slot, slot * cx.config.slot - cx.now);
}

/// Keeps a vote, and looks whether it convicts somebody. Whether it is new.
fn note(vote: Vote, cx: &mut Context) -> bool {
    if cx.disk.votes.contains(&vote) {
        return false;
    }
    collect_evidence(vote, cx);
    cx.disk.votes.insert(vote, ());
    let oldest = cx.disk.finalized.1.saturating_sub(KEPT);
    cx.disk.votes.retain(|vote, ()| vote.target_height >= oldest);
    true
}

/// Votes that it knows and that are in no block of its chain yet.
fn new_votes(cx: &Context) -> Vec<Vote> {
    let first = cx.disk.finalized.1.saturating_sub(KEPT) * cx.config.spacing;
    let back = cx.disk.chain.ancestors(cx.disk.head).take_while(|entry| entry.block.height >= first);
    let mut told: Vec<Vote> = back.flat_map(|entry| entry.block.votes.iter().copied()).collect();
    told.sort_unstable();
    let votes = cx.disk.votes.iter().map(|(vote, ())| *vote);
    votes.filter(|vote| told.binary_search(vote).is_err()).collect()
}

/// Votes for the last checkpoint of its chain, if it may.
fn vote(cx: &mut Context) {
    let Some((_, target)) = last_checkpoint(&cx.disk.chain, cx.disk.head, cx.config) else { return };
    let Some((_, source)) = last_justified(cx.disk.head, cx) else { return };
    let may = cx
        .disk
        .last
        .is_none_or(|last| (target > last.target_height || !cx.config.once) && source >= last.source_height);
    if may {
        vote_for(cx.disk.head, cx);
    }
}

/// Votes for the last checkpoint of this chain, with the last one that is justified as its source.
fn vote_for(end: Hash, cx: &mut Context) {
    let source = byzantine::older_source(cx).or_else(|| last_justified(end, cx));
    let target = last_checkpoint(&cx.disk.chain, end, cx.config);
    let (Some((source, source_height)), Some((target, target_height))) = (source, target) else { return };
    let vote = Vote { by: cx.me, source, target, source_height, target_height };
    let is_slashed = cx.disk.chain.get(end).is_some_and(|entry| entry.block.stake(cx.me, cx.config) == 0);
    if is_slashed || target_height <= source_height || cx.disk.votes.contains(&vote) {
        return;
    }
    narrate!(cx, story::VOTES, target_height * cx.config.spacing);
    cx.disk.last = Some(vote);
    note(vote, cx);
    for to in listeners(cx) {
        cx.send(to, Message::Vote(vote));
    }
    if count(cx) {
        choose_best_chain(cx);
    }
}
