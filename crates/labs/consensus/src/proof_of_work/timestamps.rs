//! The rules for block timestamps. The paper gives none, but the difficulty is computed from timestamps (§4),
//! so Bitcoin's software applies two checks.

use super::{Block, Chain, Config, Context, byzantine};
use netsplit_kit::sha256::Hash;
use netsplit_sim::Micros;

/// A block's timestamp must be later than the median of this many preceding blocks.
const MEDIAN_OF: usize = 11;

/// A block's timestamp can be at most this many block intervals ahead of a node's clock. In Bitcoin, that is
/// two hours.
pub const AHEAD_MAX: u64 = 12;

/// Returns the earliest valid timestamp for a child of `prev`. This is based on a median, which a few wrong
/// clocks can't move far. The genesis block is excluded, because it predates every clock in the run.
fn earliest(chain: &Chain, prev: Hash) -> Micros {
    let mined = chain.ancestors(prev).map(|entry| &entry.block).take_while(|block| block.height > 0);
    let mut times: Vec<Micros> = mined.take(MEDIAN_OF).map(|block| block.time).collect();
    times.sort_unstable();
    times.get(times.len() / 2).map_or(0, |median| median + 1)
}

/// Returns whether the block's timestamp is too early. This depends only on the chain, so such a block is
/// invalid for ever.
pub fn is_backdated(chain: &Chain, block: &Block) -> bool {
    block.time < earliest(chain, block.prev)
}

/// Returns whether the block's timestamp is too far ahead of `now`. Such a block can become valid later.
pub fn is_in_the_future(block: &Block, now: Micros, config: &Config) -> bool {
    block.time > now + AHEAD_MAX * config.interval
}

/// Returns the timestamp for a miner's next block: its local time, raised if necessary to the earliest valid
/// timestamp.
pub fn next_timestamp(cx: &Context) -> Micros {
    if cx.has_byzantine_fault(&byzantine::BACKDATES) {
        0
    } else if cx.config.timestamps {
        cx.now.max(earliest(&cx.disk.chain, cx.disk.head))
    } else {
        cx.now
    }
}
