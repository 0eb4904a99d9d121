//! A miner (§5), which collects payments into a block, searches for a proof of work and broadcasts the block.

use super::chain::can_follow;
use super::peer::switch_to_chain;
use super::timestamps::next_timestamp;
use super::work::{difficulty, find, next_target};
use super::{Block, Coin, Context, DoubleSpend, Message, Payment, Peer, Timer, byzantine, selfish, story};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// The highest nonce at which a search can start. Each search starts at a random nonce, so that searches
/// don't repeat each other's work.
const NONCE_MAX: u64 = 999_999;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Miner {
    /// The block that the current search will yield when the timer fires, if any. The hashes are computed up
    /// front, and the timer simulates the time that computing them would take.
    pub finds: Option<Rc<Block>>,
    /// The blocks that the miner has found but not published, oldest first.
    pub secret: Vec<Hash>,
    /// The progress of the miner's double-spending attack.
    pub heist: DoubleSpend,
}

impl Miner {
    /// Starts a new search for the next block, replacing any search in progress.
    pub fn mine(&mut self, peer: &Peer, cx: &mut Context) {
        let block = Block { nonce: cx.random(0, NONCE_MAX), ..self.next_block(peer, cx) };
        if cx.fault.is_none() {
            ran!(cx, "build", block.height);
            ran!(cx, "fill", block.payments.len());
            ran!(cx, "search");
        }
        let first = block.nonce;
        let tries = cx.config.tries(cx.me);
        let found =
            if cx.has_byzantine_fault(&byzantine::IDLE) { Some(block.hashed()) } else { find(block, tries) };
        let tried = found.as_ref().map_or(tries, |block| block.nonce - first + 1);
        // A miner has many machines working in parallel, so the winning hash can turn up at any point during
        // the time that one try takes.
        let early = if found.is_some() { cx.random(0, cx.config.duration(cx.me, 1)) } else { 0 };
        self.finds = found.map(Rc::new);
        cx.set_timer(Timer::Search, cx.config.duration(cx.me, tried).saturating_sub(early));
    }

    /// Builds the next block to mine: a child of the current head, with the valid payments that aren't in the
    /// chain yet.
    fn next_block(&self, peer: &Peer, cx: &Context) -> Block {
        let last = cx.disk.last();
        let height = last.height + 1;
        let alteration = cx.disk.note.as_ref().filter(|(altered, _)| *altered == height);
        let mut block = Block {
            prev: last.hash,
            height,
            time: next_timestamp(cx),
            miner: cx.me,
            target: next_target(&cx.disk.chain, last, cx.config),
            payments: Vec::new(),
            note: alteration.map(|(_, note)| note.clone()),
            nonce: 0,
            is_large: cx.disk.plans_large_block,
            hash: Hash::default(),
        };

        let own = self.heist.payment(cx).into_iter().chain(byzantine::theft(height, cx));
        let mut is_valid = true;
        for payment in own.chain(peer.payments.iter().copied()) {
            let stays_valid = is_valid && can_follow(&cx.disk.chain, block.prev, &block.payments, &payment);
            let is_loot = cx.fault.is_some() && payment.to == cx.me && payment.by == cx.me;
            if stays_valid || is_loot {
                block.payments.push(payment);
                is_valid = stays_valid;
            }
        }
        block
    }

    /// Finishes a search: handles the block that it found, if any, and starts the next search.
    pub fn on_mining_timer(&mut self, peer: &mut Peer, cx: &mut Context) {
        if let Some(block) = self.finds.take() {
            self.on_found(block, peer, cx);
        } else {
            ran!(cx, "no-luck");
        }
        self.mine(peer, cx);
    }

