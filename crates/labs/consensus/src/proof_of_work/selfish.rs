//! Selfish mining: Eyal and Sirer 2014, Algorithm 1. A pool keeps its blocks secret, and publishes them just in time to make the others' work
//! worthless.

use super::peer::switch_to_chain;
use super::rewards::{Revenue, percent};
use super::{Block, Context, Miner, Peer, story};
use netsplit_sim::narrate;

/// Handles a block that the pool has found. The block stays secret unless the two branches were tied, in
/// which case publishing it wins the race.
pub fn on_found(miner: &mut Miner, before: &Block, peer: &mut Peer, cx: &mut Context) {
    let public = &cx.disk.chain.get(peer.public).expect("it knows the public chain").block;
    let was_race = before.height == public.height && before.hash != public.hash;
    if was_race {
        overtake(miner, peer, cx);
    }
}

/// Handles a block that the honest miners have found. The pool's reaction depends on its remaining lead.
pub fn on_others(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
    let public = cx.disk.chain.get(peer.public).expect("it knows the public chain").block.height;
    match cx.disk.height().checked_sub(public) {
        // The honest miners are ahead, so the pool adopts their chain.
        None => {
            miner.secret.clear();
            switch_to_chain(peer.public, cx);
        }
        // The lead is down to one block, so the pool publishes while its branch still wins.
        Some(1) => overtake(miner, peer, cx),
        // Otherwise the pool publishes just enough to match the public chain. With no lead left, that starts
        // a race.
        Some(lead) => miner.publish(miner.secret.len().saturating_sub(lead as usize), peer, cx),
    }
}

/// Publishes the pool's longer branch, so that the honest miners lose the rewards for their own branch.
fn overtake(miner: &mut Miner, peer: &mut Peer, cx: &mut Context) {
    miner.publish(usize::MAX, peer, cx);
    narrate!(
        cx,
        story::PROFITS,
        percent(cx.config.hash_share(cx.me)),
        percent(Revenue::of(&cx.disk.chain, cx.disk.head, cx.config).share(cx.me)),
    );
}
