//! A validator, which proposes a block when it is its turn and votes for checkpoints.

use super::byzantine::{is_expelled, listeners};
use super::fork_choice::{choose_best_chain, switch_if_better};
use super::inactivity_leak::drain_inactive;
use super::slashing::{collect_evidence, slash};
use super::votes::{USUAL_LAG, count, last_checkpoint, last_justified};
use super::{Block, Context, Message, Timer, Vote, byzantine, payments, story};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{MS, NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// The maximum number of blocks in a reply to a request for a missing block.
const BLOCKS_MAX: usize = 20;

/// Votes are kept, and included in blocks, until this many later checkpoints have been finalized, because a
/// validator might go that long without receiving them.
pub(super) const KEPT: u64 = 100;

/// A validator. It has no volatile state: everything is stored on disk.
#[derive(Clone, Debug, Serialize)]
pub struct Validator;

impl Validator {
    pub fn start(cx: &mut Context) -> Self {
        await_slot(cx.now / cx.config.slot + 1, cx);
        Validator
    }

    /// Starts a slot, and proposes a block if it is this validator's turn.
    pub fn on_slot(&mut self, cx: &mut Context) {
        // With clock drift, the timer can fire a microsecond before the slot that it was set for.
        let slot = (cx.now + MS) / cx.config.slot;
        ran!(cx, "on-slot", slot);
        let proposer = cx.disk.head_block().next_proposer(slot, cx.config);
        ran!(cx, "draw", proposer);
        if slot > 0 && proposer == cx.me {
            propose(slot, cx);
        }
        await_slot(slot + 1, cx);
    }

    /// Handles received blocks, oldest first. If a block's parent is unknown, holds the block back and asks
    /// the sender for the missing ancestor.
    pub fn on_blocks(&mut self, from: NodeId, blocks: &[Rc<Block>], cx: &mut Context) {
        let mut missing = None;
        for block in blocks.iter().cloned() {
            if cx.disk.chain.place(block.hash).is_some() {
                continue;
            }
            ran!(cx, "on-block", block.height);
            if cx.disk.chain.place(block.prev).is_none() {
                ran!(cx, "hold");
                missing = Some((block.height, block.prev));
                cx.disk.waiting.push(block);
            } else {
                add_block(&block, cx);
            }
        }
        if let Some((height, prev)) = missing
            && let Some(wanted) = cx.disk.waiting.missing_ancestor(prev, &cx.disk.chain)
        {
            if !is_expelled(cx) {
                narrate!(cx, story::MISSES, height, from);
            }
            cx.send(from, Message::Request(wanted));
        }
    }

    /// Records a vote. If that justifies a checkpoint, reruns the fork choice and votes if possible.
    pub fn on_vote(&mut self, heard: Vote, cx: &mut Context) {
        if !store_vote(heard, cx) {
            return;
        }
        ran!(cx, "on-vote", heard.source_height, heard.target_height);
        if count(cx) {
            ran!(cx, "after-vote");
            choose_best_chain(cx);
            vote(cx);
        }
    }

    /// Replies to a request for a missing block with that block and some of its ancestors.
    pub fn send_missing_blocks(to: NodeId, wanted: Hash, cx: &mut Context) {
        let blocks = cx.disk.chain.blocks_up_to(wanted, BLOCKS_MAX);
        if !blocks.is_empty() {
            ran!(cx, "on-request");
            cx.send(to, Message::Blocks(blocks));
        }
    }
}

/// Adds a block whose parent is known, followed by the block's votes and any blocks that were waiting for it.
/// A block proposed out of turn is ignored.
fn add_block(block: &Rc<Block>, cx: &mut Context) {
    let parent = &cx.disk.chain.get(block.prev).expect("the block before it is known").block;
    if parent.next_proposer(block.slot, cx.config) != block.proposer {
        return;
    }
    let hash = block.hash;
    ran!(cx, "store");
    cx.disk.chain.add(block.clone());
    for vote in &block.votes {
        store_vote(*vote, cx);
    }
    ran!(cx, "after-block");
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
        add_block(&next, cx);
    }
}

