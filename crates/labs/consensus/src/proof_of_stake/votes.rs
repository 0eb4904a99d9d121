//! Counting votes (§2): when a checkpoint is justified, and when it is finalized.

use super::byzantine::is_expelled;
use super::fork_choice::extends_finalized;
use super::{Chain, Config, Context, Vote, payments, story};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{SortedMap, narrate, ran};
use netsplit_text::t;

/// When all goes well, a new checkpoint is this many checkpoints ahead of the finalized one.
pub const USUAL_LAG: u64 = 2;

/// The source and target shared by votes that are counted together. Links sort by target height first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Link {
    target_height: u64,
    source_height: u64,
    source: Hash,
    target: Hash,
}

impl Config {
    /// Returns whether `stake` is enough for a supermajority link: two thirds of `total`. Any two
    /// supermajorities have a third of the stake in common.
    pub fn is_supermajority(&self, stake: u64, total: u64) -> bool {
        if self.two_thirds { 3 * stake >= 2 * total } else { 2 * stake > total }
    }

    pub fn is_checkpoint(&self, height: u64) -> bool {
        height.is_multiple_of(self.spacing)
    }
}

/// Returns the latest checkpoint in the chain that ends at `end`, and its height counted in checkpoints.
pub fn last_checkpoint(chain: &Chain, end: Hash, config: &Config) -> Option<(Hash, u64)> {
    let mut back = chain.ancestors(end).map(|entry| &entry.block);
    back.find(|block| config.is_checkpoint(block.height))
        .map(|block| (block.hash, block.height / config.spacing))
}

/// Returns the highest justified checkpoint in the chain that ends at `end`, and its height.
pub fn last_justified(end: Hash, cx: &Context) -> Option<(Hash, u64)> {
    let blocks = cx.disk.chain.ancestors(end).map(|entry| &entry.block);
    let mut checkpoints = blocks.filter(|block| cx.config.is_checkpoint(block.height));
    checkpoints.find_map(|block| Some((block.hash, *cx.disk.justified.get(&block.hash)?)))
}

/// Counts the votes (§2). A supermajority link from a justified checkpoint justifies its target. If the
/// target is the very next checkpoint, the link also finalizes its source. Returns whether anything changed.
pub fn count(cx: &mut Context) -> bool {
    let mut has_changed = false;
    while let Some(link) = next_link(has_changed, cx) {
        has_changed = true;
        ran!(cx, "justify", link.target_height);
        cx.disk.justified.insert(link.target, link.target_height);
        if !is_expelled(cx) {
            narrate!(cx, story::JUSTIFIES, link.target_height * cx.config.spacing);
        }
        if !cx.config.direct {
            finalize(link.target, link.target_height, cx);
        } else if link.target_height == link.source_height + 1 {
            finalize(link.source, link.source_height, cx);
        }
    }
    has_changed
}

fn finalize(checkpoint: Hash, height: u64, cx: &mut Context) {
    if height <= cx.disk.finalized_height {
        return;
    }
    ran!(cx, "finalize");
    cx.disk.finalized = checkpoint;
    cx.disk.finalized_height = height;
    if !is_expelled(cx) {
        narrate!(cx, story::FINALIZES, height * cx.config.spacing);
    }
    payments::settle(cx);
}

/// Finds a supermajority link from a justified checkpoint to a descendant that isn't justified yet. Votes are
/// weighted by the stakes at the target, so a validator that has been slashed by then counts towards neither
/// the link nor the total.
fn next_link(is_recount: bool, cx: &mut Context) -> Option<Link> {
    let disk = &*cx.disk;
    let config = cx.config;
    let mut tally: SortedMap<Link, u64> = SortedMap::default();
    // Votes for targets up to the finalized checkpoint no longer matter.
    for &Vote { by, target_height, source_height, source, target } in
        disk.votes.since(disk.finalized_height + 1)
    {
        if !disk.justified.contains(&target)
            && disk.justified.get(&source) == Some(&source_height)
            && let Some(checkpoint) = disk.chain.get(target)
        {
            let link = Link { target_height, source_height, source, target };
            *tally.get_or_insert_default(link) += checkpoint.block.stake(by, config);
        }
    }

    for (link, stake) in tally {
        let total = cx.disk.chain.get(link.target)?.block.total_stake(config);
        let is_enough = config.is_supermajority(stake, total);
        // A link that falls short must not hide the share of the one that has just succeeded.
        if is_enough || !is_recount {
            ran!(cx, "tally", t!("{share}%", share = (100 * stake + total / 2) / total.max(1)));
        }
        if is_enough
            && extends_finalized(link.target, cx)
            && cx.disk.chain.common_ancestor(link.source, link.target).block.hash == link.source
        {
            return Some(link);
        }
    }
    None
}
