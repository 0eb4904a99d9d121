//! Which timestamps a block can have. The paper doesn't say, but the difficulty is computed from them (§4), so Bitcoin's software has two checks.

use super::{Block, Chain, Config, Context, byzantine};
use netsplit_kit::sha256::Hash;
use netsplit_sim::Micros;

/// A block must be later than the median of this many blocks before it.
const MEDIAN_OF: usize = 11;

/// A block can be this many block intervals ahead of a node's clock. In Bitcoin, that's two hours.
const AHEAD_MAX: u64 = 12;

/// The earliest timestamp of a block that follows `prev`. A few wrong clocks can't move a median far. The first block doesn't count,
/// because it's older than any clock here.
fn earliest(chain: &Chain, prev: Hash) -> Micros {
    let mined = chain.ancestors(prev).map(|entry| &entry.block).take_while(|block| block.height > 0);
    let mut times: Vec<Micros> = mined.take(MEDIAN_OF).map(|block| block.time).collect();
    times.sort_unstable();
    times.get(times.len() / 2).map_or(0, |median| median + 1)
}

/// The first check, which depends only on the chain: a block that fails it is invalid for ever.
pub fn is_backdated(chain: &Chain, block: &Block) -> bool {
    block.time < earliest(chain, block.prev)
}

/// The second check, which depends on the node's clock: a block that fails it now can pass it later.
pub fn is_in_the_future(block: &Block, now: Micros, config: &Config) -> bool {
    block.time > now + AHEAD_MAX * config.interval
}

/// The timestamp of a miner's next block: its own time, unless the others would reject that as too early.
pub fn next_timestamp(cx: &Context) -> Micros {
    if cx.has_byzantine_fault(&byzantine::BACKDATES) {
        0
    } else if cx.config.timestamps {
        cx.now.max(earliest(&cx.disk.chain, cx.disk.head))
    } else {
        cx.now
    }
}
