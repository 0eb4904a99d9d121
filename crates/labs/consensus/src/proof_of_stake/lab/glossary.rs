//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CHECKPOINT,
    glossary::MESSAGE,
    glossary::CONSENSUS,
    glossary::SPLIT,
    glossary::SIGNATURE,
    glossary::HASH,
    glossary::BLOCK,
    glossary::CHAIN,
    ("validator", "A node that deposits a stake, proposes blocks and votes on checkpoints."),
    (
        "stake",
        "The deposit that a validator puts at risk. A larger stake means more voting weight and more turns \
         to propose blocks.",
    ),
    (
        "justified",
        "A checkpoint is justified once a supermajority link leads to it from an earlier justified one. Such \
         a link needs the votes of two thirds of the stake.",
    ),
    (
        "finalized",
        "A justified checkpoint is finalized once a supermajority link leads from it to the very next \
         checkpoint. Undoing it would cost at least a third of the stake.",
    ),
    (
        "slashing",
        "Taking away a validator's stake as the penalty for a double vote (two votes for the same height) or \
         a surround vote (one whose span encloses that of another).",
    ),
    (
        "inactivity leak",
        "Gradually taking stake away from validators that don't vote, until the others hold two thirds of \
         what is left.",
    ),
    (
        "accountable safety",
        "If two conflicting checkpoints are finalized, validators with at least a third of the stake \
         have provably broken a slashing condition.",
    ),
    (
        "Sybil attack",
        "One attacker poses as many nodes in order to outvote the others. It fails if votes are weighted by \
         something scarce, such as stake.",
    ),
    (
        "long-range attack",
        "Former validators, who have withdrawn their stake and can't be slashed, use their old keys to sign a \
         different history.",
    ),
    (
        "double vote",
        "Two different votes by the same validator for target checkpoints at the same height. It's \
         punished by slashing.",
    ),
    (
        "supermajority",
        "Validators that together hold at least two thirds of the stake. Any two supermajorities share at \
         least a third of it.",
    ),
];
