//! Selfish mining: Eyal and Sirer 2014, Algorithm 1. A pool keeps its blocks secret, and publishes them just in time to make the others' work
//! worthless.

use super::peer::switch_to_chain;
use super::rewards::{Revenue, percent};
use super::{Block, Context, Miner, Peer, story};
use netsplit_sim::narrate;

/// The pool finds a block and keeps it secret. Only if both branches were equally long does it publish immediately: with this block it wins the
/// race.
pub fn on_found(miner: &mut Miner, before: &Block, peer: &mut Peer, cx: &mut Context) {
    let public = &cx.disk.chain.get(peer.public).expect("it knows the public chain").block;
    let was_race = before.height == public.height && before.hash != public.hash;
    if was_race {
        overtake(miner, peer, cx);
    }
}

/// Others find a block: how the pool reacts depends on how far it was ahead.
pub fn on_others(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
    let public = cx.disk.chain.get(peer.public).expect("it knows the public chain").block.height;
    match cx.disk.height().checked_sub(public) {
        // The others are ahead: it works on their chain.
        None => {
            miner.secret.clear();
            switch_to_chain(peer.public, cx);
        }
        // One block ahead: it publishes while that still wins.
        Some(1) => overtake(miner, peer, cx),
        // Otherwise it matches the others' blocks and keeps its lead secret. With no lead left, that starts a race.
        Some(lead) => miner.publish(miner.secret.len().saturating_sub(lead as usize), peer, cx),
    }
}

/// Publishes a branch that is longer than the others', who lose the rewards for theirs.
fn overtake(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
    miner.publish(usize::MAX, peer, cx);
    narrate!(
        cx,
        story::PROFITS,
        percent(cx.config.hash_share(cx.me)),
        percent(Revenue::of(&cx.disk.chain, cx.disk.head, cx.config).share(cx.me)),
    );
}