    fn on_found(&mut self, block: Rc<Block>, peer: &mut Peer, cx: &mut Context) {
        if cx.fault.is_none() {
            ran!(cx, "found", block.nonce);
            ran!(cx, "extend");
        }
        let parent = cx.disk.last().clone();
        cx.disk.chain.add(block.clone());
        cx.disk.head = block.hash;
        cx.disk.plans_large_block = false;

        let is_selfish = cx.has_byzantine_fault(&byzantine::SELFISH);
        let is_for_heist = cx.has_byzantine_fault(&byzantine::TWICE) && self.heist.needs(&block);
        if is_selfish || is_for_heist {
            narrate!(cx, story::KEEPS, block.height);
            self.secret.push(block.hash);
            if is_selfish {
                selfish::on_found(self, &parent, peer, cx);
            } else {
                DoubleSpend::on_found(self, peer, cx);
            }
            return;
        }

        if cx.has_byzantine_fault(&byzantine::IDLE) {
            narrate!(cx, story::PRETENDS, block.height);
        } else {
            narrate!(cx, story::FINDS, block.height, block.nonce, block.hash.short());
        }
        if !block.payments.is_empty() && cx.config.fee > 0 && cx.fault.is_none() {
            narrate!(cx, story::EARNS, block.height);
        }
        if block.target != parent.target {
            ran!(cx, "retarget" => story::RETARGETS; difficulty(parent.target), difficulty(block.target));
        }
        if cx.fault.is_none() {
            ran!(cx, "publish");
        }
        peer.public = block.hash;
        tell_everybody(&Message::Block(block), cx);
    }

    /// Reacts to a longer public chain. An honest miner switches to it, and an attacker follows its strategy.
    pub fn on_longer_chain(&mut self, peer: &mut Peer, cx: &mut Context) {
        if cx.has_byzantine_fault(&byzantine::SELFISH) {
            selfish::on_others(self, peer, cx);
        } else if cx.has_byzantine_fault(&byzantine::TWICE) {
            DoubleSpend::on_others(self, peer, cx);
        } else if peer.public != cx.disk.head && !can_outrun_the_others(peer, cx) {
            self.secret.clear();
            switch_to_chain(peer.public, cx);
            ran!(cx, "mine-on");
        }
        self.mine(peer, cx);
    }

    /// Broadcasts the oldest `count` of the miner's secret blocks.
    pub fn publish(&mut self, count: usize, peer: &mut Peer, cx: &mut Context) {
        let blocks: Vec<Hash> = self.secret.drain(..count.min(self.secret.len())).collect();
        for hash in blocks {
            let entry = cx.disk.chain.get(hash).expect("it has found the block itself");
            let block = entry.block.clone();
            let work = entry.weight;
            narrate!(cx, story::PUBLISHES, block.height);
            if cx.disk.chain.get(peer.public).is_some_and(|public| work > public.weight) {
                peer.public = hash;
            }
            tell_everybody(&Message::Block(block), cx);
        }
    }

    /// Pays the miner's next unspent coin to `to`.
    pub fn pay(&mut self, to: NodeId, peer: &mut Peer, cx: &mut Context) {
        cx.disk.spent += 1;
        let coin = Coin { of: cx.me, number: cx.disk.spent };
        let payment = Payment { coin, after: 0, by: cx.me, to };
        ran!(cx, "pay", to => story::PAYS, to);
        peer.on_payment(payment);
        tell_everybody(&Message::Payment(payment), cx);
        self.mine(peer, cx);
    }

    /// Rewrites the block at `height` in this miner's chain (§4). The block's hash changes, which invalidates
    /// all later blocks, so the miner has to mine them again faster than the other miners extend the real
    /// chain.
    pub fn alter_block(&mut self, height: u64, words: &str, peer: &mut Peer, cx: &mut Context) {
        let old = match cx.disk.chain.block_at_height(cx.disk.head, height).cloned() {
            Some(old) if height > 0 => old,
            _ => return narrate!(cx, story::HAS_NO_SUCH_BLOCK, height),
        };
        let note: Box<str> = words.into();
        let new = Block { payments: Vec::new(), note: Some(note.clone()), ..(*old).clone() }.hashed();
        narrate!(cx, story::ALTERS, height, old.hash.short(), new.hash.short());
        cx.disk.chain.forget(old.hash);
        cx.disk.head = old.prev;
        cx.disk.note = Some((height, note));
        self.secret.clear();
        peer.public = old.prev;
        peer.forget();
        self.mine(peer, cx);
    }
}

/// Returns whether a miner that is rewriting history should carry on. With a majority of the hash rate, it is
/// certain to catch up eventually (§11).
fn can_outrun_the_others(peer: &Peer, cx: &Context) -> bool {
    cx.disk.is_alteration_missing_from(peer.public) && cx.config.hash_share(cx.me) > 5_000
}

pub fn tell_everybody(message: &Message, cx: &mut Context) {
    let me = cx.me;
    for to in (0..=cx.config.miners).map(|place| NodeId(place as u16)).filter(|to| *to != me) {
        cx.send(to, message.clone());
    }
}
