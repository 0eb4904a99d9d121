//! Story lines that narrate blocks being found, withheld, rejected and abandoned.

netsplit_sim::story! {
    all STORY;
    FINDS "proof-of-work.finds" "{0} finds block {1}: the nonce {2} gives it the hash {3}, which is below the target." => "block found";
    KEEPS "proof-of-work.keeps" "{0} finds block {1} but keeps it secret." => "kept secret" => "withheld";
    PUBLISHES "proof-of-work.publishes" "{0} publishes its secret block {1}." => "published";
    PRETENDS "proof-of-work.pretends" "{0} claims to have found block {1}, but it has skipped the work.";
    FORKS "proof-of-work.forks" "{0} and {1} have both found a block at height {2}, so the chain forks." => "fork";
    GIVES_UP "proof-of-work.gives-up" "{0} switches to a longer chain, which ends at block {2}, and abandons its own branch from block {1} onwards. That's a reorganisation, or reorg." => "given up" => "abandoned";
    MISSES "proof-of-work.misses" "{0} is missing a block that comes before block {1}, so it asks {2} for it.";
    REFUSES_IDLE "proof-of-work.refuses-idle" "{2}'s block {1} has no valid proof of work, so {0} rejects it." => "refused";
    REFUSES_THEFT "proof-of-work.refuses-theft" "{2}'s block {1} spends a coin twice or without its owner's signature, so {0} rejects it." => "refused";
    PAYS "proof-of-work.pays" "{0} signs one of its coins over to {1}." => "paid";
    DELIVERS "proof-of-work.delivers" "{1}'s payment has enough confirmations ({2}), so the {0} delivers the goods." => "delivered";
    IS_CHEATED "proof-of-work.is-cheated" "{1} has double-spent its coin: the {0} has delivered the goods but won't be paid." => "coin spent twice" => "double spend";
    IS_UNPAID "proof-of-work.is-unpaid" "{1}'s payment is no longer in the longest chain, but the {0} has already delivered the goods." => "payment gone";
    ALTERS "proof-of-work.alters" "{0} rewrites block {1}. The block's hash changes from {2} to {3}, so later blocks no longer link to it. {0} has to mine block {1} and all later ones again." => "altered";
    HAS_NO_SUCH_BLOCK "proof-of-work.has-no-such-block" "{0} has no block {1}.";
    RESTORED "proof-of-work.restored" "{0} can't catch up with the others, so it adopts their chain of {1} blocks, and its change is lost." => "alteration undone" => "change lost";
    RETARGETS "proof-of-work.retargets" "The difficulty is adjusted: a block now takes {1} hashes on average instead of {0}." => "difficulty changed";
    WORKS_ON_NOTHING "proof-of-work.works-on-nothing" "{0} accepts the chain up to block {1}, although it contains a block without valid proof of work.";
    IS_BEHIND "proof-of-work.is-behind" "{0} stays at block {1}, although it knows of a valid chain with more work.";
    TAKES_THEFT "proof-of-work.takes-theft" "{0} accepts the chain up to block {1}, although it contains a stolen or double-spent coin.";
    ARE_APART "proof-of-work.are-apart" "The chains of {0} and {1} differ by more than their last {2} blocks.";
    REFUSES_FUTURE "proof-of-work.refuses-future" "{2}'s block {1} has a timestamp too far in the future, so {0} rejects it for now." => "refused";
    REFUSES_BACKDATED "proof-of-work.refuses-backdated" "The timestamp of {2}'s block {1} isn't later than the median of the blocks before it, so {0} rejects the block." => "refused";
    TAKES_FUTURE "proof-of-work.takes-future" "{0} accepts block {1}, although the block's timestamp lies {2} in the future.";
    TAKES_BACKDATED "proof-of-work.takes-backdated" "{0} accepts the chain up to block {1}, although it contains a backdated block.";
    EARNS "proof-of-work.earns" "If block {1} stays in the longest chain, {0} earns the block reward and a fee for each payment in it.";
    PROFITS "proof-of-work.profits" "With {1}% of the hash rate, {0} has earned {2}% of all rewards and fees so far.";
    REVERSED "proof-of-work.reversed" "The {0} has delivered the goods to {1}, but now follows a chain without the payment.";
    LOST "proof-of-work.lost" "The {0} has delivered the goods to {1}, but the confirmed payment is gone: the last stored copy of its block has been lost.";
    TRANSFER_LOST "proof-of-work.transfer-lost" "{0}'s payment to {1} was confirmed, but the last stored copy of its block has been lost.";
    TRANSFER_REVERSED "proof-of-work.transfer-reversed" "{0}'s payment to {1} was confirmed, but {2} now follows a chain without it.";
    BLOCK_LOST "proof-of-work.block-lost" "Block {0} was confirmed, but its last stored copy has been lost.";
    DELIVERS_TWICE "proof-of-work.delivers-twice" "The {0} has delivered the goods to {1} twice for the same payment.";
    NO_HONEST_MAJORITY "proof-of-work.no-honest-majority" "Byzantine miners had {0}% of the hash rate, leaving no honest majority.";
    LUCKY_MINORITY "proof-of-work.lucky-minority" "A deep fork formed, although Byzantine miners had only {0}% of the hash rate.";
    CLOCKS_APART "proof-of-work.clocks-apart" "Two clocks were more than {0} apart, too far for the timestamp check.";
    SPREAD_SLOWLY "proof-of-work.spread-slowly" "A deep fork formed because blocks didn't reach all miners in time.";
    OUTWEIGHED "proof-of-work.outweighed" "The {0} has delivered the goods to {1}, but the chain with the most work now lacks the payment.";
    REWRITTEN "proof-of-work.rewritten" "{0} rewrote an old block instead of extending the longest chain.";
}
