//! Two versions that disagree on which blocks are valid (BIP 50): 0.8 accepts a large block, and 0.7 doesn't.

use super::{Chain, Context, Miner, Peer, story};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{narrate, ran};
use std::cmp::Reverse;

/// Returns whether version 0.7 rejects the chain that ends at `end`.
pub fn has_large_block(chain: &Chain, end: Hash) -> bool {
    chain.ancestors(end).any(|entry| entry.block.is_large)
}

/// Returns the first large block on any branch.
pub fn first_large_block(chain: &Chain) -> Option<Hash> {
    chain.since(0).find(|entry| entry.block.is_large).map(|entry| entry.block.hash)
}

impl Miner {
    pub(super) fn plan_large_block(&mut self, peer: &Peer, cx: &mut Context) {
        if cx.disk.is_old {
            return narrate!(cx, story::TOO_OLD);
        }
        cx.disk.plans_large_block = true;
        ran!(cx, "plan-large" => story::PLANS_LARGE);
        self.mine(peer, cx);
    }

    /// Restarts with version 0.7, on the best chain that it accepts. The restart loses the pending payments.
    pub(super) fn downgrade(&mut self, peer: &mut Peer, cx: &mut Context) {
        if cx.disk.is_old {
            return narrate!(cx, story::ALREADY_OLD);
        }
        ran!(cx, "discard");
        let disk = &mut *cx.disk;
        disk.is_old = true;
        disk.plans_large_block = false;
        while let Some(large) = first_large_block(&disk.chain) {
            disk.chain.forget(large);
        }
        if disk.chain.place(disk.head).is_none()
            && let Some(best) = disk.chain.since(0).min_by_key(|entry| Reverse(entry.weight))
        {
            disk.head = best.block.hash;
        }
        ran!(cx, "fall-back" => story::DOWNGRADES, cx.disk.height());
        *self = Miner::default();
        *peer = Peer::start(cx);
        self.mine(peer, cx);
    }
}
