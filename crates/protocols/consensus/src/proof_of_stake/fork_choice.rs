//! Which chain to go on from (§2.2): the one with the highest justified checkpoint, even if another is longer. Otherwise honest validators could end up
//! where they can finalize nothing without breaking a commandment.

use super::Context;
use super::votes::last_justified;
use netsplit_kit::sha256::Hash;
use netsplit_sim::SortedSet;

/// Whether the chain that ends here contains what this validator has finalized. It never reverts that, not even for a conflicting checkpoint that
/// others have finalized (§4.1 and 4.2).
pub fn extends_finalized(end: Hash, cx: &Context) -> bool {
    let (hash, height) = cx.disk.finalized;
    cx.disk.chain.block_at_height(end, height * cx.config.spacing).is_some_and(|block| block.hash == hash)
}

/// How good a chain is: its last justified checkpoint, then its length. One that conflicts with what is final has no rank.
fn rank(end: Hash, cx: &Context) -> Option<(u64, u64)> {
    if !extends_finalized(end, cx) {
        return None;
    }
    Some((last_justified(end, cx)?.1, cx.disk.chain.get(end)?.weight))
}

/// Goes on from this block if its chain is better than the one at hand.
pub fn switch_if_better(new: Hash, cx: &mut Context) {
    if rank(new, cx) > rank(cx.disk.head, cx) {
        cx.disk.head = new;
    }
}

/// Looks at all chains, because another checkpoint is justified.
pub fn choose_best_chain(cx: &mut Context) {
    // Blocks that it has known for longer than the last final one can't follow that.
    let first = cx.disk.chain.place(cx.disk.finalized.0).unwrap_or(0);
    let recent = || cx.disk.chain.since(first as usize);
    // Whatever follows a block is at least as good.
    let followed: SortedSet<u32> = recent().map(|entry| entry.parent).collect();
    let ends = (first..).zip(recent()).filter(|(place, _)| !followed.contains(place));
    let ends: Vec<Hash> = ends.map(|(_, entry)| entry.block.hash).collect();
    for end in ends {
        switch_if_better(end, cx);
    }
}
