//! Story lines that narrate proposals, votes, finalization and lost stake.

netsplit_sim::story! {
    all STORY;
    PROPOSES "proof-of-stake.proposes" "It's {0}'s turn, so it proposes block {1}." => "proposed";
    MISSES "proof-of-stake.misses" "{0} asks {2} for a missing ancestor of block {1}.";
    VOTES "proof-of-stake.votes" "{0} votes for block {1}.";
    JUSTIFIES "proof-of-stake.justifies" "{0} has counted enough votes to justify block {1}." => "justified";
    FINALIZES "proof-of-stake.finalizes" "{0} finalizes block {1}, which now counts as irreversible." => "final" => "finalized";
    SLASHES "proof-of-stake.slashes" "{0} puts the evidence into block {2}, and {1} loses its stake." => "stake lost" => "slashed";
    TWO_FINAL "proof-of-stake.two-final" "{0} and {1} have finalized conflicting checkpoints: {3} of {4} coins can be slashed." => "two histories final" => "conflicting finality";
    TWO_FINAL_FOR_NOTHING "proof-of-stake.two-final-for-nothing" "{1} finalizes block {2}, which conflicts with a checkpoint that {0} has finalized. Only {3} of the {4} coins at stake can be slashed, which is less than a third.";
    HONEST_LOSES "proof-of-stake.honest-loses" "{0} is slashed although it has followed the protocol.";
    DOUBLE_VOTE "proof-of-stake.double-vote" "{0} has seen two different votes by {1} for height {2}. That's a double vote, which breaks the first slashing condition.";
    SURROUND_VOTE "proof-of-stake.surround-vote" "{0} has seen {1} vote from height {2} to {3}, and also from {4} to {5}. That's a surround vote, which breaks the second slashing condition.";
    LEAKS "proof-of-stake.leaks" "{0} has missed a vote, so its stake leaks: {2}% is left." => "stake leaks";
    CONFLICT "proof-of-stake.conflict" "{0} and {1} have finalized different branches, which fork after block {2}.";
    FINALIZES_AGAIN "proof-of-stake.finalizes-again" "{0} finalizes block {1}, although it had finalized a different branch before.";
    LOST "proof-of-stake.lost" "Block {0} was finalized, but the last stored copy has been lost.";
    TOO_MUCH_STAKE "proof-of-stake.too-much-stake" "Byzantine validators held {0} of the {1} coins at stake: a third or more.";
    IS_BEHIND "proof-of-stake.is-behind" "{0} hasn't finalized any recent checkpoint.";
    NOTHING_FINAL "proof-of-stake.nothing-final" "No new checkpoint has been finalized since {0}.";
    LAGS "proof-of-stake.lags" "{0} lacks the votes to finalize anything after block {2}." => "finality lags";
    SUBMITS "proof-of-stake.submits" "{0} broadcasts payment {1}, so that a proposer can put it into a block.";
    SETTLES "proof-of-stake.settles" "{0} has finalized the block with payment {1}, so that payment is final." => "payment final";
}