fn propose(slot: u64, cx: &mut Context) {
    let parent = cx.disk.head_block();
    let mut block = Block {
        prev: parent.hash,
        height: parent.height + 1,
        slot,
        proposer: cx.me,
        made_for: cx.disk.face,
        votes: new_votes(cx),
        evidence: Vec::new(),
        given_deposits: parent.given_deposits.clone(),
        penalties: parent.penalties.clone(),
        payments: payments::waiting(cx.disk),
        hash: Hash::default(),
    };
    ran!(cx, "build", block.votes.len() => story::PROPOSES, block.height);
    let finalized = cx.disk.finalized_height * cx.config.spacing;
    if block.height == finalized + (USUAL_LAG + 1) * cx.config.spacing {
        narrate!(cx, story::LAGS, block.height, finalized);
    }
    slash(&mut block, cx);
    drain_inactive(&mut block, cx);
    let block = Rc::new(block.hashed());
    if cx.fault.is_none() {
        ran!(cx, "propose");
    }
    for to in listeners(cx) {
        cx.send(to, Message::Block(block.clone()));
    }
    add_block(&block, cx);
}

fn await_slot(slot: u64, cx: &mut Context) {
    cx.set_timer(Timer::Slot, slot * cx.config.slot - cx.now);
}

/// Stores a vote and checks whether it is slashable. Returns whether the vote is new.
fn store_vote(vote: Vote, cx: &mut Context) -> bool {
    if cx.disk.votes.contains(&vote) {
        return false;
    }
    collect_evidence(vote, cx);
    cx.disk.votes.insert(vote);
    let oldest = cx.disk.finalized_height.saturating_sub(KEPT);
    cx.disk.votes.forget_before(oldest);
    true
}

/// Returns the known votes that aren't included in this validator's chain yet.
fn new_votes(cx: &Context) -> Vec<Vote> {
    let first = cx.disk.finalized_height.saturating_sub(KEPT) * cx.config.spacing;
    let recent = cx.disk.chain.ancestors(cx.disk.head).take_while(|entry| entry.block.height >= first);
    cx.disk.votes.except(recent.flat_map(|entry| &entry.block.votes))
}

/// Votes for the latest checkpoint in this validator's chain, unless that could break a commandment.
fn vote(cx: &mut Context) {
    let Some((_, target)) = last_checkpoint(&cx.disk.chain, cx.disk.head, cx.config) else { return };
    let Some((_, source)) = last_justified(cx.disk.head, cx) else { return };
    if cx.fault.is_none() {
        ran!(cx, "source", source);
        ran!(cx, "target", target);
    }
    if let Some(last) = cx.disk.last {
        ran!(cx, "check-target", last.target_height);
        if cx.config.once && target <= last.target_height {
            return;
        }
        if cx.fault.is_none() {
            ran!(cx, "check-source", last.source_height);
        }
        if source < last.source_height {
            return;
        }
    }
    vote_for(cx.disk.head, cx);
}

/// Votes for the latest checkpoint in the chain that ends at `end`, with that chain's highest justified
/// checkpoint as the source.
fn vote_for(end: Hash, cx: &mut Context) {
    let source = byzantine::older_source(cx).or_else(|| last_justified(end, cx));
    let Some((source, source_height)) = source else { return };
    let Some((target, target_height)) = last_checkpoint(&cx.disk.chain, end, cx.config) else { return };
    let vote = Vote { by: cx.me, source, target, source_height, target_height };
    let is_slashed = cx.disk.chain.get(end).is_some_and(|entry| entry.block.stake(cx.me, cx.config) == 0);
    if is_slashed || target_height <= source_height || cx.disk.votes.contains(&vote) {
        return;
    }
    narrate!(cx, story::VOTES, target_height * cx.config.spacing);
    if cx.fault.is_none() {
        ran!(cx, "vote");
    }
    cx.disk.last = Some(vote);
    store_vote(vote, cx);
    for to in listeners(cx) {
        cx.send(to, Message::Vote(vote));
    }
    if count(cx) {
        choose_best_chain(cx);
    }
}
