//! The parameters, and the rules that can be switched off.

use netsplit_sim::Unit;

netsplit_sim::config! {
    pub struct Config {
        miners: u64 = 5, 1..=200, Unit::Count, restart, "Miners",
            "Number of competing miners.";
        share: u64 = 0, 0..=9_900, Unit::Percent, restart, "First miner's hash rate",
            "The first miner's share of the total hash rate. At 0, all miners have the same share.";
        second_share: u64 = 0, 0..=4_900, Unit::Percent, restart, "Second miner's hash rate",
            "The second miner's share of the total hash rate. Miners at 0 share the rest equally.";
        third_share: u64 = 0, 0..=4_900, Unit::Percent, restart, "Third miner's hash rate",
            "The third miner's share of the total hash rate. Miners at 0 share the rest equally.";
        interval: u64 = 1_000_000, 10_000..=600_000_000, Unit::Ms, restart, "Block interval",
            "Average time between two blocks at the starting difficulty. Bitcoin: 10 minutes.";
        rate: u64 = 64, 1..=1_000, Unit::Count, live, "Hash rate",
            "Average number of hashes a miner tries per block interval. If you raise it, miners find blocks \
             faster until the difficulty is adjusted.";
        // Old blocks are validated against this setting too, so changing it during a run would make them
        // invalid.
        retarget: u64 = 0, 0..=2_016, Unit::Count, restart, "Difficulty adjustment interval",
            "Number of blocks between difficulty adjustments. At 0, the difficulty never changes. Bitcoin: \
             2,016 blocks, about two weeks.";
        confirmations: u64 = 2, 1..=50, Unit::Count, live, "Confirmations",
            "Number of confirmations that the shop waits for before it delivers the goods.";
        longest: bool = true, rule, "Follow the longest chain",
            "Nodes switch to the branch with the most work behind it. With this rule off, they never leave \
             their own branch, so forks last for ever.";
        work: bool = true, rule, "Verify proof of work",
            "Nodes reject a block whose hash isn't below the target. With this rule off, a miner can make up \
             blocks without any work.";
        check: bool = true, rule, "Verify payments",
            "Nodes reject a block that spends a coin twice or without its owner's signature. With this rule \
             off, miners can steal coins.";
        timestamps: bool = true, rule, "Verify timestamps",
            "A block's timestamp must be later than the median of the last 11 blocks, and at most 12 block \
             intervals (Bitcoin: two hours) ahead of the node's clock. With this rule off, one wrong clock \
             can change the difficulty for all miners.";
        reward: u64 = 1, 0..=50, Unit::Count, restart, "Block reward",
            "Number of new coins that a miner earns for each of its blocks in the longest chain. Bitcoin \
             began with 50 and halves the reward about every four years.";
        fee: u64 = 1_000, 0..=5_000, Unit::Percent, restart, "Transaction fee",
            "What a miner earns for each payment in its block, as a percentage of one coin.";
        old_miners: u64 = 0, 0..=200, Unit::Count, restart, "Miners on version 0.7",
            "Number of miners that start with the old software, which rejects large blocks. The other miners \
             and the shop run version 0.8, which accepts them.";
    }
    pub mod param;
}
