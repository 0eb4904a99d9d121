//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::MESSAGE,
    glossary::CONSENSUS,
    glossary::SPLIT,
    glossary::SIGNATURE,
    glossary::HASH,
    glossary::BLOCK,
    glossary::CHAIN,
    ("miner", "A node that collects transactions into a block and searches for the block's proof of work."),
    (
        "proof of work",
        "A nonce that gives a block a hash below the target. Finding one takes many tries, but checking it \
         takes only one hash.",
    ),
    ("nonce", "The number in a block that miners vary to change the block's hash."),
    (
        "fork",
        "A point in the chain where two different blocks follow the same block. The two branches compete \
         until one of them is longer.",
    ),
    (
        "confirmations",
        "The number of blocks that confirm a payment: the block that contains it and all later ones. Each \
         further block makes the payment harder to reverse.",
    ),
    ("difficulty", "The average number of hashes it takes to find a block."),
    (
        "double spending",
        "Using the same coin for two payments. Only one of them can be in the longest chain.",
    ),
    (
        "selfish mining",
        "Withholding blocks and publishing them only when the honest miners have almost caught up, so that \
         their work is wasted.",
    ),
    (
        "block reward",
        "The new coins that a miner earns for a block. A stale block earns nothing, because it isn't in the \
         longest chain.",
    ),
    ("fee", "What a payment offers to the miner that puts it into a block."),
    (
        "51% attack",
        "An attack by miners who control more than half of the hash rate, and so can eventually \
         overtake any honest chain.",
    ),
    (
        "target",
        "The number that a block's hash must be below for the block to be valid. The lower the target, \
         the higher the difficulty.",
    ),
];
